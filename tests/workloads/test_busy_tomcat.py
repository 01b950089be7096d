# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The first example of docs/systems/tomcat.md with many users, and with applications that are not ours."""

from __future__ import annotations

import json
import re
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager

import pytest
from module_utils.host.process import poll
from steadfast_examples import Example
from steadfast_matrix.load import SHOP, choose_client, find_vip, run_client
from steadfast_matrix.watch import read_holdings
from steadfast_verbs import open_example

pytestmark = pytest.mark.logged
EXAMPLE = Example("tomcat", "workload-busy")
TOMCATS = EXAMPLE.groups["tomcat"]
BALANCERS = EXAMPLE.groups["mod_jk"]
UNIT = "steadfast-tomcat@main"
PAGES = {
    # It never calls setAttribute again.
    "cart": """<% if (session.getAttribute("cart") == null)
            session.setAttribute("cart", new java.util.ArrayList<Integer>());
        java.util.List<Integer> cart = (java.util.List<Integer>) session.getAttribute("cart");
        cart.add(1); %><%= cart.size() %> <%= java.net.InetAddress.getLocalHost().getHostName() %>""",
    "halt": "<% Runtime.getRuntime().halt(1); %>",
    "fill": """<%! static java.util.List<long[]> all = new java.util.LinkedList<>(); %>
        <% while (all.add(new long[16])) {} %>""",
}
#: Each user clicks until a file exists, and prints the answers.
SHOPPERS = """
import concurrent.futures, json, os, sys, time, urllib.request as web
def shop(_number):
    browser = web.build_opener(web.HTTPCookieProcessor(), web.ProxyHandler({}))
    answers = []
    while not os.path.exists("/run/enough"):
        request = web.Request(sys.argv[1], headers={"Host": sys.argv[2]})
        try:
            answers.append(browser.open(request).read().decode().split())
        except OSError:
            pass
        open("/run/begun", "w")
        time.sleep(0.2)
    return answers
json.dump(list(concurrent.futures.ThreadPoolExecutor(12).map(shop, range(12))), open("/run/answers", "w"))
"""


def shell(node: str, script: str, *arguments: str) -> str:
    code, output = EXAMPLE.lab.execute(node, "sh", "-ec", f"exec 2>&1\n{script}", "sh", *arguments, timeout=600)
    assert code == 0, output
    return output.strip()


def ask(path: str, route: str = "", address: str = "") -> tuple[int, float]:
    """Return the status, and the seconds that it took."""
    options = f"-s -o /dev/null -m 60 -w '%{{http_code}} %{{time_total}}' -H 'Host: {SHOP}' -b JSESSIONID=new.{route}"
    status, seconds = shell(
        "lb1", f"curl {options} 'http://{address or find_vip(EXAMPLE)}/shop/{path}' || true"
    ).split()
    return int(status), float(seconds)


def find_holder() -> str:
    nodes = EXAMPLE.lab.state.nodes
    return next((node for node in BALANCERS if find_vip(EXAMPLE) in read_holdings(nodes[node].pid, "")), "")


def crowd(users: int, milliseconds: int) -> object:
    path = f"/shop/count?ms={milliseconds}"
    settings = {"users": users, "address": find_vip(EXAMPLE), "port": 80, "host": SHOP, "path": path}
    return run_client(EXAMPLE, "crowd", settings)


def count_backends(node: str) -> int:
    return int(shell(node, "ss -Htn state established dport = 8009 | wc -l"))


def wait_until_green() -> None:
    for system in EXAMPLE.systems:
        verify = f"steadfast.ha.{system}_verify"
        assert poll(lambda name=verify: EXAMPLE.run_playbook(name)[0] == 0, bool, 120, 2)


def add_pages() -> None:
    for node in TOMCATS:
        for name, text in PAGES.items():
            shell(node, f'echo "$1" > /var/lib/steadfast-tomcat/instances/main/webapps/shop/{name}.jsp', text)


@pytest.fixture(scope="module", autouse=True)
def machines() -> Iterator[None]:
    with open_example(EXAMPLE):
        add_pages()
        yield


@contextmanager
def fill_carts() -> Iterator[None]:
    """Fail if a cart has lost an item, or if no user has moved."""
    shell("client", "rm -f /run/enough /run/begun /run/answers")
    url = f"http://{find_vip(EXAMPLE)}/shop/cart.jsp"
    shell(
        "client",
        f'systemd-run --collect python3 -c "$1" {url} {SHOP}; until [ -e /run/begun ]; do sleep 1; done',
        SHOPPERS,
    )
    try:
        yield
    finally:
        shell("client", "touch /run/enough")
    users = json.loads(shell("client", "until [ -s /run/answers ]; do sleep 1; done; cat /run/answers"))
    for answers in users:
        sizes = [int(size) for size, _node in answers]
        assert sizes == sorted(set(sizes))
    assert any(len({node for _size, node in answers}) > 1 for answers in users)


def test_a_value_that_was_changed_in_place_outlasts_a_stop() -> None:
    with fill_carts():
        shell("app1", f"sleep 3; systemctl restart {UNIT}")
    wait_until_green()


