---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Remove the lab of the scenario
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  tasks:
    - name: Remove nodes and networks
      ansible.builtin.command:
        argv:
          - "{{ playbook_dir }}/lab"
          - down
          - --if-exists
          - --lab
          - "{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_DIRECTORY') | basename }}"
      register: destroy_lab
      changed_when: "'is gone' in destroy_lab.stderr"
