# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Packs the code of the probes into one zip file, which any client host with ``python3`` can run.

The source is read from where this package was imported: a checkout, a collection, or Ansible's module archive. The
same code always gives the same bytes.
"""

from __future__ import annotations

import importlib.util
import io
import sys
import zipfile

from . import agent

_ROOT = __name__.rsplit(".probe.", 1)[0]
_PACKAGE = "drill"
_MAIN = f"""from __future__ import annotations
import sys
from {_PACKAGE}.probe.agent import main
sys.exit(main(sys.argv[1:]))
"""
# Only the Ansible module needs these.
_NOT_PACKED = frozenset(f"{_ROOT}.probe.{name}" for name in ("actions", "payload", "run_directory", "follow"))
# The earliest date a zip archive can hold: fixed, so that the archive depends on the code alone.
_DATE = (1980, 1, 1, 0, 0, 0)


def list_packed_modules() -> list[str]:
    """Return the full names of the modules that the agent needs."""
    package = agent.__name__.rsplit(".", 1)[0]
    return sorted(
        name
        for name in sys.modules
        if name in (_ROOT, f"{_ROOT}.model", package) or (name.startswith(f"{package}.") and name not in _NOT_PACKED)
    )


def build_payload() -> bytes:
    """Return the archive. Raises ImportError when a module's source cannot be read."""
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr(zipfile.ZipInfo("__main__.py", _DATE), _MAIN)
        for name in list_packed_modules():
            spec = importlib.util.find_spec(name)
            loader = spec.loader if spec else None
            if spec is None or loader is None or not hasattr(loader, "get_source"):
                raise ImportError(f"cannot read the source of {name}")
            source = loader.get_source(name)
            path = _PACKAGE + name[len(_ROOT) :].replace(".", "/")
            path += "/__init__.py" if spec.submodule_search_locations is not None else ".py"
            info = zipfile.ZipInfo(path, _DATE)
            info.compress_type = zipfile.ZIP_DEFLATED
            archive.writestr(info, source or "")
    return buffer.getvalue()
