# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the nodes save of the CIB before a change, and what has failed since. The saved CIBs have secrets."""

from __future__ import annotations

from typing import Optional, TypedDict
from xml.etree.ElementTree import Element

from ....checkpoint import store
from ....host.process import HostError
from ....programs.stored import format_stored, parse_stored
from ..config.cib.elements import CHECK_ID_PREFIX
from ..config.status import Failure, Status

#: the name of the checkpoint, and the key of its entry with a ``SavedChange``
CHECKPOINT = "pacemaker"
ENTRY = "cib"
#: an empty entry: the run has begun its maintenance mode
MAINTENANCE_ENTRY = "maintenance-mode"
_FORMAT = 1


class SavedChange(TypedDict):
    """The entry. All keys but the first are about the time before the first push."""

    #: the configuration before and after each push, as XML
    pushes: list[list[str]]
    #: the resources that had failures
    failed: list[str]
    #: [check, node] for each health check that kept its group off a node
    failed_checks: list[list[str]]
    #: the peers that this node could not fence; None unless a push changes the fencing
    unfenceable: Optional[list[str]]


def read_saved_change() -> Optional[SavedChange]:
    """Return None unless a change of the CIB is unfinished. Raises HostError and OSError."""
    content = store.read_entry(CHECKPOINT, ENTRY)
    checkpoint = store.read_checkpoint(CHECKPOINT) if content else None
    if content is None or checkpoint is None or checkpoint["is_kept"]:
        return None
    path = f"{store.DIRECTORY}/{CHECKPOINT}/entries/{ENTRY}"
    try:
        saved: SavedChange = parse_stored(content, path, _FORMAT)
    except ValueError:
        raise HostError(f"{path} is damaged, so the CIB cannot be taken back. Remove that file") from None
    return saved


def write_saved_change(saved: SavedChange) -> None:
    """Without a checkpoint, nothing is written. Raises OSError."""
    store.save_entry(CHECKPOINT, ENTRY, format_stored(saved, _FORMAT).encode(), replaces=True)


def list_new_failures(status: Status, saved: SavedChange) -> list[Failure]:
    """Return the failures of resources that had none. A failed probe does no harm."""
    return [
        failure
        for failure in status["failures"]
        if failure["resource"] not in saved["failed"] and not failure["is_probe"]
    ]


def list_failed_checks(cib: Element) -> list[list[str]]:
    """Return [check, node] for each health check that keeps its group off a node."""
    return [
        [name.removesuffix("-down"), node.get("uname", "")]
        for node in cib.findall("status/node_state")
        for pair in node.findall("transient_attributes//nvpair[@value='1']")
        if (name := pair.get("name", "")).startswith(CHECK_ID_PREFIX) and name.endswith("-down")
    ]
