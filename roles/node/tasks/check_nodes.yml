---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Check the keywords of the play
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/check_keywords.yml"

- name: Verify network, time and the other prerequisites
  ansible.builtin.include_tasks: ../../cluster/tasks/check_node.yml
  vars:
    cluster_is_strict: true

- name: Show the result
  steadfast.ha.cluster_verdict:
    title: node verify
    msg: "{{ __cluster_node_health.summary }}"
  run_once: true
