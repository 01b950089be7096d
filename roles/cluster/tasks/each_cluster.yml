---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Only the hosts whose conditions hold get here, so run_once is safe from now on.
# This file and those that it includes run as a part of the system's role, and see its defaults.
- name: Sort the hosts into their clusters
  steadfast.ha.cluster_scopes:
    system: "{{ role_path | basename }}"
    entry: "{{ cluster_entry }}"
  register: __cluster_scopes
  run_once: true

- name: Work on one cluster after the other
  ansible.builtin.include_tasks: "{{ role_path | dirname }}/{{ __cluster_stage.file }}"
  loop: "{{ __cluster_scopes.stages | selectattr('hosts', 'contains', inventory_hostname) | list }}"
  loop_control:
    loop_var: __cluster_stage
    label: "{{ __cluster_stage.title }}"

- name: Show the result
  steadfast.ha.cluster_verdict:
    stages: "{{ __cluster_scopes.stages }}"
  run_once: true
  when: __maintain_stage is undefined and __node_is_checking is undefined
