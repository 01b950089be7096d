# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which host a name or an address in a configuration stands for."""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any

from checkup_world import build_machine
from module_utils.catalogue.machine import _resolve_peers
from module_utils.catalogue.peers import find_peer_hosts, index_hosts


def test_an_address_finds_its_host_without_an_entry_in_the_report() -> None:
    expected = {"192.0.2.12": "b", "192.0.2.99": "", "127.0.0.1": "a", "localhost": "a"}
    member: Any = SimpleNamespace(host="a", aliases=[], peers=list(expected))
    machines = {"a": build_machine("a", 1), "b": build_machine("b", 2)}
    query: Any = {"peers": member.peers}
    machines["a"]["addresses"] = _resolve_peers([query])
    assert list(machines["a"]["addresses"]) == ["127.0.0.1", "localhost"]
    assert find_peer_hosts([member], machines, index_hosts(machines)) == expected
