# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The programs that a role installs on its nodes, as entries for the module node_files."""

from __future__ import annotations

import base64
from pathlib import Path

from ...host.files import FileEntry
from ...programs.packing import pack_program
from ...programs.sources import collect_sources
from ..rendered_files import add_header, format_mark


def describe_script(role: str, name: str, path: str) -> FileEntry:
    """Return ``roles/ROLE/files/NAME``, to be installed at ``path``. Raises OSError."""
    text = (Path(__file__).parents[4] / "roles" / role / "files" / name).read_text("utf-8")
    if name.endswith(".py"):  # ansible-test does not allow this line in a source file.
        text = f"#!/usr/bin/python3 -IS\n{text}"
    mode = "0755" if text.startswith("#!") else "0644"
    return FileEntry(path=[path], content=add_header(text, [format_mark(role)]), mode=mode)


def describe_zipapp(path: str, *modules: str) -> FileEntry:
    """Return the program with these modules, as ``collect_sources`` takes them. Raises OSError."""
    content = pack_program(collect_sources(*modules))
    return FileEntry(path=[path], content=base64.b64encode(content).decode(), is_base64=True)
