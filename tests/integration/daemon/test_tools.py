# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands of Linux-HA heartbeat, its FIFO and its rc.d scripts, with real daemons."""

from __future__ import annotations

import contextlib
import fcntl
import io
import json
import os
import re
import shlex
import signal
import socket
import stat
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from unittest import mock

from module_utils.daemon.cli.main import main
from module_utils.daemon.control.client import fetch_public_status, find_daemon_pid
from netns import CLIENT_ADDRESS, VIP, Cluster, Node, wait_for

RECORDED = Path(__file__).parents[2] / "vectors" / "tools" / "recorded.jsonl"
NAMES = {"node1": "n1", "node2": "n2", "NODE2": "N2", "node.*": "n.*", "10.127.119.200": VIP}
NAMES["10.127.119.1"] = CLIENT_ADDRESS
KEY = f"IPaddr::{VIP}/24/eth0"
TIMES = "keepalive 500ms\ndeadtime 5\ninitdead 20\nauto_failback on\n"
#: The differences in docs/daemon/linux-ha-tools.md: our own help texts, and answers where the original has none.
OWN_TEXTS = ("cl_status", "cl_status -h", "heartbeat -D")
MORE = {
    "cl_status hbparameter -p rtprio": "1\n",
    "cl_status hbparameter -p use_logd": "off\n",
    "cl_status hbparameter -p use_apphbd": "off\n",
    "cl_status clientstatus N2 ipfail 3000": "online\n",
}


def call(node: Node, command: str) -> tuple[int, str, str]:
    """In this process, which is much quicker, unless the command looks at the node's addresses."""
    words = shlex.split(command)
    if command.startswith(("ResourceManager status", "ResourceManager verify")):
        done = node.tool(*words)
        return done.returncode, done.stdout, done.stderr
    environment = [words.pop(0).split("=")] if "=" in words[0] else []
    out = io.StringIO()
    err = io.StringIO()
    with contextlib.redirect_stdout(out), contextlib.redirect_stderr(err), mock.patch.dict(os.environ, environment):
        return main(node.tool_arguments(*words)), out.getvalue(), err.getvalue()


def mask_output(text: str) -> str:
    return re.sub(r"(?<=3\.0\.6) \(.*\)|(?<=pid )\d+|(?<=running on )\S+(?= \[)", "", text)


def compare(node: Node, when: str) -> None:
    """Wait until nodes, links and groups have settled; then every answer is the recorded one."""
    text = RECORDED.read_text().replace("/var/log", str(node.state))
    for theirs, ours in NAMES.items():
        text = text.replace(theirs, ours)
    rows = {row["command"]: row for row in map(json.loads, text.splitlines()) if row["when"] == when}

    def differences(*commands: str) -> list[object]:
        mismatches: list[object] = []
        for command in commands:
            (code, out, err) = call(node, command)
            row = rows[command]
            if command in MORE:
                row = {"code": 0, "out": MORE[command], "complains": False}
            same = out[:30] == row["out"][:30] if command in OWN_TEXTS else mask_output(out) == mask_output(row["out"])
            if not same or code != row["code"] or (row["complains"] and not err):
                mismatches.append((row, code, out, err))
        return mismatches

    first = ("cl_status hbstatus -v", "cl_status rscstatus")
    wait_for(lambda: not differences(*first), when, logs=lambda: f"{differences(*first)}\n{node.log()}")
    assert differences(*rows) == []


def start_cluster(cluster: Cluster, ha_cf: str) -> None:
    cluster.second_network()
    for node, peer in zip(cluster.nodes, (2, 1)):
        resources = f"n1 {KEY} Filesystem::tmpfs::/srv/data::tmpfs\n"
        node.configure(TIMES + ha_cf.format(logs=node.state, peer=peer), resources)
        node.script("resource.d/Filesystem", "")
        (node.config / "nodeinfo").write_text(node.node_name)
    cluster.start()


def test_the_tools_answer_as_those_of_the_c_package(cluster: Cluster) -> None:
    start_cluster(
        cluster,
        "logfile {logs}/ha-log\ndebugfile {logs}/ha-debug\nucast eth1 10.78.0.1\nucast eth1 10.78.0.2\nbcast eth0\n"
        f"node n1\nnode n2\nping {CLIENT_ADDRESS}\nrespawn hacluster /usr/libexec/heartbeat/ipfail\n",
    )
    compare(cluster.n1, "pair")
    assert call(cluster.n2, "heartbeat -k") == (0, "", "")
    assert cluster.n2.wait(0) == 0
    compare(cluster.n1, "alone")
    cluster.n1.stop()
    compare(cluster.n1, "stopped")
    assert "not running" in call(cluster.n1, "hb_standby")[2]
    assert not (cluster.n1.state / "fifo").exists()


