---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The drills of `make demo SYSTEM=elasticsearch`. A client indexes documents. The elected master is killed, is stopped, loses its power, and
# is cut off from the other nodes.

drill_title: "Elasticsearch: what the loss of the elected master costs"
drill_client: client
drill_nodes: elasticsearch
drill_service: elasticsearch.service
drill_log_reader: any

drill_power_off_command: "{{ lab_driver }} power off {{ node }} --lab {{ lab_name }}"
drill_power_on_command: "{{ lab_driver }} power on {{ node }} --lab {{ lab_name }}"

# The holder is the elected master. The health rules are those of elasticsearch_verify.
ha_system: elasticsearch

__drill_nodes_to_ask: &cluster
  target: "{{ hostvars.node1.lab_addresses.service }}"
  port: 9200
  seeds: ["{{ hostvars.node2.lab_addresses.service }}:9200", "{{ hostvars.node3.lab_addresses.service }}:9200"]

# documents: a client that retries. Every acknowledged document is read back afterwards.
# writes: a client that waits only one second. It measures how long writes fail.
# master: whether a majority follows one elected master that answers.
# health: the cluster must never be red, because each shard has a copy on another node.
# At higher rates the probes themselves overload three nodes that share two slow cores.
drill_probes:
  - {<<: *cluster, name: documents, kind: elasticsearch, interval_ms: 1000, timeout_ms: 30000, shards: 3}
  - {<<: *cluster, name: writes, kind: elasticsearch, interval_ms: 500, timeout_ms: 1000, shards: 3}
  - {<<: *cluster, name: master, kind: elasticsearch_master, interval_ms: 250, timeout_ms: 300}
  - {<<: *cluster, name: health, kind: elasticsearch_health, interval_ms: 500, timeout_ms: 1000}

# Milliseconds. death: the end of a process is detected at once, and an election takes less than 5 s.
# silence: a partition or a power loss is detected after 2 * (0.5 s + 1.5 s). Add an election, and 2 s in which the new master waits.
# The budgets allow three times these values, for a busy machine. `make figures` does not. No acknowledged document may be lost.
drill_promised:
  death: 5000
  silence: 9000
drill_room: "{{ lookup('ansible.builtin.env', 'STEADFAST_ROOM') | default('3', true) }}"

drill_series:
  - title: The elected master killed
    fault: process_kill
    target: holder
    # systemd restarts the node. The drill includes its return.
    settled_command: >-
      python3 -c 'import urllib.request as web; web.urlopen("http://127.0.0.1:9200/_cluster/health?wait_for_nodes=3&wait_for_status=green")'
    budgets: &crash
      documents: {outage_ms: 0, blind_ms: 10000, lost_writes: 0}
      writes: {outage_ms: "{{ drill_room | float * drill_promised.death }}", lost_writes: 0}
      master: {outage_ms: "{{ drill_room | float * drill_promised.death }}"}
      health: {wrong: 0}
  - {title: The elected master stopped in order, fault: service_stop, target: holder, heal: true, budgets: *crash}
  - title: Power loss of the elected master
    fault: power_off
    target: holder
    budgets: &silent
      documents: {outage_ms: 0, blind_ms: 10000, lost_writes: 0}
      writes: {outage_ms: "{{ drill_room | float * drill_promised.silence }}", lost_writes: 0}
      master: {outage_ms: "{{ drill_room | float * drill_promised.silence }}"}
      health: {wrong: 0}
  - {title: Return of the lost node, fault: power_on, target: last, budgets: *crash}
  - title: The elected master cut off from the others, not from the client
    fault: cut
    target: holder
    from: others
    budgets: *silent
  - {title: The cut ends, fault: heal, target: last, budgets: *silent}
