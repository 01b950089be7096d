# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lists what a web server reads or loads as root when it tests its configuration. For Apache and nginx."""

from __future__ import annotations

import glob
import os
import re
from collections.abc import Iterator, Mapping

from ..parsing.budget import Budget, check_pattern
from ..parsing.text import TextError
from ..trust.files import describe_unsafe_files
from .files import read_text
from .paths import UnsafePathError, expand_pattern

_DIRECTIVE = re.compile(
    r"(?im)(?:^|[;{}])[ \t]*(include|includeoptional|serverroot|define|loadmodule|loadfile|load_module|jkworkersfile)"
    r"[ \t]+([^;\n]+)"
)
_WORD = re.compile(r""""([^"]*)"|'([^']*)'|(\S+)""")


def describe_unsafe_config(main_file: str, root: str, environment: Mapping[str, str]) -> str:
    """Return why root must not hand a configuration to its server, or ''. Relative paths are in ``root``.

    Raises OSError.
    """
    return describe_unsafe_files(_list_all_sources(main_file, {**environment, "ServerRoot": root}))


def list_config_paths(main_file: str, root: str) -> Iterator[str]:
    """Yield the files and directories of a configuration. Ask ``describe_unsafe_config`` first. Raises OSError."""
    return _list_sources(main_file, {"ServerRoot": root}, set(), Budget())


def _list_all_sources(main_file: str, variables: dict[str, str]) -> Iterator[str]:
    """Each file is yielded before it is read, so the caller can stop at the first one that is unsafe."""
    script = os.path.join(os.path.dirname(main_file), "envvars")  # Debian's apache2ctl sources it.
    yield script
    text = read_text(script)
    yield from re.findall(r"""(?m)^[^#\n]*?(?:^|[\s;&])(?:\.|source)[ \t]+["']?(/[^\s"';]+)""", text)
    exported = dict(re.findall(r"""(?m)^[ \t]*(?:export\s+)?(\w+)=["']?([^\s"'$]*)""", text))
    yield from _list_sources(main_file, {**exported, **variables}, set(), Budget())


def _list_sources(pattern: str, variables: dict[str, str], seen: set[str], budget: Budget) -> Iterator[str]:
    yield from expand_pattern(pattern)
    for path in sorted(glob.glob(pattern)):
        if os.path.realpath(path) in seen:
            continue
        seen.add(os.path.realpath(path))
        try:
            with budget.opening(path):
                yield from _list_named_sources(path, variables, seen, budget)
        except TextError as error:
            raise UnsafePathError(f"{path}: {error}") from None


def _list_named_sources(path: str, variables: dict[str, str], seen: set[str], budget: Budget) -> Iterator[str]:
    """Yield what a directory has, or what a file names. Raises TextError past a limit."""

    def replace_variable(match: re.Match[str]) -> str:
        return budget.add_expansion(variables[match[1]]) if match[1] in variables else match[0]

    if os.path.isdir(path):
        for entries in ("*", ".*"):
            yield from _list_sources(f"{glob.escape(path)}/{entries}", variables, seen, budget)
    text = re.sub(r"(?m)^[ \t]*#.*", "", read_text(path).replace("\\\n", ""))
    for name, rest in _DIRECTIVE.findall(text):
        expanded = re.sub(r"\$\{(\w+)\}", replace_variable, rest)
        words = ["".join(groups) for groups in _WORD.findall(expanded)] or [""]
        if name.lower() == "serverroot":
            variables["ServerRoot"] = words[0]
        elif name.lower() == "define":
            variables[words[0]] = "".join(words[1:2])
        elif name.lower().startswith("include"):
            budget.add_includes(1)
            pattern = os.path.join(variables["ServerRoot"], check_pattern(words[0]))
            yield from _list_sources(pattern, variables, seen, budget)
        else:
            yield from (os.path.join(variables["ServerRoot"], word) for word in words)
