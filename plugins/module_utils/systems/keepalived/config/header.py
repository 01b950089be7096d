# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The first lines of a keepalived.conf that the role has written."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Sequence
from dataclasses import dataclass

from ....parsing.text import encode_text
from ....pipeline.rendered_files import format_mark

#: In place of the shared hash, for a user's template: the role cannot tell which of its lines may differ between nodes.
OWN_TEMPLATE = "unknown"

_HEADER = re.compile(r"(?m)^# shared configuration (\w+)\n# members (.*)\n# checksum of the lines below (\w+)\n")
_CHECKSUM = re.compile(r"(?<=# checksum of the lines below )\w+")
#: Keywords that are not in the shared hash: they differ between nodes, or they are secret.
NOT_SHARED = ("router_id", "state", "interface", "priority", "unicast_src_ip", "unicast_peer", "auth_pass")


@dataclass(frozen=True)
class Header:
    """The values in the header."""

    #: a hash of what is equal on all nodes; '' if the role did not write the file
    shared_hash: str = ""
    members: Sequence[str] = ()
    #: whether the file was changed after the role wrote it
    is_edited: bool = False


def hash_text(text: str) -> str:
    """Return a SHA-256 in hex."""
    return hashlib.sha256(encode_text(text)).hexdigest()


def add_header(text: str, shared_hash: str, members: Sequence[str]) -> str:
    """Return the text of a configuration with its header."""
    return (
        f"# {format_mark('keepalived')}\n# shared configuration {shared_hash}\n"
        f"# members {' '.join(members)}\n# checksum of the lines below {hash_text(text)}\n{text}"
    )


def hide_checksum(content: str) -> str:
    """Return a file without the value of its checksum, which would allow to guess a short password."""
    return _CHECKSUM.sub("***", content)


def parse_header(content: str) -> Header:
    """Return the header of a file. Lines before it are ignored."""
    match = _HEADER.search(content)
    if match is None:
        return Header()
    return Header(match[1], match[2].split(), match[3] != hash_text(content[match.end() :]))
