---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A run that finds no host must not look like a success. Ansible itself says "no hosts matched" then, and ends with 0.
# Unlike vars/target.yml this also fails when the whole inventory is missing, as a run from cron must.
- name: Check the inventory
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Fail if the target group has no hosts
      steadfast.ha.cluster_stop:
        msg: "The inventory has no hosts in '{{ __target }}'. Name your inventory with -i FILE, and your group with -e target=GROUP"
      when: query('ansible.builtin.inventory_hostnames', __target) | length == 0
