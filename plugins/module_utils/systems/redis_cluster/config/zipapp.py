# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Packs ``change/handover`` with the modules that it imports. The bytes depend only on the sources."""

from __future__ import annotations

import functools
import io
import re
import zipfile
from pathlib import Path

_MODULE_UTILS = Path(__file__).parents[3]
_PROGRAM = "systems.redis_cluster.change.handover.program"
_MAIN = f"import sys\n\nfrom steadfast.{_PROGRAM} import main\n\nmain(sys.argv)\n"
_RELATIVE_IMPORT = re.compile(r"(?m)^from (\.+)([\w.]*) import (.*)")


@functools.cache
def build_zipapp() -> bytes:
    """Return the content of handover.pyz. Raises OSError."""
    sources = {"__main__.py": _MAIN}
    modules = [Path(*_PROGRAM.split("."))]
    for module in modules:
        text = (_MODULE_UTILS / f"{module}.py").read_text("utf-8")
        sources[f"steadfast/{module}.py"] = text
        sources.update({str("steadfast" / package / "__init__.py"): "" for package in module.parents})
        for dots, name, members in _RELATIVE_IMPORT.findall(text):
            source = module.parents[len(dots) - 1].joinpath(*name.split("."))
            is_package = (_MODULE_UTILS / source).is_dir()
            imported = [source / member for member in members.split(", ")] if is_package else [source]
            modules.extend(path for path in imported if path not in modules)
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w") as archive:
        for name in sorted(sources):
            # Without compression, and with the default date of 1980.
            archive.writestr(zipfile.ZipInfo(name), sources[name])
    return content.getvalue()
