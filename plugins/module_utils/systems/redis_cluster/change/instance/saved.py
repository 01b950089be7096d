# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What an instance has beside its files, saved in the checkpoint before it changes. Functions raise OSError."""

from __future__ import annotations

import enum
import json
from collections.abc import Mapping, Sequence
from typing import Any

from .....checkpoint.store import read_entry, save_entry


class Entry(enum.Enum):
    """The kinds of entries. They have the format number of their checkpoint."""

    #: directive -> its former value, and the value of the run
    SETTINGS = "settings"
    #: There is no content. The AOF was switched on or off, so the former files may name data that is old.
    AOF = "aof"
    #: There is no content. The instance has loaded its new users.
    USERS = "users"
    #: the commands that repeat what an operator has changed by hand
    RESTART = "restart"

    def get_key(self, port: object) -> str:
        """Return its name in the checkpoint."""
        return f"{port}.{self.value}"


class SavedInstance:
    """The entries of one instance. Without the name of a checkpoint, nothing is saved."""

    def __init__(self, checkpoint: str, port: int) -> None:
        self._checkpoint = checkpoint
        self._port = port

    def add_settings(self, current: Mapping[str, str], wanted: Mapping[str, str]) -> None:
        """Note that these directives change. The first former value of each stays."""
        saved = self.read_settings()
        for name, value in wanted.items():
            saved[name] = [saved[name][0] if name in saved else current[name], value]
        self._save(Entry.SETTINGS, saved, replaces=True)
        if "appendonly" in wanted:
            self._save(Entry.AOF, None)

    def note_users(self) -> None:
        """Note that the users change."""
        self._save(Entry.USERS, None)

    def note_restart(self, commands_by_hand: Sequence[Sequence[str]]) -> None:
        """Note that the instance restarts."""
        self._save(Entry.RESTART, commands_by_hand)

    def read_settings(self) -> dict[str, list[str]]:
        """Return ``Entry.SETTINGS``."""
        return dict(self._read(Entry.SETTINGS))

    def read_commands_by_hand(self) -> list[list[str]]:
        """Return ``Entry.RESTART``."""
        return list(self._read(Entry.RESTART))

    def _save(self, entry: Entry, content: object, *, replaces: bool = False) -> None:
        save_entry(self._checkpoint, entry.get_key(self._port), json.dumps(content).encode(), replaces=replaces)

    def _read(self, entry: Entry) -> Any:
        content = read_entry(self._checkpoint, entry.get_key(self._port)) if self._checkpoint else None
        return json.loads(content or "[]")
