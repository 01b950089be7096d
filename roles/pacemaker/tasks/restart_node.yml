---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The node of the last turn may not have caught up yet.
- name: Wait until another node can be promoted
  steadfast.ha.pacemaker_node:
    action: "{{ __cluster_steps.wait_replica.action }}"
    node: "{{ __cluster_steps.wait_replica.node }}"
    wait_timeout: "{{ __cluster_steps.wait_replica.timeout }}"
  changed_when: false
  when: "'wait_replica' in __cluster_steps"

# The restart of corosync stops and starts the units that require it. systemd finishes that even if the run is interrupted.
- name: Hand the resources over, and restart corosync and Pacemaker
  ansible.builtin.systemd_service:
    name: "{{ __pacemaker_layout.services[item] }}"
    state: "{{ (item == 'corosync') | ternary('restarted', 'started') }}"
  loop: "{{ __pacemaker_change.services }}"
  when: "'restart' in __cluster_steps"
