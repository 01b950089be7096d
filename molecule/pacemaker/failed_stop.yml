---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A node that the cluster fences stays off. The last step would then fail.
- name: Uninstall a cluster with a resource whose stop fails
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Run the steps
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      loop_control: {loop_var: step, label: "{{ step.name }}"}
      loop:
        - name: Add that resource, and a second set of properties that crm_attribute cannot choose from
          at: node1
          shell: |
            pcs resource create stubborn ocf:heartbeat:Delay startdelay=0 mondelay=0 stopdelay=60 op stop timeout=2s
            cibadmin --create --scope crm_config --xml-text \
              '<cluster_property_set id="second"><nvpair id="second-fencing" name="stonith-enabled" value="true"/></cluster_property_set>'
            crm_resource --wait
        - {name: Uninstall, playbook: pacemaker_uninstall, with: {ha_confirm: "yes"}, prints: Pacemaker has not stopped stubborn on node}
        - {name: Check that all nodes are on, at: [node1, node2, node3], shell: "! command -v pacemakerd"}
