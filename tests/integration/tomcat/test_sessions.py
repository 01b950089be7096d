# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""No rolling change loses a session or a write that a user got an answer for."""

from __future__ import annotations

import contextlib
import os
import random
import signal
import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import pytest
from module_utils.catalogue.acceptance import Acceptance
from module_utils.host.inspection import Inspector
from module_utils.host.process import poll
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.planning.policy import judge_health
from module_utils.systems.tomcat.read import ajp, sessions
from module_utils.systems.tomcat.read.membership import read_membership
from module_utils.systems.tomcat.read.state import Query, read_state
from tomcat_model import collect_turns

pytestmark = pytest.mark.needs_root

LONGEST_PAUSE_S = 2.0
#: Longer than the failure detector waits for an answer.
MISSED_TEST_S = 3.3


class User:
    """A browser with one session. Each answer shows all writes that the session has."""

    def __init__(self, url: str) -> None:
        self.url = url
        self.session_id = ""
        self.acknowledged = set[str]()
        self.refusals = 0

    def click(self, query: str = "") -> None:
        response = sessions.fetch(f"{self.url}/shop/?{query}", "", self.session_id and f"JSESSIONID={self.session_id}")
        if response.status == 503 and query:
            # While one Tomcat restarts, both others may miss the balancer's ping. Such a write is not acknowledged.
            self.refusals += 1
            return
        assert response.status == 200
        previous_id = self.session_id
        self.session_id = sessions.get_session_id(response, "JSESSIONID", self.session_id)
        writes = set(response.body.decode().split())
        assert self.acknowledged - writes == set(), f"lost on the way from {previous_id} to {self.session_id}"
        self.acknowledged = writes


@contextlib.contextmanager
def repeat(*actions: Callable[[], None]) -> Iterator[None]:
    """Repeat each action in its own thread until the block ends. Then raise their errors."""
    has_ended = threading.Event()

    def loop(action: Callable[[], None]) -> None:
        while not has_ended.wait(0.1):
            action()

    with ThreadPoolExecutor(len(actions)) as pool:
        futures = [pool.submit(loop, action) for action in actions]
        try:
            yield
        finally:
            has_ended.set()
    for future in futures:
        future.result()


def wait_until(condition: Callable[[], object], what: str) -> None:
    assert poll(condition, bool, 120, 0.002), f"timed out: {what}"


def list_members(node: Any) -> list[str]:
    membership = read_membership(str(node.base), node.pid)
    return membership["members"] if membership else []


@pytest.mark.parametrize("rounds", [1, pytest.param(20, marks=pytest.mark.slow)])
def test_rolling_changes_with_random_pauses_lose_no_acknowledged_write(site: Any, rounds: int) -> None:
    seed = int(os.environ.get("SEED") or random.randrange(10**6))
    print(f"SEED={seed}")
    chance = random.Random(seed)
    users = [User(site.url) for _number in range(3)]
    pauses = []

    def write_as(user: User) -> Callable[[], None]:
        return lambda: user.click(f"write={len(user.acknowledged)}")

    def add_idle_user() -> None:
        # This session is not used again before the end of the round, so no later message can repair it.
        user = User(site.url)
        user.click("write=0")
        users.append(user)
        time.sleep(0.3)

    def pause_tomcat() -> None:
        process = chance.choice(list(site.tomcats.values())).process
        pauses.append(chance.uniform(0.1, LONGEST_PAUSE_S))
        process.send_signal(signal.SIGSTOP)
        time.sleep(pauses[-1])
        process.send_signal(signal.SIGCONT)
        time.sleep(chance.uniform(0.2, 2))

    for number in range(rounds):
        pids = {node.pid for node in site.tomcats.values()}
        # Each Tomcat has to restart to allow the new attribute. One that got it too early would answer 403.
        attribute = f"round.{number + 1}.of.{rounds}"
        plan = site.plan({"extra": f"JkEnvVar {attribute} sent"})
        with repeat(*map(write_as, users[:3]), add_idle_user, pause_tomcat):
            site.apply(plan)
        assert pids.isdisjoint(node.pid for node in site.tomcats.values())
        for user in users:
            user.click()
        url = f"{site.url}/shop/?attribute={attribute}"
        wait_until(lambda url=url: sessions.fetch(url, "", "").body.strip() == b"sent", "the attribute arrives")
        writes = sum(len(user.acknowledged) for user in users)
        refusals = sum(user.refusals for user in users)
        print(f"round {number + 1}: {len(users)} sessions, {writes} writes, {len(pauses)} pauses, {refusals} times 503")
    assert all(len(user.acknowledged) > rounds for user in users[:3])


def has_unread_bytes(port: int) -> bool:
    rows = [row.split() for name in ("tcp", "tcp6") for row in Path("/proc/net", name).read_text().splitlines()[1:]]
    established = [row for row in rows if row[1].endswith(f":{port:04X}") and row[3] == "01"]
    return any(int(row[4].partition(":")[2], 16) for row in established)


