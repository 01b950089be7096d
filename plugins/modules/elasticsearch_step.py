#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module elasticsearch_step: change the Elasticsearch node of this machine."""

from __future__ import annotations

DOCUMENTATION = r"""
module: elasticsearch_step
short_description: Change an Elasticsearch node
version_added: 1.0.0
description:
  - Internal. The role C(elasticsearch) runs these steps. In check mode, they are skipped.
author: the steadfast.ha authors (@steadfast-ha)
options:
  step:
    description: The step to run.
    type: str
    choices: [stage, test, stop, install, finish, leave, objects, revoke, repositories, generate,
      secrets, certificates, password, restore_node, restore_objects, discard]
    required: true
  config: {description: "The result of the step render, or how to reach the node.", type: dict, required: true}
  arguments: {description: Arguments of the server until V(finish). For V(install)., type: str, default: ""}
  is_wiped: {description: Whether V(install) removes the data of the node., type: bool, default: false}
  texts: {description: "For V(certificates): CA, key and certificate.", type: list, elements: str, default: []}
  stage: {description: "For V(generate) and V(secrets): the stage of a rotation.", type: str, default: ""}
  secrets: {description: "For V(secrets): the result of V(generate).", type: dict}
  checkpoint: {description: The name of the saved state. Empty without one., type: str, default: ""}
  restore: {description: "For V(restore_node): the files and units that go back.", type: dict, default: {}}
  starts: {description: Whether V(restore_node) starts the node., type: bool, default: true}
  wait: {description: Seconds that it may then need to join., type: float, default: 120}
  former_password: {description: The password that V(password) logs in with., type: str}
"""

EXAMPLES = r"""
- name: Start a test node
  steadfast.ha.elasticsearch_step:
    step: test
    config: "{{ __cluster_files.config }}"
"""

RETURN = r"""
differing: {description: The objects that differed., type: list, elements: str, returned: with step=objects or revoke}
secrets: {description: For the other nodes. The output does not show them., type: dict, returned: with step=generate}
"""

import os
from collections.abc import Callable
from dataclasses import replace
from typing import TypedDict

from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.health.settings import replace_password
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.pipeline.errors import raise_errors
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.change import (
    apply,
    saved_objects,
    secrets,
)
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.change.objects import apply_objects
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.change.restore import restore_node
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.config.generated import Secrets
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.read.arguments import run_on_node
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.read.local import LocalNode
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.read.secrets import read_secrets
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.read.storage import verify_repositories
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.types import Validation
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.verbs import secret_change


class StepResult(TypedDict, total=False):
    """The result of the module."""

    changed: bool
    validation: Validation
    #: the objects that had to be written
    differing: list[str]
    #: what a way back has left, for its last message
    stays: list[str]
    secrets: Secrets
    #: makes the action hide_arguments hide this result
    has_secrets: bool


def stage_files(module: NodeModule, node: LocalNode) -> StepResult:
    """Prepare program, configuration, keystore and plugins in the staging directory."""
    apply.stage_files(node, module.params["config"], module.params["checkpoint"])
    return {"changed": True}


def run_test_node(module: NodeModule, node: LocalNode) -> StepResult:
    """Test the staged files by starting a second, empty node with them."""
    apply.run_test_node(node, module.params["config"])
    return {"changed": False}


def stop_node(module: NodeModule, node: LocalNode) -> StepResult:
    """Save what the way back needs beside the files, and stop the node."""
    apply.stop_node(node, module.params["checkpoint"])
    apply.give_keystore_to_root(node, module.params["config"])
    return {"changed": True}


def install_files(module: NodeModule, node: LocalNode) -> StepResult:
    """Give the stopped node its staged files, and move its data if needed."""
    apply.install_files(node, module.params["config"], module.params["arguments"], module.params["is_wiped"])
    return {"changed": True}


def take_node_back(module: NodeModule, node: LocalNode) -> StepResult:
    """Give the node its former files, and start it."""
    params = module.params
    restore_node(node, params["checkpoint"], params["restore"], params["wait"], starts=params["starts"])
    return {"changed": True}


def take_objects_back(module: NodeModule, node: LocalNode) -> StepResult:
    """Give the cluster the objects that the run has replaced."""
    return {"changed": True, "stays": saved_objects.restore_objects(node.client, module.params["checkpoint"])}


def discard_files(_module: NodeModule, node: LocalNode) -> StepResult:
    """Remove the staged files and the downloads of a change that is taken back."""
    apply.finish_change(node)
    return {"changed": True}


def finish_change(module: NodeModule, node: LocalNode) -> StepResult:
    """Update the CA for clients. Remove the staged files and the downloads."""
    apply.write_http_ca(node, module.params["config"])
    apply.finish_change(node)
    return {"changed": True}


def stop_leaving_node(_module: NodeModule, node: LocalNode) -> StepResult:
    """Stop a node that leaves the cluster. A later run may start it again."""
    node.stop()
    return {"changed": True}


