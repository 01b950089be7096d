# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the workers, balancers and sessions, on the nodes and from a client."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import TYPE_CHECKING, Any

import pytest

if TYPE_CHECKING:
    from testinfra.host import Host

    from plugins.plugin_utils.lab import Lab

WORKERS = ("app1", "app2", "app3")
AJP = (Path(__file__).resolve().parents[3] / "plugins/module_utils/systems/tomcat/read/ajp.py").read_text(
    encoding="utf-8"
)
# It runs alone on a node, and these requests name no user.
AJP = AJP.replace("from ....host.peers import check_local_peer", "")
AJP = AJP.replace("from ....parsing.text import encode_text", "encode_text = str.encode")
#: Requests pages in order, each with its cookie. Prints the status, session and text of each as JSON.
REQUEST = """
import json, sys, urllib.error, urllib.request
answers = []
for url, cookie in json.loads(sys.argv[1]):
    if cookie == "same":
        cookie = answers[-1]["session"]
    request = urllib.request.Request(url, headers={"Cookie": "JSESSIONID=" + cookie})
    try:
        answer = urllib.request.urlopen(request, timeout=30)
    except urllib.error.HTTPError as error:
        answer = error
    text = answer.read().decode()
    new = (answer.headers.get("Set-Cookie") or "").partition("JSESSIONID=")[2].partition(";")[0]
    answers.append({"status": answer.status, "session": new or cookie, "text": text})
print(json.dumps(answers))
"""
#: Connects to all endpoints at once, and prints as JSON those that accept. A packet filter costs two seconds.
CONNECT = """
import concurrent.futures, json, socket, sys
def can_connect(endpoint):
    try:
        socket.create_connection(endpoint, 2).close()
    except OSError:
        return False
    return True
endpoints = [tuple(endpoint) for endpoint in json.loads(sys.argv[1])]
with concurrent.futures.ThreadPoolExecutor(len(endpoints)) as pool:
    print(json.dumps([endpoint for endpoint, is_open in zip(endpoints, pool.map(can_connect, endpoints)) if is_open]))
"""


def get_address(lab: Lab, name: str, network: str) -> str:
    address: str = lab.state.plan.node(name).cable(network).ipv4
    return address


def send_requests(client: Host, *steps: tuple[str, str]) -> list[dict[str, Any]]:
    """Send one user's requests, each as (URL, cookie). The cookie "same" reuses the previous session."""
    answers: list[dict[str, Any]] = json.loads(client.check_output("python3 -c %s %s", REQUEST, json.dumps(steps)))
    return answers


def find_open_ports(host: Host, *endpoints: tuple[str, int]) -> list[tuple[str, int]]:
    """Return the endpoints that `host` can connect to."""
    return [
        (ip, port) for ip, port in json.loads(host.check_output("python3 -c %s %s", CONNECT, json.dumps(endpoints)))
    ]


def visit_workers(hosts: dict[str, Host], path: str, *workers: str) -> list[dict[str, Any]]:
    """Send one request to each of these workers, in one session.

    The requests bypass the balancers, which would keep the session on one worker. The cookie stays unchanged, as after
    a failure. With another route in the cookie, Tomcat would not find the session.
    """
    answers: list[dict[str, Any]] = []
    for number, worker in enumerate(workers, 1):
        session = answers[-1]["session"] if answers else ""
        answers += send_requests(hosts[worker], (f"http://127.0.0.1:8080{path}?n={number}", session))
    return answers


def parse_worker(answer: dict[str, Any]) -> str:
    match = re.search(r"served by (\S+)/main", answer["text"])
    assert match, answer
    return match.group(1)


def run_ajp_client(host: Host, target: str, expression: str) -> Any:
    """Run an expression of the AJP client on a machine."""
    return host.run("timeout 20 python3 -c %s", f"{AJP}\nprint({expression.format(target=target)})")


@pytest.mark.groups("tomcat")
def test_instances_run_and_are_enabled(node: Host) -> None:
    service = node.service("steadfast-tomcat@main")
    assert service.is_running, node.check_output("journalctl --unit steadfast-tomcat@main --lines 50 --no-pager")
    assert service.is_enabled


@pytest.mark.groups("tomcat")
def test_the_distributions_own_instance_does_not_run(node: Host) -> None:
    for name in ("tomcat10", "tomcat11"):
        assert node.run("systemctl is-active %s", name).stdout.strip() == "inactive"


@pytest.mark.groups("tomcat")
def test_tomcat_listens_only_on_the_declared_addresses(node: Host, lab: Lab) -> None:
    name = node.check_output("hostname")
    pid = node.check_output("systemctl show --property=MainPID --value steadfast-tomcat@main.service")
    rows = [row.split() for row in node.check_output("ss --tcp --listening --numeric --processes").splitlines()]
    listeners = {row[3].replace("[::ffff:", "").replace("]", "") for row in rows if f"pid={pid}," in row[-1]}
    address = get_address(lab, name, "cluster")
    assert listeners == {"127.0.0.1:8080", f"{address}:8009", f"{address}:4000"}


def test_ajp_is_refused_without_the_secret_and_with_a_wrong_one(hosts: dict[str, Host], lab: Lab) -> None:
    for name in WORKERS:
        target = get_address(lab, name, "cluster")
        assert run_ajp_client(hosts["lb1"], target, "cping('{target}', 8009)").rc == 0
        for secret in (None, "wrong"):
            result = run_ajp_client(
                hosts["lb1"], target, f"get_status('{{target}}', 8009, '/demo/test.jsp', {secret!r})"
            )
            assert result.stdout.strip() == "403", (name, secret, result.stderr)


