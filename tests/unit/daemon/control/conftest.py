# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The reply to ``metrics`` of a node that has taken over, from the daemon's own parts on a virtual clock."""

from __future__ import annotations

import json
import random
from typing import Any, Callable

import pytest
from module_utils.daemon.config.fingerprint import hash_cluster_settings, hash_configuration
from module_utils.daemon.control.report import HostFacts, build_report
from module_utils.daemon.control.telemetry import Telemetry
from module_utils.daemon.host.loop import Lateness
from module_utils.daemon.protocol.effects import Level
from module_utils.daemon.protocol.reasons import format_reason

from simulator.samples import build_sample
from simulator.world import World

SECOND = 1_000_000_000


class QuietLog:
    """A log that only calls its listener."""

    listener: Callable[..., None]

    def emit(self, level: Level, code: str, facts: dict[str, str]) -> None:
        self.listener(level, code, facts, format_reason(code, facts))

    emit_throttled = emit


class StillLoop:
    """A loop at a standstill."""

    def now(self) -> int:
        return 20 * SECOND

    def call_at(self, due_ns: int, call: Callable[[], None]) -> None:
        raise AssertionError("without hooks there is nothing to wait for")


@pytest.fixture
def numbers() -> dict[str, Any]:
    """See :func:`after_a_takeover`."""
    return after_a_takeover()


def after_a_takeover() -> dict[str, Any]:
    """n2 of two nodes with two ping nodes, after n1 lost its power."""
    world = World(build_sample(pings=("gw", "dns")), random.Random(1), wire=True)
    for name in ("n1", "n2"):
        world.boot(name)
    world.run_until(10 * SECOND)
    world.power_off("n1")
    world.run_until(20 * SECOND)
    machine = world.machines["n2"]
    assert machine.node is not None
    endpoint: Any = machine.transport._endpoint  # type: ignore[union-attr]
    log = QuietLog()
    telemetry = Telemetry("n2", StillLoop(), None, log)  # type: ignore[arg-type]
    log.emit(Level.NOTICE, "addresses-up", {"group": "10.0.0.9", "add_us": "70", "garp_us": "20"})
    log.emit(Level.WARNING, "peer-dead", {"peer": "n1", "silent_ms": "1012", "dead_ms": "1000"})
    log.emit(Level.NOTICE, "peer-silent", {"group": "10.0.0.9", "peer": "n1"})
    log.emit(Level.WARNING, "late-heartbeat", {"peer": "n1", "silence_ms": "600"})
    lateness = Lateness()
    for late_ns in (50_000, 3_000_000):
        lateness.record(late_ns)
    host = HostFacts(
        pid=1,
        generation=2,
        configuration_hash=hash_configuration(world.configuration),
        cluster_hash=hash_cluster_settings(world.configuration),
        warnings=["a warning"],
        addresses={},
        counters={
            "wire": endpoint.counters(),
            "log_dropped": 0,
            "worker_restarts": 0,
            "links": {},
            "announcements": {"sent": 12, "failed": 1},
            "last_take": {},
        },
        loop={**lateness.snapshot(), "turns": 7, "scheduling": "other"},
    )
    status = build_report(machine.node.snapshot(world.now), host)
    reply = telemetry.build_metrics_reply(status, endpoint.traffic.as_list(), world.configuration.settings)
    decoded: dict[str, Any] = json.loads(json.dumps(reply))  # as it comes through the socket
    return decoded
