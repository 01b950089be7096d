---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

breaking_changes:
  - heartbeat_plan - the module is called ``heartbeat_validate`` and takes a draft, as ``keepalived_validate`` does. The role heartbeat alone used it.
  - role heartbeat - refuses ``strategy`` free, with which the nodes would have been planned one without the other.
minor_changes:
  - role heartbeat - a run shows one table before it touches anything, with node, step, what clients will notice, and the reason. It ends with one
    sentence that says who holds what.
  - role heartbeat - check mode ends after that table, and shows the differences with ``--diff``, without keys.
  - role heartbeat - all that is wrong with the variables of all nodes is said at once. A group in ``heartbeat_vip_groups`` without an address and a
    service, and a unit in ``heartbeat_service_units`` that a node does not have, are refused before anything is changed.
  - role heartbeat - needs no facts. If a member is down, its address comes from ``heartbeat_link_addresses`` alone, not from cached facts.
  - heartbeat_info - tells interfaces, and waits for a node to get well with ``wait``.
  - node_files - writes programs whose bytes are no text, with ``is_base64``.
bugfixes:
  - role heartbeat - a daemon that runs and does not answer is restarted. The run stopped there.
  - role heartbeat - metrics that were written to another folder before are removed.
