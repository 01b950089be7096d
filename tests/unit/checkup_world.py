# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds machines and clusters for the tests of the check-up's rules."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Any

from module_utils.checkup.rule import Evidence, FoundCluster, Rule
from module_utils.checkup.types import Machine, Member


def build_machine(host: str, number: int) -> Machine:
    """Return a sound machine with the address 192.0.2.(10 + number) on eth0."""
    return {
        "hostname": host,
        "physical_id": host,
        "machine_id": host,
        "hypervisor": "",
        "interfaces": {
            "eth0": [{"address": f"192.0.2.{10 + number}", "prefix": 24, "scope": "global", "label": "eth0"}]
        },
        "mtus": {"eth0": 1500},
        "addresses": {},
        "sysctl": {"vm.overcommit_memory": "1", "net.ipv4.conf.all.promote_secondaries": "1"},
        "update_time": "",
        "clock": [0.1, -0.1],
        "starts_at_boot": {},
        "changed_files": {},
        "certificates": {},
        "closed_ports": {},
        "unknown_ports": [],
        "exposures": {},
    }


def build_cluster(system: str, members: Sequence[Member[Any]], others: Sequence[Member[Any]] = ()) -> FoundCluster[Any]:
    """Return a cluster. Its hosts have the addresses 192.0.2.11, 192.0.2.12 and so on, in their order."""
    hosts = list(dict.fromkeys(member.host for member in [*members, *others]))
    machines = {host: build_machine(host, number) for number, host in enumerate(hosts, 1)}
    known = {name: host for host in hosts for name in (host, machines[host]["interfaces"]["eth0"][0]["address"])}
    peer_hosts = {peer: known.get(peer, "") for member in members for peer in member.peers}
    return FoundCluster(system, f"{system}-{hosts[0]}", members, machines, peer_hosts, [*members, *others])


def list_firing(rules: Iterable[Rule[Any]], cluster: FoundCluster[Any]) -> list[str]:
    """Return the names of the rules that find something."""
    return [rule.name for rule in rules if any(isinstance(outcome, Evidence) for outcome in rule.check(cluster))]
