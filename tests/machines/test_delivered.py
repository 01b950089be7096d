# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The first example of each page, on machines with the network manager and the firewall of EL and of Ubuntu.

Each cluster has machines of both kinds in turn. The tests of one example depend on their order.
"""

from __future__ import annotations

import ipaddress
import itertools
import json
import re
import subprocess
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager

import pytest
import yaml
from steadfast_examples import EXAMPLES, HERE, Example, format_elasticsearch_request
from steadfast_holders import find_overlaps
from steadfast_matrix.watch import read_holdings

RESTART_MANAGER = "systemctl restart NetworkManager && nm-online --wait-for-startup --quiet"
#: profile -> what an operator or an update of a package does to its firewall and its network manager
COMMANDS = {
    "el": (
        "firewall-cmd --reload",
        "firewall-cmd --complete-reload",
        "systemctl restart firewalld && firewall-cmd --state",
        RESTART_MANAGER,
        "nmcli device reapply eth0",
        "nmcli connection up lab-eth0",
    ),
    "ubuntu": (
        "ufw reload",
        "systemctl restart ufw",
        "netplan apply",
        "systemctl restart systemd-networkd",
        "touch /run/systemd/network/*.network && networkctl reload",
        "networkctl reconfigure eth0",
    ),
}
#: system -> what moves the VIPs away from a node and towards {node}
VIP_SYSTEMS = {
    "heartbeat": "hbctl standby",
    "keepalived": "systemctl restart keepalived",
    "pacemaker": "crm_resource -r web -M -N {node} && crm_resource --wait && crm_resource -r web --clear",
}
HAS_JOINED = format_elasticsearch_request("_cluster/health?wait_for_nodes=3")
#: The slowest of these systems notices a silent peer after five seconds.
NOTICE_SECONDS = 6


@pytest.fixture(scope="module", params=[name for name in EXAMPLES if name != "readme"])
def example(request: pytest.FixtureRequest) -> Iterator[Example]:
    machines = Example(request.param, "machines")
    try:
        machines.boot()
        variables = json.dumps({"profiles": list_profiles(machines)})
        machines.check_playbook(str(HERE / "examples" / "delivered.yml"), "-e", variables, by_lab=True)
        yield machines
    finally:
        machines.remove()


def list_profiles(example: Example) -> dict[str, str]:
    return dict(zip(example.nodes, itertools.cycle(COMMANDS)))


def run(example: Example, node: str, script: str) -> str:
    code, output = example.lab.execute(node, "sh", "-c", f"({script}) 2>&1", timeout=180)
    assert code == 0, f"{node}: {script}: {output}"
    return output


def provision(example: Example, *options: str, **variables: object) -> tuple[int, str]:
    code, output = example.run_playbook(f"steadfast.ha.{example.system}", *options, "-e", json.dumps(variables))
    return code, " ".join(output.split())


def list_vips(example: Example) -> list[str]:
    if example.system == "tomcat":
        return []  # Its VIP is keepalived's, which has its own turn here.
    lab = yaml.safe_load((example.directory / "lab-inventory.yml").read_text(encoding="utf-8"))
    service = lab["all"]["vars"]["lab_networks"]["service"]
    inventory = (example.directory / "inventory.yml").read_text(encoding="utf-8")
    return [vip for vip in (service["vips"][0], service["vips6"][0]) if vip in inventory]


def list_holders(example: Example) -> set[str]:
    vips = set(list_vips(example))
    nodes = example.lab.state.nodes
    return {name for name in example.nodes if nodes[name].power == "on" and vips & read_holdings(nodes[name].pid, "")}


def is_served(example: Example) -> bool:
    urls = [f"http://[{vip}]/" if ":" in vip else f"http://{vip}/" for vip in list_vips(example)]
    script = f"from urllib.request import urlopen\nfor url in {urls}: urlopen(url, timeout=1)"
    return len(list_holders(example)) == 1 and example.lab.execute("client", "python3", "-c", script)[0] == 0


def wait_until(condition: Callable[[], bool], what: str) -> None:
    deadline = time.monotonic() + 180
    while not condition():
        assert time.monotonic() < deadline, f"timeout: {what}"
        time.sleep(0.5)


def move_vips(example: Example, node: str) -> None:
    for holder in list_holders(example) - {node}:
        run(example, holder, VIP_SYSTEMS[example.system].format(node=node))
    wait_until(lambda: list_holders(example) == {node} and is_served(example), f"{node} serves")


@contextmanager
def record_addresses(example: Example) -> Iterator[dict[str, str]]:
    """Yield a dictionary that gets the log of each node, for ``find_overlaps``."""
    script = "ip -o address show scope global; echo; exec ip -ts -o monitor address"
    logs = {}
    monitors = {}
    for name in example.nodes:
        command = ["nsenter", "--net", f"--target={example.lab.state.nodes[name].pid}", "sh", "-c", script]
        monitors[name] = subprocess.Popen(command, stdout=subprocess.PIPE, text=True)
        logs[name] = "".join(iter(monitors[name].stdout.readline, "\n"))
    try:
        yield logs
    finally:
        for name, monitor in monitors.items():
            monitor.terminate()
            with monitor:
                logs[name] += monitor.stdout.read()


def assert_refused(example: Example, messages: list[str], **variables: object) -> None:
    code, output = provision(example, **variables)
    assert code
    assert [message for message in messages if not re.search(message, output)] == []
    assert "No configuration was changed on any node" in output
    for node in example.nodes:
        run(example, node, "test ! -e /etc/steadfast")


def check_refusals(example: Example) -> None:
    """A firewall that the role may not change, and that would block the cluster or its clients, is refused."""
    first, second = example.nodes[:2]
    blocked = [
        f"{place} blocks .*? Set node_manage_firewall" for place in (f"firewalld on {first}", f"ufw on {second}")
    ]
    assert_refused(example, blocked, node_manage_firewall=False)
    run(example, second, "ufw default deny outgoing")
    assert_refused(example, [f"{second}: ufw on this node blocks outgoing"])
    run(example, second, "ufw default allow outgoing")
    if "node_firewall_openings" in (example.directory / "inventory.yml").read_text(encoding="utf-8"):
        closed = [
            rf"{name} on \w+ (has no port|keeps clients out).*? to node_firewall_openings"
            for name in ("firewalld", "ufw")
        ]
        assert_refused(example, closed, node_firewall_openings=[])


def check_ports_opened_by_hand(example: Example) -> None:
    """IPv4 alone is not enough for VRRP. What the operator has opened for now outlives the role's reload, too."""
    run(example, "web1", "firewall-cmd --add-protocol=vrrp && firewall-cmd --add-service=http")
    run(example, "web2", "ufw allow 80/tcp && ufw allow proto vrrp from 0.0.0.0/0")
    by_hand = {"node_manage_firewall": False, "node_firewall_openings": []}
    assert_refused(example, ["ufw on web2 blocks VRRP .protocol 112. over IPv6"], **by_hand)
    run(example, "web2", "ufw allow proto vrrp from ::/0")
    assert provision(example, "--check", **by_hand)[0] == 0
    run(example, "web1", "firewall-cmd --reload && firewall-cmd --add-port=81/tcp")
    run(
        example,
        "web2",
        "for rule in 80/tcp 'proto vrrp from 0.0.0.0/0' 'proto vrrp from ::/0'; do ufw delete allow $rule; done",
    )


