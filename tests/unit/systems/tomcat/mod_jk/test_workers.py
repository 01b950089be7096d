# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""workers.properties: from the inventory, from typed additions, and from files of older days."""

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


def plan(variables: dict[str, Any], hosts: Hosts) -> dict[str, dict[str, str]]:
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
    found = plan({"balancer_options": {"balanced_workers": ["app2", "app1"]}}, hosts)
    assert found["loadbalancer"]["balance_workers"] == "app2,app1"


def test_every_instance_of_the_inventory_is_a_worker(hosts: Hosts) -> None:
    hosts["app3"]["instances"] = [{"name": "a"}, {"name": "b"}]
    found = plan({}, hosts)
    assert [
        (name, given.get("host"), given.get("port")) for name, given in found.items() if given["type"] == "ajp13"
    ] == [
        ("app1", "192.0.2.1", "8009"),
        ("app2", "192.0.2.2", "8009"),
        ("app3-a", "192.0.2.3", "8009"),
        ("app3-b", "192.0.2.3", "8109"),
    ]
    assert found["loadbalancer"]["balance_workers"] == "app1,app2,app3-a,app3-b"
    assert {given["secret"] for given in found.values() if given["type"] == "ajp13"} == {"kept"}


def test_a_worker_that_hangs_is_noticed_without_being_asked_to(hosts: Hosts) -> None:
    found = plan({}, hosts)
    assert found["app1"]["ping_mode"] == "A"
    assert int(found["app1"]["ping_timeout"]) <= 1000
    assert int(found["app1"]["socket_connect_timeout"]) <= 1000
    # With it, a slow GET would run again at each Tomcat.
    assert "reply_timeout" not in found["app1"]
    # what may have been carried out is only repeated when it is a GET; with the bit for HEAD, GET would be forgotten
    assert int(found["app1"]["recovery_options"]) == 1 + 2 + 16


def test_one_worker_may_be_otherwise(hosts: Hosts) -> None:
    request = {
        "worker_options": {"lbfactor": 100},
        "worker_overrides": {"app2": {"activation": "disabled", "lbfactor": 1}},
    }
    found = plan(request, hosts)
    assert (found["app1"]["lbfactor"], found["app2"]["lbfactor"]) == ("100", "1")
    assert found["app2"]["activation"] == "disabled"


def test_only_what_is_mounted_is_listed(hosts: Hosts) -> None:
    assert parse_balancer(render_cluster(hosts)).workers.listed == ["loadbalancer", "jk-status"]
    cluster = render_cluster(hosts, mod_jk_uri_map=["/a app2"])
    assert parse_balancer(cluster).workers.listed == ["app2", "loadbalancer", "jk-status"]
    assert "worker.maintain=10\n" in cluster.configs["lb"]["balancer"]["steps"][0]["workers"]["text"]


def test_the_file_of_the_tutorial_says_today_what_it_meant() -> None:
    found = plan({"properties": TUTORIAL}, {})
    assert found["worker2"].items() >= {"type": "ajp13", "host": "localhost", "port": "8109", "lbfactor": "100"}.items()
    assert {key: found["loadbalancer"][key] for key in found["loadbalancer"] if key != "recover_time"} == {
        "type": "lb",
        "balance_workers": "worker1,worker2",
        "sticky_session": "false",
        "sticky_session_force": "false",
        "error_escalation_time": "0",
        "max_reply_timeouts": "100",
    }


@pytest.mark.parametrize(
    ("before", "after", "complaint"),
    [
        (
            "sticky_session=",
            "sticky_seesion=",
            "line 13: unknown directive 'sticky_seesion'; did you mean 'sticky_session'?",
        ),
        ("type=lb", "type=1b", "unknown type '1b'; known: ajp13, lb, status"),
        ("worker1.host", "worker1.hots", "unknown directive 'hots'; did you mean 'host'?"),
        ("worker1.lbfactor=100", "worker1.lbfactor=ten", "lbfactor is a whole number, not 'ten'"),
        ("worker1.port=8009", "worker1.port=80090", "port is from 1 to 65535"),
        ("worker1,worker2\n", "worker1,wroker2\n", "unknown worker 'wroker2'; did you mean 'worker2'?"),
        ("worker.list", "worker.lists", "did you mean 'worker.list'?"),
    ],
)
def test_misspelt_lines_are_refused(before: str, after: str, complaint: str) -> None:
    text = TUTORIAL.replace(before, after, 1)
    assert text != TUTORIAL
    with pytest.raises(ValidationError, match=re.escape(complaint)):
        plan({"properties": text}, {})


@pytest.mark.parametrize(
    ("line", "complaint"),
    [
        ("worker.web1.secret: sesame==", "line 2: expected worker.NAME.DIRECTIVE=VALUE, but there is no ="),
        ("worker.web1.secert=sesame", "line 2: unknown directive 'secert'; did you mean 'secret'?"),
    ],
)
def test_what_is_wrong_with_a_secret_is_told_without_it(line: str, complaint: str) -> None:
    with pytest.raises(ValidationError, match=re.escape(complaint)) as refused:
        plan({"properties": f"# ours\n{line}\n"}, {})
    assert "sesame" not in str(refused.value)


