# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Debian's nginx, which has both an init script and a unit, under the C daemon and after the migration."""

from __future__ import annotations

import socket
import statistics
import threading
import time
from collections.abc import Iterator

import pytest
from interop_pair import NODES, OURS, PEER, C, Pair
from probing import socket_in

pytestmark = pytest.mark.full_list
INTERVAL_S = 0.01
MOVES = 6
DROP_IN = "/etc/systemd/system/nginx.service.d"
#: control group, open files and NoNewPrivs of the master process
PROCESS = (
    "cd /proc/$(cat /run/nginx.pid); sed 's,.*/,,' cgroup | tail -1; "
    "awk '/open files/ {print $4}' limits; awk '/NoNewPrivs/ {print $2}' status"
)
IN_ITS_UNIT = ["nginx.service", "8192", "1"]
#: starts nginx through its script, outside of its unit
OLD_START = (
    "systemd-run --quiet --wait --collect --unit=heartbeat-agent-1-1.service --service-type=oneshot "
    "--property=KillMode=process -- /etc/init.d/nginx start"
)


@pytest.fixture
def web_pair(pair: Pair) -> Iterator[Pair]:
    """Two C daemons with nginx in the group. The unit is enabled, as the package leaves it."""
    pair.reset(C, C)
    for node in NODES:
        pair.sh(node, "command -v nginx || apt-get install --yes --no-install-recommends nginx-light")
        limits = "[Service]\nLimitNOFILE=8192\nNoNewPrivileges=yes\n"
        pair.sh(node, f"mkdir -p {DROP_IN}; cat > {DROP_IN}/limits.conf; systemctl daemon-reload", limits)
        pair.sh(
            node, "systemctl stop nginx; systemctl enable nginx; sed -i 's/ shop/ nginx shop/' /etc/ha.d/haresources"
        )
    pair.start(*NODES)
    pair.wait_for_holders("node1")
    yield pair
    for node in NODES:
        pair.kill(node)
        pair.sh(node, "systemctl disable --now nginx")


def is_served(pair: Pair) -> bool:
    with socket_in(pair.client.namespace, socket.AF_INET, socket.SOCK_STREAM) as connection:
        connection.settimeout(5 * INTERVAL_S)
        try:
            connection.connect((pair.vips[0], 80))
            connection.sendall(b"HEAD / HTTP/1.0\r\n\r\n")
            return b" 200 " in connection.recv(64)
        except OSError:
            return False


def measure_move(pair: Pair, holder: str) -> float:
    """Move the group away from its holder. Return the longest time without an answer, in seconds."""
    answered: list[float] = []
    is_over = threading.Event()

    def request() -> None:
        while not is_over.wait(INTERVAL_S):
            answered.extend([time.monotonic()] if is_served(pair) else [])

    client = threading.Thread(target=request)
    client.start()
    try:
        pair.wait_until_ok(lambda: [] if answered else ["nginx does not answer before the move"])
        pair.move_vip(holder, "hb_standby", PEER[holder])
        moved = time.monotonic()
        pair.wait_until_ok(lambda: [] if answered[-1] > moved else ["nginx does not answer after the move"])
    finally:
        is_over.set()
        client.join()
    return max(later - earlier for earlier, later in zip(answered, answered[1:]))


def measure_moves(pair: Pair, daemon: str) -> float:
    outages = [measure_move(pair, NODES[number % 2]) for number in range(MOVES)]
    print(f"{daemon}: no answer for {', '.join(f'{outage * 1000:.0f}' for outage in outages)} ms")
    return statistics.median(outages)


def test_nginx_stays_in_its_unit_and_moves_no_slower(web_pair: Pair) -> None:
    pair = web_pair
    assert pair.sh("node1", PROCESS).split() == IN_ITS_UNIT
    outage_before = measure_moves(pair, C)

    assert "nginx mapped systemctl starts and stops nginx.service" in pair.run_playbook("heartbeat_migrate")
    pair.wait_for_holders("node1")
    assert pair.sh("node1", PROCESS).split() == IN_ITS_UNIT
    pair.sh("node1", "systemctl status nginx && systemctl reload nginx")
    assert [pair.sh(node, "systemctl is-enabled nginx; true") for node in NODES] == ["disabled", "disabled"]
    assert measure_moves(pair, OURS) <= outage_before

    # The daemon is replaced while nginx runs outside of its unit.
    pair.sh("node1", f"systemctl kill -s STOP heartbeat; systemctl stop nginx; {OLD_START}")
    pair.sh("node1", "systemctl kill -s KILL heartbeat")
    pair.wait_until_ok(lambda: [] if pair.read_status("node1").get("state") == "active" else ["the daemon is not back"])
    pair.wait_for_holders("node1")
    assert pair.sh("node1", PROCESS).split()[0] == "heartbeat-agent-1-1.service"
    pair.move_vip("node1", "hb_standby", "node2")
    assert not pair.sh("node1", "pgrep -x nginx; true")
    pair.move_vip("node2", "hb_standby", "node1")
    assert pair.sh("node1", PROCESS).split() == IN_ITS_UNIT
