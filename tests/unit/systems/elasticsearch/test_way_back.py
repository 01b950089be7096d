# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a change of Elasticsearch watches and marks, and how it goes back."""

from __future__ import annotations

import copy
import dataclasses
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pytest
from elasticsearch_world import HOSTS, SECURED, STOPPED, FakeCluster, make_state
from module_utils.checkpoint import store
from module_utils.checkpoint.steps import save_state
from module_utils.checkpoint.types import Change, Scope
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.plan import list_rows
from module_utils.pipeline.transaction.interface import Situation, WayBack
from module_utils.systems.elasticsearch.change import saved, security
from module_utils.systems.elasticsearch.change.saved_objects import restore_objects, write_objects
from module_utils.systems.elasticsearch.config.declared import UNKNOWN_OBJECTS
from module_utils.systems.elasticsearch.config.settings import ALLOCATION, LIMIT
from module_utils.systems.elasticsearch.rules.shards import MOVING
from module_utils.systems.elasticsearch.system import ELASTICSEARCH
from role_tasks import list_way_back_tasks

WATERMARK = ["cluster.routing.allocation.disk.watermark.flood_stage"]
RESTART = "restore files, and restart"
WITHOUT_ES3 = {"members": ["es1", "es2"], "eligible": ["es1", "es2"]}


def plan_way_back(
    cluster: FakeCluster,
    changed: Sequence[str],
    *,
    view: dict[str, Any] | None = None,
    down: Sequence[str] = (),
    lost: Sequence[str] = (),
    has_outage: bool = False,
) -> WayBack:
    """``changed`` are the hosts that the run has restarted. ``view`` is what the running nodes see now."""
    before = cluster.build_cluster()
    scopes = ELASTICSEARCH.transaction.describe_scopes(before, cluster.plan())
    assert scopes
    nodes = {
        host: dataclasses.replace(
            node, state=make_state(host, cluster.hosts, **(STOPPED if host in down else view or {}))
        )
        for host, node in before.nodes.items()
        if host not in lost
    }
    units = {"elasticsearch.service": {"is_active": True, "is_enabled": True}}
    differences: Any = {
        host: {
            "details": scopes[host]["details"],
            "changed": list(scopes[host].get("files", ()))[-1:] if host in changed else [],
            "foreign": [],
            "entries": [saved.NODE] if host in changed else [],
            "units": units,
            "former_units": units,
            "is_undoing": False,
        }
        for host in nodes
    }
    situation = Situation(dataclasses.replace(before, nodes=nodes), differences, lost, has_outage, "elasticsearch")
    way_back = ELASTICSEARCH.transaction.plan_way_back(situation)
    list_way_back_tasks("elasticsearch", way_back.steps)
    return way_back


def list_actions(way_back: WayBack) -> list[tuple[str, str]]:
    return [(row.node, row.action) for row in list_rows(way_back.steps)]


def list_gated(way_back: WayBack) -> list[str]:
    return [step.host for step in way_back.steps if step.phase.key == "limit_allocation"]


def test_a_node_that_is_down_goes_back_first_and_the_master_last() -> None:
    way_back = plan_way_back(FakeCluster(), HOSTS, view=WITHOUT_ES3, down=["es3"])
    assert list_actions(way_back) == [
        ("es3", RESTART),
        ("cluster", "allow allocation"),
        ("es2", RESTART),
        ("es1", RESTART),
    ]
    assert list_gated(way_back) == ["es2", "es1"]


@pytest.mark.parametrize("has_outage", [False, True])
def test_no_node_stops_while_a_lost_one_makes_its_vote_needed(has_outage: bool) -> None:
    view = {**WITHOUT_ES3, "cluster_settings": {ALLOCATION: LIMIT}}
    way_back = plan_way_back(FakeCluster(), ["es2"], view=view, lost=["es3"], has_outage=has_outage)
    assert (list_actions(way_back), list(way_back.left)) == ([("cluster", "allow allocation")], ["es2"])