def test_other_links_moves_and_reloads(cluster: Cluster) -> None:
    links = "ucast eth1 10.78.0.{peer}\nmcast eth0 225.0.0.1 694 1 0\n"
    start_cluster(cluster, f"{links}ping_group routers {CLIENT_ADDRESS}\nnode n2 n1\nenv PASSWORD=s3cret\n")
    n1 = cluster.n1
    compare(n1, "other-links")
    assert stat.S_IMODE((n1.runtime / "status.sock").stat().st_mode) == 0o666
    assert "s3cret" not in json.dumps(fetch_public_status(str(n1.runtime)))
    assert call(n1, "hb_standby")[:2] == (0, "")
    wait_for(lambda: [node.status()["rscstatus"] for node in cluster.nodes] == ["none", "all"], "moved")
    assert call(n1, "hb_takeover local") == (0, "", "")
    wait_for(lambda: cluster.holders() == ["n1"], "back", logs=cluster.logs)
    assert call(n1, "heartbeat -r")[0] == 0
    (n1.config / "ha.cf").write_text("nonsense 1\n")
    assert call(n1, "heartbeat -r")[0] == 6


def test_a_node_is_added_and_deleted_on_all_nodes(cluster: Cluster) -> None:
    cluster.configure(deadtime="10", initdead="60")
    cluster.start()
    before = (cluster.n1.config / "ha.cf").read_text()

    def all_know(names: str) -> bool:
        return all(call(node, "cl_status listnodes")[1].split() == names.split() for node in cluster.nodes)

    assert call(cluster.n1, "hb_addnode N3")[0] == 0
    wait_for(lambda: all_know("n3 n2 n1"), "added", logs=cluster.logs)
    assert "heartbeat runs on n2" in call(cluster.n1, "hb_delnode n2")[2]
    assert call(cluster.n2, "hb_delnode n3")[0] == 0
    wait_for(lambda: all_know("n2 n1"), "deleted", logs=cluster.logs)
    (cluster.n1.config / "haresources").write_text("nonsense\n")
    assert "Nothing was changed" in call(cluster.n1, "hb_addnode n4")[2]
    assert [(node.config / "ha.cf").read_text() for node in cluster.nodes] == [before, before]
    assert cluster.holders() == ["n1"]


def test_a_lock_on_the_directory_of_the_files_stops_no_command(cluster: Cluster) -> None:
    cluster.configure()
    cluster.start()
    directory = os.open(cluster.n1.config, os.O_RDONLY)
    try:
        fcntl.flock(directory, fcntl.LOCK_SH)
        adding = ThreadPoolExecutor().submit(cluster.n1.tool, "hb_addnode", "n3")
        wait_for(adding.done, "added", logs=cluster.logs)
        assert adding.result().returncode == 0
    finally:
        os.close(directory)


def test_root_is_served_while_users_fill_the_status_socket(cluster: Cluster) -> None:
    cluster.configure(deadtime="10", initdead="60")
    cluster.start()
    daemon = cluster.n1.process
    assert daemon is not None
    # Frozen, so that the queue stays full.
    daemon.send_signal(signal.SIGSTOP)
    try:
        is_full = False
        while not is_full:
            with socket.socket(socket.AF_UNIX, socket.SOCK_STREAM | socket.SOCK_NONBLOCK) as client:
                is_full = client.connect_ex(str(cluster.n1.runtime / "status.sock")) != 0
        assert find_daemon_pid(str(cluster.n1.runtime)) == daemon.pid
    finally:
        daemon.send_signal(signal.SIGCONT)
    assert call(cluster.n1, "cl_status hbstatus")[0] == 0


def write(node: Node, *messages: str) -> None:
    with open(os.open(node.state / "fifo", os.O_WRONLY | os.O_NONBLOCK), "w") as fifo:  # fails without a reader
        fifo.writelines("\n".join([">>>", *message.split(), "<<<\n"]) for message in messages)


def test_messages_of_scripts_reach_the_scripts_of_rc_d(cluster: Cluster) -> None:
    cluster.configure(deadtime="10", initdead="60")
    fields = {"mine": "$HA_src $HA_x", "hb_takeover": "$HA_src $HA_rsc_hold", "ip-request-resp": "$HA_ipaddr"}
    fields.update(status="$HA_src $HA_st", ifstat="$HA_node $HA_ifname $HA_st")
    for node in cluster.nodes:
        (node.config / "calls").touch()
        for name, variables in fields.items():
            node.script(f"rc.d/{name}", f'echo "$1 {variables}" >>"$HA_DIR/calls"')
    cluster.start()
    n1, n2 = cluster.nodes

    def calls(node: Node) -> set[str]:
        return set((node.config / "calls").read_text().splitlines())

    write(n1, "t=shutdone st=dead", "t=mine dest=nowhere x=0", "t=mine dest=n2 x=1", "t=mine src=n2 seq=1 x=2 DIR=/x")
    write(n2, "t=hb_takeover rsc_hold=all")
    both = {"mine n1 2", "hb_takeover n2 all"}
    wait_for(lambda: calls(n1) >= {*both, f"ip-request-resp {KEY}", "status n2 active"}, "n1", logs=cluster.logs)
    wait_for(lambda: calls(n2) >= {*both, "mine n1 1", "ifstat n1 eth0 up"}, "n2", logs=cluster.logs)
    assert not calls(n1) & {"mine n1 0", "mine n1 1"}
    assert "mine n1 0" not in calls(n2)
    wait_for(lambda: n1.events("fifo-refused"), "the refusal is logged")
    assert not n2.events("peer-left")
    wait_for(lambda: [node.status()["rscstatus"] for node in cluster.nodes] == ["none", "all"], "moved")
    write(n2, "t=ask_resources rsc_hold=all info=me")
    wait_for(lambda: cluster.holders() == ["n1"], "back", logs=cluster.logs)
