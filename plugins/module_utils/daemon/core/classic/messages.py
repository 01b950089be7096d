# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The messages of the classic resource protocol: names and order of fields as the C daemon sends them.

Each function returns (name, value) pairs for ``context.send``; the endpoint adds the control fields.
Source: Linux-HA heartbeat 3.0.6, message catalogue, as measured.
"""

from __future__ import annotations

import enum


class Holding(enum.Flag):
    """A set of the two classes of groups that the protocol knows, from one node's point of view.

    *local*: groups whose haresources line begins with that node's name; *foreign*: all others. Held or not is a
    statement about the class, also where it has no groups at all."""

    NONE = 0
    LOCAL = 1
    FOREIGN = 2
    ALL = 3

    def to_wire(self) -> str:
        """Return the name that the protocol uses."""
        return _WORDS[self]

    def to_peer_view(self) -> Holding:
        """Return the same classes as the peer sees them: local and foreign are swapped."""
        swapped = Holding.NONE
        if self & Holding.LOCAL:
            swapped |= Holding.FOREIGN
        if self & Holding.FOREIGN:
            swapped |= Holding.LOCAL
        return swapped


_WORDS = {
    Holding.NONE: "none",
    Holding.LOCAL: "local",
    Holding.FOREIGN: "foreign",
    Holding.ALL: "all",
}
_HOLDINGS = {word: holding for holding, word in _WORDS.items()}


def parse_holding(word: str) -> Holding | None:
    """Parse all, local, foreign or none. Return None for any other text."""
    return _HOLDINGS.get(word)


Pairs = tuple[tuple[str, str], ...]

STARTING: Pairs = (("t", "starting"),)
SHUTDONE: Pairs = (("t", "shutdone"), ("st", "dead"))
#: sent when all groups of a dead or departed node are up; says nothing about stability
MACH_DOWN: Pairs = (("t", "resource"), ("rsc_hold", "foreign"), ("info", "mach_down"))

#: ``info`` of a report that follows the acquisition of the own groups
OWN_TAKEN = "req_our_resources()"


def build_resource(classes: Holding, *, stable: bool, info: str = "") -> Pairs:
    """Build the report of the classes that we hold, and whether that may still change."""
    pairs: Pairs = (
        ("t", "resource"),
        ("rsc_hold", classes.to_wire()),
        ("rtype", "full"),
        ("isstable", "1" if stable else "0"),
    )
    return (*pairs, ("info", info)) if info else pairs


def build_ask_resources(classes: Holding, info: str) -> Pairs:
    """Build a hand-over message. ``info``: ``me`` offers, ``other`` accepts, ``done`` ends the sender's part."""
    return (("t", "ask_resources"), ("rsc_hold", classes.to_wire()), ("info", info))


def build_reqnodes(dest: str) -> Pairs:
    """Build the request for the node list. The receiver answers with ``repnodes``."""
    return (("t", "reqnodes"), ("dest", dest))


def build_hb_takeover(classes: Holding) -> Pairs:
    """Build the request that the peer hands these classes over."""
    return (("t", "hb_takeover"), ("rsc_hold", classes.to_wire()))


def build_stonith(node: str, *, needed: bool) -> Pairs:
    """Build the report about a dead node: no fence device is configured, or none was needed."""
    return (("t", "stonith"), ("node", node), ("result", "n_stnth" if needed else "unneeded"))


def build_ip_request(key: str) -> Pairs:
    """Build the request that the peer releases a group (auto_failback legacy)."""
    return (("t", "ip-request"), ("ipaddr", key))


def build_ip_request_resp(dest: str, key: str, *, owned: bool) -> Pairs:
    """Build the answer to ``ip-request``. ``owned``: this node held the group and has released it."""
    answer = "yes" if owned else "no"
    return (("t", "ip-request-resp"), ("dest", dest), ("ipaddr", key), ("weown", answer), ("ok", "OK"))


def build_client_status(state: str, node: str, info: str) -> Pairs:
    """Build the notice that the ipfail client has joined or left."""
    return (
        ("t", "hbapi-clstat"),
        ("st", state),
        ("from_id", "ipfail"),
        ("to_id", "ipfail"),
        ("src", node),
        ("info", info),
        ("client_gen", "0"),
    )


def build_client_answer(dest: str, client: str, requester: str, *, online: bool) -> Pairs:
    """Build the answer to the question whether a client runs on this node."""
    state = "online" if online else "offline"
    return (
        ("t", "respond-cstatus"),
        ("dest", dest),
        ("result", "OK"),
        ("cn", client),
        ("to_id", requester),
        ("cs", state),
    )


def build_num_ping_nodes(node: str, dest: str, count: int) -> Pairs:
    """Build the ipfail message with the number of ping nodes that we reach."""
    routing = (("dest", dest), ("from_id", "ipfail"), ("to_id", "ipfail"), ("client_gen", "0"))
    return (("t", "num_ping_nodes"), ("src", node), ("num_ping", str(count)), *routing)


def build_you_are_dead(dest: str) -> Pairs:
    """Build the ipfail message for a peer that reaches fewer ping nodes than we do."""
    return (("t", "you_are_dead"), ("dest", dest), ("from_id", "ipfail"), ("to_id", "ipfail"), ("client_gen", "0"))


def build_abort_giveup(node: str, dest: str) -> Pairs:
    """Build the ipfail message for a peer that reaches as many ping nodes as we do."""
    routing = (("dest", dest), ("from_id", "ipfail"), ("to_id", "ipfail"), ("client_gen", "0"))
    return (("t", "abort_giveup"), ("src", node), *routing)
