---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Check the lock
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/check_lock.yml"

- name: Install the agents of the role, and set what starts at boot
  ansible.builtin.include_tasks: agents.yml
  when: __cluster_plan.details.hosts.prepare | length > 0

- name: Write the keys of Pacemaker Remote and fence_xvm
  steadfast.ha.pacemaker_step:
    step: keys
    config: "{{ {'keys': __cluster_files.config['keys']} }}"
    layout: "{{ __pacemaker_layout }}"
  when: inventory_hostname in __cluster_plan.details.hosts['keys']

- name: Get certificates for the quorum device
  ansible.builtin.include_tasks: certificate.yml
  when: __cluster_plan.details.hosts.certificate | length > 0

- name: Prepare the disks and the CIB for the change of SBD
  ansible.builtin.include_tasks: sbd_prepare.yml
  when: __cluster_plan.details.hosts.sbd_prepare | length > 0

- name: Remove former members
  ansible.builtin.include_tasks: remove_nodes.yml
  when: __cluster_plan.details.hosts.remove | length > 0

- name: Stop the nodes that have to join again
  steadfast.ha.pacemaker_step:
    step: "{{ 'reset' if __cluster_values.by_host[inventory_hostname].reset_reason else 'stop' }}"
    layout: "{{ __pacemaker_layout }}"
  when: inventory_hostname in __cluster_plan.details.hosts.reset

- name: Enable maintenance mode, before daemons restart under running resources
  steadfast.ha.pacemaker_node:
    action: start_run_maintenance
    wait_timeout: "{{ pacemaker_settle_timeout }}"
  register: __pacemaker_maintenance
  when: inventory_hostname in __cluster_plan.details.hosts.maintenance_on

- name: Stop corosync, write its files, or reload it
  ansible.builtin.include_tasks: corosync.yml
  when: (__cluster_plan.details.hosts.stop + __cluster_plan.details.hosts.write + __cluster_plan.details.hosts.reload) | length > 0

- name: Switch SBD on or off, or change its settings
  ansible.builtin.include_tasks: sbd.yml
  when: __cluster_plan.details.hosts.sbd | length > 0

- name: Start the nodes, and wait until all have joined
  ansible.builtin.include_tasks: start.yml
  when: __cluster_plan.details.waits_for_join

- name: Restart one node at a time
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: change_node.yml
  when: __cluster_plan.turns | length > 0

- name: Disable maintenance mode
  steadfast.ha.pacemaker_node:
    action: end_run_maintenance
    placement: "{{ __pacemaker_maintenance.placement if inventory_hostname in __pacemaker_hosts.maintenance_on else {} }}"
    wait_timeout: "{{ pacemaker_settle_timeout }}"
  when:
    - __cluster_plan.details.hosts.maintenance_off | length > 0
    - inventory_hostname == __pacemaker_coordinator

- name: Push the CIB
  ansible.builtin.include_tasks: cib.yml
  when: __cluster_plan.details.pushes_cib

- name: Record the resources of the CIB template, for verify
  steadfast.ha.node_files:
    files: "{{ __cluster_files.config.record_files }}"
  diff: false
  when: inventory_hostname in __cluster_plan.details.hosts.record

- name: Set up pcsd
  ansible.builtin.include_tasks: pcs.yml
  when: __cluster_plan.details.hosts.pcs | length > 0

- name: Finish the change of the firewall
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/close_firewall.yml"
