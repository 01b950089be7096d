#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module node_step: tests whether the firewalls of the other members let this node in."""

from __future__ import annotations

DOCUMENTATION = r"""
module: node_step
short_description: Test whether the firewalls of the other members let this node in
version_added: 1.0.0
description:
  - Internal. M(steadfast.ha.cluster_validate) runs it for the role C(node),
    if another member has a firewall that may block the cluster.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: steadfast.ha.reading
options:
  config:
    description: The result of M(steadfast.ha.cluster_render) for this node.
    type: dict
    required: true
notes:
  - Needs root.
"""

EXAMPLES = r"""
- name: Send the probes of this node
  steadfast.ha.node_step:
    config: "{{ __node_render.config }}"
"""

RETURN = r"""
validation:
  description: See C(CommonValidation) in C(plugins/module_utils/pipeline/types.py).
  type: dict
  returned: success
"""

import os

from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.node.validate import validate_node
from ansible_collections.steadfast.ha.plugins.module_utils.pipeline.errors import NEEDS_ROOT


def main() -> None:
    """Run the module."""
    module = NodeModule(argument_spec={"config": {"type": "dict", "required": True}}, supports_check_mode=True)
    if os.geteuid():
        module.fail_json(msg=NEEDS_ROOT)
    module.exit_json(changed=False, validation=validate_node(module.params["config"]))


if __name__ == "__main__":
    main()
