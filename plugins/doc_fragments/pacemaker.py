# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The option that the Pacemaker modules share."""

from __future__ import annotations


class ModuleDocFragment:
    """Where corosync and Pacemaker are installed."""

    DOCUMENTATION = r"""
options:
  layout:
    description: Paths, units and the user of corosync and Pacemaker, if they are not those of the distributions.
    type: dict
    suboptions:
      config_dir:
        description: Directory with C(corosync.conf) and C(authkey).
        type: str
        default: /etc/corosync
      cib_dir:
        description: Directory with C(cib.xml).
        type: str
        default: /var/lib/pacemaker/cib
      pcsd_dir:
        description: Directory with the tokens of pcs.
        type: str
        default: /var/lib/pcsd
      user:
        description: User that owns the CIB.
        type: str
        default: hacluster
      user_group:
        description: Group that owns the CIB.
        type: str
        default: haclient
      services:
        description: Names of the systemd units. A key that is missing has its default.
        type: dict
        default:
          corosync: corosync.service
          qdevice: corosync-qdevice.service
          pacemaker: pacemaker.service
          pcsd: pcsd.service
"""
