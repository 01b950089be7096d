---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Kills one daemon on the serving node. Variable: daemon. Adds an entry to daemon_outcomes.
- name: Wait until the cluster is healthy
  steadfast.ha.pacemaker_info:
    wait: 120
  register: daemons_before
  failed_when: daemons_before.problems | length > 0
  delegate_to: "{{ item }}"
  loop: "{{ groups.pacemaker }}"

- name: Choose the node that serves
  ansible.builtin.set_fact:
    daemon_node: "{{ daemons_before.results[0].resources['web-vip'].nodes | first }}"

# This goes through the lab driver, because Ansible cannot reach a fenced node.
- name: Read the process id of the daemon
  ansible.builtin.command: &process
    cmd: "{{ lab_driver }} exec --lab {{ lab_name }} {{ daemon_node }} -- pidof {{ daemon }}"
  register: daemon_process
  changed_when: false

- name: Start probing
  steadfast.ha.drill_probe:
    run_id: "killed-{{ daemon }}"
    probes: "{{ drill_probes }}"
    max_seconds: 300
    steady_ms: "{{ drill_baseline_ms }}"
  delegate_to: "{{ drill_client }}"

- name: Kill the daemon
  steadfast.ha.drill_fault:
    id: "killed-{{ daemon }}"
    kind: process_kill
    options:
      pattern: "^/usr/(lib/pacemaker|libexec/pacemaker|sbin)/{{ daemon }}( |$)"
    target: "{{ daemon_node }}"
    confirm: true
    members: "{{ groups.pacemaker }}"
  delegate_to: "{{ daemon_node }}"
  register: daemon_fault

- name: Wait until the daemon has restarted or the node is off
  ansible.builtin.command: *process
  register: daemon_after
  changed_when: false
  failed_when: false
  until: (daemon_after.rc == 0 and daemon_after.stdout != daemon_process.stdout) or daemon_after.rc not in [0, 1]
  retries: 60
  delay: 1

- name: Wait until the other nodes have settled
  steadfast.ha.pacemaker_info:
  register: daemon_view
  until:
    - daemon_view.nodes.values() | selectattr('unclean') | length == 0
    - daemon_view.nodes.values() | selectattr('pending') | length == 0
    - daemon_view.resources['web-vip'].active
    - daemon_view.resources['web-server'].active
  retries: 60
  delay: 1
  delegate_to: "{{ groups.pacemaker | reject('equalto', daemon_node) | first }}"

# Long enough to detect and fence a lost node, so that no fencing follows later.
- name: Wait until the service is steady
  steadfast.ha.drill_probe:
    run_id: "killed-{{ daemon }}"
    state: collected
    steady_ms: 6400
    timeout: 120
  delegate_to: "{{ drill_client }}"
  register: daemon_samples

- name: Read the power state of the nodes
  ansible.builtin.command:
    cmd: "{{ lab_driver }} status --json --lab {{ lab_name }}"
  register: daemon_power
  changed_when: false

# Other daemons may have exited too, without a restart. See module_utils/systems/pacemaker/config/daemons.py.
- name: Check for missing daemons
  steadfast.ha.pacemaker_info:
    wait: 30
  register: daemon_state
  delegate_to: "{{ daemon_node }}"
  when: (daemon_power.stdout | from_json).nodes[daemon_node].power != 'off'

- name: Restart pacemakerd if daemons are missing
  ansible.builtin.command:
    argv: [systemctl, kill, --kill-whom=main, --signal=KILL, pacemaker.service]
  changed_when: true
  delegate_to: "{{ daemon_node }}"
  when: daemon_state.missing_daemons | default([]) | length > 0

- name: Record the outcome
  ansible.builtin.set_fact:
    daemon_outcomes: "{{ daemon_outcomes | default({}) | combine({daemon: daemon_outcome}) }}"
    daemon_is_fenced: "{{ daemon_outcome == 'node fenced' }}"
  vars:
    daemon_outcome: "{{ ((daemon_power.stdout | from_json).nodes[daemon_node].power == 'off') | ternary('node fenced', 'respawned') }}"

- name: Write the report
  steadfast.ha.drill_report:
    report_dir: "{{ scenario_proof }}"
    title: "{{ drill_title }}"
    run_id: "killed-{{ daemon }}"
    run_title: "{{ daemon }} killed on the serving node"
    samples: "{{ daemon_samples.samples }}"
    fault:
      kind: process_kill
      target: "{{ daemon_node }}"
      at_ns: "{{ daemon_fault.t0.wall_ns }}"
      text: >-
        {{ [daemon_fault.words, 'given up by pacemakerd: ' ~ daemon_state.missing_daemons | join(', ') if daemon_state.missing_daemons | default([]) else '',
            daemon_outcomes[daemon]] | select | join('; ') }}
    # A restart of a daemon must affect nothing. Fencing may cost as much as a power loss.
    budgets: "{{ daemon_is_fenced | bool | ternary(drill_allowed.lost, drill_allowed.untouched) }}"

# Killing pacemaker-fenced fails the monitor of a local fence device. The cluster restarts the device, but keeps the failure.
- name: Clean up the failures
  steadfast.ha.pacemaker_node:
    action: cleanup
  delegate_to: "{{ groups.pacemaker | reject('equalto', daemon_node) | first }}"

- name: Power the node on
  ansible.builtin.command:
    cmd: "{{ lab_driver }} power on {{ daemon_node }} --lab {{ lab_name }}"
  changed_when: true
  when: daemon_is_fenced | bool
