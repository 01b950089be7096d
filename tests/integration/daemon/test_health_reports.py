# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""``hbctl status``, the metrics and the rules of heartbeat_verify judge a real cluster alike."""

from __future__ import annotations

from module_utils.systems.heartbeat.config.status import read_status
from module_utils.systems.heartbeat.rules.node import Expected, find_node_problems
from netns import VIP, Cluster, Node, wait_for


def verify(node: Node, *absent: str) -> list[str]:
    return find_node_problems(read_status(lambda _request: node.status()), Expected(absent))


def wait_for_code(cluster: Cluster, node: Node, code: int) -> None:
    def agree() -> bool:
        is_exported = f"hb_status_code {code}\n" in node.hbctl("metrics").stdout
        return is_exported and bool(verify(node)) == bool(code) and node.hbctl("status").returncode == code

    wait_for(agree, f"{node.node_name} reports {code} in all three ways", logs=cluster.logs)


def test_status_metrics_and_verify_agree(cluster: Cluster) -> None:
    n1, n2 = cluster.nodes
    for node in cluster.nodes:
        marker = node.config / "runs"
        status = f"[ -e {marker} ] && echo running || {{ echo stopped; exit 3; }}"
        node.script("resource.d/app", f"case $1 in start) touch {marker};; stop) rm -f {marker};; *) {status};; esac")
    cluster.configure(f"n1 IPaddr::{VIP}/24/eth0 app\n", extra="monitor_interval 200ms")
    cluster.start()
    wait_for_code(cluster, n2, 0)

    (n2.config / "runs").touch()
    wait_for_code(cluster, n1, 4)
    (n2.config / "runs").unlink()
    assert n2.stop() == 0
    wait_for_code(cluster, n1, 1)
    wait_for(lambda: not verify(n1, "n2"), "a member that is known to be absent is no problem", logs=cluster.logs)

    (n1.config / "runs").unlink()
    wait_for(lambda: verify(n1, "n2"), "verify sees the dead service", logs=cluster.logs)
    assert 'service="app",state="stopped"} 1' in n1.hbctl("metrics").stdout
