# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A group with a service, on real daemons: the service runs once, is monitored, and the status shows it."""

from __future__ import annotations

import signal
from concurrent.futures import ThreadPoolExecutor

import pytest
from netns import VIP, Cluster, Node, wait_for

#: The state of the service is a file. ``app.hold`` keeps a stop from ending, ``app.no-stop`` makes it fail.
SCRIPT = """me={directory}/app
case $1 in
start) touch $me.runs; echo >> $me.starts;;
stop) touch $me.stopping; for i in $(seq 600); do [ -e $me.hold ] && sleep 0.05; done
      rm $me.stopping; [ -e $me.no-stop ] && exit 1; rm -f $me.runs;;
status) [ -e $me.runs ] && echo running || {{ echo stopped; exit 3; }};;
esac
exit 0"""
GROUP = f"n1 IPaddr::{VIP}/24/eth0"
MONITOR = "monitor_interval 200ms"
RECOVERY = f"{MONITOR}\nservice_restarts 1"


def serve(cluster: Cluster, haresources: str = f"{GROUP} app\n", extra: str = MONITOR) -> None:
    for node in cluster.nodes:
        node.script("resource.d/app", SCRIPT.format(directory=node.config))
    cluster.configure(haresources, extra=extra)
    cluster.start()
    wait_until_healthy(cluster, "n1")


def wait_until_healthy(cluster: Cluster, runner: str) -> None:
    def is_healthy() -> bool:
        return list_runners(cluster) == [runner] and not any(list_problems(node) for node in cluster.nodes)

    wait_for(is_healthy, f"app runs on {runner}, and nothing is wrong", logs=cluster.logs)


def list_runners(cluster: Cluster) -> list[str]:
    return [node.node_name for node in cluster.nodes if (node.config / "app.runs").exists()]


def list_problems(node: Node) -> list[str]:
    return [problem["code"] for problem in node.status().get("problems", [{"code": "not-running"}])]


def wait_for_problem(cluster: Cluster, node: Node, code: str) -> None:
    wait_for(lambda: code in list_problems(node), f"{node.node_name} reports {code}", logs=cluster.logs)


@pytest.mark.fault("A service dies, and `ha.cf` has `service_restarts 1`", "It is restarted once, then the group moves")
def test_a_dead_service_is_restarted_and_then_moved(cluster: Cluster) -> None:
    serve(cluster, extra=RECOVERY)
    (cluster.n1.config / "app.runs").unlink()
    wait_until_healthy(cluster, "n1")
    (cluster.n1.config / "app.runs").unlink()
    wait_for(lambda: list_runners(cluster) == ["n2"], "the group moves", logs=cluster.logs)
    assert cluster.holders() == ["n2"]
    assert "hbctl cleanup" in cluster.n2.hbctl("status").stdout
    assert cluster.n1.hbctl("cleanup").returncode == 0
    wait_until_healthy(cluster, "n2")
    (cluster.n1.config / "app.runs").touch()
    wait_for(lambda: list_runners(cluster) == ["n2"], "the stray service is stopped", logs=cluster.logs)


@pytest.mark.fault(
    "A service dies or runs on the standby, and `ha.cf` is one of Linux-HA",
    "Nothing is done. `hbctl status` exits 1 or 4 on both nodes, and names the service",
)
def test_without_recovery_the_status_reports_the_problem(cluster: Cluster) -> None:
    serve(cluster)
    (cluster.n2.config / "app.runs").touch()
    wait_for_problem(cluster, cluster.n1, "service-twice")
    assert [node.hbctl("status").returncode for node in cluster.nodes] == [4, 4]
    for node in cluster.nodes:
        (node.config / "app.runs").unlink()
    wait_for(lambda: all(list_problems(node) == ["service-down"] for node in cluster.nodes), "both report it")
    status = cluster.n2.hbctl("status")
    assert (status.returncode, list_runners(cluster)) == (1, [])
    assert "problem: app does not run on n1" in status.stdout


@pytest.mark.slow
@pytest.mark.fault(
    "The holder's daemon is stopped, and a service does not stop",
    "The daemon ends with exit code 1. The peer starts nothing while that machine answers",
)
def test_a_service_that_would_not_stop_is_not_started_on_the_peer(cluster: Cluster) -> None:
    serve(cluster)
    (cluster.n1.config / "app.no-stop").touch()
    cluster.n1.signal(signal.SIGTERM)
    assert cluster.n1.wait(60) == 1
    assert not cluster.n1.events("left")
    wait_for_problem(cluster, cluster.n2, "machine-alive")
    assert (list_runners(cluster), cluster.holders()) == (["n1"], ["n1"])


