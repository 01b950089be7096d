# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Chooses the numeric id of new accounts. A shared snapshot directory needs the same one on all nodes. Pure."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from typing import Optional, TypedDict

#: Debian's packages count up from 100, and useradd and systemd count down from 999.
_SYSTEM_UIDS = range(700, 300, -1)


class Accounts(TypedDict):
    """What decides the numeric id of a node's account."""

    #: None while the account does not exist
    uid: Optional[int]
    #: only without it: the ids that are taken, and the owners of the snapshot directories
    used_uids: list[int]
    repository_uids: list[int]


def choose_uids(accounts: Mapping[str, Accounts]) -> dict[str, Optional[int]]:
    """Return host -> the id that its account has or gets. None if the id of the others is taken there."""
    present = Counter(entry["uid"] for entry in accounts.values() if entry["uid"] is not None)
    used = {uid for entry in accounts.values() for uid in entry["used_uids"]}
    owners = [uid for entry in accounts.values() for uid in entry["repository_uids"] if uid]
    if present:
        candidates = [*(uid for uid in owners if uid in present), present.most_common(1)[0][0]]
    else:
        # New machines may have to read the snapshots of a lost cluster.
        candidates = [uid for uid in (*owners, *_SYSTEM_UIDS) if uid not in used]
    common = next(iter(candidates), None)
    uids = {}
    for host, entry in accounts.items():
        uids[host] = entry["uid"]
        if entry["uid"] is None and common not in entry["used_uids"]:
            uids[host] = common
    return uids
