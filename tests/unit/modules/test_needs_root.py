# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A forgotten ``become`` is the commonest slip: the first module on a node says so."""

from __future__ import annotations

import json
import os
import runpy
from pathlib import Path

import pytest
from ansible.module_utils.testing import patch_module_args
from module_utils.host.process import NEEDS_ROOT


@pytest.mark.parametrize("module", ["node_info", "keepalived_info", "heartbeat_step"])
def test_who_is_not_root_is_told_so(
    module: str, project: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.syspath_prepend(str(project / "collection"))
    monkeypatch.setattr(os, "geteuid", lambda: 1000)
    needed = {"heartbeat_step": {"step": "tools", "config": {}}}
    with patch_module_args(needed.get(module, {})), pytest.raises(SystemExit):
        runpy.run_path(str(project / "plugins" / "modules" / f"{module}.py"), run_name="__main__")
    assert json.loads(capsys.readouterr().out)["msg"] == NEEDS_ROOT
    assert "become" in NEEDS_ROOT
