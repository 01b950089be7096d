# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The path of a value names its variable and its keys, without the positions in lists: ``tomcat_instances.home``."""

from __future__ import annotations

import functools
import re

_SECRET = re.compile(
    r"(?i)(passw(or)?ds?|secret|[._-](pass|pw))$|^(vault_|elasticsearch_keystore\.|pacemaker_secrets\.)"
    r"|^(heartbeat|pacemaker)_\w*key$"
)


def matches(path: str, patterns: str) -> bool:
    """Return whether a path fits one of the patterns, which blanks separate.

    ``*`` stands for a part of one name, and ``**`` for any text. So does a ``*`` at the end.
    """
    # Each task runs in a new process, and to compile all patterns there would take longer than all other checks.
    return any(
        path.startswith(start) and (_compile(pattern).fullmatch(path) if start != pattern else path == pattern)
        for start, pattern in _split(patterns)
    )


@functools.cache
def _split(patterns: str) -> list[tuple[str, str]]:
    """Return each pattern after its text up to the first ``*``."""
    return [(pattern.partition("*")[0], pattern) for pattern in patterns.split()]


@functools.cache
def _compile(pattern: str) -> re.Pattern[str]:
    return re.compile(re.sub(r"\\\*(\\\*|$)", ".*", re.escape(pattern)).replace(r"\*", "[^.]*"), re.DOTALL)


def is_secret(path: str) -> bool:
    """Return whether the value at a path is a password or a key."""
    return _SECRET.search(path) is not None
