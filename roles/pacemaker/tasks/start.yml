---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Configure and start the cluster services
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/services.yml"

- name: Wait until all nodes have joined the cluster
  steadfast.ha.cluster_wait:
    expected: "{{ __cluster_steps.join.expected }}"
  register: __pacemaker_joined
  failed_when: __pacemaker_joined.msg is defined
  when: "'join' in __cluster_steps"
