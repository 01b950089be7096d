# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Attacks without the key do no harm: floods, recordings, crowded control sockets, signals at the wrong moment."""

from __future__ import annotations

import signal
import socket
import struct
import subprocess
import sys
import threading
import time
from typing import TYPE_CHECKING

import pytest
from netns import VIP, Cluster, Node, wait_for
from probing import socket_in

if TYPE_CHECKING:
    from collections.abc import Iterator

PORT = 6694
WRONG = b"1 " + b"0" * 40
SHAPES = {
    "empty lines": b">>>\n" + b"\n" * 1380 + b"auth=" + WRONG + b"\n<<<\n",
    "many lines": b">>>\n" + b"abcdefghijkl\n" * 4000 + b"auth=" + WRONG + b"\n<<<\n",
    "wrong digest": b"###\n8:(0)a=bcd,%%%\n42:" + WRONG + b",",
    "noise": b"\x8f" * 700,
}
#: Sends one datagram for SECONDS as fast as it can, from its own address or, through a raw socket, from another one's.
FLOOD = """
import socket, sys, time
raw, target, port, seconds = sys.argv[1] == "raw", sys.argv[2], int(sys.argv[3]), float(sys.argv[4])
packet = sys.stdin.buffer.read()
kind = (socket.SOCK_RAW, socket.IPPROTO_RAW) if raw else (socket.SOCK_DGRAM, 0)
udp = socket.socket(socket.AF_INET, *kind)
end = time.monotonic() + seconds
while time.monotonic() < end:
    for _ in range(50):
        try:
            udp.sendto(packet, (target, port))
        except OSError:
            pass
"""


def forge_packet(payload: bytes, source: tuple[str, int], target: str) -> bytes:
    """An IPv4 packet with a UDP datagram in it that claims to come from another host; the kernel adds checksums."""
    udp = struct.pack("!HHHH", source[1], PORT, 8 + len(payload), 0) + payload
    addresses = socket.inet_aton(source[0]) + socket.inet_aton(target)
    return struct.pack("!BBHHHBBH", 0x45, 0, 20 + len(udp), 0, 0, 64, socket.IPPROTO_UDP, 0) + addresses + udp


def flood(cluster: Cluster, packet: bytes, target: str, *, raw: bool = False) -> None:
    """Send a flood for three seconds."""
    arguments = ["raw" if raw else "udp", target, str(PORT), "3"]
    namespace = ["ip", "netns", "exec", cluster.client.name]
    subprocess.run([*namespace, sys.executable, "-c", FLOOD, *arguments], input=packet, check=True)


@pytest.fixture
def recorder(cluster: Cluster) -> Iterator[socket.socket]:
    """A socket of the client that hears what nodes broadcast, and can broadcast it again."""
    ear = socket_in(cluster.client.name, socket.AF_INET, socket.SOCK_DGRAM)
    ear.setsockopt(socket.SOL_SOCKET, socket.SO_BROADCAST, 1)
    ear.bind(("", PORT))
    ear.settimeout(5)
    yield ear
    ear.close()


def assert_nothing_happened(cluster: Cluster) -> None:
    for node in cluster.nodes:
        assert node.process is not None
        assert node.process.poll() is None, cluster.logs()
        assert node.events("peer-dead") == [], cluster.logs()
    assert cluster.holders() == ["n1"], cluster.logs()
    wait_for(cluster.n1.active, "answers")


@pytest.mark.fault(
    "An attacker without the key sends as many datagrams as the network carries",
    "The daemon goes on, and the VIP stays",
)
@pytest.mark.parametrize("shape", SHAPES)
def test_a_flood_neither_ends_the_holder_nor_moves_the_vip(cluster: Cluster, shape: str) -> None:
    cluster.configure()
    cluster.start()
    flood(cluster, SHAPES[shape], "10.77.0.1")
    assert_nothing_happened(cluster)


def test_a_flood_of_recorded_statuses_does_no_harm_either(cluster: Cluster, recorder: socket.socket) -> None:
    cluster.configure(media="bcast eth0")
    cluster.start()
    status = b""
    while b"src=n2" not in status:
        status = recorder.recv(65536)
    flood(cluster, status, "10.77.0.1")
    assert_nothing_happened(cluster)


@pytest.mark.fault("Such a flood has the address and port of the peer as its sender", "The peer is still heard")
def test_a_flood_in_the_name_of_the_peer_does_not_silence_it(cluster: Cluster) -> None:
    cluster.configure()
    cluster.start()
    sockets = [line.split()[1] for line in cluster.n1.run("cat", "/proc/net/udp").stdout.splitlines()[1:]]
    (port,) = {int(local.partition(":")[2], 16) for local in sockets} - {0, PORT}
    flood(cluster, forge_packet(SHAPES["wrong digest"], ("10.77.0.1", port), "10.77.0.2"), "10.77.0.2", raw=True)
    assert_nothing_happened(cluster)


@pytest.mark.slow
@pytest.mark.fault("Ten thousand requests come to the control socket at once", "They wait, heartbeats do not")
def test_ten_thousand_requests_in_one_write_wait_and_heartbeats_do_not(cluster: Cluster) -> None:
    cluster.configure()
    cluster.start()
    count = 10_000
    with socket.socket(socket.AF_UNIX) as client:
        client.connect(str(cluster.n1.runtime / "control.sock"))
        client.settimeout(60)
        sender = threading.Thread(target=client.sendall, args=(b'{"command":"status"}\n' * count,))
        sender.start()
        answers = 0
        while answers < count:
            answers += client.recv(1 << 20).count(b"\n")
        sender.join()
    assert_nothing_happened(cluster)


