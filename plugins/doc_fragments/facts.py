# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What is true of every module SYSTEM_info."""

from __future__ import annotations


class ModuleDocFragment:
    """Options that choose the parts of the facts."""

    DOCUMENTATION = r"""
options:
  parts:
    description:
      - What to read for the rules. The runtime of the daemons is always read.
      - V(files) adds what the configuration says, V(machine) the host with its firewall and its names, and V(slow)
        what takes long, such as backups. The roles and the check-up judge these; their form may change in any release.
    type: list
    elements: str
    choices: [files, runtime, machine, slow]
    default: [runtime]
  salt:
    description: For the part V(files). Random text with which hosts can show that their secrets are equal.
    type: str
    default: ""
  prerequisites:
    description: Only for the roles. The options of M(steadfast.ha.node_info), whose result is then added.
    type: dict
    version_added: 4.0.0
  tests:
    description: Only for the roles. Rendered files and addresses to test. The results replace the state.
    type: dict
    version_added: 4.0.0
"""
