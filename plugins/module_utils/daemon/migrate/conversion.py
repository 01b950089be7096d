# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The result of a conversion: the variables, and what happened to each line of the files."""

from __future__ import annotations

import enum
from dataclasses import dataclass
from typing import Any

from ..config.diagnostics import Diagnostic


class Verdict(enum.Enum):
    """Whether the Pacemaker cluster does what a line of the old files did."""

    KEPT = "kept"  # the same effect
    MAPPED = "mapped"  # the same effect, by other means
    DROPPED = "dropped"  # not converted; the reason says why, or what is left to do


@dataclass(frozen=True)
class LineResult:
    """The result for one line of ha.cf, or for one resource of haresources."""

    file: str
    line: int
    text: str
    verdict: Verdict
    reason: str
    #: the operator must convert this line by hand
    needs_action: bool = False

    def format_line(self) -> str:
        """Return the result as one line of text."""
        return f"{self.file}:{self.line}: {self.verdict.value}: {self.text} -- {self.reason}"

    def to_json(self) -> dict[str, Any]:
        """Return the result as JSON values."""
        return {
            "file": self.file,
            "line": self.line,
            "text": self.text,
            "verdict": self.verdict.value,
            "reason": self.reason,
            "is_open": self.needs_action,
        }


@dataclass(frozen=True)
class Conversion:
    """The variables, the result for each line, and the errors and warnings. After an error there are no variables."""

    variables: dict[str, Any]
    lines: tuple[LineResult, ...]
    diagnostics: tuple[Diagnostic, ...]
