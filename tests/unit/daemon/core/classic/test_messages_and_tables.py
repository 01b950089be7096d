# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The parts of the classic dialect, each for itself: holdings, tables, messages."""

from __future__ import annotations

from typing import Any

from module_utils.daemon.core.classic import messages
from module_utils.daemon.core.classic import standby as handover
from module_utils.daemon.core.classic import state as phases
from module_utils.daemon.core.classic.messages import Holding, parse_holding

KEY = "IPaddr::10.0.0.1/24/eth0"  # at home on n5


# --- the parts --------------------------------------------------------------------------------------------


def test_holdings_are_seen_from_the_other_side() -> None:
    assert Holding.LOCAL.to_peer_view() is Holding.FOREIGN
    for holding in Holding.NONE, Holding.LOCAL, Holding.FOREIGN, Holding.ALL:
        assert parse_holding(holding.to_wire()) is holding
        assert holding.to_peer_view().to_peer_view() is holding
    assert parse_holding("some") is None


def test_both_tables_lead_somewhere_and_back() -> None:
    assert {side for side, _ in handover.TABLE} == set(handover.HandoverState)
    assert {row[0] for row in handover.TABLE.values()} == set(handover.HandoverState)
    for side in set(handover.HandoverState) - {handover.HandoverState.IDLE}:
        assert handover.TABLE[side, handover.HandoverInput.CANCEL][0] is handover.HandoverState.IDLE
    for phase in set(phases.Phase) - {phases.Phase.SHUTDOWN}:
        assert phases.TABLE[phase, phases.PhaseInput.LEAVE][0] is phases.Phase.SHUTDOWN
    assert all(why for _, why in (*handover.TABLE.values(), *phases.TABLE.values()))


def test_every_message_has_the_fields_of_the_recorded_ones(recorded: Any) -> None:
    """Names and order of the specific fields, for each type that this dialect sends."""
    control = {"srcuuid", "destuuid", "seq", "hg", "ts", "ld", "ttl", "auth"}
    ours = [
        messages.STARTING,
        messages.SHUTDONE,
        messages.MACH_DOWN,
        messages.build_resource(Holding.ALL, stable=True),
        messages.build_resource(Holding.ALL, stable=True, info="shutdown"),
        messages.build_ask_resources(Holding.ALL, "me"),
        messages.build_hb_takeover(Holding.ALL),
        messages.build_stonith("n1", needed=True),
        messages.build_ip_request("key"),
        messages.build_ip_request_resp("n1", "key", owned=True),
        messages.build_client_status("join", "n1", "signon"),
        messages.build_client_answer("n1", "ipfail", "1", online=True),
        messages.build_num_ping_nodes("n1", "n2", 1),
        messages.build_you_are_dead("n2"),
        messages.build_abort_giveup("n1", "n2"),
    ]
    for pairs in ours:
        kind = dict(pairs)["t"]
        names = [name for name, _ in pairs]
        creator_writes_src = "src" in names
        seen = []
        for packet in recorded.packets:
            if packet.kind == kind:
                fields = [f["name"] for f in packet.facts["fields"] if f["name"] not in control]
                seen.append([name for name in fields if creator_writes_src or name != "src"])
        assert names in seen, kind