@pytest.mark.parametrize(
    "cluster",
    [FakeCluster(HOSTS[:2]), FakeCluster().update_states(only_copies={"es2": ["logs"]})],
    ids=["vote", "copy"],
)
def test_a_node_that_clients_need_goes_back_only_if_they_are_not_served(cluster: FakeCluster) -> None:
    assert list(plan_way_back(cluster, ["es2"]).left) == ["es2"]
    assert list_gated(plan_way_back(cluster, ["es2"], has_outage=True)) == ["es2"]


def test_an_upgrade_is_marked_and_after_its_harm_only_allocation_is_allowed_again() -> None:
    cluster = FakeCluster(version="7.17.29")
    assert cluster.plan().rows[0].action == "restart (cannot be undone)"
    view = {**WITHOUT_ES3, "cluster_settings": {ALLOCATION: LIMIT}}
    way_back = plan_way_back(cluster, ["es2", "es3"], view=view, down=["es3"], has_outage=True)
    assert (list_actions(way_back), list(way_back.left)) == ([("cluster", "allow allocation")], ["es2", "es3"])


def test_a_slow_recovery_is_not_taken_back() -> None:
    view = {"unassigned": [{"shard": "logs[0]", "holders": ["es1"], "kind": MOVING, "why": "it is large"}]}
    way_back = plan_way_back(FakeCluster(), ["es2"], view=view)
    assert (way_back.steps, list(way_back.left)) == ([], HOSTS)


def test_nodes_that_have_to_agree_go_back_together_and_only_without_service() -> None:
    cluster = FakeCluster(transport_port=9301, accept="split-during-change")
    assert list(plan_way_back(cluster, HOSTS).left) == HOSTS
    steps = [step for step in plan_way_back(cluster, HOSTS, down=HOSTS).steps if step.phase.key == "restore_node"]
    assert (len(steps), len({step.turn for step in steps})) == (3, 1)


def test_a_password_that_clients_may_use_is_not_taken_back() -> None:
    cluster = FakeCluster(**SECURED, accept="split-during-change")
    assert "password" in plan_way_back(cluster, HOSTS, has_outage=True).left["es1"]


def test_a_new_member_stays_and_a_new_node_that_has_not_joined_stops() -> None:
    cluster = FakeCluster().update_states("es3", **STOPPED, version="", joined="")
    cluster.update_validations(action="none").update_validations("es3", action="start", identity={})
    joined = plan_way_back(cluster, ["es3"])
    assert (list_actions(joined), [text[:19] for text in joined.stays]) == ([], ["es3: the new member"])
    assert list_actions(plan_way_back(cluster, ["es3"], view=WITHOUT_ES3)) == [("es3", "stop the new node")]


def test_a_setting_of_the_master_is_tried_while_the_former_master_can_take_over_again() -> None:
    cluster = FakeCluster().update_validations(changed_settings=WATERMARK)
    rows = [(row.node, row.action) for row in cluster.plan().rows]
    assert rows[2:5] == [("es2", "become the master"), ("es2", "watch for 3 s"), ("es1", "restart")]
    way_back = plan_way_back(cluster, ["es2", "es3"], view={"master": "es2"}, has_outage=True)
    assert list_actions(way_back)[0] == ("es1", "become the master")
    assert "become the master" not in [row.action for row in FakeCluster().plan().rows]


def test_new_timers_are_watched_until_they_could_fail() -> None:
    cluster = FakeCluster(fault_timeout_ms=2000).update_validations(changed_settings=["cluster.fault_detection.a"])
    assert cluster.plan().rows[1].action == "watch for 9 s"


