---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# pcs also copies the timeouts of a reload from the agent. The role does not, so they are declared.
variables:
  properties: {placement-strategy: utilization}
  node_utilization: {node1: {cpu: 4, memory: 512}}
  node_attributes: {node2: {rack: b}}
  resources:
    - name: big
      agent: ocf:pacemaker:Dummy
      utilization: {cpu: 3, memory: 256}
      operations: &reload [{action: reload, timeout: 20s}, {action: reload-agent, timeout: 20s}]
    - {name: small, agent: "ocf:pacemaker:Dummy", operations: *reload}
pcs:
  - property set stonith-enabled=false placement-strategy=utilization --force
  - node utilization node1 cpu=4 memory=512
  - node attribute node2 rack=b
  - resource create big ocf:pacemaker:Dummy
  - resource utilization big cpu=3 memory=256
  - resource create small ocf:pacemaker:Dummy
