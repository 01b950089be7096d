<resource-agent name="fence_sbd">
  <parameters>
    <parameter name="action" unique="0" required="1">
      <content type="string" default="reboot" />
    </parameter>
    <parameter name="devices" unique="0" required="1">
      <content type="string" />
    </parameter>
    <parameter name="method" unique="0" required="0">
      <content type="select" default="cycle">
        <option value="onoff" />
        <option value="cycle" />
      </content>
    </parameter>
    <parameter name="plug" unique="0" required="1" obsoletes="port">
      <content type="string" />
    </parameter>
    <parameter name="port" unique="0" required="1" deprecated="1">
      <content type="string" />
    </parameter>
    <parameter name="quiet" unique="0" required="0">
      <content type="boolean" />
    </parameter>
    <parameter name="verbose" unique="0" required="0">
      <content type="boolean" />
    </parameter>
    <parameter name="verbose_level" unique="0" required="0">
      <content type="integer" />
    </parameter>
    <parameter name="debug" unique="0" required="0" deprecated="1">
      <content type="string" />
    </parameter>
    <parameter name="debug_file" unique="0" required="0" obsoletes="debug">
      <content type="string" />
    </parameter>
    <parameter name="version" unique="0" required="0">
      <content type="boolean" />
    </parameter>
    <parameter name="help" unique="0" required="0">
      <content type="boolean" />
    </parameter>
    <parameter name="plug_separator" unique="0" required="0">
      <content type="string" default="," />
    </parameter>
    <parameter name="separator" unique="0" required="0">
      <content type="string" default="," />
    </parameter>
    <parameter name="delay" unique="0" required="0">
      <content type="second" default="0" />
    </parameter>
    <parameter name="disable_timeout" unique="0" required="0">
      <content type="string" />
    </parameter>
    <parameter name="login_timeout" unique="0" required="0">
      <content type="second" default="5" />
    </parameter>
    <parameter name="power_timeout" unique="0" required="0">
      <content type="second" default="30" />
    </parameter>
    <parameter name="power_wait" unique="0" required="0">
      <content type="second" default="0" />
    </parameter>
    <parameter name="sbd_path" unique="0" required="0">
      <content type="string" default="/usr/sbin/sbd" />
    </parameter>
    <parameter name="shell_timeout" unique="0" required="0">
      <content type="second" default="3" />
    </parameter>
    <parameter name="stonith_status_sleep" unique="0" required="0">
      <content type="second" default="1" />
    </parameter>
    <parameter name="retry_on" unique="0" required="0">
      <content type="integer" default="1" />
    </parameter>
  </parameters>
  <actions>
    <action name="on" automatic="0" />
    <action name="off" />
    <action name="reboot" />
    <action name="status" />
    <action name="list" />
    <action name="list-status" />
    <action name="monitor" />
    <action name="metadata" />
    <action name="manpage" />
    <action name="validate-all" />
  </actions>
</resource-agent>
