---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Root on each member can log in to the others by SSH, without a prompt for the host key.
- name: Install SSH
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Install client and server
      ansible.builtin.apt:
        name: [openssh-client, openssh-server]
        install_recommends: false

- name: Let members log in on each other
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars:
    node_manage_ssh_trust: true
    # The lab has no DNS.
    node_manage_hosts: true

- name: Check that logins work only from the members
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Log in on each other member, by name and by address
      ansible.builtin.command:
        argv: [ssh, -o, BatchMode=yes, -o, StrictHostKeyChecking=yes, -o, ConnectTimeout=10, "{{ item }}", uname, -n]
      loop: "{{ groups.pacemaker | reject('equalto', inventory_hostname) | list + [hostvars[groups.pacemaker | first].lab_addresses.service] }}"
      register: trust_login
      changed_when: false
      failed_when: trust_login.rc != 0 or trust_login.stdout not in groups.pacemaker

    # The addresses of both networks belong to the node, so loopback serves as the undeclared address.
    - name: Try to log in from an undeclared address
      ansible.builtin.command:
        argv: [ssh, -o, BatchMode=yes, -o, StrictHostKeyChecking=no, -o, UserKnownHostsFile=/dev/null, 127.0.0.1, "true"]
      register: trust_foreign_login
      changed_when: false
      failed_when: trust_foreign_login.rc != 255 or 'Permission denied' not in trust_foreign_login.stderr

- name: Remove the keys again
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
