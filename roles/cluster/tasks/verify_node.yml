---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Verify network, time and the other prerequisites of the nodes
  ansible.builtin.include_role:
    name: steadfast.ha.node
    tasks_from: check_health
  vars:
    __node_is_verifying: true
