---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The node of the last turn may not have caught up yet.
- name: Wait until another node can be promoted
  steadfast.ha.pacemaker_node:
    action: wait_replica
    node: "{{ pacemaker_node_name }}"
    wait_timeout: "{{ pacemaker_settle_timeout }}"
  when: cluster_turn.needs_replica

# The restart of corosync stops and starts the units that require it. systemd finishes that even if the run is interrupted.
- name: Hand the resources over, and restart corosync and Pacemaker
  ansible.builtin.systemd_service:
    name: "{{ __pacemaker_layout.services[item] }}"
    state: "{{ (item == 'corosync') | ternary('restarted', 'started') }}"
  loop: "{{ __pacemaker_change.services }}"

- name: Wait until the node is healthy
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/wait_healthy.yml"
