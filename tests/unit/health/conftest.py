# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A node whose files of steadfast-health are in a temporary directory."""

from __future__ import annotations

from pathlib import Path

import pytest
from module_utils.health import installation, layout
from module_utils.health.settings import Settings


@pytest.fixture
def root(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    for name in ("PROGRAM", "SETTINGS_DIR", "DRILLS_DIR", "RUNTIME_DIR", "RESULT"):
        monkeypatch.setattr(layout, name, f"{tmp_path}{getattr(layout, name)}")
    for name in ("SERVICE_PATH", "TIMER_PATH"):
        monkeypatch.setattr(installation, name, f"{tmp_path}{getattr(installation, name)}")
    paths = (layout.PROGRAM, installation.SERVICE_PATH, installation.TIMER_PATH)
    monkeypatch.setattr(installation, "_SHARED_PATHS", paths)
    Path(layout.RUNTIME_DIR).mkdir(parents=True)
    (tmp_path / "metrics").mkdir()
    return tmp_path


@pytest.fixture
def settings(root: Path) -> Settings:
    return Settings(
        system="keepalived",
        cluster="web",
        node="web1",
        members=["web1", "web2"],
        accepted=[],
        client_ports=None,
        arguments={},
        metrics_directory=str(root / "metrics"),
    )
