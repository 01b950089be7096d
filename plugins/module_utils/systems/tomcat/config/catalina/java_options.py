# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Takes the options of Java through catalina.sh, which passes them to the shell's ``eval``.

Blanks separate the options, and quotes keep one together. Nothing else has a meaning, but the variables of the
instance's own environment file.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator

from .....pipeline.errors import describe_character

#: The role sets these for each instance.
_DIRECTORIES = ("CATALINA_HOME", "CATALINA_BASE", "CATALINA_TMPDIR")
_QUOTED = r"""'[^']*'|"(?:\\.|[^"\\])*\""""
#: A backslash before any other character is a part of the text, as in a regular expression.
_ESCAPED = r"""\\[\s"'\\$`&;|<>()#*?!]"""
_VARIABLE = r"\$(?:\{(?P<braced>\w+)\}|(?P<name>\w+))"
_PIECE = re.compile(rf"(?P<quoted>{_QUOTED})|(?P<escaped>{_ESCAPED})|{_VARIABLE}|.", re.ASCII | re.DOTALL)
_IN_DOUBLE_QUOTES = re.compile(rf"\\.|{_VARIABLE}|[$`]", re.ASCII)
#: What the shell would act on. Where /bin/sh is bash, that includes {a,b}. No file is named like an option, so * stays.
_ACTIVE = re.compile(r"[$`&;|<>()\\]|(?<!\S)[#~]|\{(?=\S*(,|\.\.))")
#: What was probably meant for a shell.
_SUBSTITUTION = re.compile(r"\$\((?=.*\))|`(?=.*`)|\$(?=\{?(?P<name>[A-Z][A-Z0-9_]{2,})\b)")


def escape_options(text: str, environment: Collection[str]) -> str:
    """Return the text for ``CATALINA_OPTS``. ``environment`` has the names of the user's variables."""
    names = {*_DIRECTORIES, *environment}

    def escape_variable(match: re.Match[str]) -> str:
        is_kept = match[0].startswith("\\") or (match["braced"] or match["name"]) in names
        return match[0] if is_kept else f"\\{match[0]}"

    def escape_piece(match: re.Match[str]) -> str:
        if match[0].startswith('"'):
            return _IN_DOUBLE_QUOTES.sub(escape_variable, match[0])
        if match["quoted"] or match["escaped"]:
            return match[0]
        if match[0].startswith("$"):
            return escape_variable(match)
        return f"\\{match[0]}" if _ACTIVE.match(text, match.start()) else match[0]

    return _PIECE.sub(escape_piece, text)


def check_options(variable: str, text: str, environment: Collection[str]) -> list[str]:
    """Return an error if it is not clear what Java should get. The message does not show the text."""
    advice = "Put the option into single quotes, or write a backslash before the character"
    return [f"{variable}: contains {problem}. {advice}" for problem in _list_problems(text, environment)][:1]


def _list_problems(text: str, environment: Collection[str]) -> Iterator[str]:
    can_open_quotes = True
    for piece in _PIECE.finditer(text):
        if piece[0] in ("'", '"') or (piece["quoted"] and not can_open_quotes):
            yield f"{describe_character(piece[0][0])}, which encloses neither an option nor its value"
        can_open_quotes = bool(piece["quoted"] or piece["escaped"]) or piece[0] in ("=", ":", " ", "\t")
    active = _PIECE.sub(lambda piece: "-" if piece["escaped"] or piece[0].startswith("'") else piece[0], text)
    for match in _SUBSTITUTION.finditer(re.sub(r"\\.", "-", active)):
        if match["name"] not in (*_DIRECTORIES, *environment):
            yield (
                f"{describe_character(match[0])}, but no command is run, and only the variables of tomcat_environment "
                "are replaced"
            )
