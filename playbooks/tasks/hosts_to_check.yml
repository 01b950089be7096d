---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A run that finds no host must not look like a success. Ansible itself says "no hosts matched" then, and ends with 0.
# Unlike vars/target.yml this also fails when the whole inventory is missing, as a check from cron must.
- name: Check that the inventory has hosts
  steadfast.ha.cluster_stop:
    msg: "The inventory has no hosts in '{{ hosts_to_check }}'. Name your group with -e target=GROUP"
  when: query('ansible.builtin.inventory_hostnames', hosts_to_check) | length == 0
