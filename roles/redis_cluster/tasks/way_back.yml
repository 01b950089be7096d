---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# In the plan: set the former values.
- name: Give the running instances their former settings
  steadfast.ha.redis_cluster_step:
    step: restore_settings
    config: {layout: "{{ __cluster_steps.restore_settings.layout }}"}
    ports: "{{ __cluster_steps.restore_settings.ports }}"
    checkpoint: "{{ __cluster_plan.checkpoint }}"
  register: __cluster_undone
  when: "'restore_settings' in __cluster_steps"

- name: Restore the files, and stop the new instances that have not joined
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/restore.yml"

- name: Take one instance back at a time
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: instance_back.yml
  when: __cluster_plan.turns | length > 0
