# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Clusters that are built by hand, with the shell scripts in ``tests/estates``. No role touches them before a test."""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
from collections.abc import Collection
from dataclasses import dataclass
from pathlib import Path

import yaml
from steadfast_examples import HERE, ROOT, Example

#: Each secret of an estate has this text.
SECRET_MARK = "Zq7x"
_VAULT = "--vault-password-file=vault-password"


@dataclass(frozen=True)
class Estate(Example):
    """The machines of an example. Its inventory has only hosts: no group, and no variable of a role."""

    purpose: str = "estate"

    @property
    def systems(self) -> list[str]:
        """The one system that the scripts build."""
        return [self.system]

    def build(self) -> None:
        """Boot the machines, and build the healthy cluster. Raises RuntimeError."""
        self.boot()
        self.run_script("build.sh")

    def write_inventory(self) -> None:
        """Write the operator's files."""
        super().write_inventory()
        hosts = {"all": {"hosts": dict.fromkeys(self.nodes)}}
        (self.directory / "inventory.yml").write_text(yaml.safe_dump(hosts), encoding="utf-8")
        (self.directory / "vault-password").write_text(os.urandom(12).hex(), encoding="utf-8")

    def list_options(self) -> list[str]:
        """Return the options for each run: the password of the vault, and the directory that adopt has written."""
        return [_VAULT, *(f"--inventory={path}" for path in self.directory.glob("adopted/*/inventory.yml"))]

    def run_script(self, name: str) -> None:
        """Run ``build.sh`` or ``plant.sh``. Raises RuntimeError."""
        lab = yaml.safe_load(self._lab_inventory.read_text(encoding="utf-8"))["all"]
        service = lab["vars"]["lab_networks"]["service"]
        program = self.directory / "exec"
        program.write_text(f'#!/bin/sh\nnode=$1; shift\nexec {HERE}/lab exec --lab {self.lab_name} "$node" -- "$@"\n')
        program.chmod(0o755)
        variables = {"LAB_EXEC": str(program), "ESTATE_DIR": str(self.directory), "ROUTER": service["router"]}
        variables.update(VIP=service["vips"][0], VIP2=service["vips"][1])
        for host in self.nodes:
            addresses = lab["hosts"][host]["lab_addresses"]
            variables.update({f"IP_{host}": addresses["service"], f"IP2_{host}": addresses["cluster"]})
        result = subprocess.run(
            ["bash", name],
            cwd=ROOT / "tests" / "estates" / self.system,
            env={**os.environ, **variables},
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            check=False,
        )
        if result.returncode:
            raise RuntimeError(f"{name} ended with {result.returncode}:\n{result.stdout[-5000:]}")

    def adopt(self) -> str:
        """Run adopt, and return the value for ``target``. Raises AssertionError if a secret shows."""
        self.forget_adoption()
        check_no_secret(self.check_playbook("steadfast.ha.adopt", "-vvv"), self.directory / "adopted")
        (inventory,) = self.directory.glob("adopted/*/inventory.yml")
        return str(next(iter(yaml.safe_load(inventory.read_text(encoding="utf-8")))))

    def read_first_run(self) -> dict[str, str]:
        """Return the variables that adopt's command "Take the cluster over" gives with ``-e``, beside ``target``."""
        (readme,) = self.directory.glob("adopted/*/README.md")
        command = readme.read_text(encoding="utf-8").partition("Take the cluster over:")[2].strip().splitlines()[0]
        return {name: value for name, value in re.findall(r"-e (\w+)=(\S+)", command) if name != "target"}

    def forget_adoption(self) -> None:
        """Remove what adopt has written, so that the next runs have no variables again."""
        shutil.rmtree(self.directory / "adopted", ignore_errors=True)


def run_checkup(example: Example, levels: Collection[str] = ("high", "medium", "advice")) -> dict[str, str]:
    """Return each rule that fires -> its evidence, one ``MEMBER LOCATION TEXT`` a line.

    Raises AssertionError if a secret shows, or unless there is exactly one cluster of each system.
    """
    check_no_secret(example.check_playbook("steadfast.ha.checkup", "-vvv"), example.directory / "checkup")
    report = json.loads((example.directory / "checkup" / "report.json").read_text(encoding="utf-8"))
    if sorted(cluster["system"] for cluster in report["clusters"]) != sorted(example.systems):
        raise AssertionError(f"The clusters are {report['clusters']}; not checked: {report['not_checked']}")
    lines: dict[str, list[str]] = {}
    for entry in report["findings"]:
        if entry["level"] in levels:
            places = [f"{place['member']} {place['location']} {place['text']}" for place in entry["places"]]
            lines.setdefault(entry["rule"], []).extend(places)
    return {rule: "\n".join(places) for rule, places in lines.items()}


def check_no_secret(output: str, directory: Path) -> None:
    """Raise AssertionError if the output of a run, or a file in the directory, has a secret of an estate."""
    texts = {str(path): path.read_text(encoding="utf-8") for path in directory.rglob("*") if path.is_file()}
    marks = (SECRET_MARK, SECRET_MARK.encode().hex())
    if leaks := [name for name, text in {"output": output, **texts}.items() if any(mark in text for mark in marks)]:
        raise AssertionError(f"A secret is in {leaks}")
