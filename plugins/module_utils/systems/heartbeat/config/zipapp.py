# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Packs the daemon into one executable file, whose bytes depend only on the sources.

The entries are sorted, uncompressed, and have a fixed time and mode. So every controller builds the same bytes, and
the copy on a node can be compared by its checksum.
"""

from __future__ import annotations

import hashlib
import io
import re
import zipfile
from dataclasses import dataclass
from pathlib import Path

#: the earliest time that a zip file can hold
_EPOCH = (1980, 1, 1, 0, 0, 0)
_SHEBANG = b"#!/usr/bin/env python3\n"
#: The name of the package on a node. A running daemon starts helpers under this name, also after an upgrade.
_PACKAGE = "heartbeat"
#: does the same as ``python3 -m heartbeat``
_MAIN = b'import runpy\n\nrunpy.run_module("heartbeat", run_name="__main__", alter_sys=True)\n'
#: in the package's __init__.py
_VERSION = re.compile(rb'(?<=^__version__ = ")([^"]+)', re.MULTILINE)


@dataclass(frozen=True)
class Zipapp:
    """The packed daemon."""

    content: bytes
    #: Ends in a checksum of the sources, such as ``0.2.0+3fa9c1d2``, so that ``hbctl status`` tells builds apart.
    version: str

    @property
    def sha256(self) -> str:
        """The checksum of the content, in lower-case hex."""
        return hashlib.sha256(self.content).hexdigest()


def find_sources(module_utils: Path = Path(__file__).parents[3]) -> Path:
    """Return the directory of the daemon's package. Raises FileNotFoundError."""
    directory = module_utils / "daemon"
    if not (directory / "hbctl.py").is_file():
        raise FileNotFoundError(
            f"{directory}: the sources of the heartbeat daemon are missing. Is the collection installed completely?"
        )
    return directory


def build_zipapp(directory: Path) -> Zipapp:
    """Pack the package in this directory. Raises OSError if a source cannot be read."""
    names = sorted(path.relative_to(directory).as_posix() for path in directory.rglob("*.py"))
    sources = {name: (directory / name).read_bytes() for name in names if not re.search(r"(^|/)[.]", name)}
    digest = hashlib.sha256(b"\0".join(part for name, text in sources.items() for part in (name.encode(), text)))
    sources["__init__.py"] = _VERSION.sub(rb"\g<0>+" + digest.hexdigest()[:8].encode(), sources["__init__.py"])
    version = _VERSION.search(sources["__init__.py"])
    content = io.BytesIO()
    content.write(_SHEBANG)
    with zipfile.ZipFile(content, "w", zipfile.ZIP_STORED) as archive:
        for name, text in sources.items():
            _add_entry(archive, f"{_PACKAGE}/{name}", text)
        _add_entry(archive, f"{_PACKAGE}/__main__.py", sources["hbctl.py"])
        _add_entry(archive, "__main__.py", _MAIN)
    return Zipapp(content.getvalue(), version.group(1).decode() if version else "unknown")


def _add_entry(archive: zipfile.ZipFile, name: str, content: bytes) -> None:
    entry = zipfile.ZipInfo(name, _EPOCH)
    entry.create_system = 3  # Unix, whatever the controller is
    entry.external_attr = 0o644 << 16
    archive.writestr(entry, content, zipfile.ZIP_STORED)
