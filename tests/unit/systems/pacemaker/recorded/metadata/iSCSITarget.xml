<resource-agent name="iSCSITarget">
  <parameters>
    <parameter name="implementation" required="0" unique="0">
      <content type="string" default="" />
    </parameter>
    <parameter name="iqn" required="1" unique="1">
      <content type="string" />
    </parameter>
    <parameter name="tid" required="0" unique="1">
      <content type="integer" />
    </parameter>
    <parameter name="portals" required="0" unique="0">
      <content type="string" default="0.0.0.0:3260" />
    </parameter>
    <parameter name="iser_portals" required="0" unique="0">
      <content type="string" />
    </parameter>
    <parameter name="allowed_initiators" required="0" unique="0">
      <content type="string" default="" />
    </parameter>
    <parameter name="incoming_username" required="0" unique="1">
      <content type="string" />
    </parameter>
    <parameter name="incoming_password" required="0" unique="0">
      <content type="string" />
    </parameter>
    <parameter name="additional_parameters" required="0" unique="0">
      <content type="string" />
    </parameter>
  </parameters>
  <actions>
    <action name="start" timeout="10s" />
    <action name="stop" timeout="10s" />
    <action name="status" timeout="10s" interval="10s" depth="0" />
    <action name="monitor" timeout="10s" interval="10s" depth="0" />
    <action name="meta-data" timeout="5s" />
    <action name="validate-all" timeout="10s" />
  </actions>
</resource-agent>
