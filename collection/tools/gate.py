# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a release waits for. A stage is done if it has passed, and none of its files has changed since."""

from __future__ import annotations

import subprocess
from collections.abc import Mapping

from changes import list_changed_files, list_needed_stages, read_groups
from results import Result


class Gate:
    """Judges the newest result of each test for the commit of the checkout."""

    def __init__(self, results: Mapping[str, Result]) -> None:
        self._results = results
        self._needs: dict[str, list[str] | None] = {}

    def list_open_stages(self) -> list[str]:
        """Return the stages that are not done: of the gate, of the long lists, and any other that has failed."""
        results = self._results
        failed = [stage for stage in read_groups()["ALL"] if stage in results and results[stage].verdict == "failed"]
        stages = dict.fromkeys([*read_groups()["GATE"], *read_groups()["LONG_LISTS"], *failed])
        return [stage for stage in stages if not self.is_done(stage, stage)]

    def is_done(self, test: str, stage: str) -> bool:
        """Return whether a stage, or one of its tests, has passed, and no change concerns the stage since."""
        result = self._results.get(test)
        if result is None or result.verdict != "passed":
            return False
        needs = self._list_needs(result.commit)
        return needs is not None and stage not in needs

    def _list_needs(self, commit: str) -> list[str] | None:
        """Return the stages that the changes since a commit need; None if this clone lacks the commit."""
        if commit not in self._needs:
            try:
                self._needs[commit] = list_needed_stages(list_changed_files(commit, "HEAD"))
            except subprocess.CalledProcessError:
                self._needs[commit] = None
        return self._needs[commit]
