# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The daemon as one file, with a version that tells builds apart."""

from __future__ import annotations

import hashlib
import re
from dataclasses import dataclass
from pathlib import Path

from ....programs.packing import pack_program
from ....programs.sources import PACKAGE, Sources, collect_sources

_DIRECTORY = Path(__file__).parents[3]
_INIT = f"{PACKAGE}/daemon/__init__.py"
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


def find_sources() -> Sources:
    """Return the files of the daemon. Raises FileNotFoundError."""
    # hbctl loads a command when it is called.
    paths = [path.relative_to(_DIRECTORY).with_suffix("") for path in _DIRECTORY.glob("daemon/cli/**/[a-z]*.py")]
    return collect_sources("daemon.hbctl", "trust.approval", *(".".join(path.parts) for path in paths))


def build_zipapp(sources: Sources) -> Zipapp:
    """Pack the files of the daemon."""
    digest = hashlib.sha256(b"\0".join(name.encode() + b"\0" + sources[name] for name in sorted(sources)))
    init = _VERSION.sub(rb"\g<0>+" + digest.hexdigest()[:8].encode(), sources[_INIT])
    return Zipapp(pack_program({**sources, _INIT: init}), _VERSION.findall(init)[0].decode())