def write_objects(module: NodeModule, node: LocalNode) -> StepResult:
    """Write the templates, snapshot repositories, policies, roles and users that differ. No password ends."""
    params = module.params
    differences = saved_objects.write_objects(node.client, params["config"]["objects"], params["checkpoint"])
    return {"changed": bool(differences), "differing": differences}


def revoke_passwords(module: NodeModule, node: LocalNode) -> StepResult:
    """Give users their new passwords, and remove those that are to go."""
    users = [row for row in module.params["config"]["objects"] if row["kind"] == "user"]
    differences = apply_objects(node.client, users, is_check=False)
    return {"changed": bool(differences), "differing": differences}


def check_repositories(_module: NodeModule, node: LocalNode) -> StepResult:
    """Let the server test that all nodes can write to its repositories."""
    errors = verify_repositories(node.client)
    raise_errors(f"snapshots into {name} would fail. Mount its storage on all nodes: {errors[name]}" for name in errors)
    return {"changed": False}


def generate_secrets(module: NodeModule, node: LocalNode) -> StepResult:
    """Generate the password and the CA that this node lacks, or make a stage of their rotation. Return them."""
    is_changed = secrets.generate_secrets(node, module.params["config"], module.params["stage"])
    return {"changed": is_changed, "secrets": read_secrets(node.service), "has_secrets": True}


def import_secrets(module: NodeModule, node: LocalNode) -> StepResult:
    """Keep the generated secrets, and make the certificate of this node from them."""
    config = module.params["config"]
    stage = module.params["stage"]
    secrets.write_secrets(node.service, module.params["secrets"])
    if config["generation"]["has_ca"] and not stage:
        secrets.install_certificate(node.service, config)
    elif stage not in ("", "password"):
        texts = secrets.issue_certificate(node.service, config, has_new_key=True)
        secret_change.load_certificates(node, config, secrets.list_copies(config), texts)
    return {"changed": True}


def load_certificates(module: NodeModule, node: LocalNode) -> StepResult:
    """Let the node use a new key and certificate, without a restart."""
    config = module.params["config"]
    paths = [file["dest"] for file in config["certificates"]]
    secret_change.load_certificates(node, config, paths, module.params["texts"])
    return {"changed": True}


def change_password(module: NodeModule, node: LocalNode) -> StepResult:
    """Set the new password of the role's user."""
    config = module.params["config"]
    former_password = module.params["former_password"]
    if config["generation"]["has_password"]:
        generated = read_secrets(node.service)
        node = replace(node, password=generated["password"])
        former_password = generated["former"]
    is_changed = secret_change.change_password(node, config, former_password)
    # The command reads a generated password by itself.
    if config["password"]:
        replace_password("elasticsearch", config["service_name"], config["password"])
    return {"changed": is_changed}


STEPS: dict[str, Callable[[NodeModule, LocalNode], StepResult]] = {
    "stage": stage_files,
    "test": run_test_node,
    "stop": stop_node,
    "install": install_files,
    "finish": finish_change,
    "leave": stop_leaving_node,
    "objects": write_objects,
    "revoke": revoke_passwords,
    "repositories": check_repositories,
    "generate": generate_secrets,
    "secrets": import_secrets,
    "certificates": load_certificates,
    "password": change_password,
}
#: They get no rendered files.
WAY_BACK_STEPS: dict[str, Callable[[NodeModule, LocalNode], StepResult]] = {
    "restore_node": take_node_back,
    "restore_objects": take_objects_back,
    "discard": discard_files,
}


def main() -> None:
    """Run the module."""
    module = NodeModule(
        argument_spec={
            "step": {"type": "str", "choices": [*STEPS, *WAY_BACK_STEPS], "required": True},
            # It contains secrets. meta/runtime.yml routes this module to the action hide_arguments.
            "config": {"type": "dict", "required": True},
            "arguments": {"type": "str", "default": ""},
            "is_wiped": {"type": "bool", "default": False},
            "texts": {"type": "list", "elements": "str", "default": []},
            "stage": {"type": "str", "default": ""},
            "secrets": {"type": "dict", "no_log": False},
            "checkpoint": {"type": "str", "default": ""},
            "restore": {"type": "dict", "default": {}},
            "starts": {"type": "bool", "default": True},
            "wait": {"type": "float", "default": 120},
            "former_password": {"type": "str", "no_log": True},
        },
        supports_check_mode=True,
    )
    step = module.params["step"]
    if module.check_mode:
        module.exit_json(skipped=True, msg="This step does not support check mode")
    # The user of the node has to read the unpacked files.
    os.umask(0o022)

    def run_step(node: LocalNode) -> StepResult:
        if step in WAY_BACK_STEPS:
            return WAY_BACK_STEPS[step](module, node)
        module.params["config"] = secrets.add_generated_password(module.params["config"], node.service)
        return STEPS[step](module, node)

    run_on_node(module, run_step)


if __name__ == "__main__":
    main()
