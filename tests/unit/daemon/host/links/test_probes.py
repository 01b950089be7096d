# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Probes for the machines of silent peers."""

from __future__ import annotations

from typing import Any

from module_utils.daemon.host.links.probes import IDLE_NS, Probes
from module_utils.daemon.protocol.events import MachineAnswered


def test_an_answer_counts_only_while_the_node_probes(virtual: Any) -> None:
    events: list[object] = []
    probes = Probes(virtual, lambda _ip, _device: None, events.append)
    probes.note_answer("192.0.2.10", "02:00:00:00:00:01", "eth0")
    probes.probe([], [("192.0.2.10", "eth0")])
    probes.note_answer("192.0.2.10", "02:00:00:00:00:02", "eth0")
    virtual.run_until(IDLE_NS)
    probes.note_answer("192.0.2.10", "02:00:00:00:00:03", "eth0")
    assert events == [MachineAnswered("02:00:00:00:00:02", "192.0.2.10", "eth0")]
