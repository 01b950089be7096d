#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module elasticsearch_instance: the steps by which a node gets its new files."""

from __future__ import annotations

DOCUMENTATION = r"""
module: elasticsearch_instance
short_description: Give an Elasticsearch node its new files, or its former ones
version_added: 0.1.0
description:
  - The steps of the role C(elasticsearch) on one node. They work in C(elasticsearch_work_dir).
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: steadfast.ha.elasticsearch.config
options:
  step:
    description:
      - V(stage) makes program, files, keystore and plugins ready. V(test) starts an empty test node with them.
      - V(stop) keeps the present files, and stops the node. V(install) writes the new ones, and moves the data.
      - V(restore) starts the node with the kept files. V(finish) removes what was staged and kept.
      - V(leave) stops a node that leaves the cluster. A later run may start it again.
    type: str
    choices: [stage, test, stop, install, restore, finish, leave]
    required: true
  arguments:
    description: For V(install), arguments of the server until V(finish).
    type: str
    default: ""
  is_wiped:
    description: For V(install), whether the data of the node is removed.
    type: bool
    default: false
"""

EXAMPLES = r"""
- name: Start a test node
  steadfast.ha.elasticsearch_instance:
    config: "{{ rendered.config }}"
    step: test
"""

RETURN = r"""
msg: {description: What became of the node., type: str, returned: with step=restore}
"""

import os
from collections.abc import Callable
from typing import Optional

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch import apply
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.arguments import (
    CONFIG,
    run_on_node,
)
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.local import Node


def main() -> None:
    """Run the module."""
    steps: dict[str, Callable[[Node], Optional[str]]] = {
        "stage": lambda node: apply.stage(node, module.params["config"]),
        "test": lambda node: apply.run_test_node(node, module.params["config"]),
        "stop": apply.stop,
        "install": lambda node: apply.install_files(
            node, module.params["config"], module.params["arguments"], module.params["is_wiped"]
        ),
        "restore": lambda node: apply.restore(node, module.params["config"]["settle_timeout"]),
        "finish": apply.finish,
        "leave": Node.stop,
    }
    module: AnsibleModule = AnsibleModule(
        argument_spec={
            **CONFIG,
            "step": {"type": "str", "choices": list(steps), "required": True},
            "arguments": {"type": "str", "default": ""},
            "is_wiped": {"type": "bool", "default": False},
        }
    )
    # the user of the node has to read what is unpacked
    os.umask(0o022)
    run_on_node(
        module,
        lambda node: {"changed": module.params["step"] != "test", "msg": steps[module.params["step"]](node) or ""},
    )


if __name__ == "__main__":
    main()
