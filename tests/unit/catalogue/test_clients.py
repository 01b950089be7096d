# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Asking the services at the VIPs as a client would: real sockets on loopback, and the verdict on the answers."""

from __future__ import annotations

import http.server
import os
import socket
import socketserver
import ssl
import subprocess
import threading
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

import pytest
from checkup_world import Sorted, sort_outcomes
from module_utils.catalogue import clients
from module_utils.catalogue.clients import list_endpoints
from module_utils.host.client import Answer, ask_services
from module_utils.host.listeners import Offer, build_offer, has_connections, parse_listeners, read_listeners
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.variables.clients import parse_client_ports

VIP = "192.0.2.10"
VIP6 = "2001:db8::10"
#: as iproute2 6.1 prints them
SOCKETS = f"""\
udp UNCONN 0 0    127.0.0.53%lo:53    0.0.0.0:* users:(("systemd-resolve",pid=7,fd=13))
udp UNCONN 0 0          0.0.0.0:1812  0.0.0.0:* users:(("freeradius",pid=8,fd=8))
tcp LISTEN 0 511        0.0.0.0:80    0.0.0.0:* users:(("nginx",pid=11,fd=5),("nginx",pid=10,fd=5))
tcp LISTEN 0 511           [::]:80       [::]:* users:(("nginx",pid=11,fd=6),("nginx",pid=10,fd=6))
tcp LISTEN 0 511        0.0.0.0:8404  0.0.0.0:* users:(("nginx",pid=10,fd=7))
tcp LISTEN 0 128        0.0.0.0:22    0.0.0.0:* users:(("sshd",pid=12,fd=3))
tcp LISTEN 0 128      127.0.0.1:9000  0.0.0.0:* users:(("php-fpm8.2",pid=13,fd=3))
tcp LISTEN 0 80         0.0.0.0:3306  0.0.0.0:* users:(("mariadbd",pid=14,fd=3))
tcp LISTEN 0 100 [::ffff:192.0.2.11]:8080   *:* users:(("java",pid=15,fd=3))
tcp LISTEN 0 100              *:8009        *:* users:(("java",pid=16,fd=3))
tcp LISTEN 0 100 [{VIP6}]:25             [::]:* users:(("master",pid=17,fd=3))
"""
UNITS = {"10": "nginx", "11": "nginx", "13": "php8.2-fpm", "14": "mariadb", "15": "app", "16": "tomcat10"}


def check_clients(*arguments: Any) -> Sorted:
    return sort_outcomes(clients.check_clients(*arguments))


def make_offers(*services: str, addresses: Sequence[str] = (VIP,)) -> dict[str, list[Offer]]:
    return {"n1": [], "n2": [build_offer("web", addresses, services, parse_listeners(SOCKETS, UNITS))], "n3": []}


def answer_all(offers: dict[str, list[Offer]], **errors: dict[int, str]) -> dict[str, list[Answer]]:
    """``errors``: node -> port -> what it gets there."""
    return {
        host: [
            {**endpoint, "error": errors.get(host, {}).get(endpoint["port"], ""), "is_local": host == "n2"}
            for endpoint in list_endpoints(host, offers, None)
        ]
        for host in offers
    }


@pytest.mark.parametrize(
    ("services", "addresses", "asked"),
    [
        (["nginx"], [VIP], [(VIP, 80), (VIP, 8404)]),
        (["systemd:nginx.service", "php8.2-fpm"], [VIP], [(VIP, 80), (VIP, 8404)]),
        (["/usr/bin/killall", "-0", "nginx"], [VIP6, "fe80::1"], [(VIP6, 80), (VIP6, 25)]),
        (["tomcat10.service"], [VIP], [(VIP, 8009)]),
        (["mariadb", "freeradius"], [VIP], [(VIP, 3306)]),
        (["php8.2-fpm", "ocf:heartbeat:apache"], [VIP], [(VIP, 80)]),
        ([], [VIP], []),
    ],
)
def test_the_holder_and_one_other_node_ask_the_ports_of_the_services(
    services: list[str], addresses: list[str], asked: list[tuple[str, int]]
) -> None:
    offers = make_offers(*services, addresses=addresses)
    endpoints = {host: [tuple(entry.values())[:2] for entry in list_endpoints(host, offers, None)] for host in offers}
    assert endpoints == {"n1": asked, "n2": asked, "n3": []}