@pytest.mark.fault(
    "The holder's daemon crashes while a service stops, and starts again",
    "The peer starts nothing meanwhile. The new daemon waits for the script of the old one",
)
def test_a_crash_during_a_stop(cluster: Cluster) -> None:
    serve(cluster)
    (cluster.n1.config / "app.hold").touch()
    cluster.n1.hbctl("standby", "--timeout", "0.2")
    wait_for((cluster.n1.config / "app.stopping").exists, "the stop has begun")
    cluster.n1.kill()
    wait_for_problem(cluster, cluster.n2, "machine-alive")
    cluster.n1.start()
    wait_for(cluster.n1.active, "n1 is back", logs=cluster.logs)
    assert not (cluster.n2.config / "app.starts").exists()
    (cluster.n1.config / "app.hold").unlink()
    wait_for(lambda: not (cluster.n1.config / "app.stopping").exists(), "the stop has ended")
    wait_until_healthy(cluster, "n1")


@pytest.mark.fault(
    "Both nodes have served during a partition, and the service of one stops slowly or not at all",
    "The loser removes the VIP first, and `hbctl status` exits 4. If its stop fails, the other node stops instead",
)
@pytest.mark.parametrize("fault", ["hold", pytest.param("no-stop", marks=pytest.mark.slow)])
def test_the_end_of_a_conflict(cluster: Cluster, fault: str) -> None:
    serve(cluster)
    (cluster.n2.config / f"app.{fault}").touch()
    cluster.cable(cluster.n2, "nomaster")
    wait_for(lambda: list_runners(cluster) == ["n1", "n2"], "both serve", logs=cluster.logs)
    cluster.cable(cluster.n2, "master", "br0")
    wait_for(lambda: cluster.holders() == ["n1"], "the loser removes the VIP", logs=cluster.logs)
    assert [node.hbctl("status").returncode for node in cluster.nodes] == [4, 4]
    (cluster.n2.config / "app.hold").unlink(missing_ok=True)
    winner = "n1" if fault == "hold" else "n2"
    wait_until_healthy(cluster, winner)
    assert cluster.holders() == [winner]


@pytest.mark.fault("A reload renames a group while its service stops for a move", "The peer waits for the stop")
def test_a_reload_in_a_hand_over(cluster: Cluster) -> None:
    serve(cluster)
    (cluster.n1.config / "app.hold").touch()
    with ThreadPoolExecutor() as pool:
        standby = pool.submit(cluster.n1.hbctl, "standby")
        wait_for((cluster.n1.config / "app.stopping").exists, "the stop has begun")
        for node in cluster.nodes:
            (node.config / "haresources").write_text(f"n1 IPaddr::10.77.0.101/24/eth0 IPaddr::{VIP}/24/eth0 app\n")
            node.hbctl("reload")
        wait_for_problem(cluster, cluster.n2, "service-changing")
        assert (list_runners(cluster), cluster.holders()) == (["n1"], ["n1"])
        (cluster.n1.config / "app.hold").unlink()
        assert "moved to n2" in standby.result().stdout
    wait_until_healthy(cluster, "n2")


@pytest.mark.fault("A reload moves a service to another group of the same holder", "It runs on, without a restart")
def test_a_reload_moves_a_service_to_another_group(cluster: Cluster) -> None:
    second = "n1 IPaddr::10.77.0.101/24/eth0"
    serve(cluster, f"{GROUP} app\n{second}\n")
    assert cluster.n1.hbctl("takeover").returncode == 0
    starts = (cluster.n1.config / "app.starts").read_text()
    for node in (cluster.n2, cluster.n1):
        (node.config / "haresources").write_text(f"{GROUP}\n{second} app\n")
        node.hbctl("reload")
    wait_until_healthy(cluster, "n1")
    assert (cluster.n1.config / "app.starts").read_text() == starts


