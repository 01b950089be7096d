# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Packs the code of faults into one zip file, which a node can run after the Ansible module has ended.

The source is read from where this package was imported: a checkout, a collection, or Ansible's module archive.
"""

from __future__ import annotations

import importlib
import importlib.util
import io
import zipfile

# Ansible copies only imported files to a node. This import makes it copy all of MODULES.
from . import program

_PACKAGE = program.__name__.rpartition(".")[0]
MODULES = tuple(
    "clock engine executor facts heal_timer interfaces kinds model packets power processes procfs program "
    "record resources safety service state_directory types".split()
)
_MAIN = """from __future__ import annotations
import sys
from drill.fault.program import main
sys.exit(main(sys.argv[1:]))
"""
# The earliest date a zip archive can hold: fixed, so that the archive depends on the code alone.
_DATE = (1980, 1, 1, 0, 0, 0)


def build_payload() -> bytes:
    """Return the zip file. Raises ImportError if the source of a module cannot be read."""
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr(zipfile.ZipInfo("__main__.py", _DATE), _MAIN)
        archive.writestr(zipfile.ZipInfo("drill/__init__.py", _DATE), "")
        archive.writestr(zipfile.ZipInfo("drill/fault/__init__.py", _DATE), "")
        for name in MODULES:
            full_name = f"{_PACKAGE}.{name}"
            spec = importlib.util.find_spec(full_name)
            loader = spec.loader if spec else None
            source = loader.get_source(full_name) if loader is not None and hasattr(loader, "get_source") else None
            if not source:
                raise ImportError(f"cannot read the source of {full_name}")
            info = zipfile.ZipInfo(f"drill/fault/{name}.py", _DATE)
            info.compress_type = zipfile.ZIP_DEFLATED
            archive.writestr(info, source)
    return buffer.getvalue()
