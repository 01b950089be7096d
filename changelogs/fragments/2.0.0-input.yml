---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - A VIP can be written as ``192.0.2.10`` or ``192.0.2.10/24``, also for IPv6. A node's own address may have a prefix length, too.
  - A wrong variable is reported once, with its hosts, the entry, and the nearest right word.
  - The variables of well-known public roles are recognised, and the message names the playbook ``adopt``.
  - With ``--diff``, a plan shows equal diffs once. It only names the role's own new units and scripts; ``-v`` shows them.
  - The command ``hbctl status`` shows how long a group waits for its failback.
breaking_changes:
  - In ``ansible-doc``, the variables of the systems, ``mod_jk`` and ``node`` are under the entry point ``variables``, not ``main``.
  - 'Your own template sees ``{ip: 192.0.2.10/24}`` as the two keys ``ip`` and ``prefix``. If it prints only ``ip``, add ``prefix``.'
bugfixes:
  - redis_cluster - a mistyped password no longer offers a restart of all instances without a failover.
  - On nodes that are not set up yet, ``verify`` names the playbook that does so.