@pytest.mark.parametrize(
    ("given", "complaint"),
    [
        ({"worker_options": {"lbfaktor": 1}}, "a worker of type ajp13 has no 'lbfaktor'; did you mean 'lbfactor'?"),
        ({"worker_options": {"sticky_session": True}}, "it belongs to workers of type lb"),
        ({"balancer_options": {"port": 1}}, "it belongs to workers of type ajp13"),
        ({"balancer_options": {"method": "Busy"}}, "is one of Request, Session"),
        ({"balancer_options": {"sticky_session": "perhaps"}}, "sticky_session is true or false, not 'perhaps'"),
        ({"worker_options": {"ping_mode": "X"}}, "ping_mode has letters of A (all)"),
        ({"worker_options": {"activation": "of"}}, "activation is one of active, disabled, stopped"),
        ({"worker_options": {"cachesize": 5, "connection_pool_size": 6}}, "connection_pool_size is set twice"),
        ({"worker_options": {"local_worker": 1}}, "local_worker does nothing any more"),
        ({"worker_overrides": {"app4": {}}}, "there is no worker 'app4'. If its Tomcat left"),
        ({"workers": [{"name": "app1", "type": "ajp13"}]}, "worker app1: app1/main has this name too"),
        ({"workers": [{"name": "x", "type": "lb"}]}, "a balancer needs balance_workers"),
        ({"workers": [{"name": "a.b"}]}, "letters, digits, - and _ only, not 'a.b'"),
        ({"worker_options": {"secret": "x#y"}}, "secret has no #, no $( and no white space at its ends"),
        ({"secret": "x$(y)"}, "secret has no #, no $( and no white space"),
        ({"secret": " x"}, "secret has no #, no $( and no white space"),
        ({"worker_options": {"domain": "a#b"}}, "not 'a#b'"),
        ({"worker_options": {"secret": "x\ny"}}, "secret is one line of text"),
    ],
)
def test_what_can_not_be_is_refused(hosts: Hosts, given: dict[str, Any], complaint: str) -> None:
    with pytest.raises(ValidationError, match=re.escape(complaint)):
        plan(given, hosts)


@pytest.mark.parametrize(
    ("given", "name", "value"),
    [
        ({"cachesize": 5}, "connection_pool_size", "5"),
        ({"disabled": "True"}, "activation", "disabled"),
        ({"stopped": 1}, "activation", "stopped"),
        ({"disabled": False}, "activation", "active"),
    ],
)
def test_old_names_say_what_they_say_today(hosts: Hosts, given: dict[str, Any], name: str, value: str) -> None:
    assert plan({"worker_options": given}, hosts)["app1"][name] == value


def test_workers_of_an_old_file_are_noticed_when_they_hang() -> None:
    found = plan({"properties": TUTORIAL + "worker.worker2.reply_timeout=5\n"}, {})
    assert (found["worker1"]["ping_mode"], found["worker1"]["ping_timeout"]) == ("A", "1000")
    assert (found["worker2"]["reply_timeout"], found["worker2"]["recovery_options"]) == ("5", "3")


def test_the_balancer_of_an_old_file_takes_the_options_of_the_inventory() -> None:
    found = plan({"properties": TUTORIAL, "balancer_options": {"sticky_session": True}}, {})
    assert found["loadbalancer"]["sticky_session"] == "true"
    assert found["loadbalancer"]["balance_workers"] == "worker1,worker2"


def test_lines_that_say_nothing_today_are_passed_over_and_lists_joined() -> None:
    text = (
        "workers.tomcat_home=/usr/share/tomcat\nworkers.java_home=$(JAVA_HOME)\nps=/\nworker.maintain=30\n" + TUTORIAL
    )
    split = "worker.loadbalancer.balanced_workers=worker1\nworker.loadbalancer.balanced_workers=worker2"
    text = text.replace("worker.loadbalancer.balanced_workers=worker1,worker2", split)
    assert split in text
    assert plan({"properties": text}, {})["loadbalancer"]["balance_workers"] == "worker1,worker2"


def test_one_letter_is_as_good_as_its_word(hosts: Hosts) -> None:
    given = {"method": "B", "lock": "P"}
    request = {"balancer_options": given, "worker_overrides": {"app1": {"activation": "d"}}}
    found = plan(request, hosts)
    assert (found["loadbalancer"]["method"], found["loadbalancer"]["lock"]) == ("Busyness", "Pessimistic")
    assert found["app1"]["activation"] == "disabled"


def test_an_old_file_may_mount_its_workers_itself() -> None:
    lines = "worker.worker1.mount=/a/* !/a/static/*\nworker.worker1.mount=/b\nworker.loadbalancer.mount=/*\n"
    [site] = parse_balancer(render_cluster({}, mod_jk_properties=TUTORIAL + lines)).sites
    assert site.rules == {"/*": "loadbalancer", **dict.fromkeys(["/a/*", "/a", "!/a/static/*", "/b"], "worker1")}
    with pytest.raises(ValidationError, match="mount is a list of paths, which begin with /, not 'a/b'"):
        plan({"properties": TUTORIAL + "worker.worker1.mount=a/b\n"}, {})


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
    assert plan({"properties": text}, {})["worker1"]["connect_timeout"] == "10000"
    assert list_warnings({}, mod_jk_properties=text) == []
