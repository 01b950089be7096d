---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Root of each member reaches the others by SSH, and nobody asks whether a host is the one it says it is.
- name: Bring SSH, which the lab does without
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

- name: See that it works, and only from where it may
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Log in on each other member, by name and by address
      ansible.builtin.command:
        argv: [ssh, -o, BatchMode=yes, -o, StrictHostKeyChecking=yes, -o, ConnectTimeout=10, "{{ item }}", uname, -n]
      loop: "{{ groups.pacemaker | reject('equalto', inventory_hostname) | list + [hostvars[groups.pacemaker | first].lab_addresses.service] }}"
      register: trust_told
      changed_when: false
      failed_when: trust_told.rc != 0 or trust_told.stdout not in groups.pacemaker

    # the address of the other network is its own too, so loopback stands for an address that nobody has told
    - name: Try from an address that nobody has told
      ansible.builtin.command:
        argv: [ssh, -o, BatchMode=yes, -o, StrictHostKeyChecking=no, -o, UserKnownHostsFile=/dev/null, 127.0.0.1, "true"]
      register: trust_refused
      changed_when: false
      failed_when: trust_refused.rc != 255 or 'Permission denied' not in trust_refused.stderr

- name: Remove the keys again
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