def keeps_signals(node: Node) -> bool:
    """Has the daemon begun to keep signals for later, or gone so far that an earlier version would be ended by them?"""
    assert node.process is not None
    with open(f"/proc/{node.process.pid}/status", encoding="ascii") as stream:
        blocked = next(int(line.split()[1], 16) for line in stream if line.startswith("SigBlk"))
    return bool(blocked >> (signal.SIGHUP - 1) & 1) or (node.runtime / "daemon.lock").exists()


@pytest.mark.fault("A signal comes while the daemon starts", "It waits and is served")
def test_signals_in_the_first_moments_wait_and_are_served(cluster: Cluster) -> None:
    cluster.configure()
    cluster.n1.start()
    wait_for(lambda: keeps_signals(cluster.n1), "started")
    for number in (signal.SIGUSR1, signal.SIGHUP, signal.SIGUSR2):
        cluster.n1.signal(number)
    wait_for(lambda: cluster.n1.events("reload-same"), "read the files again", logs=cluster.logs)
    wait_for(lambda: cluster.holders() == ["n1"], "serves", logs=cluster.logs)


@pytest.mark.fault("Datagrams of a dead node are recorded and sent again", "They are refused, and the VIP is taken")
def test_a_recording_of_the_dead_holder_does_not_keep_a_new_start_from_taking(
    cluster: Cluster, recorder: socket.socket
) -> None:
    cluster.configure(f"n2 IPaddr::{VIP}/24/eth0\n", media="bcast eth0")
    for node in cluster.nodes:
        node.start()
    wait_for(lambda: cluster.holders() == ["n2"] and cluster.n1.sees("n2", "active"), "n2 holds", logs=cluster.logs)
    recording: list[bytes] = []
    while len(recording) < 80:
        data = recorder.recv(65536)
        recording += [data] if b"src=n2" in data and b"t=status" in data else []
    cluster.n1.kill()
    cluster.n2.kill()
    cluster.n2.ip("link", "set", "eth0", "down")
    cluster.n2.ip("address", "flush", "dev", "eth0")
    (cluster.n1.runtime / "control.sock").unlink()
    cluster.n1.start()
    for datagram in recording:  # for 16 seconds, and never silent for as long as a dead time
        recorder.sendto(datagram, ("10.77.0.255", PORT))
        time.sleep(0.2)
        if cluster.n1.has(VIP):
            break
    assert cluster.n1.has(VIP), cluster.logs()
    unanswered = "does not answer this node"
    wait_for(lambda: any(unanswered in line for line in cluster.n1.events("bad-packet")), "reported", logs=cluster.logs)


@pytest.mark.fault("A node is reinstalled, and its clock is wrong at the first start", "Its peer accepts it")
def test_a_node_that_lost_its_state_while_its_clock_was_behind_is_accepted(cluster: Cluster) -> None:
    """For its peer it does not matter whether this start is too early or the one before was too late."""
    cluster.configure()
    (cluster.n2.state / "hb_generation").write_text(f"{int(time.time()) + 400 * 86400:15d}\n")
    cluster.start()
    cluster.n2.stop()
    for file in cluster.n2.state.iterdir():
        file.unlink()
    wait_for(lambda: cluster.n1.sees("n2", "dead"), "n2 is gone", logs=cluster.logs)
    cluster.n2.start()
    wait_for(lambda: cluster.n1.sees("n2", "active"), "n2 is taken in", logs=cluster.logs)
    wait_for(
        lambda: len(cluster.n1.events("wire-reborn")) == 1, "reported on n1", logs=cluster.logs
    )  # logs take a moment
    wait_for(lambda: len(cluster.n2.events("state-new")) == 1, "reported on n2", logs=cluster.logs)
    assert cluster.holders() == ["n1"]


def has_warning(node: Node, words: str) -> bool:
    return any(words in warning for warning in node.status().get("warnings", ()))


@pytest.mark.fault(
    "The nodes have different keys, or a firewall blocks one direction", "`hbctl status` says which, and what to do"
)
def test_status_says_what_keeps_two_nodes_apart(cluster: Cluster) -> None:
    cluster.configure(initdead="5")
    (cluster.n2.config / "authkeys").write_text("auth 1\n1 sha1 a-different-key\n")
    for node in cluster.nodes:
        node.start()
    key = "signs its heartbeats with another key"
    wait_for(lambda: has_warning(cluster.n1, f"10.77.0.2 {key}"), "reported on n1", logs=cluster.logs)
    wait_for(lambda: has_warning(cluster.n2, f"10.77.0.1 {key}"), "reported on n2", logs=cluster.logs)
    cluster.n2.stop()
    cluster.configure()
    cluster.n2.nft(f"chain c {{ type filter hook input priority 0; udp dport {PORT} drop; }}")
    cluster.n2.start()
    wait_for(lambda: has_warning(cluster.n1, "n2 is heard, but does not hear this node"), "reported", logs=cluster.logs)
    cluster.n2.nft("")
    wait_for(lambda: not has_warning(cluster.n1, "does not hear"), "and is over", logs=cluster.logs)
    wait_for(lambda: len(cluster.holders()) == 1, "one holder", logs=cluster.logs)
