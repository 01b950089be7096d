# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The modules SYSTEM_step in check mode."""

from __future__ import annotations

import pytest
from module_run import run_module

REDIS_STEPS = ("apply", "restart", "retire", "snapshot", "copy_data", "take_over", "switch_tls")
ELASTICSEARCH_STEPS = ("stage", "test", "stop", "install", "finish", "leave", "restore_node", "restore_objects")


@pytest.mark.parametrize(
    ("module", "step"),
    [("redis_cluster_step", step) for step in REDIS_STEPS]
    + [("elasticsearch_step", step) for step in ELASTICSEARCH_STEPS],
)
def test_a_step_that_changes_the_node_is_skipped_in_check_mode(module: str, step: str) -> None:
    # With an empty config, a step that runs would crash.
    ports = {"ports": [7000]} if module == "redis_cluster_step" else {}
    result = run_module(module, {"step": step, "config": {}, "_ansible_check_mode": True, **ports})
    assert result.get("skipped")
    assert not result.get("changed")


@pytest.mark.parametrize("step", ["load_apache", "wait_members", "restart", "remove"])
def test_check_mode_skips_each_step_that_changes_tomcat(step: str) -> None:
    arguments = {"step": step, "config": {}, "peers": {}, "restart": {}, "remove": {}, "_ansible_check_mode": True}
    result = run_module("tomcat_step", arguments)
    assert result.get("skipped")
    assert not result.get("changed")
