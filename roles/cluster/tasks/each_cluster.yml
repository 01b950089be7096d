---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Work on the clusters
  vars:
    __cluster_own_stages: "{{ __cluster_scopes.stages | selectattr('hosts', 'contains', inventory_hostname) | list }}"
    # Phase -> arguments, for the steps of the plan that this host has. In a turn, it has only those of the turn.
    __cluster_steps: "{{ __cluster_plan.steps[inventory_hostname] }}"
  block:
    - name: Change one cluster after the other
      ansible.builtin.include_tasks: "{{ cluster_file }}"
      loop: "{{ __cluster_own_stages | selectattr('may_change') | rejectattr('id', 'in', __cluster_ended | default([])) | list }}"
      loop_control: &stage
        loop_var: __cluster_stage
        label: "{{ __cluster_stage.title }}"

    - name: Check the clusters that this run may not change
      ansible.builtin.include_tasks: ../../cluster/tasks/check_only.yml
      loop: "{{ [] if inventory_hostname in __cluster_scopes.passes.verify else __cluster_own_stages | rejectattr('may_change') | list }}"
      loop_control: *stage

    - name: Verify all clusters together
      ansible.builtin.include_tasks: ../../cluster/tasks/verify_all.yml
      when: inventory_hostname in __cluster_scopes.passes.verify
