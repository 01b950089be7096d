---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# ansible-playbook -i INVENTORY steadfast.ha.pacemaker_uninstall -e ha_confirm=yes
- name: Check the inventory
  ansible.builtin.import_playbook: plays/check_hosts.yml
  vars:
    __target: &hosts "{{ query('steadfast.ha.cluster_hosts', 'pacemaker') }}"

- name: Uninstall the Pacemaker cluster
  hosts: *hosts
  become: true
  gather_facts: true
  vars:
    __cluster_is_own_playbook: true
    pacemaker_group: "{{ lookup('steadfast.ha.cluster_group', 'pacemaker') }}"
  tasks:
    - name: Plan and run the verb uninstall
      ansible.builtin.import_role: {name: steadfast.ha.pacemaker, tasks_from: verb}
      vars: {ha_verb: uninstall}

- name: Uninstall qnetd
  hosts: "{{ qnetd | default('pacemaker_qnetd' if 'pacemaker_qnetd' in groups else 'all:!all') }}"
  become: true
  gather_facts: false
  tasks:
    - name: Remove qnetd unless another cluster uses it
      ansible.builtin.include_role: {name: steadfast.ha.pacemaker, tasks_from: uninstall_qnetd}
