# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The keystore of a node, by the vendor's tool. Secrets go to its standard input."""

from __future__ import annotations

import os
from collections.abc import Mapping

from ..read.local import LocalNode
from ..read.vendor_tools import build_command

FILE = "elasticsearch.keystore"


def find_changed_secrets(node: LocalNode, secrets: Mapping[str, str]) -> list[str]:
    """Return the names of the keystore settings to write or remove.

    Before version 7.16 the tool shows no secret: then only names count.
    """
    account = node.account
    # Before the first run, the account may not exist.
    if not (secrets and account.uid and os.path.exists(f"{node.config_dir}/{FILE}")):
        return [name for name, secret in secrets.items() if secret]
    command = build_command(account, node.home, node.config_dir, node.get_variable("ES_JAVA_HOME"), "keystore")
    stored_names = node.run_as(account, [*command, "list"])[1].splitlines()

    def has_other_value(name: str) -> bool:
        code, output, _error = node.run_as(account, [*command, "show", name])
        return not code and not f"\n{output}".rstrip("\n").endswith(f"\n{secrets[name]}".rstrip("\n"))

    return [
        name
        for name, secret in secrets.items()
        if ((not secret or has_other_value(name)) if name in stored_names else secret)
    ]


def write_secrets(node: LocalNode, home: str, config_dir: str, java_home: str, secrets: Mapping[str, str]) -> None:
    """Write these settings; an empty one is removed. The tool creates a missing keystore. Raises ValidationError."""
    account = node.service.account
    for name, secret in secrets.items():
        words = ["add", "--stdin", "--force", name] if secret else ["remove", name]
        command = build_command(account, home, config_dir, java_home, "keystore")
        node.run_checked(*command, *words, account=account, data=secret or None)
