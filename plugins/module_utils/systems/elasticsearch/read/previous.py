# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The file that says where a node was before a change. A stopped node may have no unit that tells."""

from __future__ import annotations

from typing import Optional, TypedDict

from ....host.files import read_text
from ....host.process import HostError
from ....programs.stored import format_stored, parse_stored
from ..config.service import Service

_FORMAT = 1


class Locations(TypedDict):
    """The directories of a node."""

    home: str
    config_dir: str
    data_dir: list[str]


class Previous(Locations):
    """A node before a change."""

    unit: str
    version: str


def locate_previous(service: Service) -> str:
    """Return the path of the file."""
    return f"{service.backup_dir}/node.json"


def format_previous(previous: Previous) -> str:
    """Return the text of the file."""
    return format_stored(previous, _FORMAT)


def read_previous(service: Service) -> Optional[Previous]:
    """Return the content of the file, or None if no change is under way. Raises HostError and OSError."""
    path = locate_previous(service)
    text = read_text(path)
    return parse_previous(text, path) if text else None


def parse_previous(text: str, path: str) -> Previous:
    """Return what ``format_previous`` has written. Raises HostError and OSError."""
    try:
        previous: Previous = parse_stored(text, path, _FORMAT)
    except ValueError as error:
        raise HostError(f"{path} is damaged ({error}). Remove it") from None
    return previous
