# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Files that change together. All paths are absolute."""

from __future__ import annotations

import grp
import hashlib
import os
import re
import stat
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Optional

from ....checkpoint.types import ABSENT
from ....host.deletion import remove_file
from ....host.files import diff_texts, read_bytes, write_atomically
from ....host.paths import make_directories, open_parent
from ....parsing.text import decode_text, encode_text
from ....pipeline.rendered_files import mask_secrets

#: The content of a symbolic link is this prefix and its target.
_LINK = "-> "
#: An attribute of server.xml or a directive of workers.properties whose value is a secret.
_SECRET = re.compile(r"""(?i)((?:secret|pass|password|key)[ \t]*=[ \t]*)("[^"]*"|'[^']*'|.*)""")


@dataclass(frozen=True)
class File:
    """The desired state of a path: a file with ``content``, a link to ``target``, or absent without both."""

    content: Optional[str] = None
    mode: int = 0o644
    group: str = ""
    target: str = ""
    #: any line may be a secret, so the diff shows none
    is_hidden: bool = False

    @property
    def text(self) -> Optional[str]:
        """The content as ``read_path`` returns it."""
        return _LINK + self.target if self.target else self.content

    @property
    def digest(self) -> str:
        """Its entry in ``Scope.files``."""
        text = self.target or self.content
        return ABSENT if text is None else hashlib.sha256(encode_text(text)).hexdigest()


def read_path(path: str) -> Optional[str]:
    """Return the content of a file, ``-> TARGET`` for a link, or None if the path does not exist."""
    if os.path.islink(path):
        return _LINK + os.readlink(path)
    try:
        return decode_text(read_bytes(path))
    except FileNotFoundError:
        return None


def write_path(path: str, text: Optional[str], mode: int = 0o644, group: str = "") -> None:
    """Write a file or a link (``-> TARGET``) atomically. A text of None removes it. Raises OSError."""
    if text is None:
        remove_file(path)
        return
    make_directories(os.path.dirname(path))
    if text.startswith(_LINK):
        temporary = ".steadfast-link"
        remove_file(os.path.join(os.path.dirname(path), temporary))
        with open_parent(path) as (directory, name):
            os.symlink(text.removeprefix(_LINK), temporary, dir_fd=directory)
            os.replace(temporary, name, src_dir_fd=directory, dst_dir_fd=directory)
    else:
        write_atomically(path, encode_text(text), mode, group=group or "root")


class FileSet:
    """Files by their paths."""

    def __init__(self, files: Mapping[str, File]) -> None:
        self.files = dict(files)

    def list_differing_paths(self) -> list[str]:
        """Return the paths whose content, mode or owner has to change."""
        return [path for path, file in self.files.items() if _is_different_on_disk(path, file)]

    def build_diffs(self, secrets: Sequence[str] = ()) -> list[str]:
        """Return a diff for each file that differs. It shows neither ``secrets`` nor the values of secret keywords."""
        diffs = []
        for path in self.list_differing_paths():
            file = self.files[path]
            before, after = (text.rstrip("\n") + "\n" if text else "" for text in (read_path(path), file.text))
            if not after:
                diffs.append(f"{path}: is removed\n")
            elif file.is_hidden:
                diffs.append(f"{path}: changes (hidden, may have secrets)\n")
            elif diff := diff_texts(path, before, after):
                diffs.append(mask_secrets(_SECRET.sub(r"\1***", diff), secrets))
        return diffs

    def compute_digests(self) -> dict[str, str]:
        """Return the new ``File.digest`` of each path that has to change."""
        return {path: self.files[path].digest for path in self.list_differing_paths()}

    def write(self) -> list[str]:
        """Write the files, and return the paths that changed."""
        changed_paths = self.list_differing_paths()
        for path in changed_paths:
            file = self.files[path]
            write_path(path, file.text, file.mode, file.group)
        return changed_paths


def _is_different_on_disk(path: str, file: File) -> bool:
    text = read_path(path)
    if text != file.text:
        return True
    if text is None or file.target:
        return False
    status = os.stat(path)
    return stat.S_IMODE(status.st_mode) != file.mode or (status.st_uid, status.st_gid) != (0, _find_gid(file.group))


def _find_gid(group: str) -> int:
    try:
        return grp.getgrnam(group).gr_gid
    except KeyError:
        return 0