def test_ajp_and_sessions_are_closed_for_others(client: Host, hosts: dict[str, Host], lab: Lab) -> None:
    targets = [get_address(lab, name, "cluster") for name in WORKERS]
    for target in targets:
        assert client.run("ping -c 1 -W 2 %s", target).rc == 0
    assert find_open_ports(client, *((target, port) for target in targets for port in (8009, 4000, 8080))) == []
    connectors = [(target, 8009) for target in targets]
    assert find_open_ports(hosts["lb2"], *connectors, *((target, 4000) for target in targets)) == connectors


def test_the_secret_is_made_once_and_kept(lab: Lab, hosts: dict[str, Host]) -> None:
    secrets = {hosts[name].check_output("cat /etc/steadfast-tomcat/ajp-secret") for name in WORKERS}
    assert len(secrets) == 1
    (secret,) = secrets
    assert len(secret) == 48
    for name in WORKERS:
        assert hosts[name].file("/etc/steadfast-tomcat/ajp-secret").mode == 0o600
        assert hosts[name].file("/var/lib/steadfast-tomcat/instances/main/conf/server.xml").mode == 0o640
        assert secret not in hosts[name].check_output("ps -eo args")
    apache = "apache2" if lab.state.plan.os_family == "Debian" else "httpd"
    for name in ("lb1", "lb2"):
        assert hosts[name].file(f"/etc/{apache}/steadfast/workers.properties").mode == 0o600
        assert secret not in hosts[name].check_output("ps -eo args")


def test_an_instance_can_not_change_its_configuration(hosts: dict[str, Host]) -> None:
    path = "/var/lib/steadfast-tomcat/instances/main/conf/server.xml"
    assert hosts["app1"].run("runuser -u tomcat -- test -r %s", path).rc == 0
    assert hosts["app1"].run("runuser -u tomcat -- test -w %s", path).rc != 0


@pytest.mark.groups("tomcat")
def test_the_sandbox_is_tight(node: Host) -> None:
    answer = node.run("systemd-analyze security steadfast-tomcat@main.service --no-pager")
    exposure = re.search(r"Overall exposure level.*: ([0-9.]+)", answer.stdout)
    assert exposure, answer.stdout + answer.stderr
    assert float(exposure.group(1)) < 3.5


def test_the_status_worker_answers_its_own_balancer_only(client: Host, hosts: dict[str, Host], lab: Lab) -> None:
    fetch = "import sys, urllib.request; print(urllib.request.urlopen(sys.argv[1], timeout=3).status)"
    for name in ("lb1", "lb2"):
        assert hosts[name].check_output("python3 -c %s http://127.0.0.1:8019/jk-status", fetch) == "200"
        assert (
            client.run("python3 -c %s %s", fetch, f"http://{get_address(lab, name, 'service')}:8019/jk-status").rc != 0
        )
        assert client.run("python3 -c %s %s", fetch, f"http://{get_address(lab, name, 'service')}/jk-status").rc != 0


@pytest.mark.parametrize("balancer", ["lb1", "lb2"])
def test_a_session_stays_with_its_worker(client: Host, lab: Lab, balancer: str) -> None:
    url = f"http://{get_address(lab, balancer, 'service')}/demo/count?n="
    for worker in WORKERS:
        answers = send_requests(client, (f"{url}1", f"begin.{worker}"), (f"{url}2", "same"), (f"{url}3", "same"))
        assert [answer["status"] for answer in answers] == [200, 200, 200]
        assert [parse_worker(answer) for answer in answers] == [worker] * 3
        assert len({answer["session"] for answer in answers}) == 1


def test_a_session_survives_a_hop_and_is_named_after_its_new_worker(
    client: Host, hosts: dict[str, Host], lab: Lab
) -> None:
    answers = visit_workers(hosts, "/demo/count", "app1", "app2", "app3", "app1")
    assert [parse_worker(answer) for answer in answers] == ["app1", "app2", "app3", "app1"]
    assert len({answer["session"].split(".")[0] for answer in answers}) == 1
    assert [answer["session"].split(".")[1] for answer in answers] == ["app1", "app2", "app3", "app1"]
    assert [re.findall(r"numbers (\d+)", answer["text"]) for answer in answers] == [["1"], ["2"], ["3"], ["4"]]
    url = f"http://{get_address(lab, 'lb1', 'service')}/demo/count?n=5"
    (last,) = send_requests(client, (url, answers[-1]["session"]))
    assert parse_worker(last) == "app1"
    assert "numbers 5\n" in last["text"]


def test_a_session_goes_from_balancer_to_balancer(client: Host, lab: Lab) -> None:
    url1, url2 = (f"http://{get_address(lab, name, 'service')}/demo/count?n=" for name in ("lb1", "lb2"))
    answers = send_requests(client, (f"{url1}1", "begin.app2"), (f"{url2}2", "same"), (f"{url1}3", "same"))
    assert [parse_worker(answer) for answer in answers] == ["app2"] * 3
    assert "numbers 3\n" in answers[-1]["text"]


def test_without_distributable_a_hop_begins_another_session(hosts: dict[str, Host]) -> None:
    answers = visit_workers(hosts, "/local/count", "app1", "app1", "app2")
    assert [parse_worker(answer) for answer in answers] == ["app1", "app1", "app2"]
    assert len({answer["session"].split(".")[0] for answer in answers}) == 2
    assert [re.findall(r"numbers (\d+)", answer["text"]) for answer in answers] == [["1"], ["2"], ["1"]]


def test_error_pages_do_not_name_the_server(client: Host, lab: Lab) -> None:
    (answer,) = send_requests(client, (f"http://{get_address(lab, 'lb1', 'service')}/demo/nowhere", ""))
    assert answer["status"] == 404
    assert "Tomcat" not in answer["text"]
