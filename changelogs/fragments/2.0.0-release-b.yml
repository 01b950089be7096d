---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

breaking_changes:
  - role pacemaker - the agent ``mysql`` promotes any node, also one with old data. So a new promotable clone of it is refused (``promotion-ignores-data``),
    and so is the start of such a cluster while all nodes are down (``start-promotes-any-node``). ``ha_accept`` allows both.
bugfixes:
  - role pacemaker - if several sets have the same cluster property, plan, verify and adopt now read the one that Pacemaker uses.
