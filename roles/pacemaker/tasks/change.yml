---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Check the lock
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/check_lock.yml"

- name: Install the agents of the role, and set what starts at boot
  ansible.builtin.include_tasks: agents.yml
  when: "'agents' in __cluster_plan.phases or 'drop_ins' in __cluster_plan.phases or 'disable_units' in __cluster_plan.phases"

- name: Write the keys of Pacemaker Remote and fence_xvm
  steadfast.ha.pacemaker_step:
    step: keys
    config: "{{ {'keys': __cluster_files.config['keys']} }}"
    layout: "{{ __pacemaker_layout }}"
  when: "'write_keys' in __cluster_steps"

- name: Get certificates for the quorum device
  ansible.builtin.include_tasks: certificate.yml
  when: "'certificate' in __cluster_steps"

- name: Prepare the disks and the CIB for the change of SBD
  ansible.builtin.include_tasks: sbd_prepare.yml
  when: "'new_sbd_headers' in __cluster_plan.phases or 'withdraw_sbd' in __cluster_plan.phases"

- name: Remove former members
  ansible.builtin.include_tasks: remove_nodes.yml
  when: "'remove' in __cluster_steps"

- name: Stop the nodes that have to join again
  steadfast.ha.pacemaker_step:
    step: "{{ __cluster_steps.reset.step }}"
    layout: "{{ __pacemaker_layout }}"
  when: "'reset' in __cluster_steps"

- name: Note in the saved state that maintenance mode begins
  steadfast.ha.pacemaker_step:
    step: note_maintenance
  changed_when: false
  when:
    - "'note_maintenance' in __cluster_steps"
    - __cluster_plan.is_watched

- name: Enable maintenance mode, before daemons restart under running resources
  steadfast.ha.pacemaker_node:
    action: start_run_maintenance
    wait_timeout: "{{ __pacemaker_params.settle_timeout }}"
  register: __pacemaker_maintenance
  when: "'maintenance_on' in __cluster_steps"

- name: Stop corosync, write its files, or reload it
  ansible.builtin.include_tasks: corosync.yml
  when: "'stop' in __cluster_plan.phases or 'write' in __cluster_plan.phases or 'reload' in __cluster_plan.phases"

- name: Switch SBD on or off, or change its settings
  ansible.builtin.include_tasks: sbd.yml
  when: "'renew_sbd_headers' in __cluster_plan.phases or 'sbd_on' in __cluster_plan.phases or 'sbd_off' in __cluster_plan.phases"

- name: Start the nodes, and wait until all have joined
  ansible.builtin.include_tasks: start.yml
  when: "'start' in __cluster_plan.phases or 'join' in __cluster_plan.phases or 'watch_join' in __cluster_plan.phases"

- name: Restart one node at a time
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: change_node.yml
  when: __cluster_plan.turns | length > 0

- name: Disable maintenance mode
  steadfast.ha.pacemaker_node:
    action: end_run_maintenance
    placement: "{{ __pacemaker_maintenance.placement if 'maintenance_on' in __cluster_steps else {} }}"
    wait_timeout: "{{ __pacemaker_params.settle_timeout }}"
  when: "'maintenance_off' in __cluster_steps"

- name: Push the CIB
  ansible.builtin.include_tasks: cib.yml
  when: "'cib' in __cluster_plan.phases"

- name: Record the resources of the CIB template, for verify
  steadfast.ha.node_files:
    files: "{{ __cluster_files.config.record_files }}"
  diff: false
  when: "'record' in __cluster_steps"

- name: Set up pcsd
  ansible.builtin.include_tasks: pcs.yml
  when:
    - "'pcs_account' in __cluster_steps"
    - "'pcs_first' not in __cluster_plan.phases"

- name: Finish the change of the firewall
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/close_firewall.yml"
