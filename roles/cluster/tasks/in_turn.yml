---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Change one node at a time
  ansible.builtin.include_role:
    name: steadfast.ha.rolling
    rolespec_validate: false
  vars:
    rolling_title: the change of the {{ cluster_system }} cluster
    rolling_order: "{{ __cluster_plan.order }}"
    rolling_is_pending: "{{ __cluster_action != 'none' }}"
    rolling_hooks: >-
      {{ {'act': __cluster_shared_tasks ~ '/act.yml', 'gate': __cluster_shared_tasks ~ '/gate.yml'}
         | combine(dict(__cluster_plan.hooks | zip([__cluster_system_tasks] | product(__cluster_plan.hooks.values()) | map('join', '/')))) }}
