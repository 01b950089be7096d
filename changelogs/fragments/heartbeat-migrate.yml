---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - heartbeat - the playbook ``heartbeat_migrate`` replaces Linux-HA heartbeat on a running pair and keeps its files; ``-e direction=back`` returns to it.
breaking_changes:
  - heartbeat - the role refuses configuration files that it did not write. Set ``heartbeat_keep_config`` or ``heartbeat_replace_config``.
bugfixes:
  - heartbeat - the unit gives access to log files, watchdog and serial lines, whichever variable has put them into ``ha.cf``.
  - heartbeat - the role no longer changes home and shell of a user ``hacluster`` that exists.