def test_a_restarted_tomcat_that_misses_the_first_test_is_added_again_and_has_all_writes(site: Any) -> None:
    app1, app2, _app3 = site.tomcats.values()
    app1.stop()
    wait_until(lambda: len(list_members(app2)) == 1, "app2 removes app1")
    user = User(site.url)
    user.session_id = "begin.app2"

    # Hold app2 until app1 has announced itself. Then hold app1, so that it misses the test of app2.
    with repeat(lambda: user.click(f"write={len(user.acknowledged)}")):
        app1.start()
        wait_until(lambda: "Receiver Server Socket bound" in app1.read_log(), "app1 opens its port")
        app2.send(signal.SIGSTOP)
        wait_until(lambda: has_unread_bytes(14201), "app1 announces itself")
        app1.send(signal.SIGSTOP)
        app2.send(signal.SIGCONT)
        time.sleep(MISSED_TEST_S)
        app1.send(signal.SIGCONT)
        wait_until(lambda: "Server startup in" in app1.read_log(), "app1 starts")

    assert len(list_members(app2)) == 2
    cookie = f"JSESSIONID={user.session_id}"
    response = ajp.get(site.address, 18209, "/shop/", "stored", cookie=cookie, timeout=60, has_body=True)
    assert set(response.body.decode().split()) == user.acknowledged != set()


def write_without(site: Any, host: str, paused_hosts: list[str]) -> User:
    """Write into a new session at one Tomcat, while it has dropped these peers."""
    user = User(site.url)
    paused = [site.tomcats[name] for name in paused_hosts]
    user.session_id = f"begin.{host}"
    running = [node for node in site.tomcats.values() if node not in paused]
    for node in paused:
        node.send(signal.SIGSTOP)
    try:
        wait_until(lambda: all(len(list_members(node)) == len(running) - 1 for node in running), "they are dropped")
        user.click("write=0")
    finally:
        for node in paused:
            node.send(signal.SIGCONT)
    return user


def count_restarts(site: Any) -> list[int]:
    counts = [node.own_restarts for node in site.tomcats.values()]
    for node in site.tomcats.values():
        node.own_restarts = 0
    return counts


def read_writes(site: Any, user: User, number: int) -> set[str]:
    """Return what one Tomcat has in the session of a user. It takes that session over."""
    cookie = f"JSESSIONID={user.session_id}"
    response = ajp.get(site.address, 18209 + number, "/shop/", "stored", cookie=cookie, timeout=60, has_body=True)
    user.session_id = sessions.get_session_id(response, "JSESSIONID", user.session_id)
    return set(response.body.decode().split())


def wait_for_obstacle(site: Any, host: str, reason: str) -> None:
    """Wait until a Tomcat says why it does not restart itself, and see that verify fails for it."""
    wait_until(lambda: f"does not restart itself, because {reason}" in site.tomcats[host].read_log(), reason)
    errors = judge_health(site.apply_rules(), Acceptance([]), allows_intended=False).errors
    assert f"sessions-out-of-date:{host}/main" in [finding.name for finding in errors]


def test_a_tomcat_that_has_missed_writes_restarts_itself_and_has_them(site: Any) -> None:
    user = write_without(site, "app1", ["app3"])
    wait_until(lambda: site.tomcats["app3"].own_restarts, "app3 restarts")
    assert "was out of the cluster" not in str(site.wait_until_healthy())
    assert count_restarts(site) == [0, 0, 1]
    assert read_writes(site, user, 2) == {"0"}


@pytest.mark.slow
def test_a_pause_without_writes_needs_no_restart(site: Any) -> None:
    app1, app2, app3 = site.tomcats.values()
    app3.send(signal.SIGSTOP)
    try:
        wait_until(lambda: len(list_members(app1)) == len(list_members(app2)) == 1, "both drop app3")
        # The pages that verify asks for begin sessions, too.
        read_state(Inspector(app1.run), Query({**app1.expected, "instances": {"main": {"/shop": ["/shop/cart.jsp"]}}}))
    finally:
        app3.send(signal.SIGCONT)
    wait_until(lambda: len(list_members(app1)) == len(list_members(app2)) == 2, "app3 is back")
    assert site.read_states()["app1"]["dropped_peers"] == {"main": []}
    site.wait_until_healthy()
    assert count_restarts(site) == [0, 0, 0]


