---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - keepalived - a run shows one table before it touches anything, with node, step, what clients will notice, and the reason. It ends with one
    sentence that says who holds what.
  - keepalived - check mode ends after that table, and shows the differences with ``--diff``, without passwords.
  - keepalived - a configuration that the role did not write is not replaced where keepalived is in use, unless ``keepalived_replace_config`` allows
    it. A dated copy is kept.
  - keepalived - a node that leaves the group is stopped before the others forget it.
  - cluster_params, cluster_plan - actions by which a role checks its variables and plans for a whole cluster.
bugfixes:
  - keepalived - the daemon reads the role's configuration, whatever ``DAEMON_ARGS`` names. A run had restarted it with another file.
  - keepalived - a new node starts after the others know it. With unicast it had taken the addresses beside the master.
  - keepalived - a run that was interrupted between writing a unit and reading it is finished by the next one.
  - keepalived - a VIP that is a node's own address, a check that needs a shell, and an interface that a node lacks are refused before anything is
    changed. A group of one node works.
  - keepalived - old lists of packages are read again when the installation fails.
  - keepalived_verify - fails when it finds no hosts.
