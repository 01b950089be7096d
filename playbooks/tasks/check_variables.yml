---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# For a playbook that reads variables itself. It names them in playbook_names, and finds their values in __playbook.variables.
- name: Check the variables of the playbook
  steadfast.ha.cluster_variables:
    roles: "{{ playbook_roles }}"
    names: "{{ playbook_names }}"
  register: __playbook
  tags: [always]

- name: Stop if a variable is wrong
  steadfast.ha.cluster_stop:
    msg: "{{ playbook_errors | first }}"
  vars:
    playbook_errors: "{{ ansible_play_hosts_all | map('extract', hostvars) | map(attribute='__playbook.error', default='') | select | list }}"
  when: playbook_errors | length > 0
  tags: [always]
