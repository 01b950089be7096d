# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for the systems that move VIPs and start services."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Any

from ..host.service_config import NO_RESULT, TEST_COMMANDS
from ..pipeline.standby_config import is_inconclusive
from .rule import Evidence, FoundCluster, NotChecked, Outcome, Rule
from .types import Machine


def judge_config_tests(host: str, errors: Mapping[str, str], *, has_storage: bool) -> Iterator[Outcome]:
    """Judge the result of ``run_config_tests``. ``has_storage``: a file system moves, which may bring missing files."""
    for unit, error in errors.items():
        if is_inconclusive(error) if has_storage else re.search(f"assign requested address|{NO_RESULT}", error):
            yield NotChecked(f"what {unit} lacks on {host} may come with the takeover: {error}")
        elif error:
            yield Evidence(host, f"{unit} would not start: {error}", " ".join(TEST_COMMANDS[unit]))


def has_vip(machine: Machine, vip: str) -> bool:
    """Return whether clients can find an address at a machine. A real server has it on ``lo``, a dummy or a tunnel."""
    visible = [name for name in machine["interfaces"] if not re.match(r"lo$|dummy|tunl", name)]
    return any(entry["address"] == vip for name in visible for entry in machine["interfaces"][name])


def _list_vips(cluster: FoundCluster[Any]) -> list[str]:
    return sorted({vip.partition("/")[0] for member in cluster.members for vip in member.vips if "fe80:" not in vip})


def _check_holders(cluster: FoundCluster[Any]) -> Iterator[Outcome]:
    for vip in _list_vips(cluster):
        holders = [host for host in cluster.hosts if has_vip(cluster.machines[host], vip)]
        if len(holders) > 1:
            yield from (Evidence(host, f"it has {vip}, and is not the only one", "ip address") for host in holders)
        elif not holders and (
            cluster.has_silent_hosts or not all(cluster.peer_hosts.values()) or len(cluster.hosts) == 1
        ):
            yield NotChecked(f"{vip} is on none of the hosts that were read, and may be on another one")
        elif not holders:
            yield Evidence("", f"no member has {vip}", "ip address")


def _check_real_servers(cluster: FoundCluster[Any]) -> Iterator[Evidence]:
    vips = [vip for vip in _list_vips(cluster) if "." in vip]
    for host, machine in cluster.machines.items():
        hidden = [entry["address"] for entry in machine["interfaces"].get("lo", ()) if entry["address"] in vips]
        names = ("all", *(name for name in machine["interfaces"] if name != "lo"))
        if hidden and all(machine["sysctl"].get(f"net.ipv4.conf.{name}.arp_ignore", "0") == "0" for name in names):
            yield Evidence(
                host, f"it has {hidden[0]} on lo, and arp_ignore is 0", "sysctl net.ipv4.conf.all.arp_ignore"
            )


VIP_RULES: tuple[Rule[Any], ...] = (
    Rule(
        "vip-not-on-one-host",
        "high",
        "A VIP is on two hosts, or on none",
        "Some clients reach the wrong host, or none is served",
        "Read the logs. Check that the members hear each other, and have the same configuration",
        "github.com/acassen/keepalived/issues/2649",
        _check_holders,
        is_transient=True,
    ),
    Rule(
        "real-server-answers-arp",
        "high",
        "A real server answers ARP for the VIP",
        "Clients bypass the balancer",
        "Set net.ipv4.conf.all.arp_ignore=1 and arp_announce=2 there",
        "the kernel's ip-sysctl.rst",
        _check_real_servers,
    ),
)
