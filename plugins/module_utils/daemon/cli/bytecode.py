# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keeps the compiled modules of the zipapp. Python itself compiles each module of a zip file twice, at every start.

A file is used only if it belongs to this user, is intact, and comes from the same source and the same Python.
Otherwise, the module is compiled. So the cache may be missing, or be deleted at any time.
"""

from __future__ import annotations

import marshal
import os
import sys
import zlib
from importlib.machinery import ModuleSpec
from importlib.util import MAGIC_NUMBER
from types import CodeType, ModuleType
from zipimport import zipimporter

from .. import __version__

_PACKAGE = __name__.partition(".")[0]


def enable_cache(state_directory: str) -> None:
    """Use a cache for all further modules of the daemon. Does nothing outside of a zipapp."""
    if isinstance(__spec__.loader, zipimporter):
        sys.meta_path.insert(0, _Importer(__spec__.loader, os.path.join(state_directory, "bytecode")))


class _Importer:
    def __init__(self, archive: zipimporter, directory: str) -> None:
        self._archive, self._directory = archive, directory

    def find_spec(self, name: str, path: list[str] | None, _target: object = None) -> ModuleSpec | None:
        if not path or not name.startswith(f"{_PACKAGE}."):
            return None
        base, is_package = f"{path[0]}/{name.rpartition('.')[2]}", zipimporter(path[0]).is_package(name)
        spec = ModuleSpec(name, self, origin=f"{base}/__init__.py" if is_package else f"{base}.py")
        spec.submodule_search_locations, spec.has_location = [base] if is_package else None, True
        return spec

    def create_module(self, _spec: ModuleSpec) -> None:
        return None

    def get_source(self, name: str) -> str:
        """Return the text of a module that is being loaded, or for a traceback."""
        return self._archive.get_data(str(sys.modules[name].__file__)).decode()

    def exec_module(self, module: ModuleType) -> None:
        path = os.path.join(self._directory, module.__name__)
        code = _read_code(path)
        if code is None:
            code = compile(self.get_source(module.__name__), str(module.__file__), "exec", dont_inherit=True)
            _write_code(path, code)
        exec(code, module.__dict__)


def _build_header(path: str, body: bytes) -> bytes:
    # The version ends in a checksum of all sources.
    return f"{MAGIC_NUMBER.hex()} {__version__} {os.path.basename(path)} {zlib.crc32(body)}".encode()


def _read_code(path: str) -> CodeType | None:
    try:
        with open(os.open(path, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK), "rb", buffering=0) as file:
            status = os.fstat(file.fileno())
            if status.st_uid != os.geteuid() or status.st_mode & 0o077:
                return None
            header, _newline, body = file.read().partition(b"\n")
    except OSError:
        return None
    return marshal.loads(body) if header == _build_header(path, body) else None


def _write_code(path: str, code: CodeType) -> None:
    body = marshal.dumps(code)
    try:
        if not os.path.isdir(os.path.dirname(path)):
            os.mkdir(os.path.dirname(path), 0o700)
        if os.path.lexists(path):
            os.unlink(path)
        with open(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "wb") as file:
            file.write(_build_header(path, body) + b"\n" + body)
    except OSError:
        return  # the next start compiles it again
