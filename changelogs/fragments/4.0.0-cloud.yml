---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - heartbeat, keepalived, pacemaker - ``cloud_address`` has the new key ``interval``, the seconds between two calls of ``status_command``.
breaking_changes:
  - >-
    heartbeat, keepalived, pacemaker - the holder of a cloud address asks its provider every 90 s, and no longer every 10 s. Without ``status_command``, it
    repeats ``assign_command`` every 6 minutes. So it takes longer to notice that another node has taken the address. If your provider allows more calls, set
    ``interval`` to 10 in ``cloud_address``. Run the playbook of the system once; the holder then assigns the address again.
bugfixes:
  - >-
    heartbeat, keepalived, pacemaker - a cloud address no longer uses up the provider's quota, which could prevent the next failover. Calls that fail are
    repeated with growing pauses, and a ``status_command`` that does not know no longer causes a move each time.
