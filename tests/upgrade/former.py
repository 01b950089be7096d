# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A former release from the history of git, its first examples, and the data that a client keeps in them."""

from __future__ import annotations

import json
import shutil
import subprocess
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest
import yaml
from steadfast_examples import HERE, ROOT, Example, read_example

#: version -> commit
RELEASES = {"2.0.0": "3cdc66be", "3.0.0": "9722c853"}
#: system -> the node at which the client writes its data
DATA_NODES = {"redis_cluster": "db1", "elasticsearch": "es1", "tomcat": "lb1"}


def unpack_release(version: str, directory: Path) -> Path:
    """Put the files of a release into an empty directory, as in a clone. Return that directory."""
    command = ["git", "-c", f"safe.directory={ROOT}", "archive", RELEASES[version]]
    archive = subprocess.run(command, cwd=ROOT, capture_output=True, timeout=120, check=False)
    if archive.returncode:
        pytest.fail(f"git cannot read {version}: {archive.stderr.decode()}Run 'git fetch --unshallow'.", pytrace=False)
    # Without that option, root would make the files writable for their group.
    unpack = ["tar", "--extract", "--no-same-permissions", "--exclude=collection/ansible_collections"]
    subprocess.run(unpack, input=archive.stdout, cwd=directory, timeout=120, check=True)
    return directory


@dataclass(frozen=True)
class FormerExample(Example):
    clone: Path = ROOT

    def read_inventory(self) -> str:
        return read_example(self.name, self.clone)

    def install(self, collection: Path) -> None:
        shutil.rmtree(self.collection)
        shutil.copytree(collection, self.collection)

    def execute(self, node: str, *command: str) -> str:
        code, output = self.lab.execute(node, *command, timeout=300)
        assert code == 0, f"{node}: {output}"
        return output

    def get_address(self, node: str) -> str:
        return str(self.lab.state.plan.node(node).cable("service").ipv4)

    def ask_client(self, *arguments: str) -> set[Any]:
        program = Path(__file__).with_name("client.py").read_text(encoding="utf-8")
        return set(json.loads(self.execute("client", "python3", "-c", program, *arguments)))


def use_data(example: FormerExample, mode: str) -> set[int]:
    if example.system not in DATA_NODES:
        return set()
    return example.ask_client(example.system, mode, example.get_address(DATA_NODES[example.system]))


def give_client_its_login(example: FormerExample) -> None:
    if example.system == "redis_cluster":
        example.execute("db1", "install", "--mode=600", "/etc/steadfast-redis/password", "/srv/shared/password")
        example.execute("client", "mv", "/srv/shared/password", "/root/password")
    if example.system == "elasticsearch":
        authority = (example.directory / "authority" / "ca.crt").read_text(encoding="utf-8")
        password = yaml.safe_load((HERE / "examples" / "elasticsearch.yml").read_text(encoding="utf-8"))[
            "vault_elastic"
        ]
        for path, text in {"/root/ca.crt": authority, "/root/password": password}.items():
            example.execute("client", "sh", "-c", 'umask 077; printf %s "$1" >"$0"', path, text)
