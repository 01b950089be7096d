# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fixtures: a configuration with every kind of object, recorded agent metadata, and Pacemaker's programs."""

from __future__ import annotations

import copy
import subprocess
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any, Optional
from xml.etree.ElementTree import Element, SubElement, fromstring

import pytest
from module_utils.systems.pacemaker.config.cib import agents, elements
from module_utils.systems.pacemaker.config.cib.compose import DesiredCib
from module_utils.systems.pacemaker.config.cib.existing import (
    find_existing_objects,
)
from module_utils.systems.pacemaker.config.cib.merge import MergeResult, Scope, merge_cib
from module_utils.systems.pacemaker.read.cli import Cli
from pacemaker_variables import compose_variables

RECORDED = Path(__file__).parent / "recorded"

FULL_CONFIGURATION: dict[str, Any] = {
    "properties": {"no-quorum-policy": "stop", "enable-acl": True},
    "resource_defaults": {"resource-stickiness": 100},
    "operation_defaults": {"timeout": "30s"},
    "fence_devices": [
        {
            "name": "power",
            "agent": "fence_ipmilan",
            "ports": {"node1": "1", "node2": "2"},
            "parameters": {"ip": "192.0.2.10", "username": "cluster", "pcmk_reboot_timeout": "60s"},
        },
        {"name": "spare", "agent": "fence_ipmilan", "nodes": ["node1", "node2"], "parameters": {"ip": "192.0.2.11"}},
    ],
    "fence_levels": [
        {"node": "node1", "level": 1, "devices": ["power"]},
        {"node": "node1", "level": 2, "devices": ["spare"]},
        {"pattern": "node.*", "level": 1, "devices": ["power", "spare"]},
    ],
    "resources": [
        {"name": "data", "filesystem": {"device": "/dev/vdb", "directory": "/srv", "type": "ext4"}},
        {"name": "app", "service": {"unit": "app.service"}, "meta": {"migration-threshold": 3}},
        {
            "name": "state",
            "agent": "ocf:pacemaker:Stateful",
            "operations": [
                {"action": "monitor", "interval": "10s", "role": "Promoted"},
                {"action": "monitor", "interval": "11s", "role": "Unpromoted"},
            ],
        },
        {"name": "ping", "agent": "ocf:pacemaker:ping", "parameters": {"host_list": "192.0.2.1"}},
        {"name": "lonely", "vip": {"address": "2001:db8::1/64", "device": "eth0"}, "utilization": {"cpu": 1}},
    ],
    "web_servers": [{"name": "web", "address": "192.0.2.100/24", "unit": "nginx.service"}],
    "groups": [{"name": "stack", "members": ["data", "app"], "meta": {"priority": 5}}],
    "clones": [
        {"name": "state-clone", "resource": "state", "promotable": True},
        {"name": "ping-clone", "resource": "ping", "meta": {"interleave": True}},
    ],
    "locations": [
        {"resource": "web", "node": "node1", "score": 50},
        {
            "resource": "stack",
            "rule": {
                "score": "-INFINITY",
                "operator": "or",
                "expressions": [
                    {"attribute": "pingd", "operation": "not_defined"},
                    {"attribute": "pingd", "operation": "lt", "value": "1", "type": "number"},
                    {"rule": {"expressions": [{"date": {"operation": "gt", "start": "2030-01-01"}}]}},
                ],
            },
        },
    ],
    "colocations": [
        {"resource": "stack", "with": "state-clone", "with_role": "Promoted"},
        {"sets": [{"resources": ["web", "lonely"], "sequential": False}], "score": 10},
    ],
    "orders": [
        {"first": "state-clone", "first_action": "promote", "then": "stack", "then_action": "start"},
        {"sets": [{"resources": ["web"]}, {"resources": ["lonely"], "action": "start"}], "kind": "Optional"},
    ],
    "node_attributes": {"node1": {"site": "a"}},
    "node_utilization": {"node1": {"cpu": 8}},
    "alerts": [
        {
            "name": "mail",
            "path": "/usr/local/bin/alert",
            "options": {"from": "cluster@example.org"},
            "meta": {"timeout": "15s"},
            "select": ["nodes", "attributes"],
            "attributes": ["pingd"],
            "recipients": [{"value": "ops@example.org"}],
        }
    ],
    "acl_roles": [
        {"name": "reader", "permissions": [{"kind": "read", "xpath": "/cib"}]},
        {"name": "secretless", "permissions": [{"kind": "deny", "object_type": "nvpair", "attribute": "value"}]},
    ],
    "acl_users": [{"name": "alice", "roles": ["reader", "secretless"]}],
    "acl_groups": [{"name": "operators", "roles": ["reader"]}],
    "tags": [{"name": "frontend", "members": ["web", "lonely"]}],
}
SECRETS = {"power": {"password": "correct horse"}}


