# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Files that adopt turns into templates and variables, which Ansible takes only in UTF-8."""

from __future__ import annotations

import re

from ..parsing.text import TextError, check_text, has_undecoded, show_undecoded
from .process import HostError

#: Each matches a line up to its comment.
COMMENT_ON_OWN_LINE = r"[ \t]*#"
COMMENT_ANYWHERE = r"[^#]*#"


def describe_undecoded(place: str) -> str:
    """Return the refusal of a value that is not UTF-8. A conversion would change it for its program."""
    return (
        f"{place}: this value is not in UTF-8, so Ansible cannot keep it. Change it to UTF-8 or ASCII, also where "
        "others use it, and let the program load it. Then adopt again"
    )


def export_text(path: str, text: str, comment_start: str) -> str:
    """Return the text of a file. In a comment, a byte that is not UTF-8 becomes ``\\xfc``. Raises HostError."""
    try:
        check_text(text)
    except TextError as error:
        raise HostError(f"{path}:{error.line}: {error}") from None
    for number, line in enumerate(text.split("\n"), 1):
        before_comment = re.match(comment_start, line)
        if has_undecoded(before_comment[0] if before_comment else line):
            raise HostError(describe_undecoded(f"{path}:{number}"))
    return show_undecoded(text)
