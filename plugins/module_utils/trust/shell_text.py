# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the plain commands in a text for ``sh -c``. What the shell computes stays unknown."""

from __future__ import annotations

import os
import re
import shlex
from collections.abc import Iterator, Sequence

#: A command follows each of these.
_KEYWORDS = "! { builtin command coproc do elif else exec if then until while".split()
_GRAMMAR = r"""(?sx)
    \#[^\n]*
    | \[\[ (?: (?!\$\(|`) . )*? \]\]
    | (?P<redirection> \d*[<>]+&? | &> )
    | (?P<separator> (?: case \s+ [^\s()`]+ \s+ in \s | ;; (?!\s*esac) ) \s* \(? [^()`;]* \)  # the patterns of case
        | function \s+ [\w-]+ | \|\| | [;&|()`\n] )
    | (?P<word> (?: \\. | '[^']*' | "(?:\\.|[^"\\])*" | [^\s;&|()`<>'"\\] )+ )
"""
#: In double quotes: the text of $(...) up to the next parenthesis, or that between backquotes.
_SUBSTITUTION = r"(?<!\\)(?:\$\((?=([^()]*))|`([^`]*)`?)"
_QUOTED = r"""(?s)\\.|'[^']*'|"(?:\\.|[^"\\])*\""""


def split_words(text: str) -> list[str]:
    """Split a text as a shell does. If a quotation mark is not closed, split it at its spaces."""
    try:
        return shlex.split(text)
    except ValueError:
        return text.split()


def list_commands(text: str, parameters: Sequence[str] = ()) -> Iterator[list[str]]:
    """Yield the words of each command, without redirections. ``parameters`` are $0, $1 and so on.

    Each ``||``, and each parenthesis of a subshell, is yielded as a command of its own.
    """
    words: list[str] = []
    is_redirected = False
    for token in re.finditer(_GRAMMAR, text.replace("\\\n", "") + "\n"):
        if token["separator"]:
            if words:
                yield words
            if token["separator"] in ("(", ")", "||"):
                yield [token["separator"]]
            words = []
        elif token["word"]:
            for inner in _list_substitutions(token["word"]):
                yield from (["("], *list_commands(inner, parameters), [")"])
            if not is_redirected and (words or token["word"] not in _KEYWORDS):
                words += _expand_word("".join(split_words(token["word"])), parameters)
        is_redirected = bool(token["redirection"])


def _list_substitutions(word: str) -> list[str]:
    """Return the commands in a word, except those in single quotes."""
    text = re.sub(_QUOTED, lambda part: "" if part[0].startswith("'") else part[0], word)
    return [in_parentheses or in_backquotes for in_parentheses, in_backquotes in re.findall(_SUBSTITUTION, text)]


def _expand_word(word: str, parameters: Sequence[str]) -> Sequence[str]:
    if word in ("$@", "$*"):
        return parameters[1:]
    for number, value in enumerate(parameters):
        word = word.replace(f"${number}", value)
    return [os.path.expanduser(word)]
