---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Runs the drills, and runs the playbook again. The inventory links to the drill set of the demo, which defines the probes and the power
# commands.

- name: Run the drills
  ansible.builtin.import_playbook: steadfast.ha.drill
  vars:
    drill_confirm: true
    drill_report_dir: "{{ scenario_proof }}"

- name: Cut the serving node off
  ansible.builtin.import_playbook: ../pacemaker/partition.yml

- name: Run the playbook again
  ansible.builtin.import_playbook: steadfast.ha.pacemaker

- name: Run corosync with a template of the user
  hosts: localhost
  gather_facts: false
  vars:
    own_variables: &own
      pacemaker_config_template: "{{ playbook_dir }}/templates/own-corosync.conf.j2"
      # Only the play of the members: qnetd is set up.
      qnetd: "all:!all"
  tasks:
    - name: Run the steps
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      loop_control: {loop_var: step, label: "{{ step.name }}"}
      loop:
        - name: Give both nodes the same id
          with: {<<: *own, own_node_id: 1}
          fails: true
          prints: >-
            node1, node2: corosync.conf:\d+ .rendered from \S*own-corosync.conf.j2.: the nodeid 1 is already used in line
            .*node1 : ok=\d+ changed=0 .*node2 : ok=\d+ changed=0
        - name: Use the correct template
          with: *own
          prints: reload corosync on all nodes.*holds web-vip
        - name: Check that corosync uses the template
          at: node2
          shell: corosync-cmapctl -g runtime.config.totem.join | grep '= 70$'
