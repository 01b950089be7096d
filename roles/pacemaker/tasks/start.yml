---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Pacemaker starts only when corosync has all members. So it never sees the parts of a split cluster.
- name: Start corosync
  ansible.builtin.systemd_service:
    name: "{{ __pacemaker_layout.services.corosync }}"
    state: started
    masked: false
  when: "'start_corosync' in __cluster_steps"

- name: Wait until corosync has all members and links
  steadfast.ha.pacemaker_step:
    step: meet
    arguments: "{{ __cluster_steps.meet }}"
  changed_when: false
  when: "'meet' in __cluster_steps"

- name: Configure and start the cluster services
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/services.yml"

- name: Set up pcsd, while the new cluster elects its coordinator
  ansible.builtin.include_tasks: pcs.yml
  when: "'pcs_first' in __cluster_steps"

- name: Wait until all nodes have joined the cluster
  steadfast.ha.cluster_wait:
    expected: "{{ __cluster_steps.join.expected }}"
  register: __pacemaker_joined
  failed_when: __pacemaker_joined.msg is defined
  when: "'join' in __cluster_steps"

- name: Watch the nodes after the change of corosync
  ansible.builtin.include_tasks: ../../cluster/tasks/watch.yml
  vars:
    cluster_watched: watch_join
  when: "'watch_join' in __cluster_plan.phases"
