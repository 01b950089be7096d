# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the vendor's distribution brings along: node roles, and the names of templates and security roles."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest
from elasticsearch_world import HOSTS, ROLE, SECURED, Data, FakeCluster
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.elasticsearch.change.check import check_configs
from module_utils.systems.elasticsearch.change.clients import list_client_changes
from module_utils.systems.elasticsearch.config.schema import parse_version

FORMER = {"node.roles": ["master", "data", "ingest"]}
BEFORE_7_9 = {"node.master": "true", "node.data": "true", "node.ingest": "true"}
DATA = {"node.roles": ["data"]}
BODY = {"a": 1}
#: a machine that has never been in a cluster
NEW = None


def render_roles(cluster: FakeCluster, present: list[Data | None]) -> list[Data]:
    """Return the settings for the roles in the new file of each node. ``present`` has those of its present file."""
    for host, roles in zip(HOSTS, present):
        # A package may have left a file on a new machine.
        cluster.update_states(
            host, settings={"http.port": "9200", **(roles or {})}, joined="" if roles is NEW else "/j"
        )
    return [
        {name: value for name, value in node.config["settings"].items() if name in (*FORMER, *BEFORE_7_9)}
        for node in cluster.build_cluster().nodes.values()
    ]


@pytest.mark.parametrize(
    ("version", "present", "expected"),
    [
        *((version, [NEW] * 3, [{}] * 3) for version in ("7.3.2", "7.17.29", "8.19.21", "9.5.3")),
        ("9.5.3", [{}, DATA, NEW], [{}, DATA, {}]),
        ("9.5.3", [FORMER, DATA, NEW], [FORMER, DATA, FORMER]),
        ("7.3.2", [BEFORE_7_9, BEFORE_7_9, NEW], [BEFORE_7_9] * 3),
    ],
)
def test_a_new_cluster_gets_the_roles_of_its_server_and_a_running_one_keeps_its_own(
    version: str, present: list[Data | None], expected: list[Data]
) -> None:
    assert render_roles(FakeCluster(version=version), present) == expected


@pytest.mark.parametrize("roles", [[], ["master", "data", "ingest"], ["master", "data", "transform"]])
def test_the_variable_wins(roles: list[str]) -> None:
    assert render_roles(FakeCluster(node_roles=roles), [{}, FORMER, NEW]) == [{"node.roles": roles}] * 3


def test_a_copy_of_the_former_template_keeps_its_roles(tmp_path: Path) -> None:
    text = (ROLE / "templates" / "elasticsearch.yml.j2").read_text()
    (tmp_path / "mine.j2").write_text(text.replace("computed.node_roles", "elasticsearch_node_roles"))
    assert render_roles(FakeCluster(directory=tmp_path, config_template="mine.j2"), [FORMER] * 3) == [FORMER] * 3


def test_the_plan_names_the_default_roles_that_a_node_loses() -> None:
    assert list_client_changes({"http.port": "9200"}, {"node.roles": ["master", "data", "ingest", "ml"]}) == [
        "it no longer has the role remote_cluster_client, transform"
    ]
    assert list_client_changes({"node.roles": ["data", "ml"]}, {}) == []


def check_variables(**variables: Any) -> None:
    check_configs(FakeCluster(**{**SECURED, "version": "9.5.3", **variables}).update_states(master="").build_cluster())


@pytest.mark.parametrize(
    ("variable", "name"),
    [
        *(("index_templates", name) for name in ("logs", "metrics", "ilm-history-7", "traces-apm@template")),
        *(("component_templates", name) for name in ("logs-settings", "logs@settings", "ecs@mappings")),
        *(("security_roles", name) for name in ("superuser", "viewer")),
    ],
)
def test_a_built_in_name_is_refused(variable: str, name: str) -> None:
    with pytest.raises(ValidationError, match=f"elasticsearch_{variable}: {name} is built into"):
        check_variables(**{variable: {name: BODY}})


@pytest.mark.parametrize(
    "variables",
    [
        {"component_templates": dict.fromkeys(("logs", "logs@custom", "traces-apm@custom", "shop@settings"), BODY)},
        {"index_templates": dict.fromkeys(("logs-shop", "shop@template", "viewer"), BODY)},
        {"index_templates": {"logs": BODY}, "config": {"stack.templates.enabled": False}},
        {"security_roles": {"viewer": BODY}, "version": "7.10.2"},
    ],
)
def test_a_name_that_the_server_leaves_alone_is_taken(variables: Data) -> None:
    check_variables(**variables)


def test_no_example_declares_a_built_in_name() -> None:
    root = ROLE.parents[1]
    paths = [path for name in ("docs", "inventories", "examples", "molecule") for path in (root / name).rglob("*")]
    texts = [path.read_text() for path in paths if path.suffix in (".md", ".yml")]
    pattern = r"(?m)^elasticsearch_(\w+_templates|security_roles):\n((?:  .*\n)+)"
    variables: Data = {}
    for variable, block in re.findall(pattern, "\n".join(texts)):
        variables.setdefault(variable, {}).update(dict.fromkeys(re.findall(r"(?m)^  (\S+):", block), BODY))
    assert len(variables) == 3
    check_variables(**variables)


@pytest.mark.parametrize("version", ["1.3.20", "2.19.1", "3.2.0"])
def test_a_version_of_opensearch_gets_no_advice_to_upgrade(version: str) -> None:
    with pytest.raises(ValidationError, match=r"does not build OpenSearch$"):
        parse_version(version)
