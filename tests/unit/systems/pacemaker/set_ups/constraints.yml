---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# pcs also copies the timeouts of a reload from the agent. The role does not, so they are declared.
variables:
  resources:
    - {name: a, agent: &dummy "ocf:pacemaker:Dummy", operations: &reload [{action: reload, timeout: 20s}, {action: reload-agent, timeout: 20s}]}
    - {name: b, agent: *dummy, operations: *reload}
    - {name: c, agent: *dummy, operations: *reload}
  locations:
    - {resource: a, node: node1, score: "-20", discovery: never}
    - {pattern: "[ab]", node: node2}
    - {resource: b, rule: {score_attribute: weight, operator: or, expressions: [{attribute: rack, value: 1}, {attribute: rack, value: 2}]}}
  colocations:
    - {resource: a, with: b, score: "-5", node_attribute: rack}
    - {sets: [{resources: [a, b], sequential: false}, {resources: [c]}], score: "20"}
  orders:
    - {first: a, then: b, kind: Optional, symmetrical: false}
    - {sets: [{resources: [a, b], sequential: false, require_all: false}, {resources: [c]}], kind: Serialize}
xml: |
  <configuration><constraints>
    <rsc_order id="o" first="b" then="c" score="10" require-all="false"/>
    <rsc_ticket id="t1" rsc="a" ticket="north" rsc-role="Started" loss-policy="stop"/>
    <rsc_ticket id="t2" ticket="south"><resource_set id="s"><resource_ref id="b"/><resource_ref id="c"/></resource_set></rsc_ticket>
  </constraints></configuration>
pcs:
  - property set stonith-enabled=false --force
  - resource create a ocf:pacemaker:Dummy
  - resource create b ocf:pacemaker:Dummy
  - resource create c ocf:pacemaker:Dummy
  - constraint location add l1 a node1 -- -20 resource-discovery=never
  - constraint location regexp%[ab] prefers node2
  - constraint location b rule score-attribute=weight rack eq 1 or rack eq 2
  - constraint colocation add a with b -- -5 node-attribute=rack
  - constraint colocation set a b sequential=false set c setoptions score=20
  - constraint order a then b kind=Optional symmetrical=false
  - constraint order set a b sequential=false require-all=false set c setoptions kind=Serialize
  - constraint order b then c score=10 require-all=false
  - constraint ticket add north started a loss-policy=stop
  - constraint ticket set b c setoptions ticket=south
