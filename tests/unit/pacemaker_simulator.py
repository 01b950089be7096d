# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Machines with corosync and pacemaker as plain data. They carry out real plans, and assert the daemons' rules."""

from __future__ import annotations

import copy
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

import yaml
from module_utils.common.cluster import Cluster, Plan
from module_utils.pacemaker import draft, health, plan, request, status
from module_utils.pacemaker.corosync_syntax import keys_of, nodes_in
from module_utils.pacemaker.tools import KEY

_TEXT = (Path(__file__).resolve().parents[2] / "roles/pacemaker/defaults/main.yml").read_text()
DEFAULTS = {name.removeprefix("pacemaker_"): value for name, value in yaml.safe_load(_TEXT).items()}
TRIAL = {
    name: []
    for name in "missing upgrades environment restart certificate pcs objections changes moves undeclared".split()
}


@dataclass
class Machine:
    """``loaded`` is empty while the daemons are stopped."""

    name: str
    addresses: list[str]
    conf: str = ""
    key: str = ""
    loaded: dict[str, str] = field(default_factory=dict)
    number: int = 0
    #: addresses that corosync does not use
    others: list[str] = field(default_factory=list)
    cib: dict[str, Any] = field(default_factory=dict)


class World:
    """A running cluster that the role has built."""

    def __init__(self, count: int = 3, prefix: str = "db", net: int = 0, **variables: Any) -> None:
        self.machines = [Machine(f"{prefix}{n}", [f"10.{net}.0.{n}", f"10.{net}.1.{n}"]) for n in range(1, count + 1)]
        self.variables = {"cluster_name": "lab", "absent_members": [], **variables}
        self.run()
        for one in self.machines:
            one.cib.update(resources=[f"web{net}"], version=[0, 10])

    def peers(self, one: Machine) -> list[Machine]:
        """The machines that one is in a membership with."""
        return [other for other in self.machines if one.loaded and (other.loaded, other.key) == (one.loaded, one.key)]

    def state(self, one: Machine) -> dict[str, Any]:
        """What pacemaker_info reads."""
        nodes, online = nodes_in(one.loaded), [peer.number for peer in self.peers(one)]
        is_quorate = len(online) * 2 + ("quorum.two_node" in one.loaded) > len(nodes)
        flags = dict.fromkeys(("standby", "maintenance", "pending", "unclean"), False)
        unit = {"pid": int(bool(one.loaded)), "is_enabled": True}
        corosync = {
            "conf": one.conf,
            "loaded": dict(one.loaded),
            "id": one.number if one.loaded else 0,
            "quorate": is_quorate,
        }
        return {
            **copy.deepcopy(status.NOT_RUNNING),
            "running": bool(one.loaded),
            "quorate": is_quorate,
            "dc": nodes[min(online)].name if online else "",
            "maintenance_mode": one.cib.get("is_held", False),
            "nodes": {node.name: {**flags, "online": number in online} for number, node in nodes.items()},
            "cib": copy.deepcopy(one.cib),
            "corosync": {**corosync, "links_down": [], "device": "", "is_key_loaded": True},
            "units": {"corosync": unit, "pacemaker": unit, "pcsd": unit, "corosync-qdevice": {"pid": 0}},
            "interfaces": {"eth0": [{"address": address} for address in one.addresses + one.others]},
            "host_name": "machine",
        }

    def drafted(self, seen: dict[str, Any] | None = None) -> Cluster:
        """All that the plan gets. ``seen``: path with '/' -> what all states have there instead."""
        members = self.variables.get("members") or [one.name for one in self.machines]
        requests, states = {}, {}
        for one in self.machines:
            if one.name in members and one.name not in self.variables["absent_members"]:
                own = {"host": one.name, "node_name": one.name, "addresses": one.addresses, "found": {KEY: one.key}}
                requests[one.name] = request.request({**DEFAULTS, "members": members, **own, **self.variables})
                state = states[one.name] = self.state(one)
                for path, value in (seen or {}).items():
                    *way, last = path.split("/")
                    place = state
                    for name in way:
                        place = place[name]
                    place[last] = value
                state.update(health.judged(state, absent=self.variables["absent_members"]))
        known = Cluster(members, requests, states, dict.fromkeys(states, TRIAL), self.variables.get("inventory", {}))
        return replace(known, drafts=draft.draft(known))

    def plan(self, seen: dict[str, Any] | None = None) -> Plan:
        """The plan of a run."""
        return plan.plan(self.drafted(seen))

    def run(self, steps: int | None = None) -> Plan:
        """Carry out a run, or only its first steps."""
        cluster = self.drafted()
        planned = plan.plan(cluster)
        for step, host in [(step, host) for step, hosts in planned.details["hosts"].items() for host in hosts][:steps]:
            self._do(step, next(one for one in self.machines if one.name == host), cluster.drafts[host])
        return planned

    def _do(self, step: str, one: Machine, drafted: Any) -> None:
        if step == "stop":
            assert one.cib["is_held"], "its resources would stop"
        if step in ("stop", "reset"):
            one.loaded = {}
        if step == "reset" and drafted["reset"]:
            one.conf, one.key, one.cib = "", "", {}
        if step == "write":
            assert not one.loaded or one.key == drafted["authkey"]
            one.conf, one.key = drafted["content"], drafted["authkey"]
            for number, node in nodes_in(keys_of(one.conf)).items():
                if not one.loaded and str(number) in one.cib.get("nodes", ()):
                    one.cib["nodes"][str(number)] = node.name
        for peer in self.peers(one) if step in ("hold", "release") else ():
            peer.cib.update(is_held=step == "hold", version=[0, peer.cib["version"][1] + 1])
        for peer in self.peers(one) if step == "reload" else ():
            self._reload(peer)
        if step == "start":
            self.start(one)

    def _reload(self, one: Machine) -> None:
        before, after = nodes_in(one.loaded), nodes_in(keys_of(one.conf))
        assert one.number in after, "the node would be fenced"
        for number in before.keys() & after.keys():
            assert before[number].name == after[number].name, "the node would be fenced"
            pairs = zip(before[number].addresses.values(), after[number].addresses.values())
            assert all(old == new for old, new in pairs), "CS_ERR_INVALID_PARAM"
        assert one.loaded["totem.cluster_name"] == keys_of(one.conf)["totem.cluster_name"]
        one.loaded = keys_of(one.conf)

    def start(self, one: Machine) -> None:
        """Start the daemons. The CIB with the highest version wins."""
        one.loaded = keys_of(one.conf)
        nodes = nodes_in(one.loaded)
        (one.number,) = [number for number, node in nodes.items() if node.addresses[0] == one.addresses[0]]
        one.cib = one.cib or {
            "version": [0, 0],
            "resources": [],
            "checksum": "",
            "moves": {},
            "has_probes": True,
            "is_held": False,
        }
        newest = max((peer.cib for peer in self.peers(one)), key=lambda cib: cib["version"])
        for peer in self.peers(one):
            names = {str(number): node.name for number, node in nodes.items()}
            peer.cib = {**newest, "nodes": names, "cluster_name": one.loaded["totem.cluster_name"]}
