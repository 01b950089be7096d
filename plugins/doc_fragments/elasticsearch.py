# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the Elasticsearch modules share."""

from __future__ import annotations


class ModuleDocFragment:
    """Options that the modules share."""

    DOCUMENTATION = r"""
options:
  user:
    description: User name, if the cluster has users.
    type: str
    default: elastic
  password:
    description: Its password. By default the one that the role has generated, if the node has one.
    type: str
  service_name:
    description: Name of the systemd unit of the node, without C(.service).
    type: str
    default: elasticsearch
  service_user:
    description: The account of the node. One that was started by hand gets the password only if it runs as this user.
    type: str
    default: elasticsearch
notes:
  - Runs as root on a node of the cluster. It finds address, port and TLS settings in the files of that node.
"""
