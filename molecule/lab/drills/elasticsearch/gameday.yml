---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A game day on the lab's cluster. It takes the probes and hooks of the demo:
#
#   ansible-playbook -i ... playbooks/gameday.yml -e @molecule/lab/drills/elasticsearch/demo.yml \
#     -e @molecule/lab/drills/elasticsearch/gameday.yml -e drill_confirm=yes
#
# The budgets are those of the demo. No acknowledged document may be lost.

drill_gameday:
  - name: killed
    steps:
      - title: The elected master killed
        fault: process_kill
        target: holder
        budgets: &crash
          documents: {outage_ms: 0, blind_ms: 10000, lost_writes: 0}
          writes: {outage_ms: "{{ drill_room | float * drill_promised.death }}", lost_writes: 0}
          master: {outage_ms: "{{ drill_room | float * drill_promised.death }}"}
          health: {wrong: 0}
  - name: data-killed
    steps:
      - title: A data node killed that was not the master
        fault: process_kill
        target: other
        budgets: *crash
  - name: stopped
    steps:
      - title: The elected master stopped in order
        fault: service_stop
        target: holder
        budgets: *crash
      - title: Start of the stopped node
        fault: service_start
        target: last
        budgets: *crash
  - name: frozen
    steps:
      - title: The elected master frozen
        fault: freeze
        target: holder
        budgets: &silent
          documents: {outage_ms: 0, blind_ms: 10000, lost_writes: 0}
          writes: {outage_ms: "{{ drill_room | float * drill_promised.silence }}", lost_writes: 0}
          master: {outage_ms: "{{ drill_room | float * drill_promised.silence }}"}
          health: {wrong: 0}
      - title: The frozen node goes on
        fault: heal
        target: last
        budgets: *crash
  - name: crash
    steps:
      - title: Power loss of the elected master
        fault: power_off
        target: holder
        budgets: *silent
      - title: Return of the lost node
        fault: power_on
        target: last
        budgets: *crash
  - name: partition
    steps:
      - title: The elected master cut off from the others, not from the client
        fault: cut
        target: holder
        from: others
        budgets: *silent
      - title: The cut ends
        fault: heal
        target: last
        budgets: *silent