@pytest.mark.fault(
    "The daemon of a holder with a service crashes, and its files are broken when it starts again",
    "The service and its VIP stay, and clients are served. Other VIPs move",
)
def test_a_daemon_that_cannot_start_again_leaves_a_service_its_address(cluster: Cluster) -> None:
    serve(cluster, f"{GROUP} app\nn1 IPaddr::10.77.0.101/24/eth0\n")
    assert cluster.n1.hbctl("takeover").returncode == 0
    cluster.n1.kill()
    (cluster.n1.config / "ha.cf").write_text("broken\n")
    cluster.n1.start()
    assert cluster.n1.wait() == 6
    wait_for(lambda: cluster.holders("10.77.0.101") == ["n2"], "the other VIP moves", logs=cluster.logs)
    assert (list_runners(cluster), cluster.holders()) == (["n1"], ["n1"])


@pytest.mark.fault("The script or unit of a service is missing on the standby", "`hbctl standby` is refused")
def test_a_group_is_not_given_to_a_node_that_lacks_its_service(cluster: Cluster) -> None:
    serve(cluster, extra=RECOVERY)
    (cluster.n2.config / "resource.d/app").unlink()
    wait_for_problem(cluster, cluster.n1, "service-absent")
    starts = (cluster.n1.config / "app.starts").read_text()
    assert cluster.n1.hbctl("standby").returncode == 1
    assert (list_runners(cluster), (cluster.n1.config / "app.starts").read_text()) == (["n1"], starts)


@pytest.mark.fault(
    "The holder's daemon is gone, the VIP is removed by hand, and the standby's daemon restarts",
    "The service is not started while that machine answers, until `hbctl confirm-off`",
)
def test_a_removed_address_is_not_a_stopped_service(cluster: Cluster) -> None:
    serve(cluster)
    memory = cluster.n2.state / "memory.json"
    wait_for(lambda: memory.exists() and cluster.mac(cluster.n1) in memory.read_text(), "n2 knows the machine of n1")
    cluster.n1.kill()
    wait_for(lambda: '"unstopped": ["n1"]' in memory.read_text(), "n2 saves that the service is left on n1")
    cluster.n1.ip("address", "del", f"{VIP}/24", "dev", "eth0")
    cluster.n2.stop()
    cluster.n2.start()
    wait_for_problem(cluster, cluster.n2, "machine-alive")
    assert "remove the address" not in cluster.n2.hbctl("status").stdout
    three_deadtimes_later = cluster.n2.status()["uptime_ms"] + 2400
    wait_for(lambda: cluster.n2.status()["uptime_ms"] > three_deadtimes_later, "n2 has had time to take it")
    assert list_runners(cluster) == ["n1"]
    (cluster.n1.config / "app.runs").unlink()
    assert cluster.n2.hbctl("confirm-off", "n1").returncode == 0
    wait_for(lambda: list_runners(cluster) == ["n2"], "n2 starts it", logs=cluster.logs)


@pytest.mark.fault("The holder loses its own address on the network of the VIP", "`hbctl status` exits 1 there")
def test_an_interface_without_its_own_address_is_a_problem(cluster: Cluster) -> None:
    serve(cluster)
    cluster.n1.ip("address", "del", "10.77.0.1/24", "dev", "eth0")
    wait_for_problem(cluster, cluster.n1, "own-address-gone")
    cluster.n1.ip("address", "add", "10.77.0.1/24", "dev", "eth0")
    wait_for(lambda: "own-address-gone" not in str(cluster.n1.status()["problems"]), "it is over", logs=cluster.logs)


def test_a_service_runs_on_while_another_user_can_change_its_script(cluster: Cluster) -> None:
    serve(cluster, extra=RECOVERY)
    for node in cluster.nodes:
        (node.config / "resource.d/app").chmod(0o757)
    wait_for_problem(cluster, cluster.n1, "service-absent")
    cluster.n1.kill()
    cluster.n1.start()
    wait_for(lambda: cluster.n1.status().get("failed_scripts"), "n1 reports the script", logs=cluster.logs)
    wait_for(lambda: cluster.n1.status()["groups"][0]["state"] == "held", "n1 holds the group", logs=cluster.logs)
    assert "another user than root can change" in cluster.n1.hbctl("status").stdout
    assert cluster.n1.status()["groups"][0]["services"][0]["state"] == "running"
    for node in cluster.nodes:
        (node.config / "resource.d/app").chmod(0o755)
    wait_until_healthy(cluster, "n1")
    assert not cluster.n1.events("service-stop-retry")
