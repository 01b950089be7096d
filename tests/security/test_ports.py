# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a stranger reaches on the nodes, and what plan and check-up say of it. The lab's client is the stranger."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator

import pytest
from steadfast_estates import run_checkup
from steadfast_examples import HERE, ROOT, Example
from steadfast_verbs import has_changed, open_example, run_verb

TABLE = (ROOT / "SECURITY.md").read_text(encoding="utf-8").partition("## Ports and pages")[2]
#: system, port, to whom it is open
ROWS = re.findall(r"(?m)^\| (\w+) \| `(\S+)` \|[^|]*\| ([\w ]+) \|", TABLE)
RULES = set(re.findall(r"(?m)`([\w-]+)` \|$", TABLE))
#: The table says when these are there.
OPTIONAL_PORTS = {"vrrp", "ah", "tcp/2224", "tcp/5403", "udp/45564"}
#: the ports of the example of Redis -> the default ones
DEFAULT_PORTS = {"tcp/7000": "tcp/6379", "tcp/7001": "tcp/6379", "tcp/17000": "tcp/16379", "tcp/17001": "tcp/16379"}
CONNECT = """
import socket, sys
try:
    socket.create_connection(sys.argv[1:], timeout=2)
except ConnectionRefusedError:
    print("refused")
except OSError:
    print("blocked")
else:
    print("connected")
"""
OPERATORS_RULES = """flush ruleset
table inet mine {
  chain input {
    type filter hook input priority 0; policy drop;
    ct state established,related accept
    iif lo accept
    meta l4proto { 1, 58 } accept
    tcp dport { 22, 7000-7001, 17000-17001 } accept
  }
}
"""
#: Prints each file that a daemon locks, and that any user can open. mod_jk holds its lock only for moments.
OPEN_LOCKS = """
for path in $(lslocks --noheadings --notruncate --output PATH) /run/apache2/jk-*; do
    runuser -u nobody -- test ! -f $path -o ! -r $path || echo $path
done
"""
TWO_HOSTS = {"target": "db1:db2", "redis_cluster_members": ["db1", "db2"]}


def shell(example: Example, node: str, script: str) -> str:
    code, output = example.lab.execute(node, "sh", "-c", f"({script}) 2>&1", timeout=180)
    assert code == 0, output
    return output


def connect(example: Example, node: str, port: int, version: int = 4) -> str:
    cable = example.lab.state.plan.node(node).cable("service")
    address = cable.ipv4 if version == 4 else cable.ipv6
    return example.lab.execute("client", "python3", "-c", CONNECT, str(address), str(port))[1].strip()


def list_warnings(output: str) -> set[str]:
    return RULES.intersection(re.findall(r"\[(?:high|medium|advice):\s+([\w-]+)", output.replace("-\n", "-")))


def list_ports(example: Example, node: str) -> Iterator[str]:
    """Yield the ports of the cluster. The kernel gives a socket that only sends one from 32768 on."""
    for line in shell(example, node, "ss -Hlntup").splitlines():
        protocol = line.split()[0]
        port = int(line.split()[4].rpartition(":")[2])
        if not re.search(r'"(nginx|sshd|systemd[\w-]*|chronyd)"', line) and (protocol == "tcp" or port < 32768):
            yield f"{protocol}/{port}"


@pytest.mark.parametrize("system", sorted({row[0] for row in ROWS}))
def test_the_first_example_has_the_ports_of_the_table_and_no_finding(system: str) -> None:
    audiences = {port: audience for name, port, audience in ROWS if name == system}
    results = {"all": "connected", "members": "blocked", "balancers": "blocked", "this host": "refused"}
    with open_example(Example(system, purpose="ports")) as example:
        places = {(node, port) for node in example.nodes for port in list_ports(example, node)}
        ports = {DEFAULT_PORTS.get(port, port) for _node, port in places}
        assert set(audiences) - OPTIONAL_PORTS <= ports <= set(audiences)
        # No example uses AH. Its protocol number stands in the place of a port.
        assert not any(re.search(r":51\s", shell(example, node, "ss -Hanw")) for node in example.nodes)
        for node, port in places:
            if port.startswith("tcp/"):
                expected = results[audiences[DEFAULT_PORTS.get(port, port)]]
                assert connect(example, node, int(port[4:])) == expected, (node, port)
        assert [path for node in example.nodes for path in shell(example, node, OPEN_LOCKS).split()] == []
        # The role has created the service user after the rules.
        assert not any("uid None" in shell(example, node, "nft list ruleset || true") for node in example.nodes)
        output = run_verb(example, "")
        assert not has_changed(output)
        assert list_warnings(output) == set()
        assert RULES.isdisjoint(run_checkup(example))
        assert "do not tell who reaches" not in (example.directory / "checkup" / "report.json").read_text()