def test_a_password_ends_only_with_consent_and_after_all_else_is_watched() -> None:
    objects = ["user shop (roles, password)", "index template a (create)"]
    with pytest.raises(ValidationError, match="shuts-out-clients:shop"):
        FakeCluster().update_validations(objects=objects).plan()
    plan = FakeCluster(accept="shuts-out-clients").update_validations(objects=objects).plan()
    assert [step.phase.key for step in plan.steps[-3:]] == ["objects", "watch_first", "revoke"]
    assert plan.steps[-1].is_final


def test_a_role_gets_fewer_rights_only_with_consent() -> None:
    with pytest.raises(ValidationError, match="shuts-out-clients:reader"):
        FakeCluster().update_validations(objects=["security role reader (fewer rights, indices)"]).plan()
    assert FakeCluster().update_validations(objects=["security role reader (indices)"]).plan().changes


def test_a_built_in_user_gets_its_password_when_the_cluster_could_not_be_asked() -> None:
    cluster = FakeCluster(**SECURED, users={"kibana_system": {"password": "long enough"}}, accept="split-during-change")
    assert cluster.update_validations(objects=[UNKNOWN_OBJECTS]).plan().steps[-1].phase.key == "revoke"


def test_a_port_that_ends_with_consent_is_no_harm() -> None:
    assert FakeCluster(http_port=9201, accept="shuts-out-clients").plan().ending[0] == "10.0.0.1:9200"
    assert not FakeCluster().plan().ending


class FakeApi:
    """Keeps roles and users."""

    def __init__(self, objects: dict[str, Any]) -> None:
        self.objects = copy.deepcopy(objects)

    def get(self, path: str) -> Any:
        return {path.rpartition("/")[2]: self.objects[path]} if path in self.objects else {}

    def call(self, method: str, path: str, body: Any = None, **_options: Any) -> None:
        password = {key: value for key, value in self.objects.pop(path, {}).items() if key == "password"}
        if method == "PUT":
            self.objects[path] = {**password, **body}


def test_objects_come_back_but_no_password_and_no_change_from_outside(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(store, "DIRECTORY", str(tmp_path / "checkpoints"))
    monkeypatch.setattr(security, "_can_log_in", lambda *_arguments: False)
    save_state(lambda _command: (0, "", ""), "a", Change(id="1", hosts=[], since="", notes={}), Scope())
    roles = {f"/_security/role/{name}": {"cluster": ["monitor"]} for name in ("changed", "removed", "foreign")}
    users = {f"/_security/user/{name}": {"roles": ["a"], "password": "old"} for name in ("shop", "leaves", "off")}
    api: Any = FakeApi({**roles, **users})
    wider = {"cluster": ["all"]}
    bodies = {"changed": wider, "removed": {}, "foreign": wider, "new": wider}
    rows: Any = [{"kind": "security_role", "name": name, "body": body} for name, body in bodies.items()]
    user = {"roles": ["b"], "password": "new"}
    rows += [
        {"kind": "user", "name": name, "body": body} for name, body in (("shop", user), ("more", user), ("leaves", {}))
    ]

    rows.append({"kind": "user", "name": "off", "body": {**user, "enabled": False}})

    assert len(write_objects(api, rows, "a")) == 7
    assert api.objects["/_security/user/shop"]["password"] == "old"
    api.objects["/_security/user/shop"]["password"] = "new"
    del api.objects["/_security/user/leaves"]
    api.objects["/_security/role/foreign"] = {"cluster": ["manage"]}

    stays = [text.partition(",")[0] for text in restore_objects(api, "a")]
    assert stays == ["the user off", "the security role foreign"]
    assert api.objects.pop("/_security/user/off")["enabled"] is False
    now = {path.rpartition("/")[2]: body for path, body in api.objects.items()}
    assert {name: body.get("cluster") or (body["roles"], body["password"]) for name, body in now.items()} == {
        "changed": ["monitor"],
        "removed": ["monitor"],
        "foreign": ["manage"],
        "shop": (["a"], "new"),
        "more": (["b"], "new"),
    }
    assert b'"old"' not in (store.read_entry("a", saved.OBJECTS) or b'"old"')
