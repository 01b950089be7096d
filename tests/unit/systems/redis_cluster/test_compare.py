# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a running instance needs in order to agree with its files."""

from __future__ import annotations

import pytest
from module_utils.host.systemd import add_revision
from module_utils.systems.redis_cluster.change.instance.compare import compare_instance
from module_utils.systems.redis_cluster.config.instance import InstanceFiles, RunningInstance, ServerSettings

UNIT = add_revision("[Service]\nExecStart=/usr/bin/redis-server /etc/redis/%i.conf\n")


@pytest.mark.parametrize(("line", "reasons"), [("Nice=7", ["Nice"]), ("# a remark", [])])
def test_an_instance_that_was_started_with_an_edited_unit_restarts(line: str, reasons: list[str]) -> None:
    settings = ServerSettings({"redis_build_id": "1", "redis_version": "7.0.15"}, {}, [])
    started = InstanceFiles(unit_text=f"{UNIT}{line}\n")
    running = RunningInstance(settings, started, [], has_new_certificate=False, has_new_include=False)
    assert compare_instance(InstanceFiles(unit_text=UNIT), settings, running).restart_changes == reasons


@pytest.mark.parametrize(
    ("files", "current", "changes"),
    [("10000", "9968", {}), ("10000", "20", {"maxclients": "9968"}), ("65536", "20", {"maxclients": "10000"})],
)
def test_maxclients_is_set_no_higher_than_a_start_would(files: str, current: str, changes: dict[str, str]) -> None:
    info = {"redis_build_id": "1", "redis_version": "7.0.15"}
    unit = InstanceFiles(unit_text=f"{UNIT}LimitNOFILE={files}\n")
    settings = ServerSettings(info, {"maxclients": current}, [])
    running = RunningInstance(settings, unit, ["maxclients"], has_new_certificate=False, has_new_include=False)
    assert compare_instance(unit, ServerSettings(info, {"maxclients": "10000"}, []), running).settings == changes
