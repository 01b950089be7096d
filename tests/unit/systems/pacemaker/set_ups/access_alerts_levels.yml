---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

variables:
  fence_devices:
    - {name: dump, agent: fence_kdump, recommended_operations: false, operations: [{action: monitor, interval: 60s}]}
  fence_levels:
    - {node: node1, level: 1, devices: [dump]}
    - {pattern: "node.*", level: 2, devices: [dump]}
    - {attribute: {name: rack, value: b}, level: 3, devices: [dump]}
  acl_roles:
    - {name: viewer, description: looks, permissions: [{kind: read, xpath: /cib}, {kind: deny, reference: dump}]}
    - {name: nothing}
  acl_users: [{name: carol, roles: [viewer, nothing]}, {name: dave, roles: []}]
  acl_groups: [{name: staff, roles: [viewer]}]
  alerts:
    - {name: log, path: /bin/true, options: {level: low}, meta: {timeout: 9s}, recipients: [{value: ops, options: {level: high}, meta: {timeout: 8s}}]}
pcs:
  - property set stonith-enabled=false --force
  - stonith create dump fence_kdump --force
  - stonith level add 1 node1 dump --force
  - stonith level add 2 regexp%node.* dump
  - stonith level add 3 attrib%rack=b dump
  - acl role create viewer description=looks read xpath /cib deny id dump
  - acl role create nothing
  - acl user create carol viewer nothing
  - acl user create dave
  - acl group create staff viewer
  - alert create path=/bin/true id=log options level=low meta timeout=9s
  - alert recipient add log value=ops options level=high meta timeout=8s
