# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the running cluster, on the nodes and from a client."""

from __future__ import annotations

import json
import re
from typing import TYPE_CHECKING, Any

import pytest

if TYPE_CHECKING:
    from testinfra.host import Host

    from plugins.plugin_utils.lab import Lab

pytestmark = pytest.mark.groups("elasticsearch")

NODES = ("node1", "node2", "node3")
WRITE_TEXTS = """
import json, os, sys, urllib.request as web
rows = [row for n in range(3000) for row in ({"index": {"_id": n}}, {"text": f"word{n % 10} {os.urandom(40).hex()}"})]
body = "".join(json.dumps(row) + "\\n" for row in rows).encode()
web.urlopen(web.Request(sys.argv[1], body, {"Content-Type": "application/x-ndjson"}), timeout=120)
"""


def get_address(lab: Lab, name: str) -> str:
    address: str = lab.state.plan.node(name).cable("service").ipv4
    return address


def get_json(host: Host, address: str, path: str) -> Any:
    """Send a GET request from `host` to a node, and return the parsed response."""
    program = "import sys, urllib.request as web; print(web.urlopen(sys.argv[1], timeout=30).read().decode())"
    return json.loads(host.check_output("python3 -c %s %s", program, f"http://{address}:9200{path}"))


def test_the_node_runs_and_is_enabled(node: Host) -> None:
    service = node.service("elasticsearch")
    assert service.is_running
    assert service.is_enabled


def test_all_nodes_are_in_one_cluster_with_one_master(client: Host, lab: Lab) -> None:
    uuids = {get_json(client, get_address(lab, name), "/")["cluster_uuid"] for name in NODES}
    masters = {
        get_json(client, get_address(lab, name), "/_cluster/state/master_node?local=true")["master_node"]
        for name in NODES
    }
    assert len(uuids) == len(masters) == 1
    assert None not in masters
    health = get_json(client, get_address(lab, "node1"), "/_cluster/health")
    assert (health["status"], health["number_of_nodes"]) == ("green", 3)


def test_a_full_text_search_works_in_the_sandbox(client: Host, lab: Lab) -> None:
    # A search maps the files of an index into memory. That needs other system calls than a write or a read by id.
    address = get_address(lab, "node1")
    client.check_output("python3 -c %s %s", WRITE_TEXTS, f"http://{address}:9200/texts/_bulk?refresh=true")
    result = get_json(client, address, "/texts/_search?q=text:word3")
    assert (result["_shards"]["failed"], result["hits"]["total"]["value"]) == (0, 300)


def test_no_node_can_bootstrap_another_cluster(node: Host) -> None:
    assert "initial_master_nodes" not in node.file("/etc/elasticsearch/elasticsearch.yml").content_string
    assert not node.file("/run/elasticsearch-forming.env").exists


def test_the_node_cannot_change_what_root_has_written(node: Host) -> None:
    assert node.file("/etc/elasticsearch").mode == 0o3770
    file = node.file("/etc/elasticsearch/elasticsearch.yml")
    assert (file.user, file.group, file.mode) == ("root", "elasticsearch", 0o640)
    as_daemon = "setpriv --reuid=elasticsearch --regid=elasticsearch --clear-groups"
    answer = node.run(f"{as_daemon} mv /etc/elasticsearch/elasticsearch.yml /tmp")
    assert answer.rc != 0
    assert file.exists


def test_the_transport_port_is_closed_for_clients(client: Host, lab: Lab) -> None:
    connect = "import socket, sys; socket.create_connection((sys.argv[1], int(sys.argv[2])), 2)"
    address = get_address(lab, "node1")
    assert client.run("python3 -c %s %s 9200", connect, address).rc == 0
    assert client.run("python3 -c %s %s 9300", connect, address).rc != 0


def test_the_sandbox_is_tight(node: Host) -> None:
    answer = node.run("systemd-analyze security elasticsearch.service --no-pager")
    exposure = re.search(r"Overall exposure level.*: ([0-9.]+)", answer.stdout)
    assert exposure, answer.stdout + answer.stderr
    assert float(exposure.group(1)) < 3
