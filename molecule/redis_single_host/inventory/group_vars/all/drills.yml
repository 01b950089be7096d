---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# With one machine, drills can only break processes.
drill_title: "Redis cluster on one machine: what the loss of a master costs"
drill_client: client
drill_nodes: redis_cluster
# A drill breaks only one of six processes.
drill_accept_quorum_loss: yes, I accept losing quorum

drill_settled_command: >-
  cli=$(command -v valkey-cli || command -v redis-cli); export REDISCLI_AUTH=$(cat /etc/steadfast-redis/password);
  for port in $(seq 7000 7005); do at=/run/steadfast-redis/$port/socket; test ! -S $at ||
  $cli -s $at cluster info | grep -q cluster_state:ok || exit 1; done
drill_healthy_command: >-
  cli=$(command -v valkey-cli || command -v redis-cli); export REDISCLI_AUTH=$(cat /etc/steadfast-redis/password);
  for port in $(seq 7000 7005); do at=/run/steadfast-redis/$port/socket;
  $cli -s $at cluster info | grep -q cluster_state:ok || exit 1;
  $cli -s $at cluster nodes | grep -Eq ',fail|handshake' && exit 1;
  $cli -s $at info replication | grep -q master_link_status:down && exit 1; done; true

__drill_writer: &writer
  kind: redis
  target: "{{ hostvars.node1.lab_addresses.service }}"
  port: 7000
  seeds: ["{{ hostvars.node1.lab_addresses.service }}:7003", "{{ hostvars.node1.lab_addresses.service }}:7005"]
  username: probe
  password_file: /root/probe.password
  interval_ms: 50
drill_probes:
  - {<<: *writer, name: keys, timeout_ms: 10000, wait: 1}
  - {<<: *writer, name: shard-1, slot: 0, timeout_ms: 800}
  - {<<: *writer, name: shard-2, slot: 8192, timeout_ms: 800}
  - {<<: *writer, name: shard-3, slot: 16383, timeout_ms: 800}

# 1.5 * cluster-node-timeout + 2 s, with the 2000 ms of this cluster 5 s; twice that on a busy machine.
drill_series:
  - title: A master killed
    fault: process_kill
    target: node1
    options: &unit {unit: steadfast-redis@7000.service}
    budgets: &crash {"*": 10000, keys: {outage_ms: 10000, lost_protected_writes: 0}}
  - {title: A master stopped in order, fault: service_stop, target: node1, options: *unit, heal: true, budgets: *crash}
