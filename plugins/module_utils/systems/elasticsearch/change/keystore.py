# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The keystore of a node, by the vendor's tool. Secrets go to its standard input."""

from __future__ import annotations

import hashlib
import json
import os
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Optional

from ....host.accounts import Account
from ....host.files import hash_file, read_text, write_atomically
from ..read.local import LocalNode
from ..read.vendor_tools import build_command

FILE = "elasticsearch.keystore"


@dataclass(frozen=True)
class Keystore:
    """The keystore in ``config_dir``, and the account and program that open it.

    Each call of the tool starts Java, which takes seconds. So ``write`` leaves a checksum of the file together with
    its secrets. While that checksum fits, neither of them has changed, and the tool is not asked.
    """

    node: LocalNode
    account: Account
    home: str
    config_dir: str
    java_home: str

    def compare(self, secrets: Mapping[str, str]) -> dict[str, Optional[bool]]:
        """Return name -> whether the setting is as wanted. An empty secret has to be absent.

        None if the tool does not show the value. Before version 7.16 it shows none.
        """
        # Before the first run, the account may not exist.
        if not (secrets and self.account.uid and os.path.exists(f"{self.config_dir}/{FILE}")):
            return {name: not secret for name, secret in secrets.items()}
        digest = read_text(self.node.service.keystore_digest_file)
        if digest and digest == self._compute_digest(secrets):
            return dict.fromkeys(secrets, True)
        results = {name: self._has_value(name, secret) if secret else None for name, secret in secrets.items()}
        if None not in results.values():
            return results
        code, output, _error = self.node.run_as(self.account, self._build_command("list"))
        for name, secret in secrets.items():
            is_stored = name in output.splitlines()
            if results[name] is None and is_stored != bool(secret):
                results[name] = False
            elif not (secret or code):
                results[name] = True
        return results

    def write(self, secrets: Mapping[str, str]) -> None:
        """Write the settings that differ. The tool creates a missing keystore. Raises ValidationError."""
        results = self.compare(secrets)
        for name in [name for name, result in results.items() if result is False]:
            words = ["add", "--stdin", "--force", name] if secrets[name] else ["remove", name]
            self.node.run_checked(*self._build_command(*words), account=self.account, data=secrets[name] or None)
        if secrets and None not in results.values():
            write_atomically(self.node.service.keystore_digest_file, self._compute_digest(secrets).encode(), 0o600)

    def _has_value(self, name: str, secret: str) -> Optional[bool]:
        code, output, _error = self.node.run_as(self.account, self._build_command("show", name))
        return None if code else f"\n{output}".rstrip("\n").endswith(f"\n{secret}".rstrip("\n"))

    def _compute_digest(self, secrets: Mapping[str, str]) -> str:
        text = json.dumps([hash_file(f"{self.config_dir}/{FILE}"), secrets], sort_keys=True)
        return hashlib.sha256(text.encode()).hexdigest()

    def _build_command(self, *words: str) -> list[str]:
        return [*build_command(self.account, self.home, self.config_dir, self.java_home, "keystore"), *words]


def find_changed_secrets(node: LocalNode, secrets: Mapping[str, str]) -> list[str]:
    """Return the names of the settings to write or remove in the present keystore of a node."""
    keystore = Keystore(node, node.account, node.home, node.config_dir, node.get_variable("ES_JAVA_HOME"))
    return [name for name, result in keystore.compare(secrets).items() if result is False]
