# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The variables of the verbs, and the order of a patch night."""

from __future__ import annotations

from typing import Any

import pipeline_run  # It lets Python find the collection.
import pytest
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.operations.maintenance import DRAIN_ORDER, find_clusters, plan_maintenance, select_clusters
from module_utils.pipeline.operations.verbs import check_node, parse_request

# isort: split
from ansible_collections.steadfast.ha.plugins.plugin_utils.systems import SYSTEMS

GROUPS = {"keepalived": ["lb1", "lb2"], "mod_jk": ["lb1", "lb2"], "tomcat": ["app1"], "db": ["db1", "db2"]}
CLUSTERS = find_clusters({host: {} for host in ("lb1", "lb2", "app1", "db1")}, GROUPS)


@pytest.mark.parametrize("name", DRAIN_ORDER)
def test_each_system_has_the_shared_verbs_and_a_playbook_for_each(name: str) -> None:
    system = SYSTEMS[name]
    assert {"drain", "undrain", "restart", "rotate", "uninstall"} <= set(system.verbs)
    assert system.list_drained
    playbooks = [path for path in pipeline_run.ROOT.glob(f"playbooks/{name}_*.yml") if "ha_verb" in path.read_text()]
    assert {path.stem.removeprefix(f"{name}_") for path in playbooks} == set(system.verbs)


@pytest.mark.parametrize(
    ("verb", "variables", "message"),
    [
        ("drain", {}, "-e ha_node=NAME"),
        ("uninstall", {"ha_node": "web1", "ha_confirm": True}, "works on the whole cluster"),
        ("uninstall", {"ha_delete_data": "yes"}, "ha_delete_data=tomcat"),
        ("restart", {"ha_node": ""}, "ha_node is empty"),
        ("uninstall", {"ha_node": ""}, "ha_node is empty"),
    ],
)
def test_a_slip_is_refused(verb: str, variables: dict[str, Any], message: str) -> None:
    with pytest.raises(ValidationError, match=message):
        parse_request("tomcat", verb, "", variables)


def test_an_unknown_node_gets_the_nearest_name() -> None:
    with pytest.raises(ValidationError, match="did you mean 'web1'"):
        check_node("keepalived", "wbe1", ["web1", "db"], ["web1", "db"])


def test_two_groups_of_one_system_are_two_clusters() -> None:
    hostvars = {"lb1": {}, "db1": {"keepalived_group": "db", "keepalived_absent_members": ["db2"]}}
    hosts = [cluster["hosts"] for cluster in find_clusters(hostvars, GROUPS) if cluster["system"] == "keepalived"]
    assert hosts == [["lb1", "lb2"], ["db1"]]


def test_a_limit_that_leaves_out_a_member_is_refused() -> None:
    with pytest.raises(ValidationError, match="lb2 is a member"):
        select_clusters(CLUSTERS, ["lb1", "app1"], "")


def list_stages(*, is_drained: bool = False, marks: tuple[str, ...] = ()) -> list[str]:
    idle = {"served": 0, "is_drained": False}
    statuses = {
        "lb1": {"keepalived": {"served": 1, "is_drained": is_drained}, "tomcat": idle},
        "lb2": {"keepalived": idle, "tomcat": idle},
    }
    stages = plan_maintenance(CLUSTERS, statuses, {"lb1": marks, "lb2": []}, "reboot")[1]
    return [f"{stage['node']} {stage['name']} {stage['system']}".strip() for stage in stages]


def test_the_idle_node_comes_first_and_its_address_returns_last() -> None:
    turn = "mark,drain keepalived,drain tomcat,work,verify keepalived,verify tomcat,"
    turn += "undrain tomcat,undrain keepalived,unmark"
    assert list_stages() == [f"{node} {stage}" for node in ("lb2", "lb1") for stage in turn.split(",")]


def test_a_drain_by_the_operator_stays() -> None:
    assert "lb1 undrain keepalived" not in list_stages(is_drained=True)


def test_the_node_of_an_unfinished_run_comes_first_and_is_undrained() -> None:
    stages = list_stages(is_drained=True, marks=("keepalived", "tomcat"))
    assert stages.index("lb1 undrain keepalived") < stages.index("lb2 mark")
