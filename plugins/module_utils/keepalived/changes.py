# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares two configurations of one node: what differs, does a reload carry it out, and do others understand it?"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from .header import header_of
from .syntax import parse, value_of

#: what both sides have to agree on to hear each other, and no reload changes
_TALK = ("virtual_router_id", "version", "native_ipv6")
#: changes of an instance that keepalived does not carry over a reload
_BODY = ("interface", "use_vmac", "use_ipvlan", "vrf", *_TALK)
#: global words that are read only once, at the start (keepalived.conf(5))
_STARTUP = ("net_namespace", "net_namespace_ipvs", "instance", "use_pid_dir", "nftables", "vrrp_notify_fifo")
#: what keepalived takes when the word is not there
_DEFAULTS = {"version": "2", "advert_int": "1"}


def _value(body: Sequence[Any], word: str) -> Any:
    found = value_of(body, word)
    return _DEFAULTS.get(word) if found is None else found


def _blocks(text: str) -> dict[str, Any]:
    """Header -> content of the outermost blocks."""
    return {item[0].replace('"', ""): item[1] for item in parse(text) if not isinstance(item, str)}


def _instances(text: str) -> dict[str, Any]:
    """Name -> content. An instance without a version of its own gets that of global_defs."""
    blocks = _blocks(text)
    version = value_of(blocks.get("global_defs") or [], "vrrp_version")
    return {
        header.split(None, 1)[1]: [*body, f"version {version}"] if version and not value_of(body, "version") else body
        for header, body in blocks.items()
        if header.startswith("vrrp_instance ")
    }


def _pairs(old: str, new: str) -> list[tuple[str, Any, Any]]:
    """(old name, old content, new content) of each instance that stays. A renamed one is known by its addresses."""
    before, after = _instances(old), _instances(new)
    return [
        (name, now, then)
        for name, now in before.items()
        for other, then in after.items()
        if other == name or (name not in after and other not in before and _addresses(now) & _addresses(then))
    ]


def _addresses(body: Sequence[Any]) -> set[str]:
    """The addresses in the adverts of an instance."""
    lines = value_of(body, "virtual_ipaddress")
    return {str(line).split()[0].split("/")[0] for line in (lines if isinstance(lines, list) else ())}


def _compared(old: str, new: str, words: Sequence[str]) -> list[str]:
    """One sentence per instance that is in both and differs in one of these words."""
    found = []
    for name, now, then in _pairs(old, new):
        changed = [word for word in words if _value(now, word) != _value(then, word)]
        if changed:
            found.append(f"{name} changes {', '.join(changed)}")
    return found


def differences(old: str, new: str) -> list[str]:
    """Return what differs, a few words per block."""
    before, after = _blocks(old), _blocks(new)
    found = [f"new {header}" for header in after if header not in before]
    found += [f"no {header} any more" for header in before if header not in after]
    for header in before:
        if header in after and before[header] != after[header]:
            words = dict.fromkeys(_first(item) for item in (*before[header], *after[header]))
            changed = [word for word in words if _all(before[header], word) != _all(after[header], word)]
            found.append(f"{header.split()[-1]} changes {', '.join(changed or ['the order of its lines'])}")
    return found


def _first(item: Any) -> str:
    return str(item if isinstance(item, str) else item[0]).partition(" ")[0]


def _all(body: Sequence[Any], word: str) -> list[Any]:
    return [item for item in body if _first(item) == word]


def unreloadable(old: str, new: str) -> list[str]:
    """Return what the change from one configuration to another needs a restart for, one sentence each.

    keepalived loses addresses when a reload removes an instance or changes what it is bound to.
    """
    once = (_blocks(old).get("global_defs") or [], _blocks(new).get("global_defs") or [])
    found = [
        f"{word} is read only at the start" for word in _STARTUP if value_of(once[0], word) != value_of(once[1], word)
    ]
    stays = [pair[0] for pair in _pairs(old, new)]
    gone = [name for name in _instances(old) if name not in _instances(new)]
    found += [f"{name} is {'renamed' if name in stays else 'removed'}" for name in gone]
    return found + _compared(old, new, _BODY)


def in_step(old: str, new: str) -> list[str]:
    """Return what all nodes have to load at once, one sentence each; empty when they may take turns.

    A node drops adverts that do not fit its own configuration in these, and would take the addresses beside the master.
    """
    found = []
    for name, before, after in _pairs(old, new):
        now, then = _advertised(before), _advertised(after)
        changed = [word for word in now if now[word] != then[word]]
        if changed:
            found.append(f"{name} changes {', '.join(changed)}")
    return found


def _advertised(body: Sequence[Any]) -> dict[str, Any]:
    """What a receiver compares with its own: addresses without options, the password, and version 2's interval."""
    return {
        "virtual_ipaddress": _addresses(body),
        "authentication": value_of(body, "authentication"),
        "advert_int": _value(body, "advert_int") if _value(body, "version") != "3" else None,
    }


def hazards(old: str, new: str) -> list[str]:
    """Return why a node with the old and one with the new configuration would not hear each other; none is good."""
    found = _compared(old, new, _TALK)
    found += [
        f"{name} changes between unicast and multicast"
        for name, now, then in _pairs(old, new)
        if (value_of(now, "unicast_peer") is None) != (value_of(then, "unicast_peer") is None)
    ]
    if not header_of(old).shared and any(line.strip().startswith("include") for line in old.splitlines()):
        found.append("the running configuration includes other files, which the role cannot compare")
    return found
