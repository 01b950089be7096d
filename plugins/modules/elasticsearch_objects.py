#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module elasticsearch_objects: writes templates, snapshot repositories, policies, roles and users."""

from __future__ import annotations

DOCUMENTATION = r"""
module: elasticsearch_objects
short_description: Write templates, snapshot repositories, policies, roles and users of Elasticsearch
version_added: 0.2.0
description:
  - Writes those that differ. Another spelling of the same value counts as equal. A password is tested by a login.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: steadfast.ha.elasticsearch
options:
  objects:
    description:
      - Each has C(kind), C(name), and a C(body) as the API of the cluster takes it. An empty body removes it.
      - Kinds are V(component_template), V(index_template), V(snapshot_repository), V(snapshot_policy),
        V(security_role) and V(user).
    type: list
    elements: dict
    required: true
"""

EXAMPLES = r"""
- name: Write an index template
  steadfast.ha.elasticsearch_objects:
    objects:
      - {kind: index_template, name: logs, body: {index_patterns: ["logs-*"]}}
"""

RETURN = r"""
differing: {description: What differed., type: list, elements: str, returned: always}
"""


from ansible.module_utils.basic import AnsibleModule
from ansible_collections.steadfast.ha.plugins.module_utils.pipeline.types import Arguments
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.arguments import LOGIN, run_on_node
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.local import Node
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.objects import apply_objects


def main() -> None:
    """Run the module."""
    objects = {"type": "list", "elements": "dict", "required": True}
    module = AnsibleModule(argument_spec={**LOGIN, "objects": objects}, supports_check_mode=True)

    def write(node: Node) -> Arguments:
        result = apply_objects(node.client, module.params["objects"], module.check_mode)
        return {"changed": bool(result), "differing": result}

    run_on_node(module, write)


if __name__ == "__main__":
    main()
