---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Starts the probes before a planned change. watch_end.yml evaluates them like a drill. Variables: watch_id, and optionally watch_probe_options,
# which are added to each probe.
# Tests use the name of this play to find the change that follows it.
- name: "Start watching: {{ watch_id | default('') }}"
  hosts: lab_clients
  gather_facts: false
  tasks:
    - name: Start probing
      steadfast.ha.drill_probe:
        run_id: "{{ watch_id }}"
        probes: "{{ drill_probes | map('combine', watch_probe_options | default({})) | list }}"
        # Only a limit for probes that nobody stops. On a busy machine, an upgrade of Elasticsearch has taken over 20 minutes.
        max_seconds: 3600
        steady_ms: "{{ drill_baseline_ms }}"

    - name: Record the start time
      ansible.builtin.set_fact:
        watch_at_ns: "{{ (now().timestamp() * 1000000000) | int }}"
