# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the plain commands in a text for ``sh -c``. What the shell computes stays unknown."""

from __future__ import annotations

import os
import re
import shlex
from collections.abc import Iterator, Sequence

#: A command follows each of these.
_KEYWORDS = ("!", "{", "command", "do", "elif", "else", "exec", "if", "then", "until", "while")
_GRAMMAR = r"""(?sx)
    \#[^\n]*
    | \[\[ (?: (?!\$\() . )*? \]\]
    | (?P<redirection> \d*[<>]+&? | &> )
    | (?P<separator> (?: case \s+ [^\s()`]+ \s+ in \s | ;; (?!\s*esac) ) \s* \(? [^()`;]* \)  # the patterns of case
        | [;&|()`\n] )
    | (?P<word> (?: \\. | '[^']*' | "(?:\\.|[^"\\])*" | [^\s;&|()`<>'"\\] )+ )
"""


def split_words(text: str) -> list[str]:
    """Split a text as a shell does. If a quotation mark is not closed, split it at its spaces."""
    try:
        return shlex.split(text)
    except ValueError:
        return text.split()


def list_commands(text: str, parameters: Sequence[str] = ()) -> Iterator[list[str]]:
    """Yield the words of each command, without redirections. ``parameters`` are $0, $1 and so on."""
    words: list[str] = []
    is_redirected = False
    for token in re.finditer(_GRAMMAR, text.replace("\\\n", "") + "\n"):
        if token["separator"] and words:
            yield words
            words = []
        elif token["word"] and not is_redirected and (words or token["word"] not in _KEYWORDS):
            if "'" not in token["word"]:
                for inner in re.findall(r"\$\(([^()]*)\)", token["word"]):
                    yield from list_commands(inner, parameters)
            words += _expand_word("".join(split_words(token["word"])), parameters)
        is_redirected = bool(token["redirection"])


def _expand_word(word: str, parameters: Sequence[str]) -> Sequence[str]:
    if word in ("$@", "$*"):
        return parameters[1:]
    for number, value in enumerate(parameters):
        word = word.replace(f"${number}", value)
    return [os.path.expanduser(word)]
