# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""How long a node waits until it reports its state."""

from __future__ import annotations

import time
from unittest.mock import Mock

import pytest
from module_utils.systems.keepalived.read import state


def test_a_slow_answer_at_a_vip_does_not_take_the_whole_wait(monkeypatch: pytest.MonkeyPatch) -> None:
    slept: list[float] = []

    def read(*arguments: float) -> Mock:
        mac = "02:00:00:00:00:01" if arguments[-1] > 1 else ""
        return Mock(
            state={
                "problems": [] if mac else ["silent"],
                "running": False,
                "manual_stop": "",
                "neighbours": {"192.0.2.10": mac},
            }
        )

    monkeypatch.setattr(state, "_read_runtime", read)
    monkeypatch.setattr(time, "sleep", slept.append)
    monkeypatch.setattr(time, "monotonic", lambda: sum(slept))
    assert not state.read_state(Mock(), Mock(), wait_s=60)["problems"]
    assert sum(slept) < 10
