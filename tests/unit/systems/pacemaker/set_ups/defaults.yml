---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

variables:
  resource_defaults: {owner: web}
  operation_defaults: {team: web}
xml: |
  <configuration>
    <rsc_defaults>
      <meta_attributes id="scored" score="10"><nvpair id="a" name="site" value="north"/></meta_attributes>
      <meta_attributes id="empty" score="20"><rule id="b" score="INFINITY"><rsc_expression id="c" provider="pacemaker"/></rule></meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="monitors">
        <rule id="d" boolean-op="or" score="INFINITY"><rsc_expression id="e" class="ocf" provider="heartbeat"/><op_expression id="f" name="monitor"/></rule>
        <nvpair id="g" name="timeout" value="45s"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
pcs:
  - property set stonith-enabled=false --force
  - resource defaults set create meta owner=web
  - resource defaults set create score=10 meta site=north
  - "resource defaults set create score=20 rule resource :pacemaker:"
  - resource op defaults set create meta team=web
  - "resource op defaults set create meta timeout=45s rule resource ocf:heartbeat: or op monitor"
