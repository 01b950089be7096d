# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A bytecode cache for the zip files that Ansible sends to the machines of the lab.

Each task sends its module and its imports as one zip file. Python caches no bytecode for zip files, and compiling
them is a third of the work of a scenario. This cache is in the directory `LAB_BYTECODE`, by name and hash of the
source. Python imports a file named sitecustomize.py when it starts.
"""

from __future__ import annotations

import _imp
import gc
import marshal
import os
import sys
import zipimport
from types import CodeType

_CACHE_DIRECTORY = os.environ.get("LAB_BYTECODE", "")
_compile = getattr(zipimport, "_compile_source", None)  # private to Python; without it there is no cache


def _compile_cached(pathname: str, source: bytes, *module: str) -> CodeType:
    """Return the compiled `source` of a file in a zip file, from the cache if possible."""
    name = pathname.rpartition(".zip" + os.sep)[2].rpartition(".pyz" + os.sep)[2].replace(os.sep, ".")
    digest = _imp.source_hash(0, source).hex()
    path = f"{_CACHE_DIRECTORY}/{name}-{sys.implementation.cache_tag}-{digest}"
    try:
        with open(path, "rb") as cache_file:
            return marshal.load(cache_file)
    except (OSError, EOFError, ValueError, TypeError):
        code = _compile(pathname, source, *module)
    try:
        with open(f"{path}-{os.urandom(8).hex()}", "wb") as temporary:
            marshal.dump(code, temporary)
        os.replace(temporary.name, path)
    except OSError:
        pass  # a module that does not run as root, or a full disk
    return code


if _CACHE_DIRECTORY and _compile:
    zipimport._compile_source = _compile_cached
# Ansible spends a quarter of its start on collecting garbage, and has none yet.
if "/bin/ansible" in sys.argv[0]:
    gc.set_threshold(200_000)
