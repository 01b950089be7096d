# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import os
import time
from pathlib import Path

import pytest
from module_utils.host import log_files
from module_utils.host.log_files import read_log_files

NOW = int(time.time()) - 5
MOD_JK = "[%a %b %d %H:%M:%S.250 %Y] [1:2] [info] service::jk_lb_worker.c (1600): failed\n"
FORMS = [
    MOD_JK,
    MOD_JK.replace("[1:2]", "[NO-ID] [1:2]"),
    "[%a %b %d %H:%M:%S.250000 %Y] [mpm_event:error] [pid 1:tid 1] AH00484: busy\n",
    "77:S %d %b %Y %H:%M:%S.250 # Failover election won\n",
    "[%Y-%m-%dT%H:%M:%S,250][WARN ][o.e.c.c.Coordinator] [es1] failed\n",
]


def format_line(form: str, at: int = NOW) -> str:
    return time.strftime(form, time.localtime(at))


@pytest.mark.parametrize("form", FORMS)
def test_only_lines_since_the_time_are_returned(form: str, tmp_path: Path) -> None:
    debug = format_line(MOD_JK.replace("info", "debug"))
    (tmp_path / "a.log").write_text(f"{format_line(form, NOW - 1)}root:secret\n{debug}{format_line(form)}")
    assert read_log_files([f"{tmp_path}/*.log"], NOW) == (f"{NOW}.250000 {format_line(form).strip()}", [])


@pytest.mark.parametrize("limit", ["MAX_READ_BYTES", "MAX_RESULT_CHARACTERS"])
def test_reading_is_bounded_and_says_so(limit: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(log_files, limit, 1000)
    (tmp_path / "log").write_text(format_line(MOD_JK) * 1000)
    text, gaps = read_log_files([f"{tmp_path}/log"], NOW)
    assert 0 < len(text) < 2000
    assert "more lines" in gaps[0]


def test_a_pipe_is_not_read(tmp_path: Path) -> None:
    os.mkfifo(tmp_path / "log")
    assert "not a regular file" in read_log_files([f"{tmp_path}/log"], NOW)[1][0]


@pytest.mark.skipif(os.geteuid() != 0, reason="needs root")
def test_the_owner_of_the_directory_cannot_link_to_a_log_of_root(tmp_path: Path) -> None:
    (tmp_path / "private").write_text(format_line(MOD_JK))
    (tmp_path / "private").chmod(0o600)
    (tmp_path / "redis").mkdir()
    (tmp_path / "redis/a.log").symlink_to(tmp_path / "private")
    os.chown(tmp_path / "redis", 65534, 65534)
    text, gaps = read_log_files([f"{tmp_path}/redis/*.log"], NOW)
    assert (text, len(gaps)) == ("", 1)
