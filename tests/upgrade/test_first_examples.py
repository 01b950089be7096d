# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The last release builds the first example of its own page. Then this version runs on it, while a client watches.

The porting guide asks for no change of these inventories, so they get none. The tests of a system share one upgrade,
and the last one removes the cluster. With ``STEADFAST_KEEP=1`` the machines stay.
"""

from __future__ import annotations

import json
import os
import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest
from steadfast_examples import ARTEFACT, EXAMPLES
from steadfast_verbs import has_changed, run_verb, watch_clients

from tests.upgrade.former import DATA_NODES, FormerExample, give_client_its_login, use_data

pytestmark = pytest.mark.logged

VIP = "{{ lab_networks.service.vips[0] }}"
PAGE = {"name": "page", "kind": "http", "target": VIP, "port": 80, "interval_ms": 25, "timeout_ms": 1000}
#: system -> its units -> whether the porting guide says that they restart
RESTARTS = {
    "heartbeat": {"heartbeat": True},
    "keepalived": {"keepalived": False, "nginx": False},
    "redis_cluster": {"steadfast-redis@7000": False, "steadfast-redis@7001": False},
    "tomcat": {"steadfast-tomcat@main": True, "apache2": False},
    "pacemaker": {"corosync": False, "pacemaker": False, "nginx": False},
    "elasticsearch": {"elasticsearch": False},
}
_BASE = "/var/lib/steadfast-tomcat/instances/main"
#: system -> a node, a file of the operator, and one of the role beside it
NEIGHBOURS = {
    "heartbeat": [("web1", "/etc/ha.d/notes", "authkeys")],
    "keepalived": [("web1", "/etc/keepalived/notes", "keepalived.conf")],
    "redis_cluster": [("db1", "/etc/steadfast-redis/7000.key", "7000.acl")],
    "tomcat": [
        ("app1", f"{_BASE}/conf/shop.p12", "web.xml"),
        ("app2", f"{_BASE}/lib/shop.properties", "../conf/server.xml"),
        ("lb1", "/etc/apache2/steadfast/shop.htpasswd", "workers.properties"),
    ],
    "pacemaker": [("web1", "/etc/corosync/notes", "authkey")],
    "elasticsearch": [("es1", "/etc/elasticsearch/synonyms.txt", "elasticsearch.yml")],
}


@dataclass(frozen=True)
class Upgrade:
    example: FormerExample
    #: from before the upgrade
    data: set[int]
    ports: set[str]
    starts: dict[tuple[str, str], str]
    #: exit code and output of verify, and of the run with --check
    previews: list[tuple[int, str]]
    #: what the client saw, as in report.json
    verdicts: list[dict[str, Any]]


def read_budget_ms(example: FormerExample) -> int:
    """Return the budget with which the last release has tested a planned stop on the serving node of this example."""
    matrix = json.loads((example.clone / "tests" / "matrix" / f"{example.system}.json").read_text(encoding="utf-8"))
    return int(matrix["daemon-stop/serving"]["steps"][0]["budget_ms"])


def list_probes(example: FormerExample) -> list[dict[str, object]]:
    """Those that write wait as long as in the drills of the last release."""
    addresses = [example.get_address(node) for node in example.nodes]
    if example.system == "redis_cluster":
        keys = {"name": "keys", "kind": "redis", "target": addresses[0], "port": 7000, "timeout_ms": 1000}
        seeds = [f"{address}:7000" for address in addresses[1:]]
        return [{**keys, "seeds": seeds, "interval_ms": 50, "password_file": "/root/password"}]
    if example.system == "elasticsearch":
        documents = {"name": "documents", "kind": "elasticsearch", "target": addresses[0], "port": 9200, "shards": 3}
        seeds = [f"{address}:9200" for address in addresses[1:]]
        login = {"tls": True, "ca_file": "/root/ca.crt", "password_file": "/root/password"}
        return [{**documents, **login, "seeds": seeds, "interval_ms": 200, "timeout_ms": 2000}]
    if example.system == "tomcat":
        user = {"kind": "session", "port": 80, "interval_ms": 200, "timeout_ms": 30000}
        pages = {"path": "/shop/count?n={number}", "read_path": "/shop/numbers", "expect_body": "numbers"}
        return [{**user, **pages, "name": node, "target": example.get_address(node)} for node in ("lb1", "lb2")]
    if example.system == "keepalived":
        return [PAGE, {**PAGE, "name": "page6", "target": VIP.replace("vips", "vips6")}]
    return [PAGE]


def find_open_ports(example: FormerExample) -> set[str]:
    """Return each TCP port of a node that the client reaches. The port 80 counts once, as it may move with a VIP."""
    endpoints = []
    for node in example.nodes:
        ports = re.findall(r":(\d+) ", example.execute(node, "ss", "--listening", "--numeric", "--tcp"))
        endpoints += [f"{example.get_address(node)}:{port}" for port in ports]
    return {re.sub(r".*:80$", "80", endpoint) for endpoint in example.ask_client("reach", *endpoints)}


def read_starts(example: FormerExample) -> dict[tuple[str, str], str]:
    """Return node and unit -> the id of its start, or ''."""
    return {
        (node, unit): example.execute(node, "systemctl", "show", "--value", "--property=InvocationID", unit)
        for node in example.nodes
        for unit in RESTARTS[example.system]
    }


def build_former(example: FormerExample) -> None:
    example.boot()
    example.install(example.clone)
    run_verb(example, "")
    for node, path, _of_role in NEIGHBOURS[example.system]:
        example.execute(node, "sh", "-c", f"echo mine >{path}")
    give_client_its_login(example)


def watch_upgrade(example: FormerExample) -> list[dict[str, Any]]:
    """Run the main playbook, and return the verdicts. A missed budget raises nothing: it fails only one test."""
    budget = {"longest_outage_ms": read_budget_ms(example), "blind_ms": 5000}
    if example.system in DATA_NODES:
        budget["lost_writes"] = 0
    if example.system == "tomcat":
        budget.update(lost_sessions=0, wrong=0)
    report = example.directory / "reports" / "report.json"
    try:
        with watch_clients(example, "Upgrade", list_probes(example), {"*": budget}):
            run_verb(example, "")
    except RuntimeError:
        if not report.exists():
            raise
    return list(json.loads(report.read_text(encoding="utf-8"))["runs"][0]["verdicts"])


@pytest.fixture(scope="module", params=[name for name in EXAMPLES if name != "readme"])
def upgrade(request: pytest.FixtureRequest, former_release: Path) -> Iterator[Upgrade]:
    example = FormerExample(request.param, "upgrade", clone=former_release)
    try:
        build_former(example)
        data = use_data(example, "write")
        ports = find_open_ports(example)
        starts = read_starts(example)
        example.install(ARTEFACT)
        playbook = f"steadfast.ha.{example.system}"
        previews = [example.run_playbook(f"{playbook}_verify"), example.run_playbook(playbook, "--check", "--diff")]
        yield Upgrade(example, data, ports, starts, previews, watch_upgrade(example))
    finally:
        if not os.environ.get("STEADFAST_KEEP"):
            example.remove()


def test_verify_and_check_mode_pass_before_the_upgrade(upgrade: Upgrade) -> None:
    for code, output in upgrade.previews:
        assert code == 0, output[-5000:]


def test_each_interruption_is_within_the_former_budget_for_a_planned_stop(upgrade: Upgrade) -> None:
    verdicts = [verdict for verdict in upgrade.verdicts if verdict["measure"] == "longest_outage_us"]
    assert {verdict["result"] for verdict in verdicts} == {"pass"}, [verdict["reason"] for verdict in verdicts]


def test_nothing_is_lost(upgrade: Upgrade) -> None:
    assert bool(upgrade.data) == (upgrade.example.system in DATA_NODES)
    assert use_data(upgrade.example, "read") == upgrade.data
    for verdict in upgrade.verdicts:
        if verdict["budget"] == 0:
            assert verdict["value"] == 0, verdict["reason"]


def test_only_the_announced_units_have_restarted(upgrade: Upgrade) -> None:
    starts = read_starts(upgrade.example)
    restarts = {(unit, start != starts[node, unit]) for (node, unit), start in upgrade.starts.items() if start}
    assert restarts == set(RESTARTS[upgrade.example.system].items())
    plan = upgrade.previews[-1][1].partition("clients will notice")[2]
    for node in {node for (node, unit), start in upgrade.starts.items() if start != starts[node, unit]}:
        assert re.search(rf"(?m)^{node}\b.*\brestart", plan), plan


def test_the_next_run_changes_nothing(upgrade: Upgrade) -> None:
    output = run_verb(upgrade.example, "")
    assert not has_changed(output), output[-5000:]


def test_verify_passes(upgrade: Upgrade) -> None:
    run_verb(upgrade.example, "verify")


def test_a_machine_outside_of_the_inventory_reaches_the_same_ports(upgrade: Upgrade) -> None:
    example = upgrade.example
    assert upgrade.ports
    assert find_open_ports(example) == upgrade.ports
    for node in example.groups.get("mod_jk", ()):
        script = "import urllib.request as web; print(web.urlopen('http://127.0.0.1:8019/jk-status?mime=prop').read())"
        assert "app1" in example.execute(node, "runuser", "--user=nobody", "--", "python3", "-c", script)


def test_an_uninstall_keeps_the_files_of_the_operator(upgrade: Upgrade) -> None:
    example = upgrade.example
    run_verb(example, "uninstall", ha_confirm=True)
    for node, path, of_role in NEIGHBOURS[example.system]:
        assert example.execute(node, "cat", path) == "mine"
        example.execute(node, "test", "!", "-e", f"{os.path.dirname(path)}/{of_role}")