def test_it_outlasts_a_drain_and_a_rolling_restart() -> None:
    with fill_carts():
        EXAMPLE.check_playbook("steadfast.ha.tomcat_drain", "-e", "ha_node=app2")
        EXAMPLE.check_playbook("steadfast.ha.tomcat_undrain", "-e", "ha_node=app2")
        EXAMPLE.check_playbook("steadfast.ha.tomcat_restart", "-e", "ha_node=app3")


@pytest.mark.parametrize("page", ["halt", "fill"])
def test_one_request_costs_one_tomcat(page: str) -> None:
    def list_runs() -> set[str]:
        return {shell(node, f"systemctl show --property=InvocationID {UNIT}") for node in TOMCATS}

    before = list_runs()
    assert ask(f"{page}.jsp")[0] >= 500
    assert poll(lambda: list_runs() != before, bool, 60, 1)
    wait_until_green()
    assert len(before - list_runs()) == 1


def test_the_loss_of_a_tomcat_costs_the_same_after_many_users() -> None:
    def measure() -> float:
        shell("app1", f"systemctl kill -s STOP {UNIT}")
        try:
            # A page without a session does not wait for the peer.
            return max(ask("missing.txt", "app1")[1] for _try in range(3))
        finally:
            shell("app1", f"systemctl kill -s CONT {UNIT}")
            wait_until_green()

    unused_s = measure()
    with crowd(150, 500):
        assert poll(lambda: count_backends(find_holder()) >= 100, bool, 60, 0.5)
    assert poll(lambda: count_backends(find_holder()) < 10, bool, 10, 0.2)
    assert measure() < 1.5 * unused_s


def test_a_peer_that_hangs_keeps_no_change_from_the_healthy_one() -> None:
    with run_client(EXAMPLE, *choose_client(EXAMPLE)) as load:
        shell("app1", f"systemctl kill -s STOP {UNIT}; sleep 10; systemctl kill -s KILL {UNIT}")
    assert load["lost"] == 0
    for node in TOMCATS:
        assert "Unable to retrieve a data sender" not in shell(node, f"journalctl --unit {UNIT}")
    wait_until_green()


@pytest.mark.parametrize(
    "hang",
    [
        "systemctl kill -s STOP apache2",
        # Each worker waits for the disk of its log.
        "cd /var/log/apache2; rm other_vhosts_access.log; mkfifo other_vhosts_access.log; "
        "systemd-run --collect --unit reader sh -c 'exec sleep 600 <> /var/log/apache2/other_vhosts_access.log'; "
        "systemctl reload apache2",
    ],
    ids=["stopped", "blocked"],
)
def test_a_busy_apache_that_hangs_loses_the_vip(hang: str) -> None:
    holder = find_holder()
    try:
        with crowd(400, 20000 if "STOP" in hang else 100):
            assert poll(lambda: count_backends(holder) >= 50, bool, 60, 0.5)
            shell(holder, hang)
            began = time.monotonic()
            assert poll(lambda: find_holder() not in (holder, ""), bool, 60, 0.1)
            print(f"moved after {time.monotonic() - began:.1f} s", file=sys.stderr)
    finally:
        shell(
            holder, "systemctl kill -s KILL apache2; systemctl stop reader || true; rm /var/log/apache2/other_vhosts*"
        )
        shell(holder, "systemctl restart apache2")
    wait_until_green()


def test_many_requests_do_not_use_up_the_ports() -> None:
    """serverfault.com/q/405893 has many connections in TIME_WAIT. Here the balancer has 300 ports, not 28,000."""
    holder = find_holder()
    shell(holder, "echo 40000 40300 > /proc/sys/net/ipv4/ip_local_port_range")
    try:
        urls = f"'http://{find_vip(EXAMPLE)}/shop/missing.txt?[1-1500]'"
        statuses = shell(
            holder,
            f"curl -s --rate 150/s -o /dev/null -w '%{{http_code}}\\n' -H 'Host: {SHOP}' -b JSESSIONID=new.app1 {urls}",
        )
        errors = shell(holder, "grep -c 'errno=99' /var/log/apache2/mod_jk.log || true")
    finally:
        shell(holder, "echo 32768 60999 > /proc/sys/net/ipv4/ip_local_port_range")
    assert (set(statuses.split()), errors) == ({"404"}, "0")


def test_more_workers_do_not_make_a_busy_tomcat_count_as_dead() -> None:
    """serverfault.com/q/19947: when a slow database takes all 200 threads of Tomcat, Apache answers 503."""
    more = ("steadfast.ha.tomcat", "-e", "mod_jk_max_request_workers=700")
    assert "ServerLimit" in EXAMPLE.check_playbook(*more)
    assert not re.search(r"changed=[1-9]", EXAMPLE.check_playbook(*more))
    holder = find_holder()
    shell(holder, ": > /var/log/apache2/mod_jk.log")
    with crowd(680, 30000):
        assert poll(lambda: count_backends(holder) >= 680, bool, 29, 0.5)
    assert "cping" not in shell(holder, "cat /var/log/apache2/mod_jk.log")
