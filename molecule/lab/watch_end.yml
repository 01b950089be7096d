---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# After it. Variables: watch_id, watch_title, watch_text, watch_budgets.
- name: Judge what the client saw
  hosts: lab_clients
  gather_facts: false
  tasks:
    - name: Wait until the client is served, and fetch the samples
      steadfast.ha.drill_probe:
        run_id: "{{ watch_id }}"
        state: collected
        steady_ms: "{{ drill_steady_ms }}"
      register: watch_seen
      failed_when: watch_seen.problems | default(['failed']) | length > 0

    - name: Judge
      steadfast.ha.drill_report:
        report_dir: "{{ scenario_proof }}"
        title: "{{ drill_title }}"
        run_id: "{{ watch_id }}"
        run_title: "{{ watch_title }}"
        samples: "{{ watch_seen.samples }}"
        fault:
          kind: config_change
          target: "{{ [drill_nodes] | flatten | join(', ') }}"
          at_ns: "{{ watch_at_ns }}"
          text: "{{ watch_text }}"
        budgets: "{{ drill_budgets | default({}) | combine(watch_budgets) }}"
      delegate_to: localhost
      register: watch_judged

    - name: Fail unless it was within its budget
      ansible.builtin.assert:
        that: watch_judged.verdict == 'pass'
        fail_msg: "{{ watch_title }} came out as {{ watch_judged.verdict }}. {{ watch_judged.result | default('') }}"
        quiet: true
