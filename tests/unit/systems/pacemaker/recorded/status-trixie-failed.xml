<pacemaker-result api-version="2.38" request="crm_mon -1 --output-as=xml">
  <summary>
    <stack type="corosync" pacemakerd-state="running"/>
    <current_dc present="true" version="3.0.0-3.0.0" name="node1" id="1" with_quorum="true" mixed_version="false"/>
    <last_update time="Wed Nov 25 19:45:25 2026" origin="node1"/>
    <last_change time="Wed Nov 25 19:45:13 2026" user="root" client="root" origin="node1"/>
    <nodes_configured number="2"/>
    <resources_configured number="4" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="false" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node1" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="true" resources_running="4" type="member"/>
    <node name="node2" id="2" online="true" standby="true" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="0" type="member"/>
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
        <node name="node1" id="1" cached="true"/>
      </resource>
      <resource id="web-server" resource_agent="systemd:nginx" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node1" id="1" cached="true"/>
      </resource>
    </group>
  </resources>
  <node_history>
    <node name="node1">
      <resource_history id="dummy" orphan="false" migration-threshold="1000000">
        <operation_history call="34" task="start" rc="0" rc_text="OK" last-rc-change="Wed Nov 25 19:44:51 2026" exec-time="52ms" queue-time="0ms"/>
        <operation_history call="35" task="monitor" rc="0" rc_text="OK" interval="10000ms" last-rc-change="Wed Nov 25 19:44:51 2026" exec-time="65ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="1000000" fail-count="1" last-failure="Wed Nov 25 19:45:08 2026">
        <operation_history call="37" task="monitor" rc="7" rc_text="Not running" interval="2000ms" last-rc-change="Wed Nov 25 19:45:08 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="40" task="start" rc="0" rc_text="OK" last-rc-change="Wed Nov 25 19:45:09 2026" exec-time="892ms" queue-time="0ms"/>
        <operation_history call="41" task="monitor" rc="0" rc_text="OK" interval="2000ms" last-rc-change="Wed Nov 25 19:45:10 2026" exec-time="303ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="web-vip" orphan="false" migration-threshold="1000000">
        <operation_history call="42" task="start" rc="0" rc_text="OK" last-rc-change="Wed Nov 25 19:45:17 2026" exec-time="162ms" queue-time="0ms"/>
        <operation_history call="43" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Wed Nov 25 19:45:17 2026" exec-time="139ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="web-server" orphan="false" migration-threshold="1000000">
        <operation_history call="44" task="start" rc="0" rc_text="OK" last-rc-change="Wed Nov 25 19:45:20 2026" exec-time="3042ms" queue-time="0ms"/>
        <operation_history call="45" task="monitor" rc="0" rc_text="OK" interval="10000ms" last-rc-change="Wed Nov 25 19:45:20 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node2">
      <resource_history id="dummy" orphan="false" migration-threshold="1000000">
        <operation_history call="38" task="monitor" rc="0" rc_text="OK" interval="10000ms" last-rc-change="Wed Nov 25 19:41:22 2026" exec-time="93ms" queue-time="0ms"/>
        <operation_history call="53" task="stop" rc="0" rc_text="OK" last-rc-change="Wed Nov 25 19:44:51 2026" exec-time="126ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="web-vip" orphan="false" migration-threshold="1000000">
        <operation_history call="40" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Wed Nov 25 19:41:23 2026" exec-time="339ms" queue-time="0ms"/>
        <operation_history call="59" task="stop" rc="0" rc_text="OK" last-rc-change="Wed Nov 25 19:45:16 2026" exec-time="515ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="web-server" orphan="false" migration-threshold="1000000">
        <operation_history call="41" task="monitor" rc="0" rc_text="OK" interval="10000ms" last-rc-change="Wed Nov 25 19:41:23 2026" exec-time="113ms" queue-time="0ms"/>
        <operation_history call="57" task="stop" rc="0" rc_text="OK" last-rc-change="Wed Nov 25 19:45:16 2026" exec-time="3122ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="1000000">
        <operation_history call="51" task="monitor" rc="0" rc_text="OK" interval="2000ms" last-rc-change="Wed Nov 25 19:42:15 2026" exec-time="237ms" queue-time="0ms"/>
        <operation_history call="55" task="stop" rc="0" rc_text="OK" last-rc-change="Wed Nov 25 19:44:51 2026" exec-time="507ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <failures>
    <failure op_key="vip_monitor_2000" node="node1" exitstatus="Not running" exitreason="" exitcode="7" call="37" status="Done" last-rc-change="2026-11-25 19:45:08Z" queued="0" exec="0" interval="2000" task="monitor"/>
  </failures>
  <status code="0" message="OK"/>
</pacemaker-result>