@pytest.mark.slow
def test_two_that_have_missed_writes_restart_one_at_a_time_and_both_get_them(site: Any) -> None:
    """app1 and app2 have run longer than app3, so Tomcat alone would ask one of them for the sessions."""
    site.tomcats["app3"].stop()
    site.tomcats["app3"].start()
    site.wait_until_healthy()
    user = write_without(site, "app3", ["app1", "app2"])
    endpoints = {host: (site.address, 18209 + number) for number, host in enumerate(site.tomcats)}

    def have_both_restarted() -> bool:
        down = ajp.find_unreachable_ports(endpoints, 1)
        assert len(down) < 2
        return not down and all(site.tomcats[host].own_restarts for host in ("app1", "app2"))

    assert poll(have_both_restarted, bool, 120, 0.1)
    site.wait_until_healthy()
    assert count_restarts(site) == [1, 1, 0]
    assert read_writes(site, user, 0) == read_writes(site, user, 1) == {"0"}


@pytest.mark.slow
def test_a_tomcat_restarts_itself_at_a_limited_rate_and_a_run_begins_with_it(site: Any) -> None:
    restarts = site.tomcats["app3"].base / "work/restarts"
    restarts.write_text("format 1\n" + f"{time.time() * 1000:.0f}\n" * 5)
    user = write_without(site, "app1", ["app3"])
    wait_for_obstacle(site, "app3", "it has done so 5 times")
    with repeat(user.click):
        site.apply(site.plan(environment={"CHANGED": "yes"}))
    assert "was out of the cluster" not in str(site.wait_until_healthy())
    assert count_restarts(site) == [0, 0, 0]
    assert not restarts.exists()


@pytest.mark.slow
def test_a_tomcat_waits_with_its_restart_while_all_peers_are_drained(site: Any) -> None:
    drained = site.place / "expected.json.drained"
    drained.write_text("app1 app2\n")
    try:
        write_without(site, "app1", ["app3"])
        wait_for_obstacle(site, "app3", "no peer could take its users")
        assert count_restarts(site) == [0, 0, 0]
    finally:
        drained.unlink()
    wait_until(lambda: site.tomcats["app3"].own_restarts, "app3 restarts")
    site.wait_until_healthy()
    assert count_restarts(site) == [0, 0, 1]


@pytest.mark.slow
def test_a_run_and_a_tomcat_that_restarts_itself_wait_for_each_other(site: Any) -> None:
    plan = site.plan(environment={"GATE": "yes"})
    assert next(iter(collect_turns(plan, "restart")[0])) == "app1"
    turn = collect_turns(plan, "wait_members")[0]
    assert site.run_task("wait_members", "app2", turn["app2"]) == ""
    write_without(site, "app1", ["app3"])
    wait_for_obstacle(site, "app3", "a Tomcat is being drained or restarted")
    assert "it lacks session writes of app1/main" in site.run_task("wait_members", "app3", turn["app3"], 0)
    site.tomcats["app1"].stop()
    site.tomcats["app1"].start()
    wait_until(lambda: site.tomcats["app3"].own_restarts, "app3 restarts")
    assert "Server startup in" in site.tomcats["app1"].read_log()
    site.wait_until_healthy()
    assert count_restarts(site) == [0, 0, 1]


@pytest.mark.slow
def test_after_writes_on_both_sides_of_a_cut_none_restarts_itself_and_a_restart_needs_consent(site: Any) -> None:
    # A pause leaves the side that has written ahead. This keeps the others from catching up before they write, too.
    drained = site.place / "expected.json.drained"
    drained.write_text("app1 app2 app3\n")
    try:
        minority_user = write_without(site, "app3", ["app1", "app2"])
        wait_until(lambda: all(len(list_members(node)) == 2 for node in site.tomcats.values()), "all are members")
        majority_user = write_without(site, "app1", ["app3"])
        wait_until(lambda: all(len(list_members(node)) == 2 for node in site.tomcats.values()), "all are members")
    finally:
        drained.unlink()
    for host in site.tomcats:
        reason = "because it has session writes that a peer lacks"
        wait_until(lambda host=host, reason=reason: reason in site.tomcats[host].read_log(), f"{host} stays")
    wait_for_obstacle(site, "app3", "it has session writes that a peer lacks")
    with pytest.raises(ValidationError, match=r"-e ha_accept=session-writes-lost:app3/main$"):
        site.plan(environment={"CUT": "yes"})
    assert "Its restart loses" in str(site.wait_until_healthy())
    assert not site.plan().is_rolling

    plan = site.plan(environment={"CUT": "yes"}, accept=["session-writes-lost:app3/main"])
    assert [step.node for step in plan.rows if "writes" in step.clients] == ["app3/main"]
    site.apply(plan)
    majority_user.click()
    with pytest.raises(AssertionError, match="lost on the way"):
        minority_user.click()
    assert site.plan(environment={}).is_rolling
    assert count_restarts(site) == [0, 0, 0]


@pytest.mark.parametrize("path", ["", "membership.jsp", "WEB-INF/membership.jsp", "../../work/members", "copies"])
def test_no_client_reaches_the_list_of_members(site: Any, path: str) -> None:
    assert sessions.fetch(f"{site.url}/.steadfast/{path}", "", "").status in (400, 404)
