---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Disable maintenance mode
  steadfast.ha.pacemaker_node:
    action: end_run_maintenance
    placement: "{{ __pacemaker_maintenance.placement if inventory_hostname in __pacemaker_hosts.maintenance_on else {} }}"
    wait_timeout: "{{ pacemaker_settle_timeout }}"
  when: inventory_hostname == __pacemaker_coordinator
