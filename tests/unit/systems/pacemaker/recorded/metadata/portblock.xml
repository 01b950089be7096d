<resource-agent name="portblock">
  <parameters>
    <parameter name="protocol" unique="0" required="1">
      <content type="string" default="" />
    </parameter>
    <parameter name="portno" unique="0" required="1">
      <content type="string" default="" />
    </parameter>
    <parameter name="action" unique="0" required="1">
      <content type="string" default="" />
    </parameter>
    <parameter name="reset_local_on_unblock_stop" unique="0" required="0">
      <content type="boolean" default="false" />
    </parameter>
    <parameter name="ip" unique="0" required="0">
      <content type="string" default="0.0.0.0/0" />
    </parameter>
    <parameter name="tickle_dir" unique="0" required="0">
      <content type="string" default="" />
    </parameter>
    <parameter name="sync_script" unique="0" required="0">
      <content type="string" default="" />
    </parameter>
    <parameter name="direction" unique="0" required="0">
      <content type="string" default="in" />
    </parameter>
  </parameters>
  <actions>
    <action name="start" timeout="20s" />
    <action name="stop" timeout="20s" />
    <action name="status" depth="0" timeout="10s" interval="10s" />
    <action name="monitor" depth="0" timeout="10s" interval="10s" />
    <action name="meta-data" timeout="5s" />
    <action name="validate-all" timeout="5s" />
  </actions>
</resource-agent>
