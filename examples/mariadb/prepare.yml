---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Installs MariaDB on Debian, and copies the data of the first node to /srv/shared/mysql. Run it before steadfast.ha.pacemaker.
# It replaces no shared data, and stops no server on a node that has been in a cluster.
- name: Set up the database
  hosts: pacemaker
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Install MariaDB
      ansible.builtin.apt:
        name: mariadb-server
        install_recommends: false
        cache_valid_time: 86400

    - name: Read the id of the user mysql
      ansible.builtin.getent:
        database: passwd
        key: mysql

    - name: Check that all nodes can read the same files
      ansible.builtin.assert:
        that: ansible_facts.getent_passwd.mysql[1] == hostvars[ansible_play_hosts[0]].ansible_facts.getent_passwd.mysql[1]
        fail_msg: The user mysql has another id here than on {{ ansible_play_hosts[0] }}. Give it the same id on all nodes.
        quiet: true

    - name: Let it listen at the VIP
      ansible.builtin.copy:
        dest: /etc/mysql/mariadb.conf.d/90-cluster.cnf
        content: "[mariadbd]\nbind-address = *\n"
        mode: "0644"

    - name: Look for a cluster, and for shared data
      ansible.builtin.stat:
        path: "{{ item }}"
      loop: [/var/lib/pacemaker/cib/cib.xml, /srv/shared/mysql]
      register: present

    - name: Hand the database over to Pacemaker
      when: not present.results[0].stat.exists
      vars:
        has_first_data: "{{ inventory_hostname == groups.pacemaker[0] and not present.results[1].stat.exists }}"
      block:
        - name: Start the server
          ansible.builtin.systemd_service:
            name: mariadb
            state: started
          when: has_first_data

        - name: Create the account and the table of the drill
          ansible.builtin.command:
            cmd: mariadb
            stdin: |
              SET sql_mode = 'NO_BACKSLASH_ESCAPES';
              CREATE DATABASE IF NOT EXISTS drill;
              CREATE TABLE IF NOT EXISTS drill.writes (run VARCHAR(100), number INT);
              CREATE OR REPLACE USER drill IDENTIFIED BY '{{ vault_drill_password | replace("'", "''") }}';
              GRANT SELECT, INSERT, DELETE ON drill.writes TO drill;
          changed_when: true
          no_log: true
          when: has_first_data

        - name: Let only Pacemaker start the server
          ansible.builtin.systemd_service:
            name: mariadb
            state: stopped
            enabled: false

        - name: Copy the data to the shared directory
          ansible.builtin.shell:
            cmd: cp --archive --no-target-directory /var/lib/mysql mysql.new && mv mysql.new mysql
            chdir: /srv/shared
            creates: mysql
          when: has_first_data

- name: Prepare the client of the drill
  hosts: drill_clients
  gather_facts: false
  tasks:
    - name: Install the client program
      ansible.builtin.apt:
        name: mariadb-client-core
        install_recommends: false
        cache_valid_time: 86400
      become: true

    - name: Write the login of the drill
      ansible.builtin.blockinfile:
        path: ~/.my.cnf
        block: |
          [mysql-drill]
          host = {{ database_vip }}
          database = drill
          user = drill
          password = {{ vault_drill_password | to_json(ensure_ascii=false) }}
        create: true
        mode: "0600"
      no_log: true
