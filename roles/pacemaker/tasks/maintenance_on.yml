---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Enable maintenance mode
  steadfast.ha.pacemaker_node:
    action: start_run_maintenance
    wait_timeout: "{{ pacemaker_settle_timeout }}"
  register: __pacemaker_maintenance
  when: inventory_hostname in __pacemaker_hosts.maintenance_on
