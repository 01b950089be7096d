# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""An emulated machine inside the lab's client, for what needs a kernel of its own."""

from __future__ import annotations

import json
import shlex
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest
from steadfast_examples import HERE, ROOT
from steadfast_playbooks import BY_SSH, ansible_playbook

from plugins.plugin_utils.lab import Lab

GUEST = "192.0.2.2"
VIP = "192.0.2.10"
#: A connection that waits would not notice a reset of the guest.
SSH = f"ssh -q -o StrictHostKeyChecking=no -o ConnectTimeout=60 -o ServerAliveInterval=20 {GUEST}"
#: Emulated, everything takes twenty times as long.
PATIENCE = {
    "ansible_ssh_timeout": 120,
    **{f"{role}_settle_timeout": 300 for role in ("node", "redis_cluster", "heartbeat", "keepalived", "pacemaker")},
    **{f"{role}_settle_timeout": 900 for role in ("mod_jk", "tomcat", "elasticsearch")},
}


@dataclass(frozen=True)
class Guest:
    """Each method raises AssertionError if its command fails."""

    lab: Lab
    directory: Path

    def run_on_client(self, script: str) -> str:
        """Return the output of a shell script."""
        code, output = self.lab.execute("client", "sh", "-c", f"({script}\n) 2>&1", timeout=3600)
        if code:
            raise AssertionError(output)
        return output

    def run(self, script: str) -> str:
        """The same in the guest."""
        return self.run_on_client(f"{SSH} {shlex.quote(script)}")

    def wait_for(self, script: str) -> None:
        """Repeat a script in the guest until it succeeds."""
        self.run_on_client(f"for try in $(seq 300); do {SSH} {shlex.quote(script)} && exit; sleep 3; done; exit 1")

    def provision(self, playbook: str, groups: dict[str, list[str]], **variables: Any) -> str:
        """``groups``: group -> its hosts. The client is the second node, where one is needed."""
        client = {"ansible_connection": "steadfast_lab", "ansible_become": False}
        hosts = {"guest": {**BY_SSH, "ansible_host": GUEST}, "client": client}
        children = {group: {"hosts": {name: hosts[name] for name in names}} for group, names in groups.items()}
        inventory = self.directory / "inventory.json"
        inventory.write_text(json.dumps({"all": {"children": children}}), encoding="utf-8")
        sources = (f"--inventory={path}" for path in (self.lab.identity.directory / "inventory.yml", inventory))
        return ansible_playbook(self.lab, *sources, f"steadfast.ha.{playbook}", **PATIENCE, **variables)


@contextmanager
def open_guest(purpose: str, directory: Path) -> Iterator[Guest]:
    """Boot the machine, and remove it afterwards. ``purpose`` is selinux, lvs or sbd."""
    topology = {"lab": purpose, "release": "bookworm", "nodes": {"client": {"groups": ["lab_clients"]}}}
    (directory / "lab.yml").write_text(json.dumps(topology), encoding="utf-8")
    subprocess.run([sys.executable, HERE / "lab", "up", directory / "lab.yml"], check=True)
    try:
        machine = Guest(Lab.open(purpose), directory)
        machine.run_on_client(f"set -- {purpose}\n" + (ROOT / "tests/machines/guest").read_text(encoding="utf-8"))
        machine.wait_for("systemctl is-active multi-user.target")
        with pytest.MonkeyPatch.context() as patch:
            patch.setenv("ANSIBLE_COLLECTIONS_PATH", str(ROOT / "build" / "collections"))
            patch.setenv("PYTHONPATH", f"{HERE}:{ROOT}", prepend=":")
            yield machine
    finally:
        subprocess.run([HERE / "lab", "down", "--lab", purpose], check=False)
