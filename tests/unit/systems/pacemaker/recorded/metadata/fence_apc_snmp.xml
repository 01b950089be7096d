<resource-agent name="fence_apc_snmp">
  <parameters>
    <parameter name="action" unique="0" required="1">
      <content type="string" default="reboot" />
    </parameter>
    <parameter name="community" unique="0" required="0">
      <content type="string" default="private" />
    </parameter>
    <parameter name="ip" unique="0" required="1" obsoletes="ipaddr">
      <content type="string" />
    </parameter>
    <parameter name="ipaddr" unique="0" required="1" deprecated="1">
      <content type="string" />
    </parameter>
    <parameter name="ipport" unique="0" required="0">
      <content type="integer" default="161" />
    </parameter>
    <parameter name="login" unique="0" required="0" deprecated="1">
      <content type="string" />
    </parameter>
    <parameter name="passwd" unique="0" required="0" deprecated="1">
      <content type="string" />
    </parameter>
    <parameter name="passwd_script" unique="0" required="0" deprecated="1">
      <content type="string" />
    </parameter>
    <parameter name="password" unique="0" required="0" obsoletes="passwd">
      <content type="string" />
    </parameter>
    <parameter name="password_script" unique="0" required="0" obsoletes="passwd_script">
      <content type="string" />
    </parameter>
    <parameter name="plug" unique="0" required="1" obsoletes="port">
      <content type="string" />
    </parameter>
    <parameter name="port" unique="0" required="1" deprecated="1">
      <content type="string" />
    </parameter>
    <parameter name="snmp_auth_prot" unique="0" required="0">
      <content type="select">
        <option value="MD5" />
        <option value="SHA" />
      </content>
    </parameter>
    <parameter name="snmp_priv_passwd" unique="0" required="0">
      <content type="string" />
    </parameter>
    <parameter name="snmp_priv_passwd_script" unique="0" required="0">
      <content type="string" />
    </parameter>
    <parameter name="snmp_priv_prot" unique="0" required="0">
      <content type="select">
        <option value="DES" />
        <option value="AES" />
      </content>
    </parameter>
    <parameter name="snmp_sec_level" unique="0" required="0">
      <content type="select">
        <option value="noAuthNoPriv" />
        <option value="authNoPriv" />
        <option value="authPriv" />
      </content>
    </parameter>
    <parameter name="snmp_version" unique="0" required="0">
      <content type="select" default="1">
        <option value="1" />
        <option value="2c" />
        <option value="3" />
      </content>
    </parameter>
    <parameter name="username" unique="0" required="0" obsoletes="login">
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
      <content type="second" default="20" />
    </parameter>
    <parameter name="power_wait" unique="0" required="0">
      <content type="second" default="0" />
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
    <parameter name="snmpget_path" unique="0" required="0">
      <content type="string" default="/usr/bin/snmpget" />
    </parameter>
    <parameter name="snmpset_path" unique="0" required="0">
      <content type="string" default="/usr/bin/snmpset" />
    </parameter>
    <parameter name="snmpwalk_path" unique="0" required="0">
      <content type="string" default="/usr/bin/snmpwalk" />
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
