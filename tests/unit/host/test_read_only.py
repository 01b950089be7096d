# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A command in the private mount namespace reads the files of the machine, and changes none."""

from __future__ import annotations

from pathlib import Path

import pytest
from module_utils.host.process import HostError
from module_utils.host.read_only import run_read_only

pytestmark = pytest.mark.needs_root


@pytest.mark.parametrize("is_hidden", [False, True])
def test_no_write_and_no_new_owner_reaches_the_machine(tmp_path: Path, is_hidden: bool) -> None:
    (tmp_path / "body").mkdir()
    (tmp_path / "log").write_text("old")
    (tmp_path / "config").write_text("text")
    hidden = [f"{tmp_path}/body/", f"{tmp_path}/log", f"{tmp_path}/pid"] if is_hidden else []
    script = f"cd {tmp_path}; cat config; for c in 'chown 1 body' 'truncate -s 0 log' 'touch pid'; do $c; echo $?; done"
    output = run_read_only(["sh", "-c", script], hidden, 30)[1]
    assert output == "text" + 3 * ("0\n" if is_hidden else "1\n")
    assert sorted(path.name for path in tmp_path.iterdir()) == ["body", "config", "log"]
    assert ((tmp_path / "body").stat().st_uid, (tmp_path / "log").read_text()) == (0, "old")


def test_a_program_that_another_account_can_change_is_not_run(tmp_path: Path) -> None:
    program = tmp_path / "program"
    program.write_text("#!/bin/sh\n")
    program.chmod(0o777)
    with pytest.raises(HostError, match="can change"):
        run_read_only([str(program)], [], 30)


def test_a_command_that_hangs_is_ended() -> None:
    with pytest.raises(TimeoutError):
        run_read_only(["sleep", "30"], [], 0.1)
