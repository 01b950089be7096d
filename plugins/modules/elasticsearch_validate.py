#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module elasticsearch_validate: compares a node with its new files."""

from __future__ import annotations

DOCUMENTATION = r"""
module: elasticsearch_validate
short_description: Compare an Elasticsearch node with its new files
version_added: 0.2.0
description:
  - A step of the role C(elasticsearch). Changes nothing.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: steadfast.ha.elasticsearch.config
"""

EXAMPLES = r"""
- name: Compare the node with its new files
  steadfast.ha.elasticsearch_validate:
    config: "{{ rendered.config }}"
"""

RETURN = r"""
validation:
  description: Why the files cannot work on this node, and what the change takes. See C(Validation) in C(types.py).
  type: dict
  returned: always
"""


from ansible.module_utils.basic import AnsibleModule
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.arguments import CONFIG, run_on_node
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.validate import validate_config


def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec=CONFIG, supports_check_mode=True)
    run_on_node(module, lambda node: {"validation": validate_config(node, module.params["config"])})


if __name__ == "__main__":
    main()
