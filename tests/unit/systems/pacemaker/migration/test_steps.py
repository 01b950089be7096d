# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of a migration use the unit names of the inventory."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import Optional

import pytest
from module_utils.host import systemd
from module_utils.systems.pacemaker.config.layout import complete_layout
from module_utils.systems.pacemaker.read.cli import Cli
from module_utils.systems.pacemaker.verbs.migration.steps import ConvertedNode, run_migration_step


def test_the_declared_units_are_stopped_and_reported(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    units = set()

    def run(arguments: Sequence[str], _stdin: Optional[str]) -> tuple[int, str, str]:
        units.update(word for word in arguments if word.endswith(".service"))
        return 0, "LoadState=loaded\n", ""

    monkeypatch.setattr(systemd, "mark_stop", lambda _name: None)
    monkeypatch.setattr(ConvertedNode, "list_addresses", lambda _node: [])
    layout = complete_layout({"services": {"pacemaker": "crm.service", "corosync": "ring.service"}})
    node = ConvertedNode(Cli(run, ""), layout, str(tmp_path), [], [], 1, "ha.service")
    for step in ("stop_standby", "hand_over", "stop_cluster", "start_heartbeat"):
        assert run_migration_step(node, step)["error"] == ""
    assert units == {"crm.service", "ring.service", "corosync-qdevice.service", "ha.service"}
