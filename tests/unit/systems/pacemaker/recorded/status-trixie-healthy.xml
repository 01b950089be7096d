<pacemaker-result api-version="2.38" request="crm_mon -1 --output-as=xml">
  <summary>
    <stack type="corosync" pacemakerd-state="running"/>
    <current_dc present="true" version="3.0.0-3.0.0" name="node1" id="1" with_quorum="true" mixed_version="false"/>
    <last_update time="Wed Nov 25 19:45:00 2026" origin="node1"/>
    <last_change time="Wed Nov 25 19:44:53 2026" user="root" client="root" origin="node1"/>
    <nodes_configured number="2"/>
    <resources_configured number="4" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="false" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node1" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="true" resources_running="2" type="member"/>
    <node name="node2" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="2" type="member"/>
  </nodes>
  <resources>
    <resource id="dummy" resource_agent="ocf:pacemaker:Dummy" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node1" id="1" cached="true"/>
    </resource>
    <resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node1" id="1" cached="true"/>
    </resource>
    <group id="web" number_resources="2" maintenance="false" managed="true" disabled="false">
      <resource id="web-vip" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node2" id="2" cached="true"/>
      </resource>
      <resource id="web-server" resource_agent="systemd:nginx" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node2" id="2" cached="true"/>
      </resource>
    </group>
  </resources>
  <node_history>
    <node name="node1">
      <resource_history id="dummy" orphan="false" migration-threshold="1000000">
        <operation_history call="34" task="start" rc="0" rc_text="OK" last-rc-change="Wed Nov 25 19:44:51 2026" exec-time="52ms" queue-time="0ms"/>
        <operation_history call="35" task="monitor" rc="0" rc_text="OK" interval="10000ms" last-rc-change="Wed Nov 25 19:44:51 2026" exec-time="65ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="1000000">
        <operation_history call="36" task="start" rc="0" rc_text="OK" last-rc-change="Wed Nov 25 19:44:52 2026" exec-time="509ms" queue-time="8ms"/>
        <operation_history call="37" task="monitor" rc="0" rc_text="OK" interval="2000ms" last-rc-change="Wed Nov 25 19:44:52 2026" exec-time="377ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="web-vip" orphan="false" migration-threshold="1000000">
        <operation_history call="23" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Wed Nov 25 19:40:04 2026" exec-time="59ms" queue-time="0ms"/>
        <operation_history call="33" task="stop" rc="0" rc_text="OK" last-rc-change="Wed Nov 25 19:40:39 2026" exec-time="66ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="web-server" orphan="false" migration-threshold="1000000">
        <operation_history call="25" task="monitor" rc="0" rc_text="OK" interval="10000ms" last-rc-change="Wed Nov 25 19:40:08 2026" exec-time="13ms" queue-time="0ms"/>
        <operation_history call="31" task="stop" rc="0" rc_text="OK" last-rc-change="Wed Nov 25 19:40:39 2026" exec-time="2641ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node2">
      <resource_history id="dummy" orphan="false" migration-threshold="1000000">
        <operation_history call="38" task="monitor" rc="0" rc_text="OK" interval="10000ms" last-rc-change="Wed Nov 25 19:41:22 2026" exec-time="93ms" queue-time="0ms"/>
        <operation_history call="53" task="stop" rc="0" rc_text="OK" last-rc-change="Wed Nov 25 19:44:51 2026" exec-time="126ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="web-vip" orphan="false" migration-threshold="1000000">
        <operation_history call="30" task="start" rc="0" rc_text="OK" last-rc-change="Wed Nov 25 19:40:39 2026" exec-time="126ms" queue-time="0ms"/>
        <operation_history call="40" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Wed Nov 25 19:41:23 2026" exec-time="339ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="web-server" orphan="false" migration-threshold="1000000">
        <operation_history call="32" task="start" rc="0" rc_text="OK" last-rc-change="Wed Nov 25 19:40:42 2026" exec-time="2675ms" queue-time="0ms"/>
        <operation_history call="41" task="monitor" rc="0" rc_text="OK" interval="10000ms" last-rc-change="Wed Nov 25 19:41:23 2026" exec-time="113ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="1000000">
        <operation_history call="51" task="monitor" rc="0" rc_text="OK" interval="2000ms" last-rc-change="Wed Nov 25 19:42:15 2026" exec-time="237ms" queue-time="0ms"/>
        <operation_history call="55" task="stop" rc="0" rc_text="OK" last-rc-change="Wed Nov 25 19:44:51 2026" exec-time="507ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <status code="0" message="OK"/>
</pacemaker-result>
