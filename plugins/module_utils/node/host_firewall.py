# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the firewall of a node, and tests from another node whether it lets a packet in.

The test needs no program that listens. A packet that passes the firewall makes the kernel answer "port closed".
A firewall answers "prohibited", or nothing.
"""

from __future__ import annotations

import errno
import re
import socket
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor

from ..host import systemd
from ..host.files import read_text
from ..host.process import Run
from .state_types import HostFirewall, OutgoingRule, Probe

#: the firewalls that store rules of their own kind
MANAGERS = ("firewalld", "ufw")
#: file -> the word by which nftables would name its IP version
_UFW_RULES = {"before.rules": "ip", "user.rules": "ip", "before6.rules": "ip6", "user6.rules": "ip6"}
_UFW_OUTGOING = re.compile(r"(?m)^### tuple ### (?:allow|limit)\S* (\S+) (\S+) (\S+) .* out(?:_\S+)?(?: comment=\w*)?$")
_VRRP = re.compile(r"(-p|l4proto|protocol|nexthdr) (\{[^}]*)?\b(vrrp|112)\b")
_VRRP_GROUP = re.compile(r"224\.0\.0\.(18\b|0/)|ff02::12\b|pkttype multicast")
#: A kernel sends one such answer per second to each address.
_ATTEMPTS = 3
_ATTEMPT_SECONDS = 1.1
_PARALLEL_PROBES = 32
_PROHIBITED = (errno.EHOSTUNREACH, errno.EACCES)


def read_firewall(run: Run) -> HostFirewall:
    """Return the firewall that runs on this node, or that starts at its next boot."""
    unit = systemd.read_units(run, ["firewalld.service"], "ActiveState", "UnitFileState").get("firewalld.service", {})
    if unit.get("ActiveState") == "active" or unit.get("UnitFileState") == "enabled":
        return parse_rules("firewalld", run(["nft", "--terse", "list", "ruleset"])[1])
    if "ENABLED=yes" in read_text("/etc/ufw/ufw.conf").split() and not run(["sh", "-c", "command -v ufw"])[0]:
        texts = [re.sub(r"(?m)^-A", f"{word} -A", read_text(f"/etc/ufw/{name}")) for name, word in _UFW_RULES.items()]
        firewall = parse_rules("ufw", "".join(texts))
        if re.search(r'(?m)^DEFAULT_OUTPUT_POLICY="?(DROP|REJECT)', read_text("/etc/default/ufw")):
            firewall["outgoing_rules"] = parse_outgoing_rules("".join(texts))
        return firewall
    ruleset = run(["nft", "--terse", "list", "ruleset"])[1]
    return parse_rules("nftables", ruleset) if drops_by_default(ruleset) else parse_rules("", "")


def drops_by_default(ruleset: str) -> bool:
    """Return whether ``nft list ruleset`` shows an input chain that drops all that it does not accept."""
    chains = re.findall(r"(?s)hook input (.*?)\n\t}", ruleset)
    return any(re.search(r"policy drop|\n\s*(counter [a-z0-9 ]+ )?(drop|reject).*\Z", chain) for chain in chains)


def parse_rules(name: str, rules: str) -> HostFirewall:
    """Return what the rules of nftables or iptables name. Our own rules in other chains are left out."""
    rules = re.sub(r"(?s)table inet steadfast \{.*?\n\}|chain \w+_steadfast\w* \{.*?\n\t\}", "", rules)
    # ufw has the comment of a rule in the line above it, in hexadecimal.
    rules = re.sub(rf"comment={b'steadfast:'.hex()}.*\n.*|.*\"steadfast:.*", "", rules)
    lists = re.findall(r"(?m)^[^#\n]*tcp (?:-m \w+ )?(?:--)?dports? (\{[^}]*\}|[\d,:-]+)", rules)
    ranges = {(int(low), int(high or low)) for text in lists for low, high in re.findall(r"(\d+)(?:[:-](\d+))?", text)}
    vrrp_rules = [rule for rule in rules.splitlines() if _VRRP.search(rule) and not _VRRP_GROUP.search(rule)]
    return {
        "name": name,
        "tcp_ranges": [list(entry) for entry in sorted(ranges)],
        "vrrp_versions": [
            version
            for version, other in ((4, "ip6"), (6, "ip"))
            if any(other not in rule.split() for rule in vrrp_rules)
        ],
        "names_vrrp_group": bool(_VRRP_GROUP.search(rules)),
    }


def parse_outgoing_rules(rules: str) -> list[OutgoingRule]:
    """Return the rules in ufw's user.rules that let packets out. ufw describes each in a comment "tuple"."""
    matches = _UFW_OUTGOING.findall(rules)
    return [OutgoingRule(protocol=protocol, ports=ports, destination=network) for protocol, ports, network in matches]


def find_blocked(probes: Sequence[Probe]) -> list[Probe]:
    """Return each probe that is blocked at all of its addresses and ports."""
    targets = sorted({target for probe in probes for target in _list_targets(probe)})
    with ThreadPoolExecutor(_PARALLEL_PROBES) as pool:
        blocked: Mapping[tuple[str, str, int], bool] = dict(zip(targets, pool.map(_is_blocked, targets)))
    return [probe for probe in probes if all(blocked[target] for target in _list_targets(probe))]


def _list_targets(probe: Probe) -> list[tuple[str, str, int]]:
    return [(probe["protocol"], address, port) for address in probe["addresses"] for port in probe["ports"]]


def _is_blocked(target: tuple[str, str, int]) -> bool:
    protocol, address, port = target
    kind = socket.SOCK_STREAM if protocol == "tcp" else socket.SOCK_DGRAM
    for _attempt in range(_ATTEMPTS):
        try:
            with socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, kind) as sender:
                sender.settimeout(_ATTEMPT_SECONDS)
                sender.connect((address, port))
                if protocol != "tcp":
                    _send_and_wait(sender)
            return False
        except socket.timeout:
            continue
        except OSError as error:
            return error.errno in _PROHIBITED
    return True


def _send_and_wait(sender: socket.socket) -> None:
    """Send a packet that no daemon takes for its own. The answer of the other kernel raises OSError."""
    sender.send(bytes(8))
    sender.recv(1)
