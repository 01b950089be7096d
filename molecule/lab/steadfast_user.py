# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A first example as a user runs it, for ``tests/examples``.

An ordinary account runs an unpatched ansible-core, over SSH with sudo, on machines that are in use
(``examples/in_use.yml``). Only what the lab does itself, with ``by_lab``, takes the fast way.
"""

from __future__ import annotations

import compileall
import json
import os
import shutil
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import ansible
import yaml
from steadfast_changes import FirstRun, Snapshot
from steadfast_examples import ARTEFACT, HERE, Example

from plugins.plugin_utils.lab.entering import SCRIPTS
from plugins.plugin_utils.lab.host import list_python_directories

#: The owner of Python's environment can read it whatever the umask was. In place of root, any number will do.
OPERATOR_UID = Path(sys.prefix).stat().st_uid or 59999
#: While a node has this directory, apt puts a snapshot there before and after it runs dpkg.
_AROUND_DPKG = "/run/lab-snapshots"


@dataclass(frozen=True)
class UserExample(Example):
    """One example in a lab of its own."""

    #: the installed collection that the operator gets
    artefact: Path = ARTEFACT

    @property
    def uses_ssh(self) -> bool:
        """Always."""
        return True

    def boot(self) -> None:
        """Boot new machines, and put them to other use. Raises RuntimeError."""
        super().boot()
        variables = {"snapshot_dir": _AROUND_DPKG, "lab_scripts": SCRIPTS, "ansible_pipelining": True}
        self.check_playbook(str(HERE / "examples" / "in_use.yml"), "-e", json.dumps(variables), by_lab=True)
        (self.directory / "home").mkdir()
        (self.directory / "var-tmp").mkdir()
        # Ansible takes the first file that it finds, so the host's settings do not count.
        (self.directory / "ansible.cfg").touch()
        # As pip does at the installation. The operator may not be able to write there.
        compileall.compile_dir(ansible.__path__[0], quiet=2)
        self.install_collection()

    def install_collection(self) -> None:
        """Give the operator the present artefact, and the whole directory."""
        shutil.rmtree(self.collection)
        shutil.copytree(self.artefact, self.collection)
        subprocess.run(["chown", "-R", f"{OPERATOR_UID}:{OPERATOR_UID}", self.directory], check=True)

    def build(self) -> None:
        """Boot the machines, run the playbooks of the page, and record that. Raises RuntimeError."""
        self.boot()
        before = self.read_machines()
        for node in self.nodes:
            self.shell(node, f"mkdir {_AROUND_DPKG}")
        output = self.provision()
        runs = {}
        for node, after in self.read_machines().items():
            lines = self.shell(node, f"find {_AROUND_DPKG} -type f -exec cat {{}} + && rm -r {_AROUND_DPKG}")
            record = json.loads(self.shell(node, "cat /var/lib/steadfast-uninstall/record.json"))
            footprints = [entry["footprint"] for name, entry in record["systems"].items() if name in self.systems]
            runs[node] = FirstRun(
                node=node,
                nodes=self.nodes,
                output=output,
                footprint={key: [value for entry in footprints for value in entry[key]] for key in footprints[0]},
                before=before[node],
                around_dpkg=[json.loads(line) for line in lines.splitlines()],
                after=after,
            )
        self.write_file("first-run.json", json.dumps(runs))

    def remove(self) -> None:
        """End the operator's SSH connections, and remove the lab."""
        for socket in self.directory.glob("home/.ansible/cp/*"):
            command = ["ssh", "-S", socket.name, "-O", "exit", "node"]
            subprocess.run(command, cwd=socket.parent, check=False, capture_output=True)
        super().remove()

    def read_first_run(self) -> dict[str, FirstRun]:
        """Return node -> what ``build`` has recorded."""
        runs = json.loads((self.directory / "first-run.json").read_text(encoding="utf-8"))
        return {node: runs[node] for node in self.nodes}

    def read_machines(self) -> dict[str, Snapshot]:
        """Return node -> what it has now."""
        return {node: json.loads(self.shell(node, f"python3 -I {SCRIPTS}/read_machine.py")) for node in self.nodes}

    def shell(self, node: str, script: str) -> str:
        """Run a script as root, and return what it prints. Raises RuntimeError if it fails."""
        code, output = self.lab.execute(node, "sh", "-c", f"({script}) 2>&1", timeout=180)
        if code:
            raise RuntimeError(f"{node}: {script} ended with {code}:\n{output[-3000:]}")
        return output

    def write_file(self, name: str, text: str) -> None:
        """Write a file of the operator."""
        (self.directory / name).write_text(text, encoding="utf-8")
        os.chown(self.directory / name, OPERATOR_UID, OPERATOR_UID)

    def read_variables(self) -> dict[str, Any]:
        """Return the variables that tests have added to those of the page."""
        return dict(yaml.safe_load((self.directory / "variables.yml").read_text(encoding="utf-8")))

    def add_variables(self, **variables: object) -> None:
        """Set variables for all later runs on this cluster."""
        self.write_file("variables.yml", yaml.safe_dump({**self.read_variables(), **variables}))

    def list_options(self) -> list[str]:
        """Return the options for each run of the operator."""
        added = ["-e", "@variables.yml"] if self.read_variables() else []
        return [*super().list_options(), *added]

    def _list_wrappers(self, by_lab: bool) -> list[str]:
        if by_lab:
            return super()._list_wrappers(by_lab)
        paths = [self.directory, HERE / "examples", *list_python_directories()]
        if self.system == "elasticsearch":
            archive = json.loads((self.directory / "elasticsearch.json").read_text(encoding="utf-8"))
            paths.append(Path(archive["path"]).parent)
        # Without nice: the probes of a drill would inherit it, and only root can undo that.
        return [
            *(sys.executable, str(HERE / "as_operator.py"), str(OPERATOR_UID), *map(str, paths), "--"),
            *("env", "LANG=C.UTF-8", f"ANSIBLE_COLLECTIONS_PATH={self.directory / 'collections'}"),
        ]
