#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module elasticsearch_step: validate or change the Elasticsearch node of this machine."""

from __future__ import annotations

DOCUMENTATION = r"""
module: elasticsearch_step
short_description: Validate or change an Elasticsearch node
version_added: 1.0.0
description:
  - Internal. The role C(elasticsearch) runs these steps. Only V(validate) and V(objects) run in check mode.
author: the steadfast.ha authors (@steadfast-ha)
options:
  step:
    description: The step to run.
    type: str
    choices: [validate, stage, test, stop, install, restore, finish, leave, objects, certificates, password]
    default: validate
  config: {description: The result of the step render., type: dict, required: true}
  arguments: {description: Arguments of the server until V(finish). For V(install)., type: str, default: ""}
  is_wiped: {description: Whether V(install) removes the data of the node., type: bool, default: false}
  texts: {description: "For V(certificates): CA, key and certificate.", type: list, elements: str, default: []}
  former_password: {description: The password that V(password) logs in with., type: str}
"""

EXAMPLES = r"""
- name: Start a test node
  steadfast.ha.elasticsearch_step:
    step: test
    config: "{{ __cluster_files.config }}"
"""

RETURN = r"""
validation: {description: See C(Validation) in C(types.py)., type: dict, returned: with step=validate}
msg: {description: The result of the rollback., type: str, returned: with step=restore}
differing: {description: The objects that differed., type: list, elements: str, returned: with step=objects}
"""

import os
from collections.abc import Callable
from typing import TypedDict

from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.change import apply
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.change.objects import apply_objects
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.change.validate import validate_config
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.read.arguments import run_on_node
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.read.local import Node
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.types import Validation
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.verbs import secret_change


class StepResult(TypedDict, total=False):
    """The result of the module."""

    changed: bool
    msg: str
    validation: Validation
    #: the objects that had to be written
    differing: list[str]


def validate_files(module: NodeModule, node: Node) -> StepResult:
    """Compare the node with its rendered files."""
    return {"validation": validate_config(node, module.params["config"])}


def stage_files(module: NodeModule, node: Node) -> StepResult:
    """Prepare program, configuration, keystore and plugins in the staging directory."""
    apply.stage_files(node, module.params["config"])
    return {"changed": True}


def run_test_node(module: NodeModule, node: Node) -> StepResult:
    """Test the staged files by starting a second, empty node with them."""
    apply.run_test_node(node, module.params["config"])
    return {"changed": False}


def back_up_and_stop(_module: NodeModule, node: Node) -> StepResult:
    """Copy the files of the node for a rollback, and stop it."""
    apply.back_up_and_stop(node)
    return {"changed": True}


def install_files(module: NodeModule, node: Node) -> StepResult:
    """Give the stopped node its staged files, and move its data if needed."""
    apply.install_files(node, module.params["config"], module.params["arguments"], module.params["is_wiped"])
    return {"changed": True}


def restore_files(module: NodeModule, node: Node) -> StepResult:
    """Start the node with its previous files, after a change has failed."""
    return {"changed": True, "msg": apply.restore_files(node, module.params["config"]["settle_timeout"])}


def finish_change(module: NodeModule, node: Node) -> StepResult:
    """Update the CA for clients. Remove the staged files, the backup and the downloads."""
    apply.write_http_ca(node, module.params["config"])
    apply.finish_change(node)
    return {"changed": True}


def stop_leaving_node(_module: NodeModule, node: Node) -> StepResult:
    """Stop a node that leaves the cluster. A later run may start it again."""
    node.stop()
    return {"changed": True}


def write_objects(module: NodeModule, node: Node) -> StepResult:
    """Write the templates, snapshot repositories, policies, roles and users that differ."""
    differences = apply_objects(node.client, module.params["config"]["objects"], module.check_mode)
    return {"changed": bool(differences), "differing": differences}


def load_certificates(module: NodeModule, node: Node) -> StepResult:
    """Let the node use a new key and certificate, without a restart."""
    secret_change.load_certificates(node, module.params["config"], module.params["texts"])
    return {"changed": True}


def change_password(module: NodeModule, node: Node) -> StepResult:
    """Set the new password of the role's user."""
    return {"changed": secret_change.change_password(node, module.params["config"], module.params["former_password"])}


STEPS: dict[str, Callable[[NodeModule, Node], StepResult]] = {
    "validate": validate_files,
    "stage": stage_files,
    "test": run_test_node,
    "stop": back_up_and_stop,
    "install": install_files,
    "restore": restore_files,
    "finish": finish_change,
    "leave": stop_leaving_node,
    "objects": write_objects,
    "certificates": load_certificates,
    "password": change_password,
}
CHECK_MODE_STEPS = ("validate", "objects")


def main() -> None:
    """Run the module."""
    module = NodeModule(
        argument_spec={
            "step": {"type": "str", "choices": list(STEPS), "default": "validate"},
            # It contains secrets. meta/runtime.yml routes this module to the action hide_arguments.
            "config": {"type": "dict", "required": True},
            "arguments": {"type": "str", "default": ""},
            "is_wiped": {"type": "bool", "default": False},
            "texts": {"type": "list", "elements": "str", "default": []},
            "former_password": {"type": "str", "no_log": True},
        },
        supports_check_mode=True,
    )
    step = module.params["step"]
    if step not in CHECK_MODE_STEPS:
        if module.check_mode:
            module.exit_json(skipped=True, msg="This step does not support check mode")
        # The user of the node has to read the unpacked files.
        os.umask(0o022)
    run_on_node(module, lambda node: STEPS[step](module, node))


if __name__ == "__main__":
    main()
