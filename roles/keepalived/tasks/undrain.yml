---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Remove the file that drains the node
  steadfast.ha.node_files:
    files:
      - {path: ["{{ __keepalived_state.maintenance_file }}"], state: absent}
  when: inventory_hostname == __keepalived_plan.details.node
