---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Change one instance at a time
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: turn.yml
  when: __cluster_plan.turns | length > 0

- name: Save what later health checks expect
  ansible.builtin.include_tasks: record.yml
  when: "'record' in __cluster_steps"

- name: Finish the change of the firewall
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/close_firewall.yml"
