---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Debian and Ubuntu: program -> its package. Sources: the archives of Debian 12 and 13, and Ubuntu's package index.
# Units and paths are in Python, with their sources, because the module node_info reads them without the role:
# CHRONY in clock.py, TIMERS in updates.py and LOGIN in disks.py, in plugins/module_utils/node/prerequisites.
__node_package_names:
  chronyc: chrony
  iscsiadm: open-iscsi
  multipath: multipath-tools
  nft: nftables
  semanage: policycoreutils-python-utils
