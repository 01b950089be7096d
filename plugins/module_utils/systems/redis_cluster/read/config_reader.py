# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads redis.conf, and the files that it names, with the rights of whoever can have named them."""

from __future__ import annotations

import glob
import re

from ....host.accounts import ROOT, Account, acting_as
from ....host.files import read_bytes, read_text
from ....parsing.budget import Budget
from ....parsing.limits import MAX_TEXT_BYTES
from ....parsing.text import decode_text
from ....trust.files import find_unsafe_part
from ..config.parser import Config, parse_config


class ConfigReader:
    """Reads the files of one server. All methods raise OSError.

    With ``is_from_root``, root has named the first file. Root's rights end at a file that another user can change.
    """

    def __init__(self, account: Account, *, is_from_root: bool) -> None:
        self._account = account
        self._rights = ROOT if is_from_root else account
        self._bytes_left = MAX_TEXT_BYTES

    def read_text(self, path: str) -> str:
        """Return the text of a file, or '' if it does not exist."""
        with acting_as(self._rights):
            text = read_text(path)
        self._lower_rights(path)
        return text

    def read_include(self, pattern: str) -> list[tuple[str, str]]:
        """Return (path, text) of each file that ``include`` names.

        As in the server, a pattern may match no file, but a plain path has to exist. Also raises TextError.
        """
        files = []
        with acting_as(self._rights):
            paths = sorted(glob.glob(pattern)) if re.search(r"[*?\[]", pattern) else [pattern]
            # The parser counts only after all are read.
            Budget().add_includes(len(paths))
            for path in paths:
                content = read_bytes(path, self._bytes_left)
                self._bytes_left -= len(content)
                files.append((path, decode_text(content)))
        for path, _text in files:
            self._lower_rights(path)
        return files

    def parse_text(self, text: str, path: str) -> Config:
        """Parse a redis.conf with the files of this node that it includes."""
        return parse_config(text, path, self.read_include)

    def parse_file(self, path: str) -> Config:
        """Read and parse a redis.conf."""
        return self.parse_text(self.read_text(path), path)

    def _lower_rights(self, path: str) -> None:
        if self._rights != self._account and find_unsafe_part(path):
            self._rights = self._account
