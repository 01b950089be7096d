<resource-agent name="fence_watchdog">
  <parameters>
    <parameter name="action" required="1">
      <content type="string" default="metadata" />
    </parameter>
    <parameter name="nodename" required="0">
      <content type="string" />
    </parameter>
    <parameter name="plug" required="1">
      <content type="string" />
    </parameter>
    <parameter name="version" required="0">
      <content type="boolean" />
    </parameter>
    <parameter name="help" required="0">
      <content type="boolean" />
    </parameter>
  </parameters>
  <actions>
    <action name="on" />
    <action name="off" />
    <action name="reboot" />
    <action name="monitor" />
    <action name="list" />
    <action name="metadata" />
  </actions>
</resource-agent>
