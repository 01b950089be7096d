# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides what it takes to bring a running corosync to another corosync.conf.

Decided from what corosync says it runs with, its map of keys, and not from what a task has just written: a change that
was interrupted between file and reload is found by the next run.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence

from .corosync_syntax import keys_of, nodes_in

#: what all members of one membership have to share, or what corosync reads only at its start: all restart at once
_TOGETHER = (
    # corosync refuses to reload another address; pacemaker takes another name for a lost node
    re.compile(r"node\.\d+\.(name|address\d)$"),
    re.compile(
        r"totem\.(version|cluster_name|transport|link_mode|ip_version|crypto_.*|secauth|netmtu|keyfile|threads)$"
    ),
    re.compile(r"totem\.interface\.\d+\.(knet_transport|mcastport)$"),
    re.compile(
        r"quorum\.(provider|wait_for_all|auto_tie_breaker|auto_tie_breaker_node|last_man_standing|last_man_standing_window|"
        r"expected_votes_tracking|allow_downscale)$"
    ),
)
#: what corosync keeps in its map beside the file
_OWN = re.compile(
    r"quorum\.cancel_wait_for_all$|"
    r"totem\.(interface\.\d+\.(bindnetaddr|bindnetport|mcastaddr)|config_|nodeid|keyfile|key$)"
)
#: what corosync does while its map does not say so
_DEFAULTS = {"totem.link_mode": "passive"}
_LINE = re.compile(r"^(?P<key>\S+) \((?P<kind>[a-z0-9]+)\) = (?P<value>.*)$")


def running_keys(said: str) -> dict[str, str]:
    """Return the map of keys that ``corosync-cmapctl`` has printed, as far as a corosync.conf can have them."""
    found = {}
    for line in said.splitlines():
        match = _LINE.match(line)
        if match and match["key"].split(".")[0] in ("totem", "nodelist", "quorum", "logging"):
            found[match["key"]] = match["value"]
    return found


def plan(conf: str, running: Mapping[str, str], wanted: str, is_key_right: bool) -> tuple[str, list[str]]:
    """Return what a node needs (none, write, reload, together or start), and why. ``running``: its map of keys."""
    if not running:
        return "start", ["corosync does not run"]
    changed = {
        **({} if is_key_right else {"totem.keyfile": "the key changes"}),
        **differences(running, keys_of(wanted)),
    }
    if changed:
        return "together" if any(map(together, changed)) else "reload", [
            changed[key] for key in sorted(changed, key=together, reverse=True)
        ]
    return ("none", []) if conf == wanted else ("write", ["only its text differs"])


def together(key: str) -> bool:
    """Return whether a key can't be changed while members with the old value run."""
    return any(pattern.match(key) for pattern in _TOGETHER)


def differences(running: Mapping[str, str], wanted: Mapping[str, str]) -> dict[str, str]:
    """Return key -> sentence for all that the running corosync has otherwise."""
    found = _of_nodes(running, wanted)
    running, wanted = ({key: one[key] for key in one if not key.startswith("nodelist.")} for one in (running, wanted))
    for key, value in sorted(wanted.items()):
        if running.get(key, _DEFAULTS.get(key)) != value:
            found[key] = f"{key} is {running.get(key, 'not set')}, to be {value}"
    for key in sorted(running.keys() - wanted.keys()):
        if not _OWN.match(key) and running[key] != _DEFAULTS.get(key):
            found[key] = f"{key} is {running[key]}, to be not set"
    return found


def _of_nodes(running: Mapping[str, str], wanted: Mapping[str, str]) -> dict[str, str]:
    """Nodes are compared by their numbers. Their order in the file means nothing."""
    before, after = nodes_in(running), nodes_in(wanted)
    found = {f"node.{number}": f"{node.name} leaves" for number, node in before.items() if number not in after}
    used = {address for node in before.values() for address in node.addresses.values()}
    for number, node in after.items():
        was = before.get(number)
        if was is None:
            found[f"node.{number}"] = f"{node.name} joins"
            was = node._replace(addresses={link: one for link, one in node.addresses.items() if one not in used})
        for name, old, new in (("name", was.name, node.name), ("votes", was.votes, node.votes)):
            if old != new:
                found[f"node.{number}.{name}"] = f"{name} of node {number} is {old}, to be {new}"
        for link in sorted({*was.addresses, *node.addresses}):
            old, new = was.addresses.get(link, ""), node.addresses.get(link, "")
            if old != new:
                kind = "address" if (old and new) or new in used else "link"
                found[f"node.{number}.{kind}{link}"] = (
                    f"link {link} of {node.name} is {old or 'not set'}, to be {new or 'removed'}"
                )
    return found


def of_ours(text: str) -> dict[str, str]:
    """Return the variables that the role has written into a file of the environment."""
    match = re.search(r"^# BEGIN steadfast\.ha\.pacemaker$(.*?)^# END steadfast\.ha\.pacemaker$", text, re.M | re.S)
    return dict(re.findall(r"^(\w+)=(.*)", match[1], re.MULTILINE)) if match else {}


def restart_reasons(
    environment: Sequence[str], program: str, wanted: Mapping[str, object], former: Sequence[str] = ()
) -> list[str]:
    """Return why a running pacemakerd has to be started anew.

    environment: its own, as ``NAME=value``; program: where its link in /proc leads; wanted: what it should have;
    former: names of what the role has given it so far.
    """
    present = dict(pair.split("=", 1) for pair in environment if "=" in pair)
    reasons = [
        f"{name} is {present.get(name, 'not set')}, to be {value}"
        for name, value in sorted(wanted.items())
        if present.get(name) != str(value)
    ]
    reasons += [
        f"{name} is {present[name]}, to be not set"
        for name in sorted(set(former))
        if name in present and name not in wanted
    ]
    # an upgrade that was interrupted before the restart
    return [*reasons, "the program on disk is another one"] if program.endswith(" (deleted)") else reasons