@pytest.fixture
def redis() -> Iterator[Example]:
    """Bare machines, and an inventory that does not set node_manage_firewall."""
    variables = {
        "redis_cluster_replicas": 0,
        "ha_accept": ["data-move", "masters-on-one-machine"],
        "redis_cluster_anti_affinity": "preferred",
    }
    example = Example("redis_cluster", purpose="bus", variables=variables)
    try:
        example.boot()
        inventory = example.directory / "inventory.yml"
        inventory.write_text(re.sub(r" +node_manage_firewall: true\n", "", inventory.read_text()))
        yield example
    finally:
        example.remove()


def check_bus_is_closed(example: Example, node: str) -> None:
    assert [connect(example, node, 17000, version) for version in (4, 6)] == ["blocked", "blocked"]
    assert connect(example, node, 7000) != "blocked"


def test_a_new_cluster_has_its_bus_closed_until_the_uninstall(redis: Example) -> None:
    shell(redis, "db2", f"echo '{OPERATORS_RULES}' >/etc/nftables.conf && systemctl enable --now nftables")
    shell(redis, "db3", "dpkg --purge nftables")
    operators_rules = shell(redis, "db2", "nft list ruleset")
    assert list_warnings(run_verb(redis, "", "--check")) == set()
    run_verb(redis, "", **TWO_HOSTS)
    check_bus_is_closed(redis, "db1")
    assert connect(redis, "db1", 4711) == "refused"
    assert shell(redis, "db2", "nft list table inet mine") == operators_rules

    assert list_warnings(run_verb(redis, "")) == set()
    assert not has_changed(run_verb(redis, ""))
    shell(redis, "db1", "sync")
    redis.lab.power_off("db1")
    redis.lab.power_on("db1")
    for action in ("start", "reload", "restart", "stop"):
        shell(redis, "db3", f"systemctl {action} nftables && python3 /usr/local/lib/steadfast/firewall check")
    for address in ("127.0.0.1", str(redis.lab.state.plan.node("db3").cable("service").ipv4)):
        as_user = ("runuser", "-u", "nobody", "--", "python3", "-c", CONNECT, address)
        results = [redis.lab.execute("db2", *as_user, port)[1].strip() for port in ("7000", "17000")]
        assert results == ["connected", "refused"]
    shell(redis, "db2", "systemctl stop nftables && systemctl start nftables")
    for node in redis.nodes:
        check_bus_is_closed(redis, node)

    run_verb(redis, "uninstall", ha_confirm=True)
    assert [shell(redis, node, "nft list ruleset") for node in redis.nodes] == ["", operators_rules, ""]
    assert shell(redis, "db1", "find /etc /usr/local -name 'steadfast-firewall*' -o -name openings.json") == ""


def test_an_open_cluster_stays_open_and_is_reported_until_it_is_closed(redis: Example) -> None:
    assert list_warnings(run_verb(redis, "", fails=True, node_manage_firewall=False, **TWO_HOSTS)) == {"bus-open"}
    # Only the first run accepts it. The example's own variables outrank those of a single run.
    path = redis.directory / "variables.yml"
    variables = path.read_text()
    path.write_text(json.dumps({**redis.variables, "ha_accept": ["masters-on-one-machine", "bus-open"]}))
    run_verb(redis, "", node_manage_firewall=False, **TWO_HOSTS)
    path.write_text(variables)
    assert list_warnings(run_verb(redis, "")) == {"bus-open"}
    assert {connect(redis, node, 17000) for node in redis.nodes} == {"connected"}
    assert "tcp/17001" in run_checkup(redis)["bus-open"]

    assert list_warnings(run_verb(redis, "", node_manage_firewall=True)) == set()
    check_bus_is_closed(redis, "db1")
    assert "bus-open" not in run_checkup(redis)


def test_the_bus_is_closed_even_if_firewalld_or_ufw_opens_it(redis: Example) -> None:
    profiles = json.dumps({"profiles": {"db1": "el", "db2": "ubuntu", "db3": "ubuntu"}})
    redis.check_playbook(str(HERE / "examples" / "delivered.yml"), "-e", profiles, by_lab=True)
    # The example's own variables outrank those of a single run.
    accepted = ["masters-on-one-machine", "traffic-blocked", "firewall-closed"]
    (redis.directory / "variables.yml").write_text(json.dumps({**redis.variables, "ha_accept": accepted}))
    assert list_warnings(run_verb(redis, "", "--check", node_manage_firewall=False)) == set()
    shell(redis, "db1", "firewall-cmd --permanent --add-port=17000/tcp && firewall-cmd --reload")
    shell(redis, "db2", "ufw allow 17000/tcp")
    refusal = run_verb(redis, "", "--check", fails=True, node_manage_firewall=False)
    assert "db1, db2: tcp/17000 asks for no login, and the firewall lets any host in." in refusal

    assert list_warnings(run_verb(redis, "")) == set()
    shell(redis, "db1", "firewall-cmd --complete-reload")
    shell(redis, "db2", "ufw reload")
    for node in redis.nodes:
        check_bus_is_closed(redis, node)
    assert not has_changed(run_verb(redis, ""))
