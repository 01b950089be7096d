---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Check the inventory
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Fail if the target group has no hosts
      ansible.builtin.import_tasks: ../tasks/hosts_to_check.yml
      vars:
        hosts_to_check: "{{ __target }}"
