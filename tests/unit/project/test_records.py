# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A stage of test-all runs again if, and only if, it has not passed on the present code."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest
import records


def write(path: str, text: str) -> None:
    Path(path).parent.mkdir(parents=True, exist_ok=True)
    Path(path).write_text(text, encoding="utf-8")


@pytest.fixture(autouse=True)
def checkout(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    subprocess.run(["git", "init", "--quiet"], check=True)
    write(".gitignore", "build\n.cache\n")
    write("galaxy.yml", "version: 0.2.0\n")
    write("molecule/web/converge.yml", "steadfast.ha.tomcat: option redispatch")


@pytest.mark.parametrize(
    ("path", "status"),
    [
        *((path, "passed") for path in ("galaxy.yml", "docs/a.svg", "README.md", "changelogs/a.yml")),
        *((path, "passed") for path in ("roles/redis_cluster/a.yml", "molecule/other/a.yml", "tests/unit/a.py")),
        *((path, "outdated") for path in ("roles/tomcat/a.yml", "roles/cluster/a.yml", "molecule/lab/a", "unknown")),
    ],
)
def test_what_makes_the_record_of_a_scenario_outdated(path: str, status: str) -> None:
    records.save_record("scenario:web", records.compute_checksum("scenario:web"), "passed", 1)
    write(path, "version: 1.0.0\n")
    assert records.read_status("scenario:web") == status


def test_a_run_goes_on_where_it_has_stopped(project: Path) -> None:
    def run_stages() -> list[str]:
        write("build/ran", "")
        subprocess.run(
            [sys.executable, project / "collection/tools/stages.py", "--record=", "setup", "b", "=a"], check=False
        )
        return Path("build/ran").read_text(encoding="utf-8").split()

    write("Makefile", "setup a b:\n\techo $@ >> build/ran; test $@ != b -o -e build/mended\n")
    assert (run_stages(), records.main(["a+b"])) == (["setup", "b", "a"], 1)
    write("build/mended", "")
    assert (run_stages(), records.main(["a+b"])) == (["setup", "b"], 0)
    write("plugins/new.py", "")
    assert (records.main(["a+b"]), run_stages()) == (1, ["setup", "b", "a"])


@pytest.mark.parametrize(
    ("stage", "used", "unused"),
    [
        ("verbs@system=tomcat", "roles/keepalived/a.yml", "roles/redis_cluster/a.yml"),
        ("verbs@system=tomcat", "tests/verbs/test_uninstall.py", "tests/verbs/test_elasticsearch.py"),
        ("verbs@system=redis_cluster", "plugins/modules/redis_cluster_info.py", "molecule/redis_cluster/a.yml"),
        ("estates@system=tomcat", "plugins/module_utils/systems/pacemaker/a.py", "tests/unit/a.py"),
        ("matrix@system=tomcat", "molecule/lab/steadfast_matrix/a.py", "collection/stages.mk"),
        ("selinux", "roles/pacemaker/a.yml", "molecule/lab/steadfast_matrix/a.py"),
        ("sanity", "collection/tools/sanity", "collection/tools/site"),
        ("workflows", ".github/workflows/a.yml", "tests/verbs/a.py"),
    ],
)
def test_what_a_stage_uses(stage: str, used: str, unused: str) -> None:
    write(used, "")
    write(unused, "")
    assert {used, unused}.intersection(records.list_used_files(stage)) == {used}
