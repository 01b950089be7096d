# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""workers.properties: from the inventory, from mod_jk_workers, and from old files."""

from __future__ import annotations

import re
from typing import Any

import pytest
from module_utils.pipeline.errors import ValidationError
from tomcat_cluster import get_workers, list_warnings, parse_balancer, render_cluster

Hosts = dict[str, dict[str, Any]]


@pytest.fixture
def hosts() -> Hosts:
    return {f"app{number}": {"address": f"192.0.2.{number}"} for number in (1, 2, 3)}


def render_workers(variables: dict[str, Any], hosts: Hosts) -> dict[str, dict[str, str]]:
    return get_workers(render_cluster(hosts, **{f"mod_jk_{name}": value for name, value in variables.items()}))


#: The file of a tutorial that many have copied, as it was meant.
TUTORIAL = """
worker.list = worker1, worker2, loadbalancer   # apache takes Tomcat for workers
worker.worker1.host=localhost
worker.worker1.port=8009
worker.worker1.type=ajp13
worker.worker1.lbfactor=100
worker.worker2.host=localhost
worker.worker2.port=8109
worker.worker2.type=ajp13
worker.worker2.lbfactor=100
worker.loadbalancer.type=lb
worker.loadbalancer.balanced_workers=worker1,worker2
worker.loadbalancer.sticky_session=false
worker.loadbalancer.sticky_session_force=false
"""


def test_members_may_be_named_by_the_old_name_of_the_directive(hosts: Hosts) -> None:
    workers = render_workers({"balancer_options": {"balanced_workers": ["app2", "app3", "app1"]}}, hosts)
    assert workers["loadbalancer"]["balance_workers"] == "app2,app3,app1"


def test_every_instance_of_the_inventory_is_a_worker(hosts: Hosts) -> None:
    hosts["app3"]["instances"] = [{"name": "a"}, {"name": "b"}]
    workers = render_workers({}, hosts)
    assert [
        (name, worker.get("host"), worker.get("port")) for name, worker in workers.items() if worker["type"] == "ajp13"
    ] == [
        ("app1", "192.0.2.1", "8009"),
        ("app2", "192.0.2.2", "8009"),
        ("app3-a", "192.0.2.3", "8009"),
        ("app3-b", "192.0.2.3", "8109"),
    ]
    assert workers["loadbalancer"]["balance_workers"] == "app1,app2,app3-a,app3-b"
    assert {worker["secret"] for worker in workers.values() if worker["type"] == "ajp13"} == {"stored"}


def test_workers_are_pinged_by_default(hosts: Hosts) -> None:
    workers = render_workers({}, hosts)
    assert workers["app1"]["ping_mode"] == "CP"
    assert int(workers["app1"]["ping_timeout"]) <= 1000
    assert int(workers["app1"]["socket_connect_timeout"]) <= 1000
    # With it, a slow GET would run again at each Tomcat.
    assert "reply_timeout" not in workers["app1"]
    # A request that has ended one Tomcat must not reach the next.
    assert int(workers["app1"]["recovery_options"]) == 1 + 2


def test_overrides_apply_to_one_worker(hosts: Hosts) -> None:
    request = {
        "worker_options": {"lbfactor": 100},
        "worker_overrides": {"app2": {"activation": "disabled", "lbfactor": 1}},
    }
    workers = render_workers(request, hosts)
    assert (workers["app1"]["lbfactor"], workers["app2"]["lbfactor"]) == ("100", "1")
    assert workers["app2"]["activation"] == "disabled"


def test_only_what_is_mounted_is_listed(hosts: Hosts) -> None:
    assert parse_balancer(render_cluster(hosts)).workers.listed == ["loadbalancer", "jk-status"]
    cluster = render_cluster(hosts, ["mount-without-failover:app2"], mod_jk_uri_map=["/a app2"])
    assert parse_balancer(cluster).workers.listed == ["app2", "loadbalancer", "jk-status"]
    assert "worker.maintain=10\n" in cluster.nodes["lb"].config["balancer"]["steps"][0]["workers"]["text"]


