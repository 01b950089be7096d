# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""keepalived may start steadfast-run at any moment of an upgrade."""

from __future__ import annotations

import subprocess
import sys
import zipfile
from pathlib import Path

from keepalived_group import Group
from module_utils.host.files import decode_content
from module_utils.systems.keepalived.config.render import list_programs
from module_utils.systems.keepalived.read.zipapps import find_leftovers
from pipeline_run import collect_arguments
from role_tasks import list_install_tasks

FORMER_LAUNCHER = "import sys\nsys.path.insert(0, f'{__file__}.pyz')\nimport former_module\n"


def list_paths(directory: Path, conf_text: str) -> list[str]:
    return [entry["path"][0] for entry in list_programs(str(directory), conf_text)]


def test_the_launcher_finds_its_modules_after_each_file(tmp_path: Path) -> None:
    launcher = tmp_path / "steadfast-run"
    launcher.write_text(FORMER_LAUNCHER)
    former = tmp_path / "steadfast-run.pyz"
    with zipfile.ZipFile(former, "w") as archive:
        archive.writestr("former_module.py", "")

    def check_imports() -> None:
        # Without arguments the new program ends in its main(), before it does anything.
        errors = subprocess.run([sys.executable, "-IS", launcher], capture_output=True, text=True, check=False).stderr
        assert not errors or ("in main" in errors and "ValueError" in errors), errors

    for entry in list_programs(str(tmp_path), "/steadfast-run "):
        content = decode_content(entry)
        if entry["path"] == [str(launcher)]:
            content = content.replace(b"/run/steadfast-vrrp", bytes(tmp_path))
        Path(entry["path"][0]).write_bytes(content)
        check_imports()
    assert find_leftovers(list_paths(tmp_path, "/steadfast-run ")) == [str(former)]
    former.unlink()
    check_imports()
    assert find_leftovers(list_paths(tmp_path, "/steadfast-run ")) == []


def test_a_launcher_that_is_not_replaced_keeps_its_zipapp(tmp_path: Path) -> None:
    (tmp_path / "steadfast-run.pyz").touch()
    assert find_leftovers(list_paths(tmp_path, "")) == []


def test_the_former_zipapp_goes_last_and_after_the_longest_check() -> None:
    group = Group(2).start()
    group.validations["n1"] = {"missing": ["x"], "leftovers": ["/a.pyz"], "longest_check_s": 20}
    plan = group.plan()
    assert list_install_tasks("keepalived", plan)[-2:] == [
        "Wait until no check uses the former program",
        "Remove the former program of the checks",
    ]
    assert (collect_arguments(plan, "leftovers"), plan.rows) == ({"n1": {"paths": ["/a.pyz"], "wait_s": 25}}, [])
