<pacemaker-result api-version="2.25" request="crm_mon -1 --output-as=xml">
  <pacemakerd sys_from="pacemakerd" state="running" last_updated="2026-11-25 19:44:12Z"/>
  <summary>
    <stack type="corosync"/>
    <current_dc present="true" version="2.1.5-a3f44794f94" name="node1" id="1" with_quorum="true" mixed_version="false"/>
    <last_update time="Wed Nov 25 19:44:12 2026"/>
    <last_change time="Wed Nov 25 19:44:06 2026" user="root" client="crm_resource" origin="node1"/>
    <nodes_configured number="2"/>
    <resources_configured number="4" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="false" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node1" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="true" resources_running="2" type="member"/>
    <node name="node2" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="2" type="member"/>
  </nodes>
  <resources>
    <resource id="dummy" resource_agent="ocf:pacemaker:Dummy" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node1" id="1" cached="true"/>
    </resource>
    <resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node1" id="1" cached="true"/>
    </resource>
    <group id="web" number_resources="2" managed="true" disabled="false">
      <resource id="web-vip" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node2" id="2" cached="true"/>
      </resource>
      <resource id="web-server" resource_agent="systemd:nginx" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node2" id="2" cached="true"/>
      </resource>
    </group>
  </resources>
  <node_history>
    <node name="node2">
      <resource_history id="dummy" orphan="false" migration-threshold="1000000">
        <operation_history call="38" task="monitor" rc="0" rc_text="ok" interval="10000ms" last-rc-change="Wed Nov 25 19:43:16 2026" exec-time="23ms" queue-time="0ms"/>
        <operation_history call="43" task="stop" rc="0" rc_text="ok" last-rc-change="Wed Nov 25 19:44:04 2026" exec-time="138ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="1000000">
        <operation_history call="39" task="monitor" rc="0" rc_text="ok" interval="2000ms" last-rc-change="Wed Nov 25 19:43:16 2026" exec-time="56ms" queue-time="0ms"/>
        <operation_history call="45" task="stop" rc="0" rc_text="ok" last-rc-change="Wed Nov 25 19:44:04 2026" exec-time="154ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="web-vip" orphan="false" migration-threshold="1000000">
        <operation_history call="30" task="start" rc="0" rc_text="ok" last-rc-change="Wed Nov 25 19:42:44 2026" exec-time="202ms" queue-time="0ms"/>
        <operation_history call="40" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Wed Nov 25 19:43:16 2026" exec-time="101ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="web-server" orphan="false" migration-threshold="1000000">
        <operation_history call="32" task="start" rc="0" rc_text="ok" last-rc-change="Wed Nov 25 19:42:47 2026" exec-time="2653ms" queue-time="0ms"/>
        <operation_history call="41" task="monitor" rc="0" rc_text="ok" interval="10000ms" last-rc-change="Wed Nov 25 19:43:16 2026" exec-time="1ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node1">
      <resource_history id="dummy" orphan="false" migration-threshold="1000000">
        <operation_history call="39" task="start" rc="0" rc_text="ok" last-rc-change="Wed Nov 25 19:44:04 2026" exec-time="11ms" queue-time="0ms"/>
        <operation_history call="40" task="monitor" rc="0" rc_text="ok" interval="10000ms" last-rc-change="Wed Nov 25 19:44:04 2026" exec-time="81ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="web-vip" orphan="false" migration-threshold="1000000">
        <operation_history call="23" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Wed Nov 25 19:41:58 2026" exec-time="670ms" queue-time="0ms"/>
        <operation_history call="33" task="stop" rc="0" rc_text="ok" last-rc-change="Wed Nov 25 19:42:44 2026" exec-time="125ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="web-server" orphan="false" migration-threshold="1000000">
        <operation_history call="25" task="monitor" rc="0" rc_text="ok" interval="10000ms" last-rc-change="Wed Nov 25 19:42:13 2026" exec-time="683ms" queue-time="0ms"/>
        <operation_history call="31" task="stop" rc="0" rc_text="ok" last-rc-change="Wed Nov 25 19:42:44 2026" exec-time="2372ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="1000000">
        <operation_history call="41" task="start" rc="0" rc_text="ok" last-rc-change="Wed Nov 25 19:44:05 2026" exec-time="214ms" queue-time="0ms"/>
        <operation_history call="42" task="monitor" rc="0" rc_text="ok" interval="2000ms" last-rc-change="Wed Nov 25 19:44:05 2026" exec-time="85ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <status code="0" message="OK"/>
</pacemaker-result>