@pytest.mark.parametrize(
    ("errors", "error", "warning"),
    [
        ({}, "", ""),
        ({"n1": {8404: "no answer"}}, "", f"nginx serves only in part: {VIP}:8404 answers on n2 itself"),
        ({"n1": {80: "no answer", 8404: "no answer"}}, "but n1 gets: no answer. Check the firewall", ""),
        ({host: {80: "frozen", 8404: "frozen"} for host in ("n1", "n2")}, "frozen. Look at the service on n2", ""),
    ],
)
def test_a_service_has_to_answer_another_node(errors: dict[str, dict[int, str]], error: str, warning: str) -> None:
    offers = make_offers("nginx")
    findings = check_clients(offers, None, answer_all(offers, **errors))
    assert (bool(findings.errors), bool(findings.warnings)) == (bool(error), bool(warning))
    assert error in "".join(findings.errors)
    assert warning in "".join(findings.warnings)


def test_a_node_with_the_vip_on_lo_is_no_witness_and_a_missing_answer_is_no_success() -> None:
    offers = make_offers("tomcat10")
    answers = answer_all(offers, n1={8009: "connection refused"})
    answers["n1"][0]["is_local"] = True
    assert not check_clients(offers, None, answers).errors
    assert "n1 has not asked" in check_clients(offers, None, {"n2": answers["n2"]}).errors[0]


def test_a_service_that_listens_only_elsewhere_fails_and_one_that_cannot_be_asked_is_not_verified() -> None:
    (error,) = check_clients(make_offers("app"), None, {}).errors
    assert f"not served at {VIP}" in error
    assert "app on 192.0.2.11:8080" in error
    for services in (["freeradius"], ["freeradius", "MailTo"]):
        findings = check_clients(make_offers(*services), None, {})
        assert (findings.errors, len(findings.warnings), len(findings.unverified)) == ([], 1, 1)
    assert check_clients(make_offers("app"), [], {}) == check_clients(make_offers(), None, {})


def test_each_declared_port_has_to_answer() -> None:
    offers = make_offers(addresses=[VIP, "192.0.2.20"])
    declared = parse_client_ports([80, f"{VIP}:443"])
    endpoints = list_endpoints("n1", offers, declared)
    assert [tuple(entry.values())[:2] for entry in endpoints] == [(VIP, 80), ("192.0.2.20", 80), (VIP, 443)]
    answers: list[Answer] = [
        {**entry, "error": "connection refused" if entry["port"] == 443 else "", "is_local": False}
        for entry in endpoints
    ]
    (error,) = check_clients(offers, declared, {"n1": answers, "n2": answers}).errors
    assert f"{VIP}:443: connection refused" in error


def test_a_declared_address_that_no_node_holds_is_not_passed_over() -> None:
    (warning,) = check_clients(make_offers(), parse_client_ports(["192.0.2.99:443"]), {}).warnings
    assert "192.0.2.99:443" in warning
    assert check_clients(make_offers(), parse_client_ports(["192.0.2.99:443"]), {}).unverified == [warning]
    assert not check_clients(make_offers(), parse_client_ports(["192.0.2.99:443", 80]), {}).unverified


@pytest.mark.parametrize(("port", "words"), [(5432, "Open ports: 5432/tcp"), (22, "no port"), (2224, "no port")])
def test_a_port_that_may_belong_to_a_script_has_to_be_named(port: int, words: str) -> None:
    sockets = parse_listeners(f"tcp LISTEN 0 5 *:{port} *:*", {})
    findings = check_clients({"n1": [build_offer("db", [VIP], ["start-db"], sockets)]}, None, {})
    assert [words in message for message in findings.unverified] == [True]


def test_a_web_server_that_may_not_belong_to_the_script_gets_a_warning() -> None:
    offers = {"n1": [build_offer("db", [VIP], ["start-db"], parse_listeners("tcp LISTEN 0 5 *:80 *:*", {}))]}
    findings = check_clients(offers, None, answer_all(offers))
    assert not findings.errors
    assert ["the web server on port 80 was asked" in message for message in findings.warnings] == [True]


