# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A rehearsal cleans up, whenever Ctrl-C comes."""

from __future__ import annotations

import contextlib
import threading
from pathlib import Path
from unittest.mock import Mock

import pytest

from plugins.plugin_utils.rehearsal import kept, whole, workspace


@pytest.mark.parametrize("does_start", [True, False])
def test_a_starting_thread_is_awaited(monkeypatch: pytest.MonkeyPatch, does_start: bool) -> None:
    """Python lists such a thread, but cannot join it yet."""
    ended: list[str] = []
    thread = threading.Thread(target=ended.append, args=["boot"])
    monkeypatch.setattr(workspace.threading, "enumerate", lambda: [thread])
    monkeypatch.setattr(
        workspace.time, "sleep", lambda _seconds: does_start and thread.ident is None and thread.start()
    )
    workspace._join_threads()
    assert ended == (["boot"] if does_start else [])


def test_the_twin_goes_although_the_reader_of_the_output_has_ended(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    """As after Ctrl-C in ``rehearse ... 2>&1 | tee log``."""
    monkeypatch.setenv("STEADFAST_ROOT", str(tmp_path))
    identity = kept.name_new_twin()

    def build_and_be_interrupted(*_arguments: object) -> None:
        identity.directory.mkdir(parents=True)
        raise KeyboardInterrupt

    remove_twin = Mock()
    monkeypatch.setattr(whole, "_rehearse_in", build_and_be_interrupted)
    monkeypatch.setattr(whole, "open_workspace", lambda _name: contextlib.nullcontext(tmp_path))
    monkeypatch.setattr(kept, "remove_twin", remove_twin)
    with contextlib.redirect_stderr(Mock(**{"write.side_effect": BrokenPipeError})), pytest.raises(KeyboardInterrupt):
        whole.rehearse(Mock())
    remove_twin.assert_called_once_with(identity)
