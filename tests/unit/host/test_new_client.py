# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A watch also asks without the neighbour cache of its node."""

from __future__ import annotations

import socket
from typing import Any

from module_utils.host.client import ask_as_new_client
from module_utils.host.process import ENV


def ask(answers: Any) -> tuple[list[str], list[str]]:
    commands: list[str] = []
    again = ask_as_new_client(lambda words: (commands.append(" ".join(words)) or 0, "", ""), answers)
    return [answer["error"] for answer in again], commands


def test_another_machine_is_forgotten_and_asked_again() -> None:
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        served = {"address": "127.0.0.1", "port": closed.getsockname()[1], "error": ""}
        errors, commands = ask([{**served, "is_local": True}, *[{**served, "is_local": False}] * 2])
    assert errors == ["", "connection refused", "connection refused"]
    assert commands == [" ".join([*ENV, "ip neighbour flush to 127.0.0.1"])]


def test_the_cache_stays_while_a_request_fails_because_clients_have_the_same() -> None:
    assert ask([{"address": "127.0.0.1", "port": 1, "error": "no answer", "is_local": False}]) == (["no answer"], [])
