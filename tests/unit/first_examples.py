# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The first example of each system's page, on bare nodes of a distribution."""

from __future__ import annotations

import re
from functools import cache
from typing import Any

import elasticsearch_world
import keepalived_group
import pacemaker_variables
import redis_world
import tomcat_cluster
import yaml
from heartbeat_pair import Pair
from module_utils.systems.elasticsearch.system import ELASTICSEARCH
from module_utils.systems.heartbeat.system import HEARTBEAT
from module_utils.systems.keepalived.system import KEEPALIVED
from module_utils.systems.pacemaker.system import PACEMAKER
from module_utils.systems.redis_cluster.system import REDIS_CLUSTER
from module_utils.systems.tomcat.system import TOMCAT
from pipeline_run import ROOT, PipelineRun
from steadfast_examples import EXAMPLES

SYSTEMS = {system.name: system for system in (HEARTBEAT, KEEPALIVED, PACEMAKER, REDIS_CLUSTER, ELASTICSEARCH, TOMCAT)}
#: our name of a distribution -> its name and family in Ansible's facts
_NAMES = {
    "Debian": ("Debian", "Debian"),
    "Ubuntu": ("Ubuntu", "Debian"),
    "RHEL": ("RedHat", "RedHat"),
    "Rocky": ("Rocky", "RedHat"),
    "Alma": ("AlmaLinux", "RedHat"),
}
#: Fewer hosts than on the page, to save time. Each host of a group gets the same packages and paths.
_GROUP_SIZES = {"elasticsearch": 1, "tomcat": 2, "mod_jk": 1}


def make_facts(release: str) -> dict[str, Any]:
    """Return the facts of a release such as 'Rocky 9'."""
    name, version = release.split()
    return {
        "distribution": _NAMES[name][0],
        "os_family": _NAMES[name][1],
        "distribution_major_version": version.partition(".")[0],
        "distribution_version": version if "." in version else f"{version}.1",
        "architecture": "x86_64",
    }


@cache
def _read_example(system: str) -> dict[str, Any]:
    """Return the variables of the first YAML block of a page. It has group variables, or an inventory."""
    block = re.findall(r"(?s)```yaml\n(.*?)```", (ROOT / EXAMPLES[system][0]).read_text(encoding="utf-8"))[0]
    block = block.replace("{{ inventory_dir }}", "/srv/inventory")
    example = yaml.safe_load(re.sub(r"{{ (vault_\w+|elasticsearch_password) }}", "a-long-secret-from-the-vault", block))
    groups = example["all"]["children"].values() if "all" in example else [{"vars": example}]
    return {name: value for group in groups for name, value in group.get("vars", {}).items()}


def _make_state(system: str, number: int) -> dict[str, Any]:
    name = f"n{number}"
    if system == "heartbeat":
        state = Pair.make_idle(name)
        second = {"address": f"198.51.100.1{number}", "prefix": 24, "scope": "global", "label": "eth1"}
        return {**state, "interfaces": {**state["interfaces"], "eth1": [second]}}
    return {
        "keepalived": lambda: keepalived_group.make_idle(name),
        "pacemaker": pacemaker_variables.make_bare_state,
        "redis_cluster": redis_world.make_state,
        "elasticsearch": lambda: elasticsearch_world.make_state(name, **elasticsearch_world.STOPPED, settings={}),
        "tomcat": lambda: {**tomcat_cluster.NEW_NODE, "address": f"192.0.2.1{number}"},
    }[system]()


def make_run(system: str, facts: dict[str, Any], *, has_all_hosts: bool = False, **variables: Any) -> PipelineRun:
    """Return the first run of the example. ``variables`` are added to it, by their full names."""
    groups = {
        name: hosts[: None if has_all_hosts else _GROUP_SIZES.get(name)] for name, hosts in EXAMPLES[system][2].items()
    }
    example = dict(_read_example(system))
    if system == "tomcat":
        # The page names a file on the controller.
        example["tomcat_applications"] = [tomcat_cluster.make_application("shop")]
    hosts = {}
    states = {}
    for number, host in enumerate((host for members in groups.values() for host in members), start=1):
        network = {"interfaces": ["eth0"], "eth0": {"device": "eth0", "ipv4": {"address": f"192.0.2.1{number}"}}}
        hosts[host] = {**example, **variables, "ansible_facts": {**facts, **network}}
        states[host] = {**_make_state(system, number), "os_family": facts["os_family"]}
    return PipelineRun(SYSTEMS[system], hosts, states, groups)
