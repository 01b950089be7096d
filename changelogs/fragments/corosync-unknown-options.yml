---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

bugfixes:
  - role pacemaker - an option that corosync ignores gets a warning with its line and the nearest name. Two more refusals name their line.
