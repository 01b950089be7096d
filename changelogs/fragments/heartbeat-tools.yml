---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - >-
    heartbeat - ``cl_status``, ``hb_standby``, ``hb_takeover``, ``hb_addnode``, ``hb_delnode``, ``heartbeat``, the init script, the pid file and the FIFO
    of Linux-HA work. The role installs the commands where Debian's package is, or with ``heartbeat_classic_tools``.
  - heartbeat - ``Filesystem``, ``MailTo`` and the other resources of the C package work without it, through ``resource-agents``.
  - heartbeat - all kinds of scripts in ``rc.d`` are called, outside of the daemon's sandbox.
  - heartbeat - ``hbctl check`` and the role refuse ``dopd`` and other clients of the C daemon's interface. The daemon starts with a warning.
bugfixes:
  - heartbeat - log files that belong to ``hacluster`` are written.
  - heartbeat - the role finds scripts in ``resource.d``. It refused them as unknown services.
  - heartbeat - a script whose status is ``Not running`` or ``NOT running`` is started.
