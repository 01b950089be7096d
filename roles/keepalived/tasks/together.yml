---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Load it on all nodes at the same moment
  ansible.builtin.include_tasks: "{{ __cluster_system_tasks }}/in_step.yml"
  when: __keepalived_trial.action == 'reload'

- name: Start it with the new configuration
  ansible.builtin.include_role:
    name: steadfast.ha.cluster
    tasks_from: act
  when: __keepalived_trial.action in ['start', 'restart']
