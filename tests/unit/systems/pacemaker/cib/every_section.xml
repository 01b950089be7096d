<!-- SPDX-FileCopyrightText: 2026 the steadfast.ha authors -->
<!-- SPDX-License-Identifier: GPL-3.0-or-later -->
<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options"><nvpair id="acl" name="enable-acl" value="true"/></cluster_property_set>
    <cluster_property_set id="own" score="5"><nvpair id="own-site" name="site" value="north"/></cluster_property_set>
  </crm_config>
  <nodes>
    <node uname="node1">
      <instance_attributes id="n1"><nvpair id="n1-rack" name="rack" value="4"/></instance_attributes>
      <utilization id="n1-u"><nvpair id="n1-cpu" name="cpu" value="8"/></utilization>
    </node>
  </nodes>
  <resources>
    <primitive id="power" class="stonith" type="fence_apc">
      <instance_attributes id="power-i"><nvpair id="power-ip" name="ip" value="192.0.2.9"/></instance_attributes>
    </primitive>
    <template id="base" class="ocf" provider="pacemaker" type="Dummy"/>
    <primitive id="worker" template="base">
      <instance_attributes id="worker-1" score="2">
        <rule id="on-1" score="0"><expression id="on-1-e" attribute="#uname" operation="eq" value="node1"/></rule>
        <nvpair id="worker-1-fake" name="fake" value="one"/>
      </instance_attributes>
      <instance_attributes id="worker-2" score="1"><nvpair id="worker-2-fake" name="fake" value="two"/></instance_attributes>
      <meta_attributes id-ref="shared"/>
      <utilization id="worker-u1"><nvpair id="worker-cpu" name="cpu" value="1"/></utilization>
      <utilization id="worker-u2"><nvpair id="worker-memory" name="memory" value="64"/></utilization>
      <operations><op id="worker-monitor" name="monitor" interval="20s" record-pending="false"/></operations>
    </primitive>
    <clone id="pool">
      <meta_attributes id="shared"><nvpair id="shared-owner" name="owner" value="shop"/></meta_attributes>
      <group id="pair"><primitive id="left" template="base"/><primitive id="right" template="base"/></group>
    </clone>
    <bundle id="shop">
      <podman image="shop:1" replicas="2"/>
      <network control-port="3122"><port-mapping id="shop-80" port="80"/></network>
      <storage><storage-mapping id="shop-data" source-dir="/srv" target-dir="/data"/></storage>
      <primitive id="shop-server" class="ocf" provider="heartbeat" type="apache"/>
    </bundle>
  </resources>
  <constraints>
    <rsc_ticket id="at-site" rsc="app" ticket="north" loss-policy="stop"/>
    <rsc_ticket id="set-at-site" ticket="south"><resource_set id="at-south"><resource_ref id="pool"/></resource_set></rsc_ticket>
    <rsc_order id="app-first" first="app" then="shop" score="10" require-all="false"/>
    <rsc_colocation id="together" score="5"><resource_set id="both-set" ordering="group"><resource_ref id="app"/><resource_ref id="pool"/></resource_set></rsc_colocation>
    <rsc_location id="by-rack" rsc-pattern="work.*"><rule id="by-rack-r" score-attribute="rack"><expression id="by-rack-e" attribute="rack" operation="defined"/></rule></rsc_location>
  </constraints>
  <fencing-topology><fencing-level id="racks" target-attribute="rack" target-value="4" index="1" devices="power"/></fencing-topology>
  <rsc_defaults>
    <meta_attributes id="at-night" score="2">
      <rule id="night" score="0"><date_expression id="night-e" operation="date_spec"><date_spec id="night-s" hours="1-4"/></date_expression></rule>
      <nvpair id="night-stickiness" name="resource-stickiness" value="0"/>
    </meta_attributes>
    <meta_attributes id="plain" score="1"><nvpair id="plain-team" name="team" value="web"/></meta_attributes>
  </rsc_defaults>
  <op_defaults>
    <meta_attributes id="monitors">
      <rule id="is-monitor" score="0"><op_expression id="is-monitor-e" name="monitor"/></rule>
      <nvpair id="monitors-timeout" name="timeout" value="45s"/>
    </meta_attributes>
  </op_defaults>
  <alerts><alert id="log" path="/bin/true"><select><select_fencing/></select><recipient id="log-to" value="ops"/></alert></alerts>
  <acls>
    <acl_role id="reader"><acl_permission id="reader-all" kind="read" xpath="/cib"/></acl_role>
    <acl_target id="alice"><role id="reader"/></acl_target>
  </acls>
  <tags><tag id="all"><obj_ref id="app"/><obj_ref id="pool"/></tag></tags>
</configuration>
