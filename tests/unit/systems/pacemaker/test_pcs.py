# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The token of pcs goes only to a pcsd that runs."""

from __future__ import annotations

from typing import Any
from unittest.mock import Mock

import pytest
from module_utils.systems.pacemaker.change import pcs
from module_utils.systems.pacemaker.config.layout import DEFAULT_LAYOUT


@pytest.mark.parametrize(("running", "is_asked"), [(["a", "b"], True), (["a"], False)])
def test_a_node_without_pcsd_is_not_asked(running: list[str], is_asked: bool, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(pcs, "read_text", lambda _path: '"192.0.2.1" "192.0.2.2"')
    config: Any = {
        "params": {"node_name": "a", "layout": DEFAULT_LAYOUT, "hacluster_password": "", "rotates": []},
        "pcs_hosts": {"a": "192.0.2.1", "b": "192.0.2.2"},
        "units": {"pcsd": {"pid": 7, "is_enabled": True}},
        "values": {"present_nodes": ["a", "b"], "pcsd_nodes": running, "reset_reason": ""},
    }
    cli = Mock(try_output=Mock(return_value="a: Online\nb: Online"))
    assert (pcs.check_pcs_setup(cli, config, "") is None) == is_asked
    assert cli.try_output.called == is_asked
