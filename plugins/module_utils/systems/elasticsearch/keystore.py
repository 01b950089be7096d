# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The keystore of a node, by the vendor's tool. Secrets go to its standard input."""

from __future__ import annotations

import os
from collections.abc import Mapping

from .local import Node

FILE = "elasticsearch.keystore"


def build_command(home: str, config_dir: str, java_home: str, name: str) -> list[str]:
    """Return the command for one of the vendor's tools."""
    # before version 7.12 only JAVA_HOME counts
    java = [f"ES_JAVA_HOME={java_home}", f"JAVA_HOME={java_home}"]
    return ["env", f"ES_PATH_CONF={config_dir}", *java, f"{home}/bin/elasticsearch-{name}"]


def find_differing(node: Node, wanted: Mapping[str, str]) -> list[str]:
    """Return the names to write or remove. Before version 7.16 the tool shows no secret: then only names count."""
    command = build_command(node.home, node.config_dir, node.get_variable("ES_JAVA_HOME"), "keystore")
    is_there = wanted and os.path.exists(f"{node.config_dir}/{FILE}")
    present = node.run([*command, "list"])[1].splitlines() if is_there else []

    def is_other(name: str) -> bool:
        code, shown, _error = node.run([*command, "show", name])
        return not code and not f"\n{shown}".rstrip("\n").endswith(f"\n{wanted[name]}".rstrip("\n"))

    return [name for name, secret in wanted.items() if ((not secret or is_other(name)) if name in present else secret)]


def write(node: Node, command: list[str], wanted: Mapping[str, str]) -> None:
    """Write these settings; an empty one is removed. The tool creates a missing keystore. Raises ValidationError."""
    user, group = node.service.service_user, node.service.service_group
    for name, secret in wanted.items():
        words = ["add", "--stdin", "--force", name] if secret else ["remove", name]
        node.run_checked("runuser", "-u", user, "-g", group, "--", *command, *words, data=secret or None, cwd="/")
