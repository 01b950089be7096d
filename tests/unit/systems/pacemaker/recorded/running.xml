<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="20" num_updates="0" admin_epoch="0" cib-last-written="Wed Nov 25 19:44:06 2026" update-origin="node1" update-client="crm_resource" update-user="root" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-have-watchdog" name="have-watchdog" value="false"/>
        <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="2.1.5-a3f44794f94"/>
        <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="rec"/>
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-last-lrm-refresh" name="last-lrm-refresh" value="1795635821"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="nodes-1"/>
      </node>
      <node id="2" uname="node2"/>
    </nodes>
    <resources>
      <primitive id="dummy" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="dummy-migrate_from-interval-0s" name="migrate_from" interval="0s" timeout="20s"/>
          <op id="dummy-migrate_to-interval-0s" name="migrate_to" interval="0s" timeout="20s"/>
          <op id="dummy-monitor-interval-10s" name="monitor" interval="10s" timeout="20s"/>
          <op id="dummy-start-interval-0s" name="start" interval="0s" timeout="20s"/>
          <op id="dummy-stop-interval-0s" name="stop" interval="0s" timeout="20s"/>
        </operations>
      </primitive>
      <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="vip-instance_attributes">
          <nvpair id="vip-instance_attributes-ip" name="ip" value="10.120.70.101"/>
          <nvpair id="vip-instance_attributes-cidr_netmask" name="cidr_netmask" value="24"/>
        </instance_attributes>
        <operations>
          <op id="vip-monitor-interval-2s" name="monitor" interval="2s" timeout="5s"/>
          <op id="vip-start-interval-0s" name="start" interval="0s" timeout="20s"/>
          <op id="vip-stop-interval-0s" name="stop" interval="0s" timeout="20s"/>
        </operations>
      </primitive>
      <group id="web">
        <primitive id="web-vip" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="web-vip-instance_attributes">
            <nvpair id="web-vip-instance_attributes-ip" name="ip" value="10.120.70.100"/>
            <nvpair id="web-vip-instance_attributes-cidr_netmask" name="cidr_netmask" value="24"/>
          </instance_attributes>
          <operations>
            <op id="web-vip-monitor-interval-5s" name="monitor" interval="5s" timeout="20s"/>
            <op id="web-vip-start-interval-0s" name="start" interval="0s" timeout="20s"/>
            <op id="web-vip-stop-interval-0s" name="stop" interval="0s" timeout="20s"/>
          </operations>
        </primitive>
        <primitive id="web-server" class="systemd" type="nginx">
          <operations>
            <op id="web-server-monitor-interval-10s" name="monitor" interval="10s" timeout="30s"/>
            <op id="web-server-start-interval-0s" name="start" interval="0s" timeout="100s"/>
            <op id="web-server-stop-interval-0s" name="stop" interval="0s" timeout="100s"/>
          </operations>
        </primitive>
      </group>
    </resources>
    <constraints>
      <rsc_location id="location-vip-node1" rsc="vip" node="node1" score="50"/>
      <rsc_colocation id="colocation-dummy-vip" rsc="dummy" score="INFINITY" with-rsc="vip"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc_defaults-meta_attributes">
        <nvpair id="rsc_defaults-meta_attributes-resource-stickiness" name="resource-stickiness" value="100"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" crm-debug-origin="do_update_resource" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-.feature-set" name="#feature-set" value="3.16.1"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="dummy" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="dummy_last_0" operation_key="dummy_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="5:15:0:07f27c48-66e9-4854-a678-c98400c4951a" transition-magic="0:0;5:15:0:07f27c48-66e9-4854-a678-c98400c4951a" exit-reason="" on_node="node2" call-id="43" rc-code="0" op-status="0" interval="0" last-rc-change="1795635844" exec-time="138" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="dummy_monitor_10000" operation_key="dummy_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="3:10:0:07f27c48-66e9-4854-a678-c98400c4951a" transition-magic="0:0;3:10:0:07f27c48-66e9-4854-a678-c98400c4951a" exit-reason="" on_node="node2" call-id="38" rc-code="0" op-status="0" interval="10000" last-rc-change="1795635796" exec-time="23" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" op-secure-params="  passwd  " op-secure-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="vip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:15:0:07f27c48-66e9-4854-a678-c98400c4951a" transition-magic="0:0;8:15:0:07f27c48-66e9-4854-a678-c98400c4951a" exit-reason="" on_node="node2" call-id="45" rc-code="0" op-status="0" interval="0" last-rc-change="1795635844" exec-time="154" queue-time="0" op-digest="8245d7ad5166cf63ed2cf3d5bccb5a22"/>
            <lrm_rsc_op id="vip_monitor_2000" operation_key="vip_monitor_2000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="6:10:0:07f27c48-66e9-4854-a678-c98400c4951a" transition-magic="0:0;6:10:0:07f27c48-66e9-4854-a678-c98400c4951a" exit-reason="" on_node="node2" call-id="39" rc-code="0" op-status="0" interval="2000" last-rc-change="1795635796" exec-time="56" queue-time="0" op-digest="90af4f2b0df37c91ec9f0cf4f70d8366"/>
          </lrm_resource>
          <lrm_resource id="web-vip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="web-vip_last_0" operation_key="web-vip_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:7:0:07f27c48-66e9-4854-a678-c98400c4951a" transition-magic="0:0;10:7:0:07f27c48-66e9-4854-a678-c98400c4951a" exit-reason="" on_node="node2" call-id="30" rc-code="0" op-status="0" interval="0" last-rc-change="1795635764" exec-time="202" queue-time="0" op-digest="6e70ab11cd81e74fe5a6947d3df8e3a9"/>
            <lrm_rsc_op id="web-vip_monitor_5000" operation_key="web-vip_monitor_5000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:10:0:07f27c48-66e9-4854-a678-c98400c4951a" transition-magic="0:0;9:10:0:07f27c48-66e9-4854-a678-c98400c4951a" exit-reason="" on_node="node2" call-id="40" rc-code="0" op-status="0" interval="5000" last-rc-change="1795635796" exec-time="101" queue-time="0" op-digest="ff3cb23c21740480369b453f30fe6177"/>
          </lrm_resource>
          <lrm_resource id="web-server" type="nginx" class="systemd">
            <lrm_rsc_op id="web-server_last_0" operation_key="web-server_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="13:7:0:07f27c48-66e9-4854-a678-c98400c4951a" transition-magic="0:0;13:7:0:07f27c48-66e9-4854-a678-c98400c4951a" exit-reason="" on_node="node2" call-id="32" rc-code="0" op-status="0" interval="0" last-rc-change="1795635767" exec-time="2653" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="web-server_monitor_10000" operation_key="web-server_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:10:0:07f27c48-66e9-4854-a678-c98400c4951a" transition-magic="0:0;12:10:0:07f27c48-66e9-4854-a678-c98400c4951a" exit-reason="" on_node="node2" call-id="41" rc-code="0" op-status="0" interval="10000" last-rc-change="1795635796" exec-time="1" queue-time="0" op-digest="02a5bcf940fc8d3239701acb11438d6a"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" crm-debug-origin="do_update_resource" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-.feature-set" name="#feature-set" value="3.16.1"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="dummy" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="dummy_last_0" operation_key="dummy_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="6:15:0:07f27c48-66e9-4854-a678-c98400c4951a" transition-magic="0:0;6:15:0:07f27c48-66e9-4854-a678-c98400c4951a" exit-reason="" on_node="node1" call-id="39" rc-code="0" op-status="0" interval="0" last-rc-change="1795635844" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="dummy_monitor_10000" operation_key="dummy_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:15:0:07f27c48-66e9-4854-a678-c98400c4951a" transition-magic="0:0;7:15:0:07f27c48-66e9-4854-a678-c98400c4951a" exit-reason="" on_node="node1" call-id="40" rc-code="0" op-status="0" interval="10000" last-rc-change="1795635844" exec-time="81" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" op-secure-params="  passwd  " op-secure-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="web-vip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="web-vip_last_0" operation_key="web-vip_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:7:0:07f27c48-66e9-4854-a678-c98400c4951a" transition-magic="0:0;9:7:0:07f27c48-66e9-4854-a678-c98400c4951a" exit-reason="" on_node="node1" call-id="33" rc-code="0" op-status="0" interval="0" last-rc-change="1795635764" exec-time="125" queue-time="0" op-digest="6e70ab11cd81e74fe5a6947d3df8e3a9"/>
            <lrm_rsc_op id="web-vip_monitor_5000" operation_key="web-vip_monitor_5000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="11:2:0:07f27c48-66e9-4854-a678-c98400c4951a" transition-magic="0:0;11:2:0:07f27c48-66e9-4854-a678-c98400c4951a" exit-reason="" on_node="node1" call-id="23" rc-code="0" op-status="0" interval="5000" last-rc-change="1795635718" exec-time="670" queue-time="0" op-digest="ff3cb23c21740480369b453f30fe6177"/>
          </lrm_resource>
          <lrm_resource id="web-server" type="nginx" class="systemd">
            <lrm_rsc_op id="web-server_last_0" operation_key="web-server_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:7:0:07f27c48-66e9-4854-a678-c98400c4951a" transition-magic="0:0;12:7:0:07f27c48-66e9-4854-a678-c98400c4951a" exit-reason="" on_node="node1" call-id="31" rc-code="0" op-status="0" interval="0" last-rc-change="1795635764" exec-time="2372" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="web-server_monitor_10000" operation_key="web-server_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:3:0:07f27c48-66e9-4854-a678-c98400c4951a" transition-magic="0:0;12:3:0:07f27c48-66e9-4854-a678-c98400c4951a" exit-reason="" on_node="node1" call-id="25" rc-code="0" op-status="0" interval="10000" last-rc-change="1795635733" exec-time="683" queue-time="0" op-digest="02a5bcf940fc8d3239701acb11438d6a"/>
          </lrm_resource>
          <lrm_resource id="vip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:15:0:07f27c48-66e9-4854-a678-c98400c4951a" transition-magic="0:0;9:15:0:07f27c48-66e9-4854-a678-c98400c4951a" exit-reason="" on_node="node1" call-id="41" rc-code="0" op-status="0" interval="0" last-rc-change="1795635845" exec-time="214" queue-time="0" op-digest="8245d7ad5166cf63ed2cf3d5bccb5a22"/>
            <lrm_rsc_op id="vip_monitor_2000" operation_key="vip_monitor_2000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:15:0:07f27c48-66e9-4854-a678-c98400c4951a" transition-magic="0:0;10:15:0:07f27c48-66e9-4854-a678-c98400c4951a" exit-reason="" on_node="node1" call-id="42" rc-code="0" op-status="0" interval="2000" last-rc-change="1795635845" exec-time="85" queue-time="0" op-digest="90af4f2b0df37c91ec9f0cf4f70d8366"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
