#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module cluster_client: connects to TCP services as a client would."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_client
short_description: Connect to the services as a client
version_added: 1.0.0
description:
  - Internal. Connects to each port, sends nothing, and waits until the program answers or closes the connection.
  - With a C(url), it then asks for that page. An HTTP status of 500 or more is an error.
  - Its action takes the ports from the states of the health check.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: steadfast.ha.reading
options:
  endpoints:
    description: Set by the action. Each has C(address) and C(port), and may have a C(url).
    type: list
    elements: dict
    default: []
  timeout:
    description: Set by the action. The seconds that a port has to accept, and again to react.
    type: float
    default: 3.0
  as_new_client:
    description: Set by a watch. If all ports serve, ask again without their entries in the neighbour cache of the node.
    type: bool
    default: false
"""

EXAMPLES = r"""
- name: Connect to the services as a client
  steadfast.ha.cluster_client:
"""

RETURN = r"""
answers:
  description: For each endpoint its C(address) and C(port), C(error) if it did not serve, and C(is_local).
  type: list
  elements: dict
  returned: success
"""

from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.host.client import TIMEOUT_S, ask_as_new_client, ask_services
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule


def main() -> None:
    """Run the module."""
    spec = {
        "endpoints": {"type": "list", "elements": "dict", "default": []},
        "timeout": {"type": "float", "default": TIMEOUT_S},
        "as_new_client": {"type": "bool", "default": False},
    }
    module = NodeModule(argument_spec=spec, supports_check_mode=True)
    answers = ask_services(module.params["endpoints"], module.params["timeout"])
    if module.params["as_new_client"]:
        answers = ask_as_new_client(module.run_command, answers, module.params["timeout"])
    module.exit_json(changed=False, answers=answers)


if __name__ == "__main__":
    main()
