# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rule for the host of the quorum device, which is no member of the cluster."""

from __future__ import annotations

from collections.abc import Iterator

from ....catalogue.exposure import QNETD
from ....catalogue.facts import Machine
from ....catalogue.rule import FoundCluster, NotChecked, Outcome
from ....catalogue.rules.exposures import build_rule, check_port
from .read import Details


def _check_qnetd(cluster: FoundCluster[Details]) -> Iterator[Outcome]:
    keys = cluster.members[0].details["state"]["corosync"]["file"]["keys"]
    name = keys.get("quorum.device.net.host")
    if not name:
        return
    hosts = [host for host, machine in cluster.machines.items() if name in (host, *_list_names(machine))]
    if not hosts:
        yield NotChecked(f"no host of this run has the name or address of qnetd, {name}")
    for host in hosts:
        yield from check_port(cluster, host, QNETD, f"tcp/{keys.get('quorum.device.net.port', '5403')}")


def _list_names(machine: Machine) -> list[str]:
    return [machine["hostname"], *(entry["address"] for entries in machine["interfaces"].values() for entry in entries)]


QNETD_RULE = build_rule(QNETD, _check_qnetd)
