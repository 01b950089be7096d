# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""More of what our own nodes tell each other in a ``status``: whatever keeps nodes with different files, or different
sights of the cluster, from holding the same address. Nodes of version 0.1 do not tell it, and ignore it.

* ``sd=DIGEST``: of the outline of this node's configuration (:mod:`.outline`);
* ``sm=...``: the outline itself, while a peer needs it, and now and then for those that this node does not hear;
* ``sk=DIGEST,...``: the outlines of peers that this node has taken in;
* ``su=1``: this node was cut off lately, or its interface comes and goes;
* ``sn=GROUP:MS,...``: for how long it had held a group when it noticed that another node holds it, too;
* ``sw=GROUP:NODE,...``: NODE holds the group, for those who do not hear it themselves;
* ``sq=N``: this node has services, and has counted N pauses and resumptions of their monitoring;
* ``sr=SERVICE:LETTER,...``: the state of each service that is not stopped here (:mod:`.services`).

Numbers are hexadecimal, GROUP as in :mod:`.gossip`. Decoding is total.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, field

from ..protocol.events import ServiceState
from ..protocol.message import Message
from .dialect import Pairs


@dataclass(frozen=True)
class More:
    """``digest`` is empty for a node of version 0.1."""

    digest: str = ""
    outline: str = field(default="", compare=False)  # told again, it is no news
    known: frozenset[str] = frozenset()
    unsteady: bool = False
    tenures: Mapping[str, int] = field(default_factory=dict)
    witnessed: Mapping[str, str] = field(default_factory=dict)
    pause_count: int | None = None  # None: it does not tell about services
    services: Mapping[str, ServiceState] = field(default_factory=dict)


NOTHING_MORE = More()


def pairs(more: More) -> Pairs:
    """The fields whose change is news, in wire order; what says nothing is left out."""
    told = (
        ("sd", more.digest),
        ("sk", ",".join(sorted(more.known))),
        ("su", "1" if more.unsteady else ""),
        ("sn", ",".join(f"{gid}:{tenure:x}" for gid, tenure in more.tenures.items())),
        ("sw", ",".join(f"{gid}:{node}" for gid, node in more.witnessed.items())),
        ("sq", "" if more.pause_count is None else f"{more.pause_count:x}"),
        ("sr", ",".join(f"{service}:{state.value}" for service, state in more.services.items())),
    )
    return tuple((name, value) for name, value in told if value)


def decode(message: Message) -> More:
    """What a status tells of this."""
    digest = message.get("sd")
    if not _DIGEST.fullmatch(digest):
        return NOTHING_MORE
    return More(
        digest=digest,
        outline=message.get("sm"),
        known=frozenset(item for item in message.get("sk").split(",") if _DIGEST.fullmatch(item)),
        unsteady=message.get("su") == "1",
        tenures={found[1]: int(found[2], 16) for found in _TENURE.finditer(message.get("sn"))},
        witnessed={found[1]: found[2] for found in _WITNESS.finditer(message.get("sw"))},
        pause_count=int(message.get("sq"), 16) if _COUNT.fullmatch(message.get("sq")) else None,
        services={match[1]: ServiceState(match[2]) for match in _SERVICE.finditer(message.get("sr"))},
    )


_DIGEST = re.compile(r"[0-9a-f]{16}")
_TENURE = re.compile(r"(?<![^,])([0-9a-f]{8,64}):([0-9a-f]{1,16})(?![^,])")
_WITNESS = re.compile(r"(?<![^,])([0-9a-f]{8,64}):([^,:]+)(?![^,])")
_COUNT = re.compile(r"[0-9a-f]{1,15}")
_SERVICE = re.compile(r"(?<![^,])([0-9a-f]{8}):([" + "".join(state.value for state in ServiceState) + r"])(?![^,])")