def test_the_example_works(example: Example) -> None:
    check_refusals(example)
    if example.system == "heartbeat":
        other_port = {"name": "heartbeat", "protocol": "udp", "port": 695, "from": example.nodes}
        assert_refused(example, ["firewall does not open"], heartbeat_firewall_openings=[other_port])
    if example.system == "keepalived":
        check_ports_opened_by_hand(example)
        assert provision(example, "--check")[0] == 0
    if example.system == "heartbeat":
        # What the refusal for outgoing traffic advises has to be enough.
        peers = [cable.ipv4 for node in example.nodes for cable in example.lab.state.plan.node(node).cables]
        variables = json.loads((example.directory / "lab-inventory.yml").read_text())["all"]["vars"]
        router = variables["lab_networks"]["service"]["router"]
        allowances = [f"ufw allow out to {address}" for address in (*peers, *list_vips(example), router)]
        run(example, "web2", " && ".join(["ufw default deny outgoing", *allowances]))
    with record_addresses(example) as logs:
        example.check_playbook(f"steadfast.ha.{example.system}")
    assert find_overlaps(logs) == []
    if example.system == "keepalived":
        run(example, "web1", "firewall-cmd --query-port=81/tcp")
    assert not re.search(r"changed=[1-9]", example.check_playbook(f"steadfast.ha.{example.system}"))


