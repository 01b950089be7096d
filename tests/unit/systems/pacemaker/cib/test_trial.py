# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""When new resources start ahead of a change, as crm_simulate sees it, and how long a change is watched."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Optional
from xml.etree.ElementTree import Element

import pytest
from module_utils.systems.pacemaker.change.staging import Trial, find_trial
from module_utils.systems.pacemaker.config.cib.describe import describe_objects
from module_utils.systems.pacemaker.config.cib.marks import keep_stopped, strip_marks
from module_utils.systems.pacemaker.config.cib.monitors import compute_watch_s
from module_utils.systems.pacemaker.read.cli import Cli

POWER = {"name": "power", "agent": "fence_ipmilan", "nodes": ["node1", "node2"], "parameters": {"ip": "192.0.2.1"}}
VIP = {"name": "vip", "vip": {"address": "192.0.2.100/24"}}
NGINX = {"name": "nginx", "service": {"unit": "nginx.service"}}
APP = {"name": "app", "service": {"unit": "app.service"}}
JOB = {"name": "job", "service": {"unit": "job.service"}}
DATA = {"name": "data", "filesystem": {"device": "/dev/vdb", "directory": "/srv", "type": "ext4"}}
WEB = {"name": "web", "members": ["vip", "nginx"]}
SERVING = {
    "fence_devices": [POWER],
    "resource_defaults": {"resource-stickiness": 100},
    "resources": [VIP, NGINX],
    "groups": [WEB],
    "locations": [{"resource": "web", "node": "node2", "score": 50}],
}


def add(*resources: Any, members: str = "vip nginx", **more: Any) -> dict[str, Any]:
    return {"resources": [VIP, NGINX, *resources], "groups": [{**WEB, "members": members.split()}], **more}


@pytest.fixture
def serving(new_cib: Element, builder: Any, settle: Any, pacemaker_programs: None) -> Element:
    """Return the CIB of a pair in which node2 serves."""
    return settle(settle(builder.merge(SERVING, new_cib).cib, "--node-up=node2"), "--node-up=node1")


@pytest.fixture
def find(serving: Element, builder: Any, programs: Cli) -> Callable[[dict[str, Any]], Optional[Trial]]:
    return lambda change: find_trial(programs, serving, builder.merge({**SERVING, **change}, serving).cib)


@pytest.mark.parametrize(
    ("change", "names"),
    [
        (add(APP, orders=[{"first": "app", "then": "web"}], colocations=[{"resource": "app", "with": "web"}]), ["app"]),
        (add(APP, members="app vip nginx"), ["app"]),
        (add(APP, JOB, members="vip app nginx job"), ["app", "job"]),
        (add(DATA, members="vip nginx data"), ["data"]),
    ],
)
def test_new_resources_start_alone_and_where_they_stay(
    find: Any, programs: Cli, change: dict[str, Any], names: list[str]
) -> None:
    trial = find(change)
    assert trial.names == names
    assert [move["message"] for move in trial.moves] == [f"{name} would start on node2" for name in names]
    assert programs.verify_cib(trial.cib) == []


@pytest.mark.parametrize("action", ["start", "stop"])
def test_a_failure_in_a_trial_touches_nothing_else(find: Any, programs: Cli, settle: Any, action: str) -> None:
    cib = settle(find(add(APP, members="app vip nginx")).cib)
    moves = programs.simulate(cib, f"--op-inject=app_{action}_0@node2=1")
    assert [move["message"] for move in moves if move["resource"] != "app"] == []


@pytest.mark.parametrize(
    "change",
    [
        pytest.param({"resources": [VIP, {**NGINX, "meta": {"priority": 1}}]}, id="nothing is new"),
        pytest.param(add(DATA, members="data vip nginx"), id="a mount below a running service"),
        pytest.param(
            {
                "resources": [VIP, {**NGINX, "name": "www"}],
                "groups": [{**WEB, "members": ["vip", "www"]}],
                "absent": ["nginx"],
            },
            id="the same unit under another name",
        ),
        pytest.param(
            add(
                APP,
                locations=[{"resource": "app", "node": "node1", "score": "-INFINITY"}],
                colocations=[{"resource": "web", "with": "app", "score": "-INFINITY"}],
            ),
            id="the service has to leave that node first",
        ),
        pytest.param(
            add(APP, JOB, orders=[{"first": "app", "then": "web"}, {"first": "web", "then": "job"}]),
            id="an order between new resources would be lost",
        ),
    ],
)
def test_no_trial_where_it_is_not_safe(find: Any, change: dict[str, Any]) -> None:
    assert find(change) is None


def test_the_push_after_a_trial_gives_the_same_cib(find: Any, serving: Element, builder: Any, programs: Cli) -> None:
    change = add(APP, orders=[{"first": "app", "then": "web"}])
    direct, staged = (builder.merge({**SERVING, **change}, cib).cib for cib in (serving, strip_marks(find(change).cib)))
    assert describe_objects(staged) == describe_objects(direct)
    assert programs.verify_cib(keep_stopped(direct, ["app", "vip"])) == []


CHECK = {"url": "http://127.0.0.1/", "interval": 2, "timeout": 1, "fall": 3, "start_period": 20}


@pytest.mark.parametrize(
    ("change", "seconds"),
    [
        ({"locations": []}, 0),
        ({"resources": [VIP, {**NGINX, "meta": {"priority": 1}}]}, 0),
        ({"fence_devices": [{**POWER, "parameters": {"ip": "192.0.2.2"}}]}, 0),
        ({"resources": [{**VIP, "vip": {"address": "192.0.2.100/25"}}, NGINX]}, 5 + 2),
        (add(APP), 10 + 2),
        (add({**APP, "meta": {"target-role": "Stopped"}}), 0),
        (add(APP, properties={"maintenance-mode": True}), 0),
        ({"operation_defaults": {"timeout": "1s"}}, 10 + 2),
        ({"groups": [{**WEB, "health_checks": [CHECK]}]}, 20 + 3 * (2 + 1) + 2 + 2),
    ],
)
def test_the_watch_lasts_until_a_changed_monitor_would_have_failed(
    new_cib: Element, builder: Any, change: dict[str, Any], seconds: int
) -> None:
    live = builder.merge(SERVING, new_cib).cib
    assert compute_watch_s(live, builder.merge({**SERVING, **change}, live).cib) == seconds
