# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A user without rights holds what a daemon has left behind. The daemon starts anyway, and a second one does not."""

from __future__ import annotations

import shlex
from pathlib import Path

import pytest
from steadfast_examples import Example
from steadfast_verbs import open_example, run_verb

SQUATTER = shlex.quote(Path(__file__).with_name("squatter.py").read_text(encoding="utf-8"))
FUNCTIONS = rf"""
exec 2>&1
squat() {{ setsid runuser -u nobody -- python3 -c {SQUATTER} "$@" </dev/null >/dev/null 2>&1; }}
main_pid() {{ systemctl show --value -p MainPID $1; }}
await_start() {{
    for try in $(seq 300); do
        if systemctl is-active --quiet $1 && [ $(main_pid $1) != "$2" ]; then return; fi
        sleep 0.2
    done
    journalctl -n 20 -u $1
    false
}}
restart() {{ old=$(main_pid $1); systemctl restart --no-block $1; await_start $1 $old; }}
crash() {{ old=$(main_pid $1); systemctl kill --signal=KILL $1 || true; await_start $1 $old; }}
"""


def shell(example: Example, node: str, script: str) -> str:
    code, output = example.lab.execute(node, "sh", "-ec", FUNCTIONS + script, timeout=300)
    assert code == 0, output
    return output.strip()


def test_heartbeat_starts_after_a_restart_and_a_crash() -> None:
    with open_example(Example("heartbeat", purpose="start")) as example:
        for node in example.nodes:
            for action in ("restart", "crash"):
                shell(example, node, f"squat /run/heartbeat* /run/heartbeat/* /etc/ha.d; {action} heartbeat")
        first = example.nodes[0]
        refusal = shell(example, first, "! timeout 60 hbctl run --runtime-dir /run/other")
        assert f"as process {shell(example, first, 'main_pid heartbeat')}" in refusal
        run_verb(example, "verify")


@pytest.mark.parametrize("release", ["bookworm", "trixie"])
def test_keepalived_starts_after_a_crash(release: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """Version 2.3 locks its pid files. Version 2.2 looks whether any process has the number in them."""
    monkeypatch.setenv("STEADFAST_RELEASE", release)
    with open_example(Example("keepalived", purpose="start")) as example:
        node = example.nodes[0]
        assert release in shell(example, node, "cat /etc/os-release")
        shell(example, node, "squat /run/*.pid; crash keepalived")
        # A user gets the old number by starting processes until it is used again.
        shell(example, node, "systemctl stop keepalived; pgrep -n -u nobody >/run/vrrp.pid; restart keepalived")
        run_verb(example, "verify")
        shell(example, node, "systemctl stop keepalived; keepalived; until [ -s /run/vrrp.pid ]; do sleep 0.1; done")
        by_hand = shell(example, node, "cat /run/keepalived.pid")
        shell(example, node, "! systemctl start keepalived")
        assert shell(example, node, "cat /run/keepalived.pid") == by_hand
