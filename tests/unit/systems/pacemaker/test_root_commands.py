# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each program that a CIB names is judged: that of each class of agents, and what an account of the cluster runs."""

from __future__ import annotations

import os
import pwd
from pathlib import Path
from xml.etree.ElementTree import fromstring

import pytest
from module_utils.systems.pacemaker.config import layout
from module_utils.systems.pacemaker.read.root_commands import check_root_commands

pytestmark = pytest.mark.needs_root

#: They stand for hacluster and for a user without rights.
CLUSTER_USER = "daemon"
OTHER_USER = "nobody"
CHECK = """<resources><primitive id="a" class="ocf" provider="steadfast" type="check"><instance_attributes id="b">
<nvpair id="c" name="command" value="WRAPPER /bin/sh SCRIPT"/><nvpair id="d" name="user" value="USER"/>
</instance_attributes></primitive></resources>"""
ALERT = '<alerts><alert id="a" path="SCRIPT"/></alerts>'


def list_subjects(configuration: str) -> list[str]:
    cib = fromstring(f"<cib><configuration>{configuration}</configuration></cib>")
    findings = check_root_commands(cib, layout.complete_layout({"user": CLUSTER_USER}))
    return [finding.subject for finding in findings]


def write_script(path: Path, owner: str) -> str:
    path.parent.mkdir(0o755, parents=True, exist_ok=True)
    path.touch(0o755)
    os.chown(path, pwd.getpwnam(owner).pw_uid, 0)
    return str(path)


@pytest.mark.parametrize(
    ("standard", "name"),
    [("lsb", "mine"), ("service", "mine"), ("nagios", "mine"), ("stonith", "fence_mine"), ("stonith", "external/mine")],
)
def test_the_agent_of_each_class(standard: str, name: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    directory = layout.AGENT_DIRS[standard][-1 if "/" in name else 0]
    moved = {key: [f"{tmp_path}{path}" for path in paths] for key, paths in layout.AGENT_DIRS.items()}
    monkeypatch.setattr(layout, "AGENT_DIRS", moved)
    script = write_script(Path(f"{tmp_path}{directory}/{name}"), OTHER_USER)
    assert list_subjects(f'<resources><primitive id="a" class="{standard}" type="{name}"/></resources>') == [script]


def build_check(user: str, wrapper: str = "") -> str:
    return CHECK.replace("USER", user).replace("WRAPPER", wrapper)


@pytest.mark.parametrize(
    "configuration",
    [
        ALERT,
        build_check(CLUSTER_USER),
        build_check("root", f"runuser -u {CLUSTER_USER} --"),
        build_check("bin", f"sudo -u {CLUSTER_USER}"),
    ],
    ids=["alert", "check", "runuser", "sudo"],
)
@pytest.mark.parametrize("owner", ["root", CLUSTER_USER, OTHER_USER])
def test_the_account_of_the_cluster_counts_as_root(configuration: str, owner: str, tmp_path: Path) -> None:
    script = write_script(tmp_path / "script", owner)
    assert list_subjects(configuration.replace("SCRIPT", script)) == ([script] if owner == OTHER_USER else [])


def test_another_account_may_run_any_script(tmp_path: Path) -> None:
    script = write_script(tmp_path / "script", OTHER_USER)
    assert list_subjects(build_check("bin").replace("SCRIPT", script)) == []


def test_root_runs_no_script_of_the_clusters_account(tmp_path: Path) -> None:
    script = write_script(tmp_path / "script", CLUSTER_USER)
    assert list_subjects(build_check("root").replace("SCRIPT", script)) == [script]
