#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module cluster_version: refuses a node that a version before 2.0.0 has set up."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_version
short_description: Check that this version of the collection can change a node
version_added: 3.0.0
description:
  - Internal. It runs before the plan of each run and each verb.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: steadfast.ha.reading
options:
  system:
    description: Name of the system. Empty for the role node.
    type: str
    required: true
  footprint:
    description: See C(Footprint) in C(plugins/module_utils/uninstall/types.py).
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Check which version has set up keepalived
  steadfast.ha.cluster_version:
    system: keepalived
    footprint: {paths: [/etc/keepalived/keepalived.conf]}
"""

RETURN = r"""
errors:
  description: Why the node must not be changed.
  type: list
  elements: str
  returned: success
"""

from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.uninstall.old_versions import check_version
from ansible_collections.steadfast.ha.plugins.module_utils.uninstall.types import Footprint


def main() -> None:
    """Run the module."""
    spec = {"system": {"type": "str", "required": True}, "footprint": {"type": "dict", "required": True}}
    module = NodeModule(argument_spec=spec, supports_check_mode=True)
    errors = check_version(module.params["system"], Footprint(**module.params["footprint"]))
    module.exit_json(changed=False, errors=errors)


if __name__ == "__main__":
    main()
