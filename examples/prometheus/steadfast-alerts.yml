---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Alerts for the clusters of all systems, from the metrics of steadfast-health. See docs/systems/monitoring.md.
# Prometheus: rule_files: [steadfast-alerts.yml]
#
# Each node is read once a minute, and not at the same moment as the others. So an alert waits for two minutes.

groups:
  - name: steadfast
    rules:
      # What is true now. The alerts below and the dashboard use it.

      # node_exporter goes on serving a file that nobody writes.
      - record: steadfast:node_fresh
        expr: abs(time() - steadfast_health_timestamp_seconds) < 150

      - record: steadfast:cluster_changing
        expr: max by (system, cluster) (steadfast_change_running == 1 and on (system, cluster, node) steadfast:node_fresh)

      - record: steadfast:node_drained
        expr: steadfast_drained == 1 and on (system, cluster, node) steadfast:node_fresh

      - record: steadfast:service_servers
        expr: sum by (system, cluster, service) (steadfast_service_serves and on (system, cluster, node) steadfast:node_fresh)

      - record: steadfast:service_holders
        expr: sum by (system, cluster, service) (steadfast_service_held and on (system, cluster, node) steadfast:node_fresh)

      - record: steadfast:service_ready_nodes
        expr: sum by (system, cluster, service) (steadfast_service_ready and on (system, cluster, node) steadfast:node_fresh)

      # The nodes that are the last for a service, and those that know by themselves that a node must not fail.
      - record: steadfast:no_standby
        expr: >-
          (
            steadfast_service_serves == 1
            and on (system, cluster, node, service) steadfast_service_needs_standby == 1
            and on (system, cluster, service) steadfast:service_ready_nodes < 2
            or steadfast_no_standby
          )
          and on (system, cluster, node) steadfast:node_fresh

      # Each node names all members. If all are down, the last day tells which they were.
      - record: steadfast:node_silent
        expr: >-
          group by (system, cluster, node) (
            label_replace(steadfast_member, "node", "$1", "member", "(.*)")
            or (last_over_time(steadfast_health_timestamp_seconds[1d]) and on (job, instance) up == 0)
          )
          unless on (system, cluster, node) (steadfast_health_status != 3 and on (system, cluster, node) steadfast:node_fresh)

      # 1 if the cluster would survive the loss of a node now. 0 if it would not, or if that is not known.
      - record: steadfast:cluster_survives
        expr: >-
          0 * group by (system, cluster) (
            steadfast:no_standby or steadfast:node_silent or steadfast:service_servers == 0 or steadfast:service_holders > 1
            or steadfast_health_status == 2
          )
          or group by (system, cluster) (steadfast:node_fresh)

      # During a run or a drill, it waits for ten minutes.
      - alert: SteadfastNotServed
        expr: >-
          steadfast_service_serves == 0
          and on (system, cluster, service) steadfast:service_servers == 0
          unless on (system, cluster, service) (
            max_over_time(steadfast:service_servers[8m]) > 0 and on (system, cluster) steadfast:cluster_changing
          )
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.system }} {{ $labels.cluster }}: no node serves {{ $labels.service }}, and {{ $labels.node }} has not taken over"
          remedy: Run steadfast-health on {{ $labels.node }}, and do what it says. Also look at the nodes that do not report.

      # The same.
      - alert: SteadfastTwoHolders
        expr: >-
          steadfast_service_held == 1
          and on (system, cluster, node) steadfast:node_fresh
          and on (system, cluster, service) steadfast:service_holders > 1
          unless on (system, cluster, service) (
            min_over_time(steadfast:service_holders[8m]) < 2 and on (system, cluster) steadfast:cluster_changing
          )
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.system }} {{ $labels.cluster }}: {{ $labels.node }} and another node both hold {{ $labels.service }}"
          remedy: Check the cables and the firewalls between the nodes. Until they hear each other, stop the daemon on one of them.

      - alert: SteadfastNoStandby
        expr: steadfast:no_standby unless on (system, cluster) (steadfast:cluster_changing or steadfast:node_drained)
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ $labels.system }} {{ $labels.cluster }}:
            {{ if $labels.service }}no node can take {{ $labels.service }} over from {{ $labels.node }}
            {{- else }}{{ $labels.node }} reports that the loss of one node would stop clients. {{ $labels.title }}{{ end }}
          remedy: >-
            {{ if $labels.service }}Bring another node back. Run steadfast-health on the other nodes to see what they lack.
            {{- else }}{{ $labels.remedy }}. Run steadfast-health on {{ $labels.node }} for the details.{{ end }}

      - alert: SteadfastHighFinding
        expr: >-
          steadfast_findings{level="high", rule!="unfinished-change"}
          and on (system, cluster, node) steadfast:node_fresh
          unless on (system, cluster, node, rule) steadfast_no_standby
          unless on (system, cluster, node) steadfast:node_drained
          unless on (system, cluster) steadfast:cluster_changing
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.system }} {{ $labels.cluster }}: {{ $labels.node }} reports {{ $labels.rule }}. {{ $labels.title }}"
          remedy: "{{ $labels.remedy }}. Run steadfast-health on {{ $labels.node }} for the details."

      - alert: SteadfastUnfinishedChange
        expr: steadfast_unfinished_change == 1 and on (system, cluster, node) steadfast:node_fresh
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.system }} {{ $labels.cluster }}: a run has changed {{ $labels.node }}, and has ended before its last check"
          remedy: Run steadfast.ha.{{ $labels.system }}. It finishes the change, or takes it back.

      - alert: SteadfastNodeSilent
        expr: steadfast:node_silent unless on (system, cluster) steadfast:cluster_changing
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.system }} {{ $labels.cluster }}: {{ $labels.node }} does not report its health"
          remedy: >-
            If {{ $labels.node }} is up, run steadfast-health there. Then check steadfast-health.timer, node_exporter, the clock,
            and that Prometheus scrapes it.

      - alert: SteadfastNodeDrained
        expr: steadfast:node_drained
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.system }} {{ $labels.cluster }}: {{ $labels.node }} has been drained for an hour"
          remedy: Run steadfast.ha.{{ $labels.system }}_undrain -e ha_node={{ $labels.node }}

      # A cluster without a drill counts from the day on which it got steadfast-health.
      - alert: SteadfastNoPassedDrill
        expr: >-
          (time() - steadfast_drill_record_timestamp_seconds > 90 * 86400)
          unless on (system, cluster) (time() - steadfast_drill_passed_timestamp_seconds <= 90 * 86400)
        for: 2m
        labels:
          severity: info
        annotations:
          summary: "{{ $labels.system }} {{ $labels.cluster }}: {{ $labels.node }} has seen no drill pass for 90 days"
          remedy: Run steadfast.ha.drill -e ha_system={{ $labels.system }}. It prints its plan, and asks for your consent.
