---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Evaluates the probes that watch_begin.yml started. Variables: watch_id, watch_title, watch_text, watch_budgets.
- name: Evaluate the probes of the client
  hosts: lab_clients
  gather_facts: false
  tasks:
    - name: Wait until the client is served, and fetch the samples
      steadfast.ha.drill_probe:
        run_id: "{{ watch_id }}"
        state: collected
        steady_ms: "{{ drill_steady_ms }}"
      register: watch_probes
      failed_when: watch_probes.problems | default(['failed']) | length > 0

    - name: Write the report
      steadfast.ha.drill_report:
        report_dir: "{{ scenario_proof }}"
        title: "{{ drill_title }}"
        run_id: "{{ watch_id }}"
        run_title: "{{ watch_title }}"
        samples: "{{ watch_probes.samples }}"
        fault:
          kind: config_change
          target: "{{ [drill_nodes] | flatten | join(', ') }}"
          at_ns: "{{ watch_at_ns }}"
          text: "{{ watch_text }}"
        budgets: "{{ drill_budgets | default({}) | combine(watch_budgets) }}"
      delegate_to: localhost
      register: watch_report

    - name: Fail unless the change met its budgets
      ansible.builtin.assert:
        that: watch_report.verdict == 'pass'
        fail_msg: "{{ watch_title }} has the verdict {{ watch_report.verdict }}. {{ watch_report.result | default('') }}"
        quiet: true
