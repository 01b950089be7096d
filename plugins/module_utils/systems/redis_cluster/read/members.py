# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describes the instances of a node for the rules. Pure."""

from __future__ import annotations

import re
from dataclasses import replace

from ....catalogue.facts import Setting
from ....catalogue.finding import Finding
from ..config.directives import SHARED_DEFAULTS
from ..config.facts import Files
from ..config.hosts import describe_stopped_by_hand
from ..rules.shards import RedisMember, Runtime
from ..types import InstanceState, State
from .instance import create_stopped_instance


def list_members(state: State) -> list[RedisMember]:
    """Return the instances that should run on a node."""
    members = [_describe_instance(state, port, instance) for port, instance in state["instances"].items()]
    if not members and state["problems"] and not (state["cluster"] or state["findings"]):
        # It should have instances, and none was found.
        members.append(RedisMember(runtime=Runtime(create_stopped_instance(), state)))
    for member in members[:1]:
        member.not_checked += state["not_checked"]
    return members


def describe_member(port: str, files: Files) -> RedisMember:
    """Return an instance as its files describe it."""
    member = RedisMember(files, instance=port, ports=files["ports"], exposures=files["exposures"])
    member.certificates = files["certificates"]
    member.findings = [replace(Finding(**data), subject=port) for data in files["findings"]]
    if files["is_member"]:
        for name in SHARED_DEFAULTS:
            member.shared[name] = Setting(files["settings"][name], files["locations"][name], level="medium")
        member.shared.update({name: Setting(digest, is_digest=True) for name, digest in files["logins"].items()})
    return member


def _describe_instance(state: State, port: str, instance: InstanceState) -> RedisMember:
    member = describe_member(port, instance["files"]) if instance["files"] else RedisMember(instance=port)
    member.runtime = Runtime(instance, state)
    member.keys = instance["keys"]
    member.findings += [Finding(**data) for data in instance["findings"]]
    member.not_checked = list(instance["not_checked"])
    hosts = [line["host"] for line in (*instance["shard"], *instance["failed"])]
    if instance["gossip"]:
        hosts += re.findall(r"(?m)^\S+ ([^\s,]+?):\d+[@ ]", instance["gossip"]["nodes"])
    member.peers = {host: "CLUSTER NODES" for host in hosts if host and not host.startswith(("127.", "::1"))}
    member.pid = instance["pid"]
    member.units = [instance["unit"]] if instance["unit"] else []
    member.version = instance["server"].partition(" ")[2]
    member.role = _describe_role(instance)
    member.is_serving = (bool(instance["slots"]) and instance["is_cluster_ok"]) or (
        instance["is_master"] and not instance["id"]
    )
    # The verb undrain works only on instances of the role.
    member.is_drained = instance["is_drained"] and not instance["is_foreign"]
    member.start_programs = instance["start_programs"]
    if instance["is_stopped_by_hand"] and not instance["stop_reason"]:
        member.manual_stop = describe_stopped_by_hand(instance["unit"])
    return member


def _describe_role(instance: InstanceState) -> str:
    master = next((line for line in instance["shard"] if line["is_master"]), None)
    if master is None:
        return "master" if instance["is_master"] else ""
    if master["id"] == instance["id"]:
        return f"master of {master['slots']} slots"
    return f"replica of {master['host']}:{master['port']}"
