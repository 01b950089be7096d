# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The requests for a reload: one runs at a time, and each gets its own answer."""

from __future__ import annotations

from typing import TYPE_CHECKING, Callable

from ..protocol.effects import Level
from .protocol import build_reply

if TYPE_CHECKING:
    from ..config.model import Configuration
    from ..host.process.loading import LoadedConfig
    from ..host.process.logs import Log
    from ..host.sdnotify import Notifier
    from .server import Reply


class Reloads:
    """The queue of reloads."""

    def __init__(
        self,
        log: Log,
        notifier: Notifier,
        *,
        load: Callable[[Callable[[LoadedConfig | Exception], None]], None],
        apply: Callable[[Configuration, LoadedConfig], list[str]],
        get_status_line: Callable[[], str],
    ) -> None:
        """``load`` reads the files and calls back later. ``apply`` gets a valid result, and returns error messages."""
        self._log = log
        self._notifier = notifier
        self._load = load
        self._apply = apply
        self._get_status_line = get_status_line
        self._replies: list[Reply | None] = []

    def request(self, reply: Reply | None) -> None:
        """Load the configuration. A request that arrives meanwhile causes another load afterwards."""
        self._replies.append(reply)
        if len(self._replies) == 1:
            self._notifier.send_reloading()
            self._load(self._finish)

    def _finish(self, loaded: LoadedConfig | Exception) -> None:
        """Apply what was loaded, answer the request, and start the next queued reload."""
        reply = self._replies.pop(0)
        if isinstance(loaded, Exception):
            problems = [f"the configuration could not be read: {loaded}"]
        elif loaded.result.configuration is None:
            problems = [str(item) for item in loaded.result.errors()]
        else:
            problems = self._apply(loaded.result.configuration, loaded)
        if problems:
            detail = "; ".join(problems)
            self._log.emit(Level.ERROR, "reload-refused", {"errors": str(len(problems)), "detail": detail})
        self._notifier.send_ready(self._get_status_line() or "running")
        if reply is not None:
            text = "the old configuration stays in force" if problems else "the new configuration is in force"
            reply({**build_reply(not problems, text), "diagnostics": problems})
        if self._replies:
            self._load(self._finish)
