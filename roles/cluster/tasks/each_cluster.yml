---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Only the hosts whose conditions hold get here, so run_once is safe from now on.
# All files of this directory run as a part of the system's role. They see its defaults, and a name without a path is a file of that role.
- name: Sort the hosts into their clusters
  steadfast.ha.cluster_scopes:
    entry: "{{ cluster_entry }}"
  register: __cluster_scopes
  run_once: true

- name: Work on one cluster after the other
  ansible.builtin.include_tasks:
    file: >-
      {{ cluster_tasks ~ 'refuse.yml' if __cluster_stage.error
         else cluster_tasks ~ 'compare.yml' if __cluster_stage.others
         else 'check_cluster.yml' if __cluster_stage.is_verifying
         else cluster_file }}
  vars:
    cluster_tasks: ../../cluster/tasks/
  loop: "{{ __cluster_scopes.stages | selectattr('hosts', 'contains', inventory_hostname) | list }}"
  loop_control:
    loop_var: __cluster_stage
    label: "{{ __cluster_stage.title }}"

- name: Show the result
  steadfast.ha.cluster_verdict:
    stages: "{{ __cluster_scopes.stages }}"
  run_once: true
  when: __maintain_stage is undefined and __cluster_is_trial is undefined
