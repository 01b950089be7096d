---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# All servers are plugged into one managed power switch, which is controlled by SNMP 3. A server with two power supplies needs one device
# for each socket. Put both into one fence level, so that fencing succeeds only when both sockets are off.
pacemaker_agent_packages: [resource-agents, fence-agents-apc-snmp]
pacemaker_fence_devices:
  - name: switch
    agent: fence_apc_snmp
    # the nodes with the numbers of their sockets
    ports: {web1: "1", web2: "2", web3: "3"}
    parameters: {ip: 203.0.113.5, username: fence, snmp_version: "3", snmp_sec_level: authPriv, snmp_auth_prot: SHA, snmp_priv_prot: AES}
pacemaker_secrets:
  switch: {password: "{{ vault_switch_password }}", snmp_priv_passwd: "{{ vault_switch_privacy }}"}
