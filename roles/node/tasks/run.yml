---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The run, from top to bottom.
- name: Check the keywords of the play
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/check_keywords.yml"

# Only the hosts whose conditions hold get here, so run_once is safe from now on.
- name: Plan and do the chores
  when: __cluster_member.tags != ['verify']
  block:
    - name: Read the nodes, and plan the change
      ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/plan_node.yml"

    - name: Lock the clusters, and change the nodes
      ansible.builtin.include_tasks: change.yml
      when: __cluster_plan.has_steps

    - name: Show the result, and release the locks
      steadfast.ha.cluster_verdict:
        title: node
        msg: "{{ __cluster_plan.outcome if __cluster_node_scope is undefined else '' }}"
        release: "{{ __cluster_plan.hosts if __maintain_stage is undefined else [] }}"
      run_once: true

- name: Verify the nodes, if the tags select that without config
  ansible.builtin.include_tasks: check_nodes.yml
  when: "'verify' in __cluster_member.tags and 'config' not in __cluster_member.tags"
