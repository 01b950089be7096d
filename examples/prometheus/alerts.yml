---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Alerts for heartbeat clusters. Prometheus: rule_files: [alerts.yml]
#
# Several clusters on one Prometheus: give each target a label `cluster` (see scrape.yml); with one cluster it may be
# missing. Rules that compare nodes look at samples of different moments, so evaluate them no more often than you scrape
# (evaluation_interval >= scrape_interval), or raise their `for` to your scrape interval.

groups:
  - name: heartbeat
    rules:
      - alert: HeartbeatNoHolder
        expr: sum by (cluster, resource) (hb_resource_held) == 0
        for: 5s
        labels:
          severity: critical
        annotations:
          summary: "No node holds {{ $labels.resource }}"
          description: >-
            No node whose daemon answers has the addresses of {{ $labels.resource }}: clients get no answer.
            `hbctl status` and `hbctl explain` on the nodes show the reason.

      - alert: HeartbeatTwoHolders
        expr: sum by (cluster, resource) (hb_resource_held) > 1
        for: 1s
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} nodes hold {{ $labels.resource }}"
          description: >-
            More than one node has the addresses of {{ $labels.resource }}. If it lasts, the nodes do not hear each
            other: look at the links between them.

      - alert: HeartbeatConflict
        expr: increase(hb_conflict_seconds_total[5m]) > 1
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} shared a group with another node"
          description: >-
            As the daemon itself measured, two nodes held one group for more than a second within five minutes,
            usually after a partition. Check what both of them wrote meanwhile.

      - alert: HeartbeatDown
        expr: hb_up == 0
        for: 30s
        labels:
          severity: warning
        annotations:
          summary: "heartbeat does not run on {{ $labels.instance }}"
          description: The cluster has one node less to fail over to.

      - alert: HeartbeatPeerSilent
        expr: min by (cluster, instance, peer) (hb_peer_silence_seconds) > on (cluster, instance) group_left () hb_warntime_seconds
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.peer }} is silent, as {{ $labels.instance }} sees it"
          description: >-
            No heartbeat of {{ $labels.peer }} arrived on any link for {{ $value | humanizeDuration }}, which is more
            than warntime.

      - alert: HeartbeatLinkDown
        expr: hb_link_up == 0 and on (cluster, instance, peer) max by (cluster, instance, peer) (hb_link_up) == 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} does not hear {{ $labels.peer }} on {{ $labels.link }}"
          description: Another link still works; when that fails too, both nodes take all groups.

      - alert: HeartbeatResourceFailed
        expr: hb_resource_state{state="failed"} == 1
        for: 10s
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.resource }} failed to start or stop on {{ $labels.instance }}"
          description: "`hbctl events` on the node shows the output of its script."

      - alert: HeartbeatServiceDown
        expr: hb_service_state{state="stopped"} == 1 and on (cluster, instance, resource) hb_resource_state{state="held"} == 1
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.service }} does not run on {{ $labels.instance }}, which holds {{ $labels.resource }}"
          description: Clients reach the address, but not the service. See `hbctl status` on the node.

      - alert: HeartbeatUnhealthy
        expr: hb_status_code > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "`hbctl status` reports a problem on {{ $labels.instance }}"
          description: Run `hbctl status` on the node. The metric hb_problems has the codes.

      - alert: HeartbeatMonitoringPaused
        expr: hb_monitoring_paused == 1
        for: 4h
        labels:
          severity: info
        annotations:
          summary: "Monitoring of services is paused on {{ $labels.instance }}"
          description: A service that dies there is not restarted. Run `hbctl resume` on the node.

      - alert: HeartbeatNodeNotScheduled
        expr: increase(hb_loop_stalls_total[10m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "The daemon on {{ $labels.instance }} was not run in time"
          description: >-
            It was late by more than half its dead time: a paused or overloaded machine. A little more, and its peer
            takes over from it.

      - alert: HeartbeatBadAuth
        expr: sum by (cluster, instance, link) (increase(hb_messages_total{result=~"badauth|badkey"}[5m])) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} refuses packets on {{ $labels.link }}"
          description: >-
            The packets are not signed with this cluster's key: authkeys differ between nodes, another cluster uses the same
            port, or this is an attack.

      - alert: HeartbeatConfigurationDiffers
        expr: count by (cluster) (count by (cluster, hash) (hb_config_hash)) > 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: The nodes of a cluster run different configurations
          description: >-
            Settings that must be equal on all nodes differ: a change stopped half-way, or a node was not reloaded.
            `hbctl status --json` shows cluster_hash.

      - alert: HeartbeatMaintenanceForgotten
        expr: hb_maintenance == 1
        for: 4h
        labels:
          severity: info
        annotations:
          summary: "{{ $labels.resource }} was moved away from {{ $labels.instance }} and does not return by itself"
          description: >-
            An operator's standby or takeover is still in force after four hours. `hbctl takeover` on the node, or a
            restart of its daemon, ends it.

      - alert: HeartbeatHooksFail
        expr: sum by (cluster, instance) (increase(hb_hooks_total{result!="ok"}[1h])) > 0
        labels:
          severity: info
        annotations:
          summary: "Notification hooks fail on {{ $labels.instance }}"
          description: The log names the hook and its last output (event=hook-failed); `hbctl notify` tries them.

      # Only with the textfile collector: if its file is stale, all alerts above use old values.
      - alert: HeartbeatMetricsStale
        expr: time() - node_textfile_mtime_seconds{file=~".*heartbeat[.]prom"} > 120
        labels:
          severity: warning
        annotations:
          summary: "heartbeat's metrics are not updated on {{ $labels.instance }}"
          description: The service heartbeat-metrics does not run there.
