---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Allow shard allocation
  steadfast.ha.elasticsearch_node:
    state: open
  when: inventory_hostname == __cluster_plan.details.first
