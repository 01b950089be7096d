---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The run, from top to bottom. Only the hosts whose conditions hold get here, so run_once is safe from now on.
- name: Plan and do the chores
  when: __cluster_member.tags != ['verify']
  block:
    # For an import, ansible-core 2.16 evaluates the path of this file again, without the variables of the host.
    - name: Read the nodes, and plan the change
      ansible.builtin.include_tasks: plan.yml

    - name: Lock the clusters, and change the nodes
      ansible.builtin.include_tasks: change.yml
      when: __cluster_plan.has_steps

    - name: Report the nodes that would change
      ansible.builtin.debug:
        msg: Without --check, the steps of the plan would change this node.
      changed_when: true
      when: __cluster_plan.is_check_mode and __cluster_files.node.validation.is_pending

    - name: Show the result, and release the locks
      steadfast.ha.cluster_verdict:
        title: node
        msg: "{{ __cluster_plan.outcome if __node_leaves_settings is undefined else '' }}"
        release: "{{ __cluster_plan.hosts if __maintain_stage is undefined else [] }}"
      run_once: true

- name: Verify the nodes, if the tags select that without config
  ansible.builtin.include_tasks: check_nodes.yml
  when: "'verify' in __cluster_member.tags and 'config' not in __cluster_member.tags"
