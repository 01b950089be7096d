<resource-agent name="nginx">
  <parameters />
  <actions>
    <action name="start" timeout="100" />
    <action name="stop" timeout="100" />
    <action name="status" timeout="100" />
    <action name="monitor" timeout="100" interval="60" />
    <action name="meta-data" timeout="5" />
  </actions>
</resource-agent>
