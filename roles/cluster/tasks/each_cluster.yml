---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# All files of this directory run as a part of the system's role. They see its defaults, and a name without a path is a file of that role.
- name: Check the keywords of the play
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/check_keywords.yml"

# Only the hosts whose conditions hold get here, so run_once is safe from now on.
- name: Sort the hosts into their clusters
  steadfast.ha.cluster_scopes:
    entry: "{{ cluster_entry }}"
  register: __cluster_scopes
  run_once: true

- name: Work on the clusters
  vars:
    __cluster_own_stages: "{{ __cluster_scopes.stages | selectattr('hosts', 'contains', inventory_hostname) | list }}"
    # Phase -> arguments, for the steps of the plan that this host has. In a turn, it has only those of the turn.
    __cluster_steps: "{{ __cluster_plan.steps[inventory_hostname] }}"
  block:
    - name: Change one cluster after the other
      ansible.builtin.include_tasks: "{{ cluster_file }}"
      loop: "{{ __cluster_own_stages | selectattr('may_change') | list }}"
      loop_control: &stage
        loop_var: __cluster_stage
        label: "{{ __cluster_stage.title }}"

    - name: Check the clusters that this run may not change
      ansible.builtin.include_tasks: ../../cluster/tasks/check_only.yml
      loop: "{{ __cluster_own_stages | rejectattr('may_change') | list }}"
      loop_control: *stage

- name: Show the result
  steadfast.ha.cluster_verdict:
    stages: "{{ __cluster_scopes.stages }}"
  run_once: true
  when: __maintain_stage is undefined
