---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Before a change by a playbook that is to be judged like a drill. Variable: watch_id.
- name: Watch the service from the client
  hosts: lab_clients
  gather_facts: false
  tasks:
    - name: Start probing
      steadfast.ha.drill_probe:
        run_id: "{{ watch_id }}"
        probes: "{{ drill_probes }}"
        # a cluster that grows and shrinks on a busy machine takes longer than any drill
        max_seconds: 1200
        steady_ms: "{{ drill_baseline_ms }}"

    - name: Note when it begins
      ansible.builtin.set_fact:
        watch_at_ns: "{{ (now().timestamp() * 1000000000) | int }}"
