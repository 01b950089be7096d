---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A later run with another inventory may get here, so each task takes its values from its step.
- name: Take the CIB back, which ends an outage soonest
  ansible.builtin.include_tasks: undo_cib.yml
  vars:
    __pacemaker_undo: "{{ __cluster_steps.undo_cib }}"
  when: "'undo_cib' in __cluster_steps"

- name: Stop Pacemaker on the members that the run has added
  steadfast.ha.cluster_checkpoint:
    step: restore
    restore: "{{ __cluster_steps.leave }}"
  when: "'leave' in __cluster_steps"

- name: Enable maintenance mode for the way back
  steadfast.ha.pacemaker_node:
    action: start_run_maintenance
    wait_timeout: "{{ __cluster_steps.maintenance_on.timeout }}"
  when: "'maintenance_on' in __cluster_steps"

- name: Stop the members that the run has added, and set their files aside
  steadfast.ha.pacemaker_step:
    step: reset
    layout: "{{ __cluster_steps.reset.layout }}"
  when: "'reset' in __cluster_steps"

- name: Stop Pacemaker for the way back, and leave the resources running
  steadfast.ha.cluster_checkpoint:
    step: restore
    restore: "{{ __cluster_steps.stop_pacemaker }}"
  when: "'stop_pacemaker' in __cluster_steps"

- name: Stop corosync where a reload is not enough, and restore the files
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/restore.yml"

- name: Reload corosync with the former file
  ansible.builtin.command:
    cmd: corosync-cfgtool -R
  changed_when: true
  when: "'reload' in __cluster_steps"

- name: Give the nodes their former names in the CIB
  steadfast.ha.pacemaker_step:
    step: rename
    layout: "{{ __cluster_steps.rename.layout }}"
  when: "'rename' in __cluster_steps"

- name: Start corosync with the former file
  steadfast.ha.cluster_checkpoint:
    step: restore
    restore: "{{ __cluster_steps.start_corosync }}"
  when: "'start_corosync' in __cluster_steps"

- name: Wait until corosync has its former members
  steadfast.ha.pacemaker_step:
    step: meet
    arguments: "{{ __cluster_steps.meet }}"
  changed_when: false
  when: "'meet' in __cluster_steps"

- name: Start Pacemaker again
  steadfast.ha.cluster_checkpoint:
    step: restore
    restore: "{{ __cluster_steps.start }}"
  when: "'start' in __cluster_steps"

- name: Wait until the nodes have joined again
  steadfast.ha.cluster_wait:
    expected: "{{ __cluster_steps.join.expected }}"
  register: __pacemaker_joined
  failed_when: __pacemaker_joined.msg is defined
  when: "'join' in __cluster_steps"

- name: Restart one node at a time with the former files
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: node_back.yml
  when: __cluster_plan.turns | length > 0

- name: Remove the members that the run has added from the CIB
  steadfast.ha.pacemaker_node:
    action: remove
    node: "{{ item }}"
    wait_timeout: "{{ __cluster_steps.remove_from_cib.timeout }}"
  loop: "{{ __cluster_steps.remove_from_cib.names }}"
  when: "'remove_from_cib' in __cluster_steps"

- name: Disable the maintenance mode of the run
  steadfast.ha.pacemaker_node:
    action: end_run_maintenance
    wait_timeout: "{{ __cluster_steps.maintenance_off.timeout }}"
  when: "'maintenance_off' in __cluster_steps"

- name: Take the CIB back, now that the cluster manages its resources
  ansible.builtin.include_tasks: undo_cib.yml
  vars:
    __pacemaker_undo: "{{ __cluster_steps.undo_cib_later }}"
  when: "'undo_cib_later' in __cluster_steps"
