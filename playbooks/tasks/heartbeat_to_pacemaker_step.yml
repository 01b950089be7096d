---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Variable: __migration_goal. The decisions are in module_utils/systems/pacemaker/verbs/migration/plan.py.
- name: Decide the next migration step
  steadfast.ha.pacemaker_migration_plan:
    goal: "{{ __migration_goal }}"
    members: "{{ pacemaker_members | default(groups[pacemaker_group | default(target | default('pacemaker'))]) }}"
    absent: "{{ __playbook.variables.pacemaker_absent_members | default([]) }}"
    last: "{{ __migration.decision | default({}) }}"
  register: __migration
  run_once: true

- name: Stop if the migration has failed
  steadfast.ha.cluster_stop:
    msg: "{{ __migration.decision.error }}"
  when: __migration.decision.step == 'end' and __migration.decision.error | length > 0

- name: Run the migration step {{ __migration.decision.step }}
  steadfast.ha.pacemaker_migration:
    step: "{{ __migration.decision.step if inventory_hostname in __migration.decision.nodes else '' }}"
    # Only what shows where a resource is. Other keys may be secret.
    resources: >-
      {{ (pacemaker_resources | default([]) + pacemaker_web_servers | default([])) | map('dict2items')
         | map('selectattr', 'key', 'in', ['vip', 'address', 'filesystem']) | map('list') | map('items2dict') | list }}
    config_dir: "{{ __playbook.variables.heartbeat_config_dir | default(omit) }}"
    service_name: "{{ __playbook.variables.heartbeat_service_name | default(omit) }}"
    layout:
      config_dir: "{{ __playbook.variables.pacemaker_config_dir | default(omit) }}"
      cib_dir: "{{ __playbook.variables.pacemaker_cib_dir | default(omit) }}"
      user: "{{ __playbook.variables.pacemaker_user | default(omit) }}"
      services: "{{ __playbook.variables.pacemaker_services | default(omit) }}"
    timeout: "{{ __playbook.variables.pacemaker_operation_timeout | default(omit) }}"
  register: __migration_node
  when: __migration.decision.step != 'end'

- name: Continue with the next migration step
  ansible.builtin.include_tasks: heartbeat_to_pacemaker_step.yml
  when: __migration.decision.step != 'end'