def read_recorded(name: str) -> str:
    return (RECORDED / name).read_text(encoding="utf-8")


@pytest.fixture
def full_configuration() -> dict[str, Any]:
    return copy.deepcopy(FULL_CONFIGURATION)


@pytest.fixture(scope="session")
def metadata() -> dict[str, agents.Agent]:
    """Return metadata as the agents of Debian 12 and 13 print it (Debian 13: the fence agent)."""
    names = {
        "ocf:heartbeat:IPaddr2": "IPaddr2.xml",
        "ocf:heartbeat:Filesystem": "Filesystem.xml",
        "ocf:pacemaker:Stateful": "Stateful.xml",
        "ocf:pacemaker:ping": "ping.xml",
        "systemd:nginx": "systemd-nginx.xml",
        "stonith:fence_ipmilan": "fence_ipmilan.xml",
    }
    return {name: agents.parse_metadata(name, read_recorded(f"metadata/{file}")) for name, file in names.items()}


@pytest.fixture
def new_cib() -> Element:
    """Return the CIB of a cluster of two nodes that has just been started."""
    root = elements.make_empty_cib()
    crm_config = elements.ensure_section(root, "crm_config")
    property_set = SubElement(crm_config, "cluster_property_set", {"id": "cib-bootstrap-options"})
    for name, value in (("have-watchdog", "false"), ("cluster-name", "test")):
        SubElement(property_set, "nvpair", {"id": f"cib-bootstrap-options-{name}", "name": name, "value": value})
    for number in ("1", "2"):
        SubElement(elements.ensure_section(root, "nodes"), "node", {"id": number, "uname": f"node{number}"})
    return root


class CibBuilder:
    """Composes a configuration, and merges it into a CIB."""

    def __init__(self, metadata: dict[str, agents.Agent]) -> None:
        self.metadata = metadata

    def compose(
        self, configuration: dict[str, Any], live: Element, secrets: Optional[dict[str, Any]] = None
    ) -> DesiredCib:
        return compose_variables(
            configuration, SECRETS if secrets is None else secrets, self.metadata, find_existing_objects(live)
        )

    def merge(
        self,
        configuration: dict[str, Any],
        live: Element,
        scope: str = "additive",
        secrets: Optional[dict[str, Any]] = None,
    ) -> MergeResult:
        return merge_cib(live, self.compose(configuration, live, secrets), Scope(scope))

    @staticmethod
    def find(root: Element, path: str) -> Element:
        """Return the element at a path in a CIB's configuration."""
        element = root.find(f"configuration/{path}")
        assert element is not None, path
        return element


@pytest.fixture
def builder(metadata: dict[str, agents.Agent]) -> CibBuilder:
    return CibBuilder(metadata)


@pytest.fixture
def live(full_configuration: dict[str, Any], new_cib: Element, builder: CibBuilder) -> Element:
    """Return the CIB of a cluster that has the full configuration."""
    return builder.merge(full_configuration, new_cib).cib


@pytest.fixture
def programs(tmp_path: Path) -> Cli:
    """Return a Cli that runs the Pacemaker programs of this machine."""

    def run(arguments: Sequence[str], stdin: Optional[str]) -> tuple[int, str, str]:
        process = subprocess.run(list(arguments), input=stdin, capture_output=True, text=True, check=False, timeout=60)
        return process.returncode, process.stdout, process.stderr

    return Cli(run, str(tmp_path))


@pytest.fixture
def settle(programs: Cli, tmp_path: Path) -> Callable[..., Element]:
    """Return a function that gives a CIB as it is after the cluster has acted. It takes options of crm_simulate."""

    def run(cib: Element, *events: str) -> Element:
        before = tmp_path / "before.xml"
        after = tmp_path / "after.xml"
        cib.attrib.update({"have-quorum": "1", "dc-uuid": "1"})
        before.write_text(elements.to_text(cib), encoding="utf-8")
        programs.check_output("crm_simulate", "--simulate", f"--xml-file={before}", f"--save-output={after}", *events)
        return fromstring(after.read_text(encoding="utf-8"))

    return run
