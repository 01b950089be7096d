# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tells the changes that a verb makes to the files from those that the inventory asks for."""

from __future__ import annotations

import os
import re

from ....host.systemd import REVISION
from ..config.catalina.encryption import KEY_FILE
from ..config.file_set import FileSet, read_path
from ..config.mod_jk.schema import REVISION_PROPERTY

#: kind of change -> the text that it alters
_KINDS = {
    "ajp": r"""\b(?:secret|requiredSecret)[ \t]*=[ \t]*(?:"[^"]*"|'[^']*'|.*)""",
    "replication": r"""\bencryptionKey\s*=\s*(?:"[^"]*"|'[^']*')""",
    "certificate": r"\bSSLCertificate\w*File\s.*",
    "activation": r"(?m)^.*\.activation[ \t]*=.*",
}
#: checksums and comments
_IGNORED = re.compile(rf"(?m)(?:{REVISION}|{re.escape(REVISION_PROPERTY)})=.*|^#.*|<!--.*?-->")


def list_changes(files: FileSet, secret_file: str = "") -> list[str]:
    """Return the kinds of change, and the path of each file that differs in another way."""
    changes = []
    for path in files.list_differing_paths():
        if path == secret_file:
            changes.append("ajp")
        elif os.path.basename(path) == KEY_FILE:
            changes.append("replication")
        elif path.endswith(".pem"):
            changes.append("certificate")
        else:
            changes += compare_texts(path, read_path(path) or "", files.files[path].text or "")
    return changes


def compare_texts(path: str, before: str, after: str) -> list[str]:
    """Return the kinds of change between two versions of a file, and its path if there is any other. Pure."""
    before = _IGNORED.sub("", before)
    after = _IGNORED.sub("", after)
    changes = []
    for kind, pattern in _KINDS.items():
        if re.findall(pattern, before) != re.findall(pattern, after):
            changes.append(kind)
        before = re.sub(pattern, "", before)
        after = re.sub(pattern, "", after)
    return changes if before.split() == after.split() else [*changes, path]
