---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The steps of plan.yml, without the lock. Those that run once go through all clusters.
- name: Read and plan all clusters together
  vars:
    __cluster_pass: plan
    cluster_is_main: true
  block:
    - name: Check the variables, and read the node
      steadfast.ha.cluster_read:
      register: __cluster_host

    - name: Compute the values that depend on several hosts
      steadfast.ha.cluster_values:
      register: __cluster_values
      run_once: true

    - name: Render the templates, and test them on the node
      steadfast.ha.cluster_render:
      register: __cluster_files

    - name: Plan the change
      steadfast.ha.cluster_plan:
      register: __cluster_plan
      run_once: true

    - name: Record the result of the clusters that need no change
      steadfast.ha.cluster_result:
      register: __cluster_result
      run_once: true

    - name: Report the nodes that would change
      ansible.builtin.debug:
        msg: Without --check, the steps of the plan would change this node.
      changed_when: true
      when: inventory_hostname in __cluster_result.pending_hosts
