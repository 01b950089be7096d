# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Collects the source files of a program: a module of ``module_utils``, and all that it imports.

They are read from where this file was imported: a checkout, a collection, or a zip file.
"""

from __future__ import annotations

import os
import re
from collections.abc import Iterator

#: the name of ``module_utils`` on a node
PACKAGE = "module_utils"
#: the path in a program -> the content
Sources = dict[str, bytes]

_DIRECTORY = os.path.dirname(os.path.dirname(__file__))
#: the zip file or the directory that has this package
PROGRAM_PATH = os.path.dirname(os.path.abspath(_DIRECTORY))
_RELATIVE_IMPORT = re.compile(r"(?m)^ *from (\.+)([\w.]*) import (\([^)]*\)|[\w, ]+)")


def collect_sources(entry: str, *others: str) -> Sources:
    """Return a program that exits with ``main(sys.argv[1:])`` of the module ``entry``, such as ``trust.approval``.

    ``others`` are modules that it imports by a computed name. Raises FileNotFoundError if ``entry`` is missing.
    """
    if not _read_file(f"{entry.replace('.', '/')}.py"):
        raise FileNotFoundError(f"{_DIRECTORY}: {entry} is missing. Is the collection installed completely?")
    main = f"import sys\n\nfrom {PACKAGE}.{entry} import main\n\nsys.exit(main(sys.argv[1:]))\n"
    sources = {"__main__.py": main.encode(), f"{PACKAGE}/__init__.py": b""}
    modules = [name.replace(".", "/") for name in (entry, *others)]
    seen = set(modules)
    for module in modules:
        for path in (f"{module}.py", f"{module}/__init__.py"):
            if content := _read_file(path):
                sources[f"{PACKAGE}/{path}"] = content
                new = [name for name in dict.fromkeys(_list_imports(path, content.decode())) if name not in seen]
                modules += new
                seen.update(new)
    return sources


def _list_imports(path: str, text: str) -> Iterator[str]:
    """Yield what may be a module or a package, as ``host/files``."""
    package = path.split("/")[:-1]
    yield from ("/".join(package[:end]) for end in range(1, len(package) + 1))
    for dots, name, members in _RELATIVE_IMPORT.findall(text):
        source = "/".join([*package[: len(package) + 1 - len(dots)], *filter(None, name.split("."))])
        yield source
        yield from (f"{source}/{member}" for member in re.findall(r"\b[a-z]\w*", members))


def _read_file(path: str) -> bytes:
    try:
        content: bytes = __spec__.loader.get_data(f"{_DIRECTORY}/{path}")  # type: ignore[union-attr]  # each loader has it
    except OSError:
        return b""
    return content
