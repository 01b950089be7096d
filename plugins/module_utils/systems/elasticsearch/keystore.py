# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The keystore of a node, by the vendor's tool. Secrets go to its standard input."""

from __future__ import annotations

import os
from collections.abc import Mapping

from .local import Node

FILE = "elasticsearch.keystore"


def build_command(home: str, config_dir: str, java_home: str, name: str) -> list[str]:
    """Return the command that runs the tool bin/elasticsearch-NAME with this configuration and Java."""
    # before version 7.12 only JAVA_HOME counts
    java = [f"ES_JAVA_HOME={java_home}", f"JAVA_HOME={java_home}"]
    return ["env", f"ES_PATH_CONF={config_dir}", *java, f"{home}/bin/elasticsearch-{name}"]


def find_changed_secrets(node: Node, secrets: Mapping[str, str]) -> list[str]:
    """Return the names of the keystore settings to write or remove.

    Before version 7.16 the tool shows no secret: then only names count.
    """
    command = build_command(node.home, node.config_dir, node.get_variable("ES_JAVA_HOME"), "keystore")
    has_keystore = secrets and os.path.exists(f"{node.config_dir}/{FILE}")
    stored_names = node.run([*command, "list"])[1].splitlines() if has_keystore else []

    def has_other_value(name: str) -> bool:
        code, output, _error = node.run([*command, "show", name])
        return not code and not f"\n{output}".rstrip("\n").endswith(f"\n{secrets[name]}".rstrip("\n"))

    return [
        name
        for name, secret in secrets.items()
        if ((not secret or has_other_value(name)) if name in stored_names else secret)
    ]


def write_secrets(node: Node, command: list[str], secrets: Mapping[str, str]) -> None:
    """Write these settings; an empty one is removed. The tool creates a missing keystore. Raises ValidationError."""
    user, group = node.service.service_user, node.service.service_group
    for name, secret in secrets.items():
        words = ["add", "--stdin", "--force", name] if secret else ["remove", name]
        node.run_checked("runuser", "-u", user, "-g", group, "--", *command, *words, data=secret or None, cwd="/")
