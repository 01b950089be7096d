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
from module_utils.host.process import poll
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.tomcat.read import ajp, sessions
from module_utils.systems.tomcat.read.membership import read_membership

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


@pytest.mark.slow
def test_a_tomcat_that_was_out_of_the_cluster_is_named_and_restarts_first(site: Any) -> None:
    app1, app2, app3 = site.tomcats.values()
    app3.send(signal.SIGSTOP)
    try:
        wait_until(lambda: len(list_members(app1)) == len(list_members(app2)) == 1, "both drop app3")
        users = [User(site.url) for _number in range(8)]
        for user in users:
            user.click("write=0")
    finally:
        app3.send(signal.SIGCONT)
    assert "app3/main was out of the cluster" in str(site.wait_until_healthy())
    with repeat(*(user.click for user in users)):
        site.apply(site.plan(environment={"CHANGED": "yes"}))
    assert "was out of the cluster" not in str(site.wait_until_healthy())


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
    site.wait_until_healthy()
    return user


@pytest.mark.slow
def test_after_writes_on_both_sides_of_a_cut_a_restart_needs_consent(site: Any) -> None:
    minority_user = write_without(site, "app3", ["app1", "app2"])
    majority_user = write_without(site, "app1", ["app3"])
    with pytest.raises(ValidationError, match=r"-e ha_accept=session-writes-lost:app3/main$"):
        site.plan(environment={"CUT": "yes"})
    assert "Its restart loses" in str(site.wait_until_healthy())
    assert site.plan().turns == []

    plan = site.plan(environment={"CUT": "yes"}, accept=["session-writes-lost:app3/main"])
    assert [step.node for step in plan.steps if "writes" in step.clients] == ["app3/main"]
    site.apply(plan)
    majority_user.click()
    with pytest.raises(AssertionError, match="lost on the way"):
        minority_user.click()
    assert site.plan(environment={}).turns


@pytest.mark.parametrize("path", ["", "membership.jsp", "WEB-INF/membership.jsp", "../../work/members", "copies"])
def test_no_client_reaches_the_list_of_members(site: Any, path: str) -> None:
    assert sessions.fetch(f"{site.url}/.steadfast/{path}", "", "").status in (400, 404)