def test_the_file_of_the_tutorial_keeps_its_meaning() -> None:
    workers = render_workers({"properties": TUTORIAL}, {})
    assert (
        workers["worker2"].items() >= {"type": "ajp13", "host": "localhost", "port": "8109", "lbfactor": "100"}.items()
    )
    assert {key: workers["loadbalancer"][key] for key in workers["loadbalancer"] if key != "recover_time"} == {
        "type": "lb",
        "balance_workers": "worker1,worker2",
        "sticky_session": "false",
        "sticky_session_force": "false",
        "error_escalation_time": "0",
        "max_reply_timeouts": "100",
    }


@pytest.mark.parametrize(
    ("before", "after", "message"),
    [
        (
            "sticky_session=",
            "sticky_seesion=",
            "line 13: unknown directive 'sticky_seesion'; did you mean 'sticky_session'?",
        ),
        ("type=lb", "type=1b", "unknown type '1b'; known: ajp13, lb, status"),
        ("worker1.host", "worker1.hots", "unknown directive 'hots'; did you mean 'host'?"),
        ("worker1.lbfactor=100", "worker1.lbfactor=ten", "lbfactor: the value must be a whole number, not 'ten'"),
        ("worker1.port=8009", "worker1.port=80090", "port: the value must be from 1 to 65535"),
        ("worker1,worker2\n", "worker1,wroker2\n", "unknown worker 'wroker2'; did you mean 'worker2'?"),
        ("worker.list", "worker.lists", "did you mean 'worker.list'?"),
    ],
)
def test_misspelt_lines_are_refused(before: str, after: str, message: str) -> None:
    text = TUTORIAL.replace(before, after, 1)
    assert text != TUTORIAL
    with pytest.raises(ValidationError, match=re.escape(message)):
        render_workers({"properties": text}, {})


@pytest.mark.parametrize(
    ("line", "message"),
    [
        ("worker.web1.secret: sesame==", "line 2: expected worker.NAME.DIRECTIVE=VALUE, but there is no ="),
        ("worker.web1.secert=sesame", "line 2: unknown directive 'secert'; did you mean 'secret'?"),
    ],
)
def test_an_invalid_secret_is_not_shown(line: str, message: str) -> None:
    with pytest.raises(ValidationError, match=re.escape(message)) as refused:
        render_workers({"properties": f"# ours\n{line}\n"}, {})
    assert "sesame" not in str(refused.value)


@pytest.mark.parametrize(
    ("variables", "message"),
    [
        ({"worker_options": {"lbfaktor": 1}}, "a worker of type ajp13 has no 'lbfaktor'; did you mean 'lbfactor'?"),
        ({"worker_options": {"sticky_session": True}}, "it belongs to workers of type lb"),
        ({"balancer_options": {"port": 1}}, "it belongs to workers of type ajp13"),
        ({"balancer_options": {"method": "Busy"}}, "must be one of Request, Session"),
        (
            {"balancer_options": {"sticky_session": "perhaps"}},
            "sticky_session: the value must be true or false, not 'perhaps'",
        ),
        ({"worker_options": {"ping_mode": "X"}}, "ping_mode: the value must have letters of A (all)"),
        ({"worker_options": {"activation": "of"}}, "activation: the value must be one of active, disabled, stopped"),
        ({"worker_options": {"cachesize": 5, "connection_pool_size": 6}}, "connection_pool_size is set twice"),
        ({"worker_options": {"local_worker": 1}}, "local_worker does nothing any more"),
        ({"worker_overrides": {"app4": {}}}, "there is no worker 'app4'. If its Tomcat left"),
        ({"workers": [{"name": "app1", "type": "ajp13"}]}, "worker app1: app1/main has this name too"),
        ({"workers": [{"name": "x", "type": "lb"}]}, "a balancer needs balance_workers"),
        ({"workers": [{"name": "a.b"}]}, "letters, digits, - and _ only, not 'a.b'"),
        (
            {"worker_options": {"secret": "x#y"}},
            "secret: contains '#'",
        ),
        ({"secret": "x$(y)"}, "secret: contains '$('"),
        ({"secret": " x"}, "secret: contains a blank"),
        ({"worker_options": {"domain": "a#b"}}, "domain: contains '#'"),
        ({"worker_options": {"secret": "x\ny"}}, "secret: contains a line break"),
    ],
)
def test_invalid_variables_are_refused(hosts: Hosts, variables: dict[str, Any], message: str) -> None:
    with pytest.raises(ValidationError, match=re.escape(message)):
        render_workers(variables, hosts)


