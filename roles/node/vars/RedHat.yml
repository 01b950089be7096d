---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# RHEL, Rocky and Alma: program -> its package. Sources: the errata of AlmaLinux (github.com/AlmaLinux/osv-database),
# and the package lists of CentOS Stream 10 (github.com/minimization/content-resolver-input).
# Units and paths are in Python, with their sources, because the module node_info reads them without the role:
# CHRONY in clock.py, TIMERS in updates.py and LOGIN in disks.py, in plugins/module_utils/node/prerequisites.
__node_package_names:
  chronyc: chrony
  iscsiadm: iscsi-initiator-utils
  multipath: device-mapper-multipath
  nft: nftables
  semanage: policycoreutils-python-utils
