# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Helpers that drive a node event by event, and a host that starts and stops groups without delay."""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any

import pytest
from module_utils.daemon.config.model import Configuration
from module_utils.daemon.core import dialect_selection
from module_utils.daemon.core.node import CoreNode
from module_utils.daemon.protocol.clock import MS
from module_utils.daemon.protocol.effects import Effects, Log, ReleaseGroup, Send, TakeGroup
from module_utils.daemon.protocol.events import Command, GroupReport, MessageReceived, Stage, Tick
from module_utils.daemon.protocol.message import Message

from simulator.samples import build_sample

NATIVE = (("sf", "1"), ("sv", "1.1"))


def build_status(st: str = "active", *pairs: tuple[str, str], dt: str = "3e8") -> Message:
    return Message.of(("t", "status"), ("st", st), ("dt", dt), ("protocol", "1"), *(pairs or NATIVE))


def build_event(peer: str, message: Message, **options: Any) -> MessageReceived:
    return MessageReceived(peer, message, "eth1", **options)


def get_peer_state(node: CoreNode, name: str) -> Any:
    """A peer's status, or this node's own."""
    report: Any = node.snapshot(0)
    return {report["node"]: report["state"], **{peer["name"]: peer["state"] for peer in report["peers"]}}[name]


def list_sent(effects: Effects, kind: str = "status") -> list[Message]:
    return [effect.message for effect in effects if isinstance(effect, Send) and effect.message.kind == kind]


def list_codes(effects: Effects) -> list[str]:
    return [effect.code for effect in effects if isinstance(effect, Log)]


def start_node(configuration: Configuration | None = None, name: str = "n1", **options: Any) -> CoreNode:
    node = CoreNode(name, configuration or build_sample(), now=0, **options)
    node.start(0)
    return node


def drive(node: CoreNode, until: int) -> Effects:
    """Ticks at every deadline up to a moment; the host of the test starts and stops groups without delay."""
    effects: list[Any] = []
    pending: list[Any] = []
    while True:
        deadline = node.next_deadline()
        assert deadline is not None
        now = min(until, max(deadline, node._context.now))
        batch = [*node.handle(Tick(), now), *pending]
        pending = []
        for effect in batch:
            effects.append(effect)
            if isinstance(effect, TakeGroup):
                for stage in (Stage.ADDRESSES_UP, Stage.STARTED):
                    effects.extend(node.handle(GroupReport(effect.key, stage), now))
            if isinstance(effect, ReleaseGroup):
                effects.extend(node.handle(GroupReport(effect.key, Stage.STOPPED), now))
        if now >= until:
            return tuple(effects)


def start_alone() -> CoreNode:
    """n1, active, holding everything, its peer never heard."""
    node = start_node()
    drive(node, 2000 * MS)
    return node


def start_pair(name: str = "n1", configuration: Configuration | None = None) -> CoreNode:
    """A node that is active beside a live native peer that holds both groups."""
    node = start_node(configuration, name)
    peer = "n2" if name == "n1" else "n1"
    node.handle(build_event(peer, build_holder_status(node)), MS)
    return node


def build_holder_status(
    node: CoreNode, letter: str = "h", claim: int = 1, version: int = 1, echo: str = "", *, held_ms: int = 0
) -> Message:
    """A peer's status: it holds both groups and hears us. With ``held_ms``, it has noticed a conflict."""
    ids = node._dialect._views.ids.values()  # type: ignore[attr-defined]
    groups = ",".join(f"{gid}:{letter}{claim}" for gid in ids)
    fields = [("sf", "1"), ("sv", f"1.{version:x}"), ("se", f"{node.name}:{echo or '0.1'}"), ("sg", groups)]
    if held_ms:
        fields.append(("sd", node._dialect._views._configs.local.digest))
        fields.append(("sn", ",".join(f"{gid}:{held_ms:x}" for gid in ids)))
    return build_status("active", *fields)


@pytest.fixture(name="kit")
def _kit() -> SimpleNamespace:
    """The functions above."""
    return SimpleNamespace(
        build_status=build_status,
        build_event=build_event,
        list_sent=list_sent,
        get_peer_state=get_peer_state,
        list_codes=list_codes,
        start_node=start_node,
        drive=drive,
        start_alone=start_alone,
        start_pair=start_pair,
        build_holder_status=build_holder_status,
    )


@pytest.fixture(name="classic_stub")
def _classic_stub(monkeypatch: pytest.MonkeyPatch) -> list[Any]:
    """Stands in for the classic dialect: the native rules under its name, and a record of what is called."""
    calls: list[Any] = []
    from module_utils.daemon.core.native.dialect import NativeDialect

    class Stub(NativeDialect):
        name = "classic"

        def build_status_fields(self) -> Any:
            return ()

        def on_command(self, command: Command) -> None:
            calls.append(command)
            super().on_command(command)

    monkeypatch.setattr(
        dialect_selection,
        "create_dialect",
        lambda name, context: Stub(context) if name == "classic" else NativeDialect(context),
    )
    return calls
