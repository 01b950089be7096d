# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Our lines in authorized_keys and ssh_known_hosts, by which the members trust each other."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass

from ..blocks import split_block
from ..types import Params


@dataclass(frozen=True)
class Identity:
    """The SSH identity of a member."""

    #: its name in the inventory
    member: str
    #: the names and addresses under which the others reach it
    names: Sequence[str]
    #: the addresses that it connects from
    sources: Sequence[str]
    #: the lines of root's public key and of the host key; '' if there is none yet
    key: str
    host_key: str


def merge_clusters(earlier: Mapping[str, list[str]], params: Params) -> dict[str, list[str]]:
    """Return system -> its members. A host can be in two clusters, and the play of one knows nothing of the other.

    Systems that had the same members count as one cluster, so a member that leaves it loses its trust at once.
    """
    clusters = dict(earlier)
    for system, members in params["clusters"].items():
        former = earlier.get(system, [])
        current = sorted({*members, *(former if params["is_limited"] else ())})
        alike = [other for other in earlier if earlier[other] == former and other not in params["clusters"]]
        clusters.update(dict.fromkeys([system, *alike], current))
    return {system: members for system, members in clusters.items() if system not in params["ignored_systems"]}


def build_authorized_keys(text: str, identities: Sequence[Identity], trusted: Collection[str]) -> list[str]:
    """Return our block of the file: each member's key, valid only from that member's addresses.

    A ``trusted`` member without an identity in this run keeps its line in ``text``. All other lines go.
    """
    rows = {
        identity.member: f'from="{",".join(identity.sources)}" {_strip_comment(identity.key)} {identity.member}'
        for identity in identities
    }
    return _merge_block(text, rows, trusted)


def build_known_hosts(text: str, identities: Sequence[Identity], trusted: Collection[str]) -> list[str]:
    """Return our block of the file: each member's host key, under all its names. See ``build_authorized_keys``."""
    rows = {}
    for identity in identities:
        names = ",".join(dict.fromkeys(identity.names))
        rows[identity.member] = f"{names} {_strip_comment(identity.host_key)} {identity.member}"
    return _merge_block(text, rows, trusted)


def parse_block(text: str) -> dict[str, str]:
    """Return member -> its line in our block. The last word of a line names the member."""
    return {line.split()[-1]: line for line in split_block(text)[1] if line.split()}


def _strip_comment(key: str) -> str:
    """Return type and key. Raises ValueError if this is not a public key."""
    words = key.split()
    if len(words) < 2 or not words[0].startswith(("ssh-", "ecdsa-", "sk-")):
        raise ValueError(f"no public key: {key!r}")
    return " ".join(words[:2])


def _merge_block(text: str, rows: Mapping[str, str], trusted: Collection[str]) -> list[str]:
    merged = {**parse_block(text), **rows}
    return [merged[name] for name in sorted(merged) if name in trusted]
