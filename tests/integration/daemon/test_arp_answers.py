# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The reader of verify finds a network that answers ARP in place of a peer, and no other."""

from __future__ import annotations

import subprocess
import sys

import pytest
from netns import PLUGINS, VIP, Cluster, wait_for

READ = """
import sys
from module_utils.daemon.config.load import load_directory
from module_utils.systems.heartbeat.read.arp_answers import find_answered_peers
configuration = load_directory(sys.argv[1], "n1").configuration
for _ in range(int(sys.argv[2])):
    print(*find_answered_peers(configuration, {"eth0": [{"address": "10.77.0.1"}]}))
"""


def start(cluster: Cluster, extra: str = "") -> None:
    cluster.configure(f"n1 IPaddr::{VIP}/24/eth0 app\n", extra=extra)
    for node in cluster.nodes:
        node.script("resource.d/app", '[ "$1" != status ] || { echo stopped; exit 3; }')


def read(cluster: Cluster, times: int = 1) -> list[str]:
    command = [sys.executable, "-c", READ, str(cluster.n1.config), str(times)]
    result = cluster.n1.run("env", f"PYTHONPATH={PLUGINS}", *command)
    assert (result.returncode, result.stderr) == (0, "")
    return result.stdout.split()


def test_a_plain_network_passes_also_while_the_daemons_probe_and_a_client_asks(cluster: Cluster) -> None:
    start(cluster)
    cluster.boot()
    cluster.n2.ip("link", "set", "eth0", "promisc", "on")
    wait_for(cluster.holders, "a holder", logs=cluster.logs)
    with cluster.probe():
        assert read(cluster, times=40) == []


@pytest.mark.parametrize(("extra", "peers"), [("", ["10.77.0.2"]), ("network_answers_arp on", [])])
def test_such_a_network_is_found_unless_the_daemon_knows_it(cluster: Cluster, extra: str, peers: list[str]) -> None:
    start(cluster, extra)
    program = str(PLUGINS.parent / "molecule/keepalived/answer_arp.py")
    arguments = ["10.77.0.2", cluster.mac(cluster.n2)]
    with cluster.client.popen(sys.executable, program, *arguments, stdout=subprocess.PIPE) as network:
        try:
            assert network.stdout is not None
            network.stdout.readline()
            assert read(cluster) == peers
        finally:
            network.kill()
