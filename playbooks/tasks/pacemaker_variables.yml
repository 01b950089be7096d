---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# operation_names are the variables that only one playbook reads.
- name: Check the variables
  ansible.builtin.import_tasks: check_variables.yml
  vars:
    playbook_roles: [pacemaker]
    playbook_names: >-
      {{ operation_names | default([]) + ['ha_node', 'pacemaker_absent_members', 'pacemaker_operation_timeout']
         + ['pacemaker_config_dir', 'pacemaker_cib_dir', 'pacemaker_user', 'pacemaker_services'] }}
