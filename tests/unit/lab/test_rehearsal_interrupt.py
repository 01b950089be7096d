# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ctrl-C can come while a thread starts. Python lists such a thread, but cannot join it yet."""

from __future__ import annotations

import threading

import pytest

from plugins.plugin_utils.rehearsal import workspace


@pytest.mark.parametrize("does_start", [True, False])
def test_a_starting_thread_is_awaited(monkeypatch: pytest.MonkeyPatch, does_start: bool) -> None:
    ended: list[str] = []
    thread = threading.Thread(target=ended.append, args=["boot"])
    monkeypatch.setattr(workspace.threading, "enumerate", lambda: [thread])
    monkeypatch.setattr(
        workspace.time, "sleep", lambda _seconds: does_start and thread.ident is None and thread.start()
    )
    workspace._join_threads()
    assert ended == (["boot"] if does_start else [])