def test_the_rules_in_ufw_move_above_a_denial(example: Example) -> None:
    node = example.nodes[1]
    tool = "python3 /usr/local/lib/steadfast/firewall"
    peer = example.lab.state.plan.node(example.nodes[0]).cables[0].ipv4
    run(example, node, f"ufw insert 1 deny from {peer} && ! {tool} check && {tool} apply && {tool} check")
    assert "steadfast" in run(example, node, f"ufw status | grep -F -m 1 {peer}")
    run(example, node, f"ufw delete deny from {peer}")


def test_only_the_members_are_let_in(example: Example) -> None:
    client = ipaddress.ip_address(example.lab.state.plan.node("client").cables[0].ipv4)
    for node in example.nodes:
        for opening in json.loads(run(example, node, "cat /etc/steadfast/openings.json"))["openings"]:
            is_public = any(client in ipaddress.ip_network(source) for source in opening["sources"])
            assert is_public == (opening["name"] in ("web", "redis clients"))


def test_no_reload_or_restart_gives_a_second_holder(example: Example) -> None:
    profiles = dict(list(list_profiles(example).items())[:2])
    problems = []
    commands = [(node, command) for node, profile in profiles.items() for command in COMMANDS[profile]]
    if example.system in VIP_SYSTEMS:
        for holder, (node, command) in itertools.product(profiles, commands):
            move_vips(example, holder)
            with record_addresses(example) as logs:
                run(example, node, command)
                time.sleep(NOTICE_SECONDS)
                wait_until(lambda: is_served(example), f"served after {command} on {node}")
            print(f"{holder} holds, {node}: {command}. Then {list_holders(example)} holds")
            problems += [f"{command} on {node}: {overlap}" for overlap in find_overlaps(logs)]
            if example.system == "heartbeat" and list_holders(example) != {holder}:
                problems.append(f"{command} on {node}: the VIP has moved")
    else:
        for node, command in commands:
            run(example, node, command)
    assert problems == []
    assert {node.boots for node in example.lab.state.nodes.values()} == {1}, "a node was fenced"
    if example.system == "pacemaker":
        # It has recorded each address that a manager removed as a failure.
        example.check_playbook("steadfast.ha.pacemaker_cleanup")
    example.check_playbook(f"steadfast.ha.{example.system}_verify")


def test_network_manager_does_not_adopt_a_vip_and_the_openings_outlive_a_boot(example: Example) -> None:
    el, ubuntu = example.nodes[:2]
    if example.system in VIP_SYSTEMS:
        move_vips(example, el)
        run(example, el, f"{RESTART_MANAGER} && nmcli connection modify lab-eth0 connection.autoconnect-retries 5")
        profiles = run(example, el, "grep -r . /etc/NetworkManager/system-connections /run/NetworkManager/system-c*")
        assert [vip for vip in list_vips(example) if vip in profiles] == []
    for node in (el, ubuntu):
        run(example, node, "sync")
        example.lab.power_off(node)
        if example.system in VIP_SYSTEMS:
            wait_until(lambda: is_served(example), f"served without {node}")
        if example.system == "pacemaker":
            # Its fencing switches the node on.
            wait_until(lambda node=node: example.lab.power_state(node) == "on", f"{node} is fenced")
        example.lab.power_on(node)
        run(example, node, "python3 /usr/local/lib/steadfast/firewall check")
        if example.system == "elasticsearch":
            wait_until(lambda node=node: not example.lab.execute(node, "sh", "-c", HAS_JOINED)[0], f"{node} joins")
    if example.system == "pacemaker":
        example.check_playbook("steadfast.ha.pacemaker")
    if example.system == "redis_cluster":
        # The two failovers have put two masters on one machine.
        example.check_playbook("steadfast.ha.redis_cluster_spread")
    example.check_playbook(f"steadfast.ha.{example.system}_verify")
