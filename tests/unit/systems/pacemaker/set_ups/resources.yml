---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# pcs also copies the timeouts of a reload from the agent. The role does not, so they are declared.
variables:
  properties: {maintenance-mode: true, stop-all-resources: true}
  fence_devices:
    - name: dump
      agent: fence_kdump
      nodes: [node1, node2]
      parameters: {timeout: 20}
      meta: {target-role: Stopped, owner: the team}
      recommended_operations: false
      operations: [{action: monitor, interval: "20", timeout: "9"}, {action: monitor, interval: 40s, timeout: 19s}]
  resources:
    - name: one
      agent: &dummy ocf:pacemaker:Dummy
      parameters: {fake: two words}
      meta: {target-role: Stopped, owner: the team}
      operations:
        - {action: monitor, interval: "20", timeout: "9"}
        - {action: monitor, interval: "40", timeout: 1min}
        - {action: reload, timeout: 20s}
        - {action: reload-agent, timeout: 20s}
    - {name: two, agent: *dummy, operations: &reload [{action: reload, timeout: 20s}, {action: reload-agent, timeout: 20s}]}
    - {name: three, agent: *dummy, operations: *reload}
    - {name: state, agent: "ocf:pacemaker:Stateful", operations: [{action: reload-agent, timeout: 10s}]}
  groups:
    - {name: pair, members: [one, two], meta: {owner: the team}}
  clones:
    - {name: pair-clone, resource: pair}
    - {name: everywhere, resource: three, meta: {target-role: Stopped}}
    - {name: primary, resource: state, promotable: true, meta: {owner: the team}}
secrets:
  one: {passwd: correct horse}
xml: |
  <configuration><resources>
    <bundle id="bare"><docker image="shop:1"/></bundle>
    <bundle id="managed">
      <docker image="shop:1"/><network control-port="3122"/>
      <primitive id="inner" class="ocf" provider="pacemaker" type="Dummy">
        <operations><op id="inner-monitor" name="monitor" interval="10s" timeout="20s"/></operations>
      </primitive>
    </bundle>
    <bundle id="full">
      <docker image="shop:2" replicas="2"/>
      <network control-port="3123" host-netmask="24"><port-mapping id="a" port="80"/><port-mapping id="b" port="81" internal-port="8080"/></network>
      <storage><storage-mapping id="c" source-dir="/srv/a" target-dir="/a"/><storage-mapping id="d" source-dir="/srv/b" target-dir="/b"/></storage>
      <meta_attributes id="e"><nvpair id="f" name="owner" value="the team"/></meta_attributes>
    </bundle>
  </resources></configuration>
pcs:
  - property set stonith-enabled=false maintenance-mode=true stop-all-resources=true --force
  - >-
    stonith create dump fence_kdump 'pcmk_host_list=node1 node2' timeout=20 meta target-role=Stopped 'owner=the team'
    op monitor interval=20 timeout=9 monitor interval=40s timeout=19s --force
  - >-
    resource create one ocf:pacemaker:Dummy 'fake=two words' 'passwd=correct horse' meta target-role=Stopped 'owner=the team'
    op monitor interval=20 timeout=9 monitor interval=40 timeout=1min
  - resource create two ocf:pacemaker:Dummy
  - resource create three ocf:pacemaker:Dummy
  - resource create state ocf:pacemaker:Stateful
  - resource group add pair one two
  - resource meta pair 'owner=the team'
  - resource clone pair
  - resource clone three everywhere target-role=Stopped
  - resource promotable state primary 'owner=the team'
  - resource bundle create bare container docker image=shop:1
  - resource bundle create managed container docker image=shop:1 network control-port=3122
  - resource create inner ocf:pacemaker:Dummy --no-default-ops bundle managed
  - >-
    resource bundle create full container docker image=shop:2 replicas=2 network control-port=3123 host-netmask=24
    port-map port=80 port-map port=81 internal-port=8080
    storage-map source-dir=/srv/a target-dir=/a storage-map source-dir=/srv/b target-dir=/b meta 'owner=the team'
