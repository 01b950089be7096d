# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Examples for the rules of heartbeat: a pair with nginx, which the role builds with the user's ha.cf."""

from __future__ import annotations

import copy
import dataclasses
from collections.abc import Callable
from pathlib import Path
from typing import Any

from heartbeat_pair import GROUP, KEY, VIP, Pair, read_files
from module_utils.systems.heartbeat.read.state import ask_daemon
from module_utils.systems.heartbeat.rules.node import Expected

from rule_examples import Example, Scene

HA_CF = """node n1 n2
deadtime 10
initdead 30
bcast eth0 eth1
service_restarts 2
ping 192.0.2.1
respawn hacluster /usr/lib/heartbeat/ipfail
"""
NGINX: Any = {"protocol": "tcp", "address": "0.0.0.0", "port": 80, "owners": ["nginx"]}
OFFER: Any = {
    "name": KEY, "addresses": [VIP], "has_services": True, "listeners": {"nginx": [NGINX]}, "other_listeners": [],
    "ports_elsewhere": [],
}  # fmt: skip


def build_sound(directory: Path, text: str = HA_CF, **variables: Any) -> Scene:
    """Return a pair that runs this ha.cf."""
    (directory / "user.j2").write_text(text)
    variables.setdefault("vip_groups", [{**GROUP, "services": ["nginx"]}])
    pair = Pair(2, directory, config_template="user.j2", **variables)
    pair.states["n1"]["interfaces"]["eth0"].append({"address": VIP, "prefix": 24, "scope": "global", "label": ""})
    pair.states["n1"]["offers"] = [OFFER]
    cluster = pair.build_cluster()
    for host, state in cluster.states.items():
        state["files"] = read_files(cluster.nodes[host].config, is_planned=False)
        state["machine"] = cluster.machines[host]
        state["status"]["groups"][0]["services"] = [
            {"name": name, "state": "running" if host == "n1" else "stopped"}
            for name in cluster.nodes[host].params["services"]
        ]
    return Scene(cluster)


def in_file(old: str, new: str) -> Example:
    """The ha.cf has another text."""
    assert old in HA_CF
    return lambda directory: build_sound(directory, HA_CF.replace(old, new, 1))


def on_node(change: Callable[[Any], object], host: str = "n2") -> Example:
    """A function spoils the state of one node."""

    def build(directory: Path) -> Scene:
        scene = build_sound(directory)
        state = scene.cluster.states[host]
        change(state)
        if state["running"]:
            state.update(ask_daemon(lambda _request: state["status"], Expected()))
        return scene

    return build


def in_status(**fields: Any) -> Example:
    return on_node(lambda state: state["status"].update(fields))


def in_group(host: str, **fields: Any) -> Example:
    return on_node(lambda state: state["status"]["groups"][0].update(fields), host)


def report(code: str) -> Example:
    return in_status(problems=[{"code": code, "group": KEY, "node": "n2", "why": "the daemon's words"}])


def build_second_pair(directory: Path) -> Scene:
    scene = build_sound(directory)
    other = copy.deepcopy(scene.cluster.states["n2"])
    other["files"].update(node="n9", nodes=["n8", "n9"], vips=["192.0.2.200"], peers={})
    other["status"]["groups"] = []
    reason = "it reads only its own cluster"
    return dataclasses.replace(scene, others={"n9": [other]}, blind={"plan": reason, "verify": reason})


def build_open_key(directory: Path) -> Scene:
    scene = on_node(lambda state: state["files"].update(authkeys_mode=0o644))(directory)
    return dataclasses.replace(scene, blind={"plan": "the run sets the mode"})


def build_unsigned(directory: Path) -> Scene:
    (directory / "keys.j2").write_text("auth 1\n1 crc\n")
    scene = build_sound(directory, authkeys_template="keys.j2")
    for state in scene.cluster.states.values():
        state["machine"]["exposures"] = {"heartbeats-unsigned udp/694": "open"}
    return scene


def build_other_name(directory: Path) -> Scene:
    return build_sound(directory, HA_CF.replace("n1 n2", "n1 n2.example.com"))


def build_storage(directory: Path) -> Scene:
    return build_sound(directory, vip_groups=[{**GROUP, "services": ["Filesystem::/dev/sdb::/srv::ext4"]}])


def stop(state: Any) -> None:
    state.update({**Pair.make_idle("n2"), "files": state["files"]})


EXAMPLES: dict[str, Example] = {
    "node-name-wrong": build_other_name,
    "no-link-to-peer": in_file("bcast eth0 eth1", "ucast eth0 192.0.2.12\nucast eth1 192.0.2.12"),
    "fencing-off": build_storage,
    "authkeys-open": build_open_key,
    "heartbeats-unsigned": build_unsigned,
    "single-link": in_file(" eth1", ""),
    "service-not-checked": in_file("service_restarts 2", ""),
    "client-network-not-checked": in_file("respawn", "#"),
    "port-shared": build_second_pair,
    "initdead-short": in_file("30", "15"),
    "two-holders": in_group("n2", state="held", holder="n2"),
    "no-holder": in_group("n1", state="idle", holder=None),
    "service-down": in_group("n1", services=[{"name": "nginx", "state": "failed"}]),
    "health-check-fails": report("check-fails"),
    "cloud-address-not-routed": on_node(lambda state: state.update(cloud_errors={KEY: "routed elsewhere"}), "n1"),
    "notify-script-failed": on_node(
        lambda state: state.update(failed_scripts=[{"script": "/mail", "user": "root", "detail": "exit code 1"}])
    ),
    "address-conflict": report("address-in-use"),
    "peer-not-heard": in_status(peers=[{"name": "n1", "state": "dead"}]),
    "member-not-ready": in_group("n2", state="failed"),
    "link-down": report("link-dead"),
    "running-configs-differ": in_status(cluster_hash="9"),
    "service-cannot-start": on_node(lambda state: state.update(unusable_units={"nginx": "masked"})),
    "service-starts-at-boot": on_node(lambda state: state.update(boot_units=["nginx.service"])),
    "network-answers-arp": on_node(lambda state: state.update(answered_peers=["192.0.2.11"])),
    "monitoring-paused": in_status(monitoring_paused=True),
    # the shared rules
    "member-stopped": on_node(stop),
    "member-drained": in_status(drained=["n2"]),
    "vip-hides-members": lambda directory: build_sound(
        directory, vip_groups=[{**GROUP, "addresses": [{"ip": "192.0.2.10", "prefix": 24, "device": "lo"}]}]
    ),
    "config-invalid": in_file("deadtime", "deadtmie"),
    "members-differ": in_file("10", "{{ 9 if inventory_hostname == 'n1' else 10 }}"),
    "start-program-damaged": on_node(
        lambda state: state.update(
            start_programs=[{"unit": "heartbeat.service", "damaged": ["/a.pyz"], "unsafe": [], "not_checked": ""}]
        )
    ),
    "service-config-invalid": on_node(lambda state: state["machine"].update(config_tests={"nginx": "unknown x"})),
    "service-port-taken": on_node(lambda state: state["machine"].update(sockets=[{**NGINX, "owners": ["apache2"]}])),
}
