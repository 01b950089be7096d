# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""No process can get more rights through the unit that starts it again."""

from __future__ import annotations

import os
import subprocess

import pytest
from module_utils.host.process import HostError
from module_utils.host.process_unit import describe_process, format_unit


def test_an_argument_stays_one_word() -> None:
    process = describe_process("a", os.getpid(), ["/bin/sh", '"\nUser=root', ";", "%h"])
    lines = format_unit(process, "/a.env").splitlines()
    assert [line for line in lines if line.startswith("User=")] == [f"User={os.getuid()}"]
    assert r'ExecStart=:"/bin/sh" "\x22\x0aUser=root" "\x3b" "%%h"' in lines


def test_a_prefix_and_another_process_are_refused() -> None:
    with pytest.raises(HostError, match="is no program"):
        format_unit(describe_process("a", os.getpid(), ["+/bin/sh"]), "/a.env")
    with pytest.raises(HostError, match="has changed since"):
        format_unit({**describe_process("a", 1), "pid": os.getpid()}, "/a.env")


def test_a_process_that_has_ended_gets_an_advice() -> None:
    with subprocess.Popen(["/bin/true"]) as child:
        process = describe_process("a", child.pid)
    with pytest.raises(HostError, match=r"has ended since it was read\. Run again"):
        format_unit(process, "/a.env")
