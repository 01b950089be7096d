---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A run after failovers must change nothing and move nothing. The tests check its changes.
- name: Record where the resources run
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Read the cluster state
      steadfast.ha.pacemaker_info:
      register: before

- name: Run the playbook again
  ansible.builtin.import_playbook: steadfast.ha.pacemaker

- name: Compare where the resources run
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Read the cluster state again
      steadfast.ha.pacemaker_info:
      register: after

    - name: Fail if anything moved
      ansible.builtin.assert:
        that:
          - after.resources == before.resources
          - after.problems | length == 0
        fail_msg: "{{ before.resources }} became {{ after.resources }}; {{ after.problems }}"
        quiet: true
