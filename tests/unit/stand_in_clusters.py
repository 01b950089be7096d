# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Clusters without nodes, on which the real roles run in a real ansible-playbook, without root.

    hosts = build_cluster("keepalived", tmp_path, number=2, changing="c2n1")  # c2n1, c2n2
    hosts["c2n2"].results["systemd_service"] = FAILS                          # see callback/stand_ins.py
    run = run_plays(tmp_path, hosts, [{"hosts": "all", "roles": ["steadfast.ha.keepalived"]}], "--check")

The answers are fixed: a host that needs a change still needs it afterwards.
"""

from __future__ import annotations

import hashlib
import json
import re
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any, NamedTuple

import node_platforms
import stand_in_hosts
import tomcat_cluster
from first_examples import make_facts
from heartbeat_pair import GROUP
from keepalived_group import Group
from module_utils.catalogue.facts import NODE_PARTS
from module_utils.systems.pacemaker.config.corosync.file import summarize_file
from module_utils.systems.pacemaker.system import PACEMAKER
from pipeline_run import PipelineRun
from play_sandbox import conftest
from redis_world import PASSWORD, UNCHANGED
from rule_examples import heartbeat, pacemaker
from tomcat_nodes import Nodes

_RELOAD = {"action": "reload", "reasons": ["a change"]}
#: Its clock is that of its host, and it cannot close ports.
NODE = {
    **node_platforms.build_state("Debian 12"), "files": {}, "has_selinux": False, "is_container": True,
    "is_nft_refused": True,
}  # fmt: skip


class StandIn(NamedTuple):
    """One host."""

    #: the default name of its inventory group: that of the system, or mod_jk
    group: str
    variables: dict[str, Any]
    #: module -> result
    results: dict[str, Any]


class Run(NamedTuple):
    """What ansible-playbook has done."""

    code: int
    output: str
    #: "HOST MODULE" for each call
    journal: list[str]


class _Node(NamedTuple):
    #: without the prefix of the system
    variables: Mapping[str, Any]
    state: Any
    validation: Mapping[str, Any]
    #: how the validation differs if the node needs a change
    change: Mapping[str, Any]


def _build_heartbeat(directory: Path, _is_down: bool) -> list[_Node]:
    cluster = heartbeat.build_sound(directory).cluster
    variables = {"vip_groups": [{**GROUP, "services": ["nginx"]}]}
    return [_Node(variables, state, cluster.nodes[host].validation, _RELOAD) for host, state in cluster.states.items()]


def _build_keepalived(_directory: Path, _is_down: bool) -> list[_Node]:
    group = Group(2).start()
    group.states["n1"]["offers"] = [{**heartbeat.OFFER, "name": "web"}]
    cluster = group.build_cluster()
    return [
        _Node(group.variables, state, cluster.nodes[host].validation, _RELOAD) for host, state in cluster.states.items()
    ]


def _build_pacemaker(directory: Path, _is_down: bool) -> list[_Node]:
    cluster = pacemaker.build_cluster(directory)
    cluster.states["node1"]["offers"] = [{**heartbeat.OFFER, "name": "web", "addresses": [pacemaker.VIP]}]
    return [
        _Node(
            {**pacemaker.VARIABLES, "cluster_name": "lab", "addresses": cluster.nodes[host].params["addresses"]},
            state,
            cluster.nodes[host].validation,
            {"drop_ins_differ": True},
        )
        for host, state in cluster.states.items()
    ]


def _build_redis(_directory: Path, is_down: bool) -> list[_Node]:
    nodes = []
    for variables, results in stand_in_hosts.build_redis(stand_in_hosts.list_hosts(3), "OOM" if is_down else ""):
        validation = results["redis_cluster_step"]["validation"]
        instances = {port: {**UNCHANGED, "id": entry["id"]} for port, entry in validation["instances"].items()}
        change = {"support_files": ["/etc/logrotate.d/steadfast-redis"]}
        nodes.append(_Node(variables, results["redis_cluster_info"], {**validation, "instances": instances}, change))
    return nodes


def _build_elasticsearch(_directory: Path, _is_down: bool) -> list[_Node]:
    nodes = []
    for variables, results in stand_in_hosts.build_elasticsearch(stand_in_hosts.list_hosts(3)):
        change = {**results["elasticsearch_step"]["validation"], "needs_backup": False}
        validation = {**change, "action": "none", "reasons": [], "is_different": False}
        state = {**results["elasticsearch_info"], "service_name": "elasticsearch", "longest_election_ms": 9000}
        state["keepalive_ms"] = 10000
        nodes.append(_Node(variables, state, validation, change))
    return nodes


def _build_tomcat(directory: Path, is_down: bool) -> list[_Node]:
    nodes = Nodes(directory, tomcats=["n1", "n2"], balancers=["n3"])
    nodes.page_status = 500 if is_down else 200
    validation = {**tomcat_cluster.UNCHANGED, "packages": []}
    return [
        _Node(nodes.variables[host], state, validation, {"is_recorded": False})
        for host, state in nodes.read_states().items()
    ]


_BUILDERS = {
    "heartbeat": _build_heartbeat,
    "keepalived": _build_keepalived,
    "pacemaker": _build_pacemaker,
    "redis_cluster": _build_redis,
    "elasticsearch": _build_elasticsearch,
    "tomcat": _build_tomcat,
}
SYSTEMS = tuple(_BUILDERS)


def _renumber(node: _Node, number: int) -> _Node:
    """Give a node the host names and the networks of this cluster."""
    text = re.sub(r"(?<![a-z0-9])n(?:ode)?([1-3])(?![a-z0-9])", rf"c{number}n\1", json.dumps(node))
    text = re.sub(r"\b(?:192|10)\.0\.(\d\.\d)", rf"10.{number}.\1", text)
    return _Node(*json.loads(text))


def _update_corosync_files(hosts: Mapping[str, StandIn]) -> None:
    """The plan compares checksums, which depend on the names."""
    states = {name: host.results["pacemaker_info"] for name, host in hosts.items()}
    files = {name: {"/etc/corosync/authkey": b"k" * 256} for name in hosts}
    run = PipelineRun(PACEMAKER, {name: host.variables for name, host in hosts.items()}, states, node_files=files)
    for name, node in run.render().nodes.items():
        text = node.config["corosync_conf"]["content"]
        states[name]["corosync"]["file"] = summarize_file(text, hashlib.sha256(text.encode()).hexdigest())


def build_cluster(
    system: str, directory: Path, number: int = 1, *, changing: str = "", is_down: bool = False
) -> dict[str, StandIn]:
    """Return the hosts cNUMBERn1, cNUMBERn2 and, unless the system moves VIPs, cNUMBERn3. That is Tomcat's balancer.

    ``changing``: the host that needs a change. ``is_down``: the daemons run, but clients are not served.
    """
    hosts = {}
    for index, template in enumerate(_BUILDERS[system](directory, is_down), 1):
        name = f"c{number}n{index}"
        node = _renumber(template, number)
        validation = {**node.validation, **stand_in_hosts.VALIDATION, **(node.change if name == changing else {})}
        address = {"address": node.state["machine"]["interfaces"]["eth0"][0]["address"], "interface": "eth0"}
        network = {"interfaces": ["eth0"], "default_ipv4": address, "eth0": {"device": "eth0", "ipv4": address}}
        facts = {**make_facts("Debian 12"), **network, "hostname": name, "pkg_mgr": "apt", "service_mgr": "systemd"}
        results = {
            "setup": {"ansible_facts": {f"ansible_{key}": value for key, value in facts.items()}},
            f"{system}_info": {**node.state, "parts": NODE_PARTS},
            f"{system}_step": {"validation": {**validation, "is_pending": name == changing}},
            "cluster_check": stand_in_hosts.build_check(node.state["machine"]),
            "elasticsearch_node": {"is_done": True},
            "stat": {"stat": {"exists": False}},
            "node_info": NODE,
            "client_error": "connection refused" if is_down else "",
            "files": {
                "/etc/corosync/authkey": "k" * 256,
                "/etc/ha.d/authkeys": f"auth 1\n1 sha256 {'k' * 64}\n",
                "/etc/steadfast-redis/password": PASSWORD,
                tomcat_cluster.SECRET_FILE: "stored\n",
                tomcat_cluster.KEY_PATH: tomcat_cluster.SAME_KEY["app1"][tomcat_cluster.KEY_PATH].decode(),
            },
        }
        prefix = "" if system == "tomcat" else f"{system}_"
        variables = {prefix + key: value for key, value in node.variables.items()}
        # The answers are fixed, so a setting would never be in force.
        variables["node_ignored_systems"] = [system]
        hosts[name] = StandIn("mod_jk" if node.state.get("balancer") else system, variables, results)
    if system == "pacemaker":
        _update_corosync_files(hosts)
    return hosts


def run_plays(
    directory: Path, hosts: Mapping[str, StandIn], plays: Sequence[Any], *arguments: str, groups: Any = None
) -> Run:
    """Run plays. ``groups`` is an inventory in the form of YAML; by default each host is in ``StandIn.group``."""
    default_groups: dict[str, Any] = {}
    for name, host in hosts.items():
        default_groups.setdefault(host.group, {"hosts": {}})["hosts"][name] = {}
        (directory / f"{name}.json").write_text(json.dumps(host.results))
    everything = {
        "hosts": {name: host.variables for name, host in hosts.items()},
        "children": groups or default_groups,
        "vars": {"ansible_connection": "local", "ansible_become": False},
    }
    (directory / "inventory.json").write_text(json.dumps({"all": everything}))
    (directory / "plays.json").write_text(json.dumps(plays))
    (directory / "journal").write_text("")
    result = conftest.ansible_playbook(
        "--inventory", "inventory.json", "plays.json", *arguments,
        cwd=directory, STAND_INS=str(directory), ANSIBLE_CALLBACK_PLUGINS=str(Path(__file__).with_name("callback")),
    )  # fmt: skip
    return Run(result.returncode, result.stdout + result.stderr, (directory / "journal").read_text().splitlines())
