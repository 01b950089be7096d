# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns the state of a node into members for the rules. All functions are pure."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Optional

from ....catalogue.facts import Member, Setting
from ....catalogue.finding import Finding
from ..config.catalina.types import Fault
from ..config.facts import BalancerFacts, Files, TomcatFiles
from ..config.mod_jk.schema import DIRECTIVES
from ..config.ports import is_loopback
from ..rules.cluster import Runtime, TomcatMember, list_user_mounts, locate
from ..rules.workers import find_config_errors
from ..types import Daemon, State
from .state import STOPPED_BY_HAND

#: A balancer may prefer the Tomcat next to it, or know it by another name. Secrets have their own rule.
_MAY_DIFFER = ("host", "distance", "secret")


def list_members(state: State) -> list[TomcatMember]:
    """Return the daemons of a node. A node without any has one member, which does not run."""
    members = [_describe_daemon(state, daemon) for daemon in state["daemons"]]
    if not members:
        members.append(Member(runtime=Runtime(state, "", None, None)))
    members[0].findings += _to_findings(state["faults"])
    members[0].not_checked += state["not_checked"]
    return members


def _to_findings(faults: Iterable[Fault], command: str = "") -> list[Finding]:
    return [
        Finding("", fault["text"], fault["location"], fault["subject"], command=command, rule=fault["rule"])
        for fault in faults
    ]


def _describe_daemon(state: State, daemon: Daemon) -> TomcatMember:
    name = daemon["name"]
    unit = daemon["unit"]
    instance = state["instances"].get(name)
    balancer = None if name else state["balancer"]
    member = describe_files(daemon["files"], daemon["label"])
    member.runtime = Runtime(state, name, instance, balancer)
    member.program = "tomcat" if name else "mod_jk"
    member.keys = daemon["keys"]
    member.paths = daemon["paths"]
    member.pid = daemon["pid"]
    member.units = [unit] if unit else []
    member.version = daemon["version"]
    member.start_programs = daemon["start_programs"]
    member.reloaded_at = daemon["reloaded_at"]
    member.findings += _to_findings(daemon["config_errors"])
    member.not_checked += daemon["not_checked"]
    if instance:
        member.role = f"Tomcat {instance['route']}".strip()
        member.is_serving = instance["answers"]
        member.is_drained = state["host"] in state["drained"]
    if balancer:
        member.role = "balancer"
        member.is_serving = balancer["running"]
    if details := instance or balancer:
        if member.pid or details["running"]:
            member.findings += _to_findings(details["faults"], unit and f"journalctl -e -u {unit}")
        if details["is_stopped_by_hand"]:
            member.manual_stop = f"{STOPPED_BY_HAND} {unit}"
    return member


def describe_files(facts: Optional[Files], label: str) -> TomcatMember:
    """Return a member with the part files."""
    member: TomcatMember = Member(files=facts, instance=label)
    if facts and facts["tomcat"]:
        _add_tomcat_files(member, facts["tomcat"])
    if facts and facts["balancer"]:
        _add_balancer_files(member, facts["balancer"])
    return member


def _add_tomcat_files(member: TomcatMember, tomcat: TomcatFiles) -> None:
    member.program = "tomcat"
    member.peers = {
        peer["host"]: peer["location"] for peer in tomcat["static_members"] or () if not is_loopback(peer["host"])
    }
    member.ports = tomcat["ports"]
    member.exposures = tomcat["exposures"]
    member.not_checked += tomcat["not_checked"]
    # After a failover users get another version, but they are served.
    member.shared = {
        f"{name}.war": Setting(digest, is_digest=True, level="medium") for name, digest in tomcat["archives"].items()
    }


def _add_balancer_files(member: TomcatMember, balancer: BalancerFacts) -> None:
    member.program = "mod_jk"
    member.peers = {
        target["host"]: locate(balancer["workers"][name], "host")
        for name, target in balancer["targets"].items()
        if not is_loopback(target["host"])
    }
    sites = [site for site in balancer["sites"] if list_user_mounts(balancer, site)]
    member.ports = sorted({f"tcp/{site['port']}" for site in sites if not is_loopback(site["address"])})
    member.certificates = sorted({site["certificate"] for site in sites if site["certificate"].startswith("/")})
    member.exposures = balancer["exposures"]
    member.not_checked += balancer["not_checked"]
    member.findings += find_config_errors(balancer)
    if not balancer["is_understood"]:
        return
    mounts = {
        f"{site['port']}:{mount['pattern']}": mount for site in sites for mount in list_user_mounts(balancer, site)
    }
    location = sites[0]["location"] if sites else ""
    names = sorted({name for site in sites for name in site["names"]})
    member.shared["JkMount"] = Setting(" ".join(sorted(mounts)), location)
    member.shared["ServerName"] = Setting(" ".join(names), location, level="medium")
    for key, mount in mounts.items():
        member.shared[f"JkMount:{key}"] = Setting(mount["worker"], mount["location"], level="medium")
    for name, worker in balancer["workers"].items():
        directives = worker["directives"]
        for directive in DIRECTIVES[directives["type"]]:
            if directive not in _MAY_DIFFER:
                setting = Setting(directives.get(directive, ""), locate(worker, directive), level="medium")
                member.shared[f"worker.{name}.{directive}"] = setting
