<pacemaker-result api-version="2.25" request="crm_mon --one-shot --output-as=xml">
  <summary>
    <stack type="unknown"/>
    <current_dc present="true" version="" name="node1" id="1" with_quorum="true" mixed_version="false"/>
    <last_update time="Thu Nov 26 16:59:25 2026"/>
    <last_change time="" user="" client="" origin=""/>
    <nodes_configured number="3"/>
    <resources_configured number="14" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="false" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node1" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="&lt;3.15.1" shutdown="false" expected_up="true" is_dc="true" resources_running="5" type="member"/>
    <node name="node2" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="&lt;3.15.1" shutdown="false" expected_up="true" is_dc="false" resources_running="4" type="member"/>
    <node name="node3" id="3" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="&lt;3.15.1" shutdown="false" expected_up="true" is_dc="false" resources_running="3" type="member"/>
  </nodes>
  <resources>
    <clone id="ping-clone" multi_state="false" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="ping" resource_agent="ocf:pacemaker:ping" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node1" id="1" cached="true"/>
      </resource>
      <resource id="ping" resource_agent="ocf:pacemaker:ping" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node2" id="2" cached="true"/>
      </resource>
      <resource id="ping" resource_agent="ocf:pacemaker:ping" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </clone>
    <clone id="state-clone" multi_state="true" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="state" resource_agent="ocf:pacemaker:Stateful" role="Unpromoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node1" id="1" cached="true"/>
      </resource>
      <resource id="state" resource_agent="ocf:pacemaker:Stateful" role="Unpromoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node2" id="2" cached="true"/>
      </resource>
      <resource id="state" resource_agent="ocf:pacemaker:Stateful" role="Unpromoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node3" id="3" cached="true"/>
      </resource>
    </clone>
    <clone id="stack-clone" multi_state="false" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <group id="stack:0" number_resources="2" managed="true" disabled="false">
        <resource id="a" resource_agent="ocf:pacemaker:Dummy" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
          <node name="node1" id="1" cached="true"/>
        </resource>
        <resource id="b" resource_agent="ocf:pacemaker:Dummy" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
          <node name="node1" id="1" cached="true"/>
        </resource>
      </group>
      <group id="stack:1" number_resources="2" managed="true" disabled="false">
        <resource id="a" resource_agent="ocf:pacemaker:Dummy" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
          <node name="node2" id="2" cached="true"/>
        </resource>
        <resource id="b" resource_agent="ocf:pacemaker:Dummy" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
          <node name="node2" id="2" cached="true"/>
        </resource>
      </group>
      <group id="stack:2" number_resources="2" managed="true" disabled="false">
        <resource id="a" resource_agent="ocf:pacemaker:Dummy" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
        <resource id="b" resource_agent="ocf:pacemaker:Dummy" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
      </group>
    </clone>
    <group id="web" number_resources="2" managed="true" disabled="false">
      <resource id="web-vip" resource_agent="ocf:pacemaker:Dummy" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="2">
        <node name="node1" id="1" cached="true"/>
        <node name="node3" id="3" cached="true"/>
      </resource>
      <resource id="web-server" resource_agent="ocf:pacemaker:Dummy" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node3" id="3" cached="true"/>
      </resource>
    </group>
  </resources>
  <node_attributes>
    <node name="node1">
      <attribute name="master-state" value="10"/>
    </node>
  </node_attributes>
  <node_history>
    <node name="node1">
      <resource_history id="ping" orphan="false" migration-threshold="1000000">
        <operation_history call="2" task="start" rc="0" rc_text="ok" last-rc-change="Thu Nov 26 16:59:14 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="state" orphan="false" migration-threshold="1000000">
        <operation_history call="2" task="start" rc="0" rc_text="ok" last-rc-change="Thu Nov 26 16:59:14 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="a" orphan="false" migration-threshold="1000000">
        <operation_history call="2" task="start" rc="0" rc_text="ok" last-rc-change="Thu Nov 26 16:59:14 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="b" orphan="false" migration-threshold="1000000">
        <operation_history call="2" task="start" rc="0" rc_text="ok" last-rc-change="Thu Nov 26 16:59:14 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="web-vip" orphan="false" migration-threshold="1000000">
        <operation_history call="1" task="probe" rc="0" rc_text="ok" last-rc-change="Thu Nov 26 16:59:14 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node2">
      <resource_history id="ping" orphan="false" migration-threshold="1000000">
        <operation_history call="2" task="start" rc="0" rc_text="ok" last-rc-change="Thu Nov 26 16:59:14 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="state" orphan="false" migration-threshold="1000000">
        <operation_history call="2" task="start" rc="0" rc_text="ok" last-rc-change="Thu Nov 26 16:59:14 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="a" orphan="false" migration-threshold="1000000">
        <operation_history call="2" task="start" rc="0" rc_text="ok" last-rc-change="Thu Nov 26 16:59:14 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="b" orphan="false" migration-threshold="1000000">
        <operation_history call="2" task="start" rc="0" rc_text="ok" last-rc-change="Thu Nov 26 16:59:14 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node3">
      <resource_history id="ping" orphan="false" migration-threshold="1000000">
        <operation_history call="2" task="stop" rc="0" rc_text="ok" last-rc-change="Thu Nov 26 16:59:14 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="state" orphan="false" migration-threshold="1000000">
        <operation_history call="2" task="start" rc="0" rc_text="ok" last-rc-change="Thu Nov 26 16:59:14 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="web-vip" orphan="false" migration-threshold="1000000">
        <operation_history call="2" task="start" rc="0" rc_text="ok" last-rc-change="Thu Nov 26 16:59:14 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="web-server" orphan="false" migration-threshold="1000000">
        <operation_history call="2" task="start" rc="0" rc_text="ok" last-rc-change="Thu Nov 26 16:59:14 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <bans>
    <ban id="l" resource="stack-clone" node="node3" weight="-1000000" promoted-only="false" master_only="false"/>
  </bans>
  <status code="0" message="OK"/>
</pacemaker-result>