@pytest.mark.parametrize(
    "value",
    [
        80,
        "80",
        ["http"],
        [0],
        [70000],
        ["web:80"],
        ["ftp://a/"],
        ["tcp://a"],
        ["http://u:p@a/"],
        [{"port": 80}],
        [None],
        [True],
    ],
)
def test_a_wrong_list_of_ports_is_named(value: object) -> None:
    with pytest.raises(ValidationError, match=r"ha_client_ports: .*rite a list"):
        parse_client_ports(value)


@pytest.fixture
def live_port() -> Iterator[int]:
    with socketserver.TCPServer(("127.0.0.1", 0), socketserver.BaseRequestHandler) as server:
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        yield server.server_address[1]
        server.shutdown()


def test_only_a_program_that_reacts_counts_as_serving(live_port: int) -> None:
    (live,) = ask_services([{"address": "127.0.0.1", "port": live_port}], 30)
    assert (live["error"], live["is_local"]) == ("", True)
    with socket.create_server(("127.0.0.1", 0)) as frozen, socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        endpoints = [{"address": "127.0.0.1", "port": entry.getsockname()[1]} for entry in (frozen, closed)]
        errors = [answer["error"] for answer in ask_services(endpoints, 0.5)]  # type: ignore[arg-type]
    assert errors == ["the port is open, but the program does not react within 0.5 s", "connection refused"]


def test_the_sockets_of_this_machine_are_read_with_their_program(live_port: int) -> None:
    def run(command: Sequence[str]) -> tuple[int, str, str]:
        return 0, subprocess.run(command, capture_output=True, text=True, check=True).stdout, ""

    (listener,) = (entry for entry in read_listeners(run) if (entry["protocol"], entry["port"]) == ("tcp", live_port))
    assert listener["address"] == "127.0.0.1"
    assert Path("/proc/self/comm").read_text().strip() in listener["owners"]
    assert (listener["pids"], listener["uid"]) == ([os.getpid()], os.getuid())
    with socket.create_server(("127.0.0.1", 0)) as server:
        ports = [server.getsockname()[1]]
        assert not has_connections(run, ports)
        with socket.create_connection(server.getsockname()):
            assert has_connections(run, ports)


def test_a_program_cannot_pass_for_another_user_by_its_name() -> None:
    line = 'tcp LISTEN 0 5 *:9200 *:* users:((" uid:104 ",pid=9,fd=3)) uid:1000 ino:7 sk:1 v6only:0 <->'
    assert parse_listeners(line, {})[0]["uid"] == 1000


class StatusPage(http.server.BaseHTTPRequestHandler):
    """The path is the status. Another host than www.example.com gets 503."""

    def do_GET(self) -> None:
        self.send_response(int(self.path[1:]) if self.headers["Host"] == "www.example.com" else 503)
        self.end_headers()


@pytest.mark.parametrize("scheme", ["http", "https"])
def test_a_server_error_is_no_service(scheme: str, tmp_path: Path) -> None:
    with http.server.HTTPServer(("127.0.0.1", 0), StatusPage) as server:
        if scheme == "https":
            key = "-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key"
            subprocess.run(f"openssl req -x509 -subj /CN=a -out cert {key}".split(), cwd=tmp_path, check=True)
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(tmp_path / "cert", tmp_path / "key")
            server.socket = context.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        site = f"{scheme}://www.example.com:{server.server_port}"
        urls = [f"{site}/200", f"{site}/404", f"{site}/502", f"{scheme}://:{server.server_port}"]
        declared = parse_client_ports([*urls, f"tcp://:{server.server_port}"]) or []
        answers = ask_services([{**entry, "address": "127.0.0.1"} for entry in declared], 30)
        server.shutdown()
    errors = ["", "", "HTTP status 502 for GET /502", "HTTP status 503 for GET /", ""]
    assert [answer["error"] for answer in answers] == errors


def test_a_server_error_fails_although_another_port_answers_and_only_web_ports_get_a_request() -> None:
    offers = make_offers("nginx")
    page = {80: "HTTP status 502 for GET /"}
    assert [entry.get("url") for entry in list_endpoints("n1", offers, None)] == ["http:///", None]
    (error,) = check_clients(offers, None, answer_all(offers, n1=page, n2=page)).errors
    assert f"not served by nginx: {VIP}:80: HTTP status 502" in error
