# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Files by which members trust each other's SSH: who may log in as root, and who a host proves to be."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from .chore import split


def clusters(earlier: Mapping[str, list[str]], request: Mapping[str, Any]) -> dict[str, list[str]]:
    """Return system -> its members. A host can be in two clusters, and the play of one knows nothing of the other.

    Systems that had the same members count as one cluster: a member that leaves it loses its trust at once.
    """
    ours = [earlier.get(system, []) for system in request["systems"]]
    now = sorted(set(request["members"]).union(*ours if request["is_limited"] else ()))
    found = {**earlier, **dict.fromkeys(request["systems"], now)}
    found.update({system: now for system, members in earlier.items() if members in ours})
    return {system: members for system, members in found.items() if system not in request["ignored_systems"]}


def authorized_keys(text: str, told: Sequence[Mapping[str, Any]], members: Collection[str]) -> list[str]:
    """Return our block of the file: each member's key, valid only from that member's addresses.

    told: members that told ``member`` (inventory name), ``sources`` (addresses), ``key`` (a public key's line). Of
    members that did not tell, the block keeps the line that it has; who is no member any more goes.
    """
    rows = {
        str(one["member"]): f'from="{",".join(map(str, one["sources"]))}" {_bare(one["key"])} {one["member"]}'
        for one in told
    }
    return _block(text, rows, members)


def known_hosts(text: str, told: Sequence[Mapping[str, Any]], members: Collection[str]) -> list[str]:
    """Return our block of the file: each member's host key, under all of its names and addresses.

    told: members that told ``member``, ``names``, ``host_key``; the rest as in authorized_keys.
    """
    rows = {}
    for one in told:
        names = ",".join(dict.fromkeys(map(str, one["names"])))
        rows[str(one["member"])] = f"{names} {_bare(one['host_key'])} {one['member']}"
    return _block(text, rows, members)


def _bare(key: str) -> str:
    """Type and key, without the comment. Raises ValueError when it is no public key."""
    words = key.split()
    if len(words) < 2 or not words[0].startswith(("ssh-", "ecdsa-", "sk-")):
        raise ValueError(f"no public key: {key!r}")
    return " ".join(words[:2])


def present(text: str) -> dict[str, str]:
    """Return member -> its line in our block. The last word of a line names the member."""
    return {line.split()[-1]: line for line in split(text)[1] if line.split()}


def _block(text: str, rows: Mapping[str, str], members: Collection[str]) -> list[str]:
    known = {**present(text), **rows}
    return [known[name] for name in sorted(known) if name in members]
