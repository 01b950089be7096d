---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The drills of `make demo SYSTEM=elasticsearch`: what an indexing client sees when the elected master is killed, stopped in order,
# loses its power, and is cut off from the others while the client still reaches it.

drill_title: "Elasticsearch: what the loss of the elected master costs"
drill_client: client
drill_nodes: elasticsearch
drill_service: elasticsearch.service
drill_log_reader: log4j

drill_power_off_command: "{{ lab_driver }} power off {{ node }} --lab {{ lab_name }}"
drill_power_on_command: "{{ lab_driver }} power on {{ node }} --lab {{ lab_name }}"

# The holder is the elected master. Healthy means what it means to elasticsearch_verify.
ha_system: elasticsearch

__drill_cluster: &cluster
  target: "{{ hostvars.node1.lab_addresses.service }}"
  port: 9200
  seeds: ["{{ hostvars.node2.lab_addresses.service }}:9200", "{{ hostvars.node3.lab_addresses.service }}:9200"]

# Documents of an application that tries again: every one that was acknowledged is counted afterwards. One that has patience for
# a second only, which tells how long nobody could write. Whether most nodes follow one elected master, who answers. And that the
# cluster is never red: whatever happens to one node, each shard has a copy elsewhere that serves.
drill_probes:
  - {<<: *cluster, name: documents, kind: elasticsearch, interval_ms: 200, timeout_ms: 30000, shards: 3}
  - {<<: *cluster, name: writes, kind: elasticsearch, interval_ms: 200, timeout_ms: 1000, shards: 3}
  - {<<: *cluster, name: master, kind: elasticsearch_master, interval_ms: 100, timeout_ms: 300}
  - {<<: *cluster, name: health, kind: elasticsearch_health, interval_ms: 500, timeout_ms: 1000}

# A process that ends is missed at once, and an election takes less than 5 s. A node that is cut off or has lost its power says no
# goodbye: how long that takes follows from the cluster's settings, 2 * (0.5 s + 1.5 s), the 2 s in which a new master waits for it, and an
# election. Budgets leave three times that to a busy machine; `make figures` holds its reports to what is promised. No acknowledged
# document may be lost, ever.
drill_promised:
  death: 5000
  silence: 9000
drill_room: "{{ lookup('ansible.builtin.env', 'STEADFAST_ROOM') | default('3', true) | float }}"

drill_series:
  - title: The elected master killed
    fault: process_kill
    target: holder
    # systemd starts it again, and its return belongs to the drill
    settled_command: >-
      python3 -c 'import urllib.request as web; web.urlopen("http://127.0.0.1:9200/_cluster/health?wait_for_nodes=3&wait_for_status=green")'
    budgets: &crash
      documents: {outage_ms: 0, blind_ms: 10000, lost_writes: 0}
      writes: {outage_ms: "{{ drill_room * drill_promised.death }}", lost_writes: 0}
      master: {outage_ms: "{{ drill_room * drill_promised.death }}"}
      health: {wrong: 0}
  - {title: The elected master stopped in order, fault: service_stop, target: holder, heal: true, budgets: *crash}
  - title: Power loss of the elected master
    fault: power_off
    target: holder
    budgets: &silent
      documents: {outage_ms: 0, blind_ms: 10000, lost_writes: 0}
      writes: {outage_ms: "{{ drill_room * drill_promised.silence }}", lost_writes: 0}
      master: {outage_ms: "{{ drill_room * drill_promised.silence }}"}
      health: {wrong: 0}
  - {title: Return of the lost node, fault: power_on, target: last, budgets: *crash}
  - title: The elected master cut off from the others, not from the client
    fault: cut
    target: holder
    from: others
    budgets: *silent
  - {title: The cut ends, fault: heal, target: last, budgets: *silent}
