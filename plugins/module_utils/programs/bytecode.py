# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keeps the compiled code of a zipapp, or of a module of Ansible. Python compiles a zip file twice, at every start.

A file is used only if it belongs to this user, is intact, and comes from the same source and the same Python.
Otherwise, the module is compiled. So the cache may be missing, or be deleted at any time.
"""

from __future__ import annotations

import marshal
import os
import sys
from collections.abc import Sequence
from importlib.machinery import ModuleSpec, SourceFileLoader
from importlib.util import MAGIC_NUMBER, source_hash, spec_from_file_location
from types import CodeType
from zipimport import zipimporter

_PACKAGE = __name__.removesuffix(".programs.bytecode")


def enable_cache(directory: str) -> None:
    """Use a cache for all further modules of this program. Does nothing outside of a zip file."""
    loader: object = __spec__.loader
    if isinstance(loader, zipimporter):
        sys.meta_path.insert(0, _Finder(os.path.join(directory, "bytecode")))


class _Finder:
    def __init__(self, directory: str) -> None:
        self._directory = directory

    def find_spec(self, name: str, path: Sequence[str] | None, _target: object = None) -> ModuleSpec | None:
        if not path or not name.startswith(f"{_PACKAGE}."):
            return None
        archive = zipimporter(path[0])
        origin = f"{path[0]}/{name.rpartition('.')[2]}{'/__init__' if archive.is_package(name) else ''}.py"
        return spec_from_file_location(name, origin, loader=_Loader(name, origin, archive, self._directory))


class _Loader(SourceFileLoader):
    def __init__(self, name: str, origin: str, archive: zipimporter, directory: str) -> None:
        super().__init__(name, origin)
        self._archive = archive
        self._cache_path = os.path.join(directory, name)

    def get_data(self, path: str) -> bytes:
        return self._archive.get_data(path)

    def get_code(self, _name: str) -> CodeType:
        source = self.get_data(self.path)
        code = _read_code(self._cache_path, source)
        if code is None:
            code = self.source_to_code(source, self.path)
            _write_code(self._cache_path, source, code)
        return code


def _build_header(source: bytes, body: bytes) -> bytes:
    return f"{MAGIC_NUMBER.hex()} {source_hash(source).hex()} {source_hash(body).hex()}".encode()


def _read_code(path: str, source: bytes) -> CodeType | None:
    try:
        with open(os.open(path, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK), "rb", buffering=0) as file:
            status = os.fstat(file.fileno())
            if status.st_uid != os.geteuid() or status.st_mode & 0o077:
                return None
            header, _newline, body = file.read().partition(b"\n")
    except OSError:
        return None
    return marshal.loads(body) if header == _build_header(source, body) else None  # noqa: S302 - only this user can write the file


def _write_code(path: str, source: bytes, code: CodeType) -> None:
    body = marshal.dumps(code)
    try:
        if not os.path.isdir(os.path.dirname(path)):
            os.mkdir(os.path.dirname(path), 0o700)
            os.chmod(os.path.dirname(path), 0o700)  # The umask of keepalived takes the x away.
        if os.path.lexists(path):
            os.unlink(path)
        with open(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "wb") as file:
            file.write(_build_header(source, body) + b"\n" + body)
    except OSError:
        return  # the next start compiles it again
