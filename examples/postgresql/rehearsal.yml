---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

prepare: prepare.yml
variables:
  vault_board_password: stand-in-1
  vault_replication_password: stand-in-2
  vault_drill_password: stand-in-3
  # Each container sees the load of the whole machine, and would run one action at a time.
  pacemaker_properties: {load-threshold: 5000%}
