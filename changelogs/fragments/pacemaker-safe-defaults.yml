---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - pacemaker - two nodes without a quorum device get a fencing delay (``pacemaker_fence_delay``), so that one survives a split.
  - pacemaker - the address of a ``vip`` or a web server leaves a node without a carrier (``pacemaker_link_monitor_enabled``).
  - pacemaker - the role disables the units of declared resources at boot.
  - pacemaker - named rules refuse settings that can let a resource run twice, and warn about others. See ``docs/pacemaker-safety.md``.
  - pacemaker - ``verify`` compares units, addresses and carriers on each node with what Pacemaker believes, and warns about redundancy that was given up.
  - pacemaker - the plan names resources that move when a node joins, or when a maintenance ends.
bugfixes:
  - pacemaker - health names ``wait_for_all`` as the cause of a missing quorum, and says how to go on.
  - pacemaker - a run keeps disabled operations and alerts, and a ban that an operator has set in place of a declared preference.
