---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# One daemon, on the node that serves. Variable: daemon. Adds to daemons_seen.
- name: Wait until all is well
  steadfast.ha.pacemaker_info:
    wait: 120
  register: daemons_before
  failed_when: daemons_before.problems | length > 0
  delegate_to: "{{ item }}"
  loop: "{{ groups.pacemaker }}"

- name: Choose the node that serves
  ansible.builtin.set_fact:
    daemon_node: "{{ daemons_before.results[0].resources['web-vip'].nodes | first }}"

# asked by way of the driver: a node that is being fenced can't be reached, and that is an answer
- name: Note which process it is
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

- name: Kill it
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

- name: Wait until there is another one, or the node is off
  ansible.builtin.command: *process
  register: daemon_after
  changed_when: false
  failed_when: false
  until: (daemon_after.rc == 0 and daemon_after.stdout != daemon_process.stdout) or daemon_after.rc not in [0, 1]
  retries: 60
  delay: 1

- name: Wait until the others know what to make of it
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

# as long as the loss of a node takes to be noticed, agreed on and answered by fencing, so that none comes after this
- name: Wait until nothing has happened for a while
  steadfast.ha.drill_probe:
    run_id: "killed-{{ daemon }}"
    state: collected
    steady_ms: 6400
    timeout: 120
  delegate_to: "{{ drill_client }}"
  register: daemon_samples

- name: Ask who has power
  ansible.builtin.command:
    cmd: "{{ lab_driver }} status --json --lab {{ lab_name }}"
  register: daemon_power
  changed_when: false

# a daemon that went with it may not have been started again, see module_utils/systems/pacemaker/daemons.py
- name: Look whether all daemons are there again
  steadfast.ha.pacemaker_info:
    wait: 30
  register: daemon_state
  delegate_to: "{{ daemon_node }}"
  when: (daemon_power.stdout | from_json).nodes[daemon_node].power != 'off'

- name: Have those started that pacemakerd has given up
  ansible.builtin.command:
    argv: [systemctl, kill, --kill-whom=main, --signal=KILL, pacemaker.service]
  changed_when: true
  delegate_to: "{{ daemon_node }}"
  when: daemon_state.missing_daemons | default([]) | length > 0

- name: Decide what became of it
  ansible.builtin.set_fact:
    daemons_seen: "{{ daemons_seen | default({}) | combine({daemon: daemon_outcome}) }}"
    daemon_is_fenced: "{{ daemon_outcome == 'node fenced' }}"
  vars:
    daemon_outcome: "{{ ((daemon_power.stdout | from_json).nodes[daemon_node].power == 'off') | ternary('node fenced', 'respawned') }}"

- name: Judge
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
            daemons_seen[daemon]] | select | join('; ') }}
    # a daemon that comes back touches nothing; a node that is fenced costs what a power loss costs
    budgets: "{{ daemon_is_fenced | bool | ternary(drill_allowed.lost, drill_allowed.untouched) }}"
  register: daemon_judged

# pacemaker-fenced takes the monitor of a device with it that runs there: the cluster has started the device again, and the failure is remembered
- name: Forget what has failed with it
  steadfast.ha.pacemaker_node:
    action: cleanup
  delegate_to: "{{ groups.pacemaker | reject('equalto', daemon_node) | first }}"

- name: Give the node its power back
  ansible.builtin.command:
    cmd: "{{ lab_driver }} power on {{ daemon_node }} --lab {{ lab_name }}"
  changed_when: true
  when: daemon_is_fenced | bool

- name: Fail unless it was within its budget
  ansible.builtin.assert:
    that: daemon_judged.verdict == 'pass'
    fail_msg: "{{ daemon }} came out as {{ daemon_judged.verdict }}, {{ daemons_seen[daemon] }}. {{ daemon_judged.result | default('') }}"
    quiet: true