@pytest.mark.parametrize(
    ("variables", "name", "value"),
    [
        ({"cachesize": 5}, "connection_pool_size", "5"),
        ({"disabled": "True"}, "activation", "disabled"),
        ({"stopped": 1}, "activation", "stopped"),
        ({"disabled": False}, "activation", "active"),
    ],
)
def test_former_directive_names_are_translated(hosts: Hosts, variables: dict[str, Any], name: str, value: str) -> None:
    assert render_workers({"worker_options": variables}, hosts)["app1"][name] == value


def test_workers_of_an_old_file_are_noticed_when_they_hang() -> None:
    workers = render_workers({"properties": TUTORIAL + "worker.worker2.reply_timeout=5\n"}, {})
    assert (workers["worker1"]["ping_mode"], workers["worker1"]["ping_timeout"]) == ("CP", "1000")
    assert (workers["worker2"]["reply_timeout"], workers["worker2"]["recovery_options"]) == ("5", "3")


def test_the_balancer_of_an_old_file_takes_the_options_of_the_inventory() -> None:
    workers = render_workers({"properties": TUTORIAL, "balancer_options": {"sticky_session": True}}, {})
    assert workers["loadbalancer"]["sticky_session"] == "true"
    assert workers["loadbalancer"]["balance_workers"] == "worker1,worker2"


def test_obsolete_lines_are_skipped_and_lists_are_joined() -> None:
    text = (
        "workers.tomcat_home=/usr/share/tomcat\nworkers.java_home=$(JAVA_HOME)\nps=/\nworker.maintain=30\n" + TUTORIAL
    )
    split = "worker.loadbalancer.balanced_workers=worker1\nworker.loadbalancer.balanced_workers=worker2"
    text = text.replace("worker.loadbalancer.balanced_workers=worker1,worker2", split)
    assert split in text
    assert render_workers({"properties": text}, {})["loadbalancer"]["balance_workers"] == "worker1,worker2"


def test_a_choice_may_be_its_first_letter(hosts: Hosts) -> None:
    variables = {"method": "B", "lock": "P"}
    request = {"balancer_options": variables, "worker_overrides": {"app1": {"activation": "d"}}}
    workers = render_workers(request, hosts)
    assert (workers["loadbalancer"]["method"], workers["loadbalancer"]["lock"]) == ("Busyness", "Pessimistic")
    assert workers["app1"]["activation"] == "disabled"


def test_an_old_file_may_mount_its_workers_itself() -> None:
    lines = "worker.worker1.mount=/a/* !/a/static/*\nworker.worker1.mount=/b\nworker.loadbalancer.mount=/*\n"
    [site] = parse_balancer(render_cluster({}, ["mount-without-failover"], mod_jk_properties=TUTORIAL + lines)).sites
    assert site.rules == {"/*": "loadbalancer", **dict.fromkeys(["/a/*", "/a", "!/a/static/*", "/b"], "worker1")}
    with pytest.raises(
        ValidationError, match="mount: the value must be a list of paths, which begin with /, not 'a/b'"
    ):
        render_workers({"properties": TUTORIAL + "worker.worker1.mount=a/b\n"}, {})


@pytest.mark.parametrize(
    "line",
    [
        "worker.worker1.maintain=60",
        "worker.worker1.sticky_session=true",
        "worker.worker1.local_worker=1",
        "worker.worker1.host=sesame",
        "worker1.host=sesame",
        "worker.app.web1.secret=sesame",
        "worker.web1.secret sesame",
    ],
)
def test_a_line_without_effect_is_a_warning_that_does_not_show_it(line: str) -> None:
    [warning] = list_warnings({}, mod_jk_properties=line + TUTORIAL)
    assert warning.startswith("lb: mod_jk_properties, line 1: this line has no effect")
    assert "sesame" not in warning


def test_variables_and_references_of_an_old_file_are_resolved() -> None:
    text = "base=10000\ntpl.type=ajp13\ntpl.connect_timeout=$(base)\nworker.worker1.reference=tpl" + TUTORIAL
    assert render_workers({"properties": text}, {})["worker1"]["connect_timeout"] == "10000"
    assert list_warnings({}, mod_jk_properties=text) == []
