---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The drills of `make demo SYSTEM=redis_cluster`: what a client sees when a master is killed, is stopped, loses its power, and is in the
# minority of a partition.

drill_title: "Redis cluster: what the loss of a master costs"
drill_client: client
drill_nodes: redis_cluster
# The software of a node, for the report.
drill_about_command: $(command -v valkey-server || command -v redis-server) --version | sed 's/ sha=.*//'

drill_power_off_command: "{{ lab_driver }} power off {{ node }} --lab {{ lab_name }}"
drill_power_on_command: "{{ lab_driver }} power on {{ node }} --lab {{ lab_name }}"

# The machine with the master of slot 0.
drill_holder_command: >-
  cli=$(command -v valkey-cli || command -v redis-cli); export REDISCLI_AUTH=$(cat /etc/steadfast-redis/password);
  for at in /run/steadfast-redis/*/socket; do $cli -s $at cluster nodes; done | grep -Eq 'myself,master .* connected 0(-| |$)'
# All slots have a master that these instances can reach.
drill_settled_command: >-
  cli=$(command -v valkey-cli || command -v redis-cli); export REDISCLI_AUTH=$(cat /etc/steadfast-redis/password);
  for at in /run/steadfast-redis/*/socket; do $cli -s $at cluster info | grep -q cluster_state:ok || exit 1; done
# In addition: only the target may be marked as failing, all replicas are connected, and the masters are spread. With two of three masters
# on one machine, the next drill would remove the majority. In that case, a replica on a machine without a master takes over.
drill_healthy_command: &healthy >-
  cli=$(command -v valkey-cli || command -v redis-cli); export REDISCLI_AUTH=$(cat /etc/steadfast-redis/password);
  away=$(getent ahostsv4 $TARGET | awk '{print $1; exit}');
  for at in /run/steadfast-redis/*/socket; do
  $cli -s $at cluster info | grep -q cluster_state:ok || exit 1;
  $cli -s $at cluster nodes | grep -v " $away:" | grep -Eq ',fail|handshake' && exit 1;
  $cli -s $at info replication | grep -q master_link_status:down && exit 1;
  $cli -s $at cluster nodes | awk '{split($2, at, ":"); ip[$1] = at[1]; of[$1] = $4; if ($3 ~ /myself/) me = $1;
  if ($3 ~ /master/ && NF > 8) led[at[1]]++} END {exit !(led[ip[me]] == 0 && led[ip[of[me]]] > 1)}' &&
  { $cli -s $at cluster failover; exit 1; }; done; true

__drill_writer: &writer
  kind: redis
  target: "{{ hostvars.node1.lab_addresses.service }}"
  port: 7000
  seeds:
    - "{{ hostvars.node2.lab_addresses.service }}:7000"
    - "{{ hostvars.node3.lab_addresses.service }}:7000"
  username: probe
  password_file: /root/probe.password
  interval_ms: 50

# `keys` writes to all slots. No key may be lost that WAIT has confirmed on a replica.
# Each shard also has its own probe, because a cluster that has lost a master still serves the other slots.
drill_probes:
  - {<<: *writer, name: keys, timeout_ms: 10000, wait: 1}
  - {<<: *writer, name: shard-1, slot: 0, timeout_ms: 800}
  - {<<: *writer, name: shard-2, slot: 8192, timeout_ms: 800}
  - {<<: *writer, name: shard-3, slot: 16383, timeout_ms: 800}

# The loss of a master costs at most 1.5 * cluster-node-timeout + 2 s, which is 5 s here. The budgets allow twice that, for a busy machine.
# A write times out only after 10 s, so a gap of one second in the probes hides no error. Replication is asynchronous, so a crash may lose
# acknowledged writes. They are counted, but have no budget.
drill_series:
  - title: A master killed
    fault: process_kill
    target: holder
    options: &unit {unit: steadfast-redis@7000.service}
    budgets: &crash {"*": 10000, keys: {outage_ms: 10000, lost_protected_writes: 0}}
  - {title: A master stopped in order, fault: service_stop, target: holder, options: *unit, heal: true, budgets: *crash}
  - {title: Power loss of a machine with a master, fault: power_off, target: holder, budgets: *crash}
  - title: Return of the lost machine
    fault: power_on
    target: last
    settled_command: *healthy
    budgets: &planned {"*": 1000, keys: {outage_ms: 1000, errors: 0, blind_ms: 1000, lost_writes: 0, lost_protected_writes: 0}}
  - title: A machine with a master cut off from the others and from the client
    fault: cut
    target: holder
    from: others
    options: {peers: ["{{ hostvars.client.lab_addresses.service }}"]}
    budgets: *crash
  - {title: The cut ends, fault: heal, target: last, settled_command: *healthy, budgets: *planned}
