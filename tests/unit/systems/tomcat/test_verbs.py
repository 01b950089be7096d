# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plays the plans of the verbs through on a model of the nodes."""

from __future__ import annotations

import dataclasses
from typing import Any

import pytest
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.plan import Plan
from module_utils.pipeline.types import Request
from module_utils.systems.tomcat.system import TOMCAT
from role_tasks import list_tasks
from tomcat_cluster import make_run
from tomcat_model import ClusterModel, Inventory, make_inventory

TWO = make_inventory("12")
THREE = make_inventory("123")


def play(model: ClusterModel, inventory: Inventory, request: Request, idle: str = "") -> Plan:
    plan = model.plan(inventory, request)
    assert list_tasks("tomcat", plan, request.verb)[0] == "rolling"
    for action in model.list_actions(plan):
        model.apply_action(*action)
        model.check()
        assert idle not in model.find_serving_state()
    model.drained_hosts = model.cluster.nodes["lb"].values["drained"]
    return plan


@pytest.mark.parametrize("verb", ["drain", "undrain", "restart", "rotate"])
def test_bare_nodes_are_refused(verb: str) -> None:
    with pytest.raises(ValidationError, match="not set up"):
        TOMCAT.verbs[verb].plan(dataclasses.replace(make_run(), request=Request(verb=verb, node="app1")).render())


def test_a_drained_host_gets_no_users_until_undrain() -> None:
    model = ClusterModel(THREE)
    play(model, THREE, Request(verb="drain", node="app2"), idle="app2/main")
    assert not list_tasks("tomcat", model.plan(THREE))
    assert not list_tasks("tomcat", model.plan(THREE, Request(verb="drain", node="app2")), "drain")
    restart = play(model, THREE, Request(verb="restart"), idle="app2/main")
    assert [row.node for row in restart.rows] == ["lb", "app2/main", "app1/main", "app3/main", "lb"]
    play(model, THREE, Request(verb="undrain", node="app2"))
    assert "app2/main" in model.find_serving_state()
    assert not list_tasks("tomcat", model.plan(THREE, Request(verb="undrain", node="app2")), "undrain")


@pytest.mark.parametrize("verb", ["drain", "restart"])
def test_the_last_tomcat_stays_in_service(verb: str) -> None:
    model = ClusterModel(TWO)
    play(model, TWO, Request(verb="drain", node="app2"))
    with pytest.raises(ValidationError, match="no other Tomcat"):
        model.plan(TWO, Request(verb=verb, node="app1"))


def test_undrain_waits_for_a_healthy_tomcat() -> None:
    model = ClusterModel(TWO, {"app2/main": "fails"})
    play(model, TWO, Request(verb="drain", node="app2"))
    with pytest.raises(ValidationError, match="cannot take users"):
        model.plan(TWO, Request(verb="undrain", node="app2"))


def test_the_only_balancer_needs_consent_and_its_tomcats_are_drained() -> None:
    inventory = {"hosts": {"app1": {"address": "192.0.2.1"}, "lb": {"address": "192.0.2.2"}}}
    plan = play(ClusterModel(inventory), inventory, Request(verb="drain", node="lb"), idle="lb/main")
    assert plan.is_rolling
    assert plan.consent
    assert "moves no VIP" in plan.report


@pytest.mark.parametrize(
    ("verb", "change"),
    [("drain", {"ajp_secret": "new"}), ("restart", {"ajp_secret": "new"}), ("rotate", {"java_options": "-Xmx1g"})],
)
def test_no_other_change_is_applied(verb: str, change: Any) -> None:
    with pytest.raises(ValidationError, match="another change is pending"):
        ClusterModel(TWO).plan({**TWO, **change}, Request(verb=verb, node="app1"))


def test_a_generated_secret_is_generated_again() -> None:
    model = ClusterModel(TWO)
    assert not play(model, TWO, Request(verb="rotate")).consent
    assert model.server("app1/main").secret == model.server("app2/main").secret != "stored"


def test_a_secret_of_the_inventory_is_rotated_to_its_new_value() -> None:
    model = ClusterModel(TWO)
    inventory = {**TWO, "ajp_secret": "new"}
    play(model, inventory, Request(verb="rotate"))
    assert model.server("app1/main").secret == "new"
    assert not list_tasks("tomcat", model.plan(inventory, Request(verb="rotate")), "rotate")


def test_a_new_key_for_replication_needs_consent() -> None:
    old, new = (
        {**TWO, "interceptors": [{"class": "EncryptInterceptor", "options": {"encryptionKey": digit * 32}}]}
        for digit in "ab"
    )
    assert (
        "only one encryptionKey" in ClusterModel(old).plan(new, Request(verb="rotate", secrets=["replication"])).consent
    )
