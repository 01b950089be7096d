# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The internal module of the role tomcat."""

from __future__ import annotations

import pytest
from module_run import run_module


@pytest.mark.parametrize("step", ["load_apache", "wait_members", "restart", "remove"])
def test_check_mode_skips_each_step_of_a_change(step: str) -> None:
    arguments = {"step": step, "config": {}, "peers": {}, "restart": {}, "remove": {}, "_ansible_check_mode": True}
    result = run_module("tomcat_step", arguments)
    assert result.get("skipped")
    assert not result.get("changed")
