# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A cluster of plain data that answers the state machine of a drill."""

from __future__ import annotations

import pickle
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from module_utils.drill.engine.machine import begin_series, build_request, handle_reply
from module_utils.drill.engine.state import Machine, Phase
from module_utils.drill.engine.types import Assessment, Commands, Reply, Request, Settings
from module_utils.drill.fault.kinds import KINDS
from module_utils.drill.profile import NO_OUTAGE, Bound, ClientFile, Effect, Profile

NODES = ["n1", "n2", "n3"]
VIP = "192.0.2.10"
SILENCE = Bound(5200, "heartbeat_deadtime is 5 s")
PROFILE = Profile(
    summary="n1 has it.",
    holder="n1",
    standbys=["n2"],
    units=dict.fromkeys(NODES, "ha.service"),
    probes=[
        {"name": "ping", "kind": "icmp", "target": VIP},
        {"name": "keys", "kind": "redis", "target": VIP, "port": 7000, "password_file": "password_file"},
    ],
    optional_probes=["ping"],
    limits={"keys": {"lost_protected_writes": 0}},
    files={"password_file": ClientFile("n2", "/etc/password")},
    bounds={"n1": {**dict.fromkeys(Effect, NO_OUTAGE), Effect.SILENCE: SILENCE}},
    vips=[VIP],
    bystanders=["n3"],
)
POWER = dict.fromkeys(NODES, Commands(power_off=["off"], power_on=["on"]))
CLOCK = {"offset_ns": 0, "uncertainty_ns": 0}


@dataclass
class World:
    """Answers requests as a cluster would, and remembers what was done to it."""

    profile: Profile = PROFILE
    #: host -> the probes that are not answered there
    unanswered: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    verdicts: list[str] = field(default_factory=list)
    assessments: list[Assessment] = field(default_factory=list)
    #: the number of the request that fails, and whether it has had its effect before
    failing: int = -1
    fails_late: bool = False
    requests: list[tuple[str, Request]] = field(default_factory=list)
    faults: dict[str, tuple[str, str]] = field(default_factory=dict)
    probes: set[str] = field(default_factory=set)
    screen: str = ""
    #: see ``Assessment``
    other_profiles: Mapping[str, Profile] = field(default_factory=dict)

    def play(self, **settings: Any) -> Machine:
        machine = begin_series(Settings(**{"id": "t", "nodes": NODES, "system": "x", "may_break": True, **settings}))
        while machine.phase is not Phase.END:
            assert len(self.requests) < 1000
            handle_reply(machine, self.answer(machine.pending[0], build_request(machine)), self.assess)
            self.screen += "".join(f"{message}\n" for message in machine.messages)
            machine.messages = []
            machine = pickle.loads(pickle.dumps(machine))
        return machine

    def assess(self, _states: object, facts: object) -> Assessment:
        if facts and self.assessments:
            return self.assessments.pop(0)
        whole = Assessment(holders=[self.profile.holder], profile=self.profile, other_profiles=self.other_profiles)
        return whole if facts else Assessment()

    def answer(self, host: str, request: Request) -> Reply:
        self.requests.append((host, request))
        is_failing = len(self.requests) - 1 == self.failing
        reply = Reply() if is_failing and not self.fails_late else self._execute_request(host, request)
        return Reply(error="broken pipe") if is_failing else reply

    def _execute_request(self, host: str, request: Request) -> Reply:
        reply: Any = Reply(clock=CLOCK if request.reads_clock else None, state=request.state and {})  # type: ignore[arg-type]
        if request.node is not None:
            addresses = [f"10.0.0.{host[1]}", "172.17.0.1", *([VIP] if host == self.profile.holder else [])]
            files = dict.fromkeys(request.node.get("files", ()), "secret")
            outputs = {"boot": {"code": 0, "text": "first\n"}} if "boot" in request.node.get("commands", ()) else {}
            reply.node = {"addresses": addresses, "ports": [], "outputs": outputs, "files": files}
        if probe := request.probe:
            self.probes = {probe["run_id"]} if probe["state"] == "started" else set()
            reply.probe = {"problems": self.unanswered.get(host, {}) if probe["state"] == "tried" else {}}
            reply.probe.update({"samples": "x"} if probe["state"] == "collected" else {})
            reply.probe.update({"sessions": {"session": probe["run_id"]}} if probe.get("return_sessions") else {})
        if fault := request.fault:
            reply.fault = {"t0": {"wall_ns": 1}, "uncertainty_ns": 0}
            kind = fault.get("kind", "")
            ended = {"power_on": "power_off", "service_start": "service_stop"}.get(kind), fault.get("target")
            self.faults = {key: value for key, value in self.faults.items() if key != fault["id"] and value != ended}
            if kind and KINDS[kind].disables_node and (kind != "process_kill" or fault["recovery_command"]):
                self.faults[fault["id"]] = (kind, fault["target"])
                reply.fault["heals"] = True
        if request.report:
            verdict = self.verdicts.pop(0) if self.verdicts else "pass"
            reply.report = {"verdict": verdict, "result": f"{verdict} {request.report['run_title']}"}
        return reply

    def list_faults(self) -> list[Any]:
        return [request.fault for _host, request in self.requests if request.fault and "kind" in request.fault]

    def list_reports(self) -> list[Any]:
        return [request.report for _host, request in self.requests if request.report]
