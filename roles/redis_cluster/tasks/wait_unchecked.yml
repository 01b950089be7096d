---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# In place of wait_healthy, with the consent restart-while-unhealthy: the next turn follows even if problems remain.
- name: Wait for the cluster to settle
  steadfast.ha.cluster_state:
    system: redis_cluster
    wait: "{{ redis_cluster_settle_timeout }}"
    parts: [runtime]
    expected: "{{ cluster_turn.expected | combine(__redis_cluster_expected) }}"
