---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A drill needs none of this: it finds the cluster, its address and its timers.
#
#   ansible-playbook -i inventories/heartbeat_pair steadfast.ha.drill                          # only shows the plan
#   ansible-playbook -i inventories/heartbeat_pair steadfast.ha.drill -e drill_confirm=yes
#   ansible-playbook -i inventories/heartbeat_pair steadfast.ha.gameday -e drill_confirm=yes   # the list below

# A host where the users are. Without it, the controller measures.
drill_client: client1

# With these, the standard series has a real power loss. They run on the controller.
drill_power_off_command: [fence_ipmilan, --ip, "{{ node }}-bmc", --lanplus, --password-script, /etc/fence/password, --action, "off"]
drill_power_on_command: [fence_ipmilan, --ip, "{{ node }}-bmc", --lanplus, --password-script, /etc/fence/password, --action, "on"]

drill_gameday:
  - name: clean-stop
    steps:
      - {title: Clean stop of the holder, fault: service_stop}
      - {title: Start of the stopped node, fault: service_start, target: last}
  - name: crash
    steps:
      - {title: Power loss of the holder, fault: power_off}
      - {title: Return of the lost node, fault: power_on, target: last}
  - name: killed
    steps:
      - {title: Daemon of the holder killed, fault: process_kill}
  - name: frozen
    steps:
      - {title: Daemon of the holder frozen, fault: freeze}
      - {title: Frozen daemon goes on, fault: heal, target: last}
  - name: link
    steps:
      # The other link goes on, so clients must notice nothing. Budgets are milliseconds.
      - {title: One of two links lost, fault: nic_down, options: {interface: eth1}, budgets: {"*": 100}}
      - {title: Link comes back, fault: heal, target: last, budgets: {"*": 100}}
