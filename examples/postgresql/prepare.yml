---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Installs PostgreSQL 15 on Debian 12, and makes the other nodes standbys of the first. Run it before steadfast.ha.pacemaker.
# Once a node has been in a cluster, this playbook starts, stops and copies no database. Use rebuild.yml then.
- name: Set up the replication
  hosts: pacemaker
  become: true
  any_errors_fatal: true
  tasks:
    - name: Install PostgreSQL
      ansible.builtin.apt:
        name: [postgresql-15, acl]      # Ansible needs acl to become postgres
        install_recommends: false
        cache_valid_time: 86400

    - name: Let only Pacemaker start it
      ansible.builtin.copy:
        dest: /etc/postgresql/15/main/start.conf
        content: "manual\n"
        mode: "0644"

    - name: Write the settings for the replication
      ansible.builtin.copy:
        dest: /etc/postgresql/15/main/conf.d/replication.conf
        content: |
          listen_addresses = '*'
          wal_keep_size = 1GB
          primary_conninfo = 'host={{ database_vip }} user=replicator application_name={{ ansible_facts.nodename }}'
        mode: "0644"

    - name: Let the standby and the drill log in
      ansible.builtin.blockinfile:
        path: /etc/postgresql/15/main/pg_hba.conf
        block: |
          # A node must not replicate from itself.
          host replication all {{ database_vip }}/32 reject
          host replication all {{ database_address }}/32 reject
          host replication replicator samenet scram-sha-256
          host drill drill samenet scram-sha-256

    - name: Write the password for the replication
      ansible.builtin.lineinfile:
        path: ~postgres/.pgpass
        search_string: ":replicator:"
        line: "*:*:*:replicator:{{ vault_replication_password | regex_replace('([:\\\\])', '\\\\\\1') }}"
        create: true
        mode: "0600"
      become: true
      become_user: postgres
      no_log: true

    - name: Look for a cluster
      ansible.builtin.stat:
        path: /var/lib/pacemaker/cib/cib.xml
      register: cib

    - name: Make a primary and its standbys
      when: ansible_play_hosts_all | map('extract', hostvars, ['cib', 'stat', 'exists']) | select | list | length == 0
      vars:
        first_node: "{{ groups.pacemaker[0] }}"
      block:
        - name: Start the primary with these settings
          ansible.builtin.command: pg_ctlcluster 15 main restart
          changed_when: true
          when: inventory_hostname == first_node

        - name: Create the accounts, and the table of the drill
          ansible.builtin.command:
            cmd: runuser -u postgres -- psql --quiet --set ON_ERROR_STOP=1
            stdin: |
              SELECT 'CREATE ROLE ' || name FROM unnest(ARRAY['replicator', 'drill']) name WHERE to_regrole(name) IS NULL \gexec
              ALTER ROLE replicator REPLICATION LOGIN PASSWORD '{{ vault_replication_password | replace("'", "''") }}';
              ALTER ROLE drill LOGIN PASSWORD '{{ vault_drill_password | replace("'", "''") }}';
              SELECT 'CREATE DATABASE drill' WHERE 'drill' NOT IN (SELECT datname FROM pg_database) \gexec
              \connect drill
              CREATE TABLE IF NOT EXISTS writes (run text, number integer);
              GRANT SELECT, INSERT, DELETE ON writes TO drill;
          changed_when: true
          no_log: true
          when: inventory_hostname == first_node

        - name: Copy the database
          ansible.builtin.import_tasks: tasks/copy_database.yml
          vars:
            primary: "{{ hostvars[first_node].database_address }}"
          when: inventory_hostname != first_node

        # The agent promotes the node that was stopped as a primary.
        - name: Stop the primary
          ansible.builtin.command: pg_ctlcluster 15 main stop
          changed_when: true
          when: inventory_hostname == first_node

- name: Prepare the client of the drill
  hosts: drill_clients
  gather_facts: false
  tasks:
    - name: Install psql
      ansible.builtin.apt:
        name: postgresql-client-15
        install_recommends: false
        cache_valid_time: 86400
      become: true

    - name: Write the password of the drill
      ansible.builtin.lineinfile:
        path: ~/.pgpass
        search_string: ":drill:drill:"
        line: "{{ database_vip }}:5432:drill:drill:{{ vault_drill_password | regex_replace('([:\\\\])', '\\\\\\1') }}"
        create: true
        mode: "0600"
      no_log: true
