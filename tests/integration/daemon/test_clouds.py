# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The daemon on the network of a cloud. Scripts stand in for the provider."""

from __future__ import annotations

import contextlib
import signal
import socket
import threading
from collections.abc import Iterator

import pytest
from netns import VIP, Cluster, wait_for
from probing import socket_in

pytestmark = pytest.mark.slow


@contextlib.contextmanager
def network_answers_arp(cluster: Cluster) -> Iterator[None]:
    """The switch answers for the nodes with their own hardware addresses, also while they are off."""
    table = {
        socket.inet_aton(f"10.77.0.{number}"): bytes.fromhex(cluster.mac(node).replace(":", ""))
        for number, node in enumerate(cluster.nodes, 1)
    }
    done = threading.Event()

    def answer(tap: socket.socket) -> None:
        while not done.is_set():
            with contextlib.suppress(OSError):
                frame, (port, _, kind, *_) = tap.recvfrom(2000)
                mac = table.get(frame[38:42])
                is_request = frame[12:14] == b"\x08\x06" and frame[21] == 1
                if is_request and kind != socket.PACKET_OUTGOING and port != "br0" and mac not in (None, frame[6:12]):
                    tap.sendto(
                        frame[6:12] + mac + frame[12:21] + b"\x02" + mac + frame[38:42] + frame[22:32], (port, 0x806)
                    )

    with socket_in(cluster.switch.name, socket.AF_PACKET, socket.SOCK_RAW, socket.htons(3)) as tap:
        tap.settimeout(0.2)
        thread = threading.Thread(target=answer, args=(tap,))
        thread.start()
        try:
            yield
        finally:
            done.set()
            thread.join()


def list_codes(cluster: Cluster) -> list[str]:
    return [problem["code"] for node in cluster.nodes for problem in node.status()["problems"]]


@pytest.mark.fault(
    "The network answers ARP for machines that are off, and `ha.cf` has `network_answers_arp on`",
    "A power loss moves the service. A frozen daemon does not, while its machine answers a ping",
)
def test_only_the_machine_itself_gives_a_sign_of_life(cluster: Cluster) -> None:
    for node in cluster.nodes:
        runs = node.config / "runs"
        body = f"case $1 in start) touch {runs};; stop) rm -f {runs};; *) [ -e {runs} ] && echo running;; esac"
        node.script("resource.d/app", body)
    with network_answers_arp(cluster):
        cluster.configure(
            f"n1 IPaddr::{VIP}/24/eth0 app\n", extra="network_answers_arp on", deadtime="2", initdead="10"
        )
        cluster.start()
        wait_for(lambda: not list_codes(cluster), "all is well", logs=cluster.logs)
        cluster.n1.signal(signal.SIGSTOP)
        cluster.n2.wait_for_events("machine-alive")
        assert not (cluster.n2.config / "runs").exists()
        assert "network_answers_arp is on" in cluster.n2.hbctl("status").stdout
        cluster.n1.ip("link", "set", "eth0", "down")
        wait_for((cluster.n2.config / "runs").exists, "n2 starts the service", 10, cluster.n2.log)


@pytest.mark.fault("A split heals, and both nodes have called the provider", "The winner calls it again")
@pytest.mark.parametrize("group", [f"IPaddr::{VIP}/32/eth0 floatip", "CloudAddress::1"])
def test_the_provider_routes_to_the_holder_after_a_split_a_move_and_a_power_loss(cluster: Cluster, group: str) -> None:
    def wait_for_route(name: str) -> None:
        wait_for(lambda: routed.read_text() == name, f"the route to {name}", logs=cluster.logs)

    routed = cluster.directory / "routed"
    routed.touch()
    cluster.configure(f"n1 {group}\n", extra="service_restarts 2", deadtime="2", initdead="10")
    for node in cluster.nodes:
        node.script("resource.d/floatip", f'[ "$1" = start ] && printf {node.node_name} >{routed}\nexit 0')
        if group.startswith("Cloud"):
            with (node.config / "ha.cf").open("a") as file:
                file.write(f"cloud_address {group} assign {node.config}/resource.d/floatip start\n")
        node.start()
    wait_for_route("n1")
    wait_for(lambda: not list_codes(cluster), "all is well", logs=cluster.logs)
    cluster.cable(cluster.n2, "nomaster")
    wait_for_route("n2")
    cluster.cable(cluster.n2, "master", "br0")
    cluster.n2.wait_for_events("group-stopped")
    wait_for_route("n1")
    wait_for(lambda: not list_codes(cluster), "all is well", logs=cluster.logs)
    assert cluster.n1.hbctl("standby").returncode == 0
    wait_for_route("n2")
    cluster.n2.ip("link", "set", "eth0", "down")
    cluster.n2.kill()
    wait_for_route("n1")


def test_a_script_that_cannot_stop_is_told_the_way(cluster: Cluster) -> None:
    cluster.n1.script("resource.d/floatip", "echo running")
    cluster.n2.script("resource.d/floatip", "echo stopped")
    cluster.configure(f"n1 IPaddr::{VIP}/32/eth0 floatip\n", extra="service_restarts 2")
    cluster.start()
    wait_for(lambda: not list_codes(cluster), "all is well", logs=cluster.logs)
    assert "cloud_address" in cluster.n1.hbctl("standby").stderr
