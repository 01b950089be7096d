# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes the lines of keepalived.conf that run a user's command through ``steadfast-run``."""

from __future__ import annotations

import math
import shlex
from collections.abc import Sequence
from typing import TypedDict
from urllib.parse import quote

from ....pipeline.variables.cloud_address import CloudAddress
from ....pipeline.variables.health_checks import HealthCheck, build_command
from ..types import RoleParams, ScriptValues, VrrpValues
from .calls import CLOUD_ADDRESS, PRIMARY_CHECK, RUNNER, compute_period_s, list_calls
from .header import hash_text
from .parser import Document

#: the prefixes of the names of the role's ``vrrp_script`` blocks
HEALTH_CHECK = "health_check_"
#: far above the numbers that people and routing daemons choose
_FIRST_TABLE = 1_120_000_000


class _Cloud(TypedDict, total=False):
    cloud_address: CloudAddress


class ScriptedInstance(_Cloud):
    """The keys of an entry of ``keepalived_instances`` that concern the role's scripts."""

    name: str
    virtual_router_id: int
    advert_interval: float
    health_checks: list[HealthCheck]


def build_scripts(instance: ScriptedInstance, variables: RoleParams) -> list[ScriptValues]:
    """Return the blocks for ``health_checks`` and ``cloud_address`` of an entry of ``keepalived_instances``."""
    checks = enumerate(instance["health_checks"], 1)
    scripts = [_build_check(instance, variables, check, number) for number, check in checks]
    if cloud := instance.get("cloud_address"):
        name = CLOUD_ADDRESS + instance["name"]
        table = _FIRST_TABLE + int(hash_text(f"{variables['service_name']} {name}")[:6], 16)
        commands = [_encode(shlex.split(text)) for text in (cloud["assign_command"], cloud.get("status_command", ""))]
        options = f"user=root timeout={cloud['timeout']:g} repeat={cloud['interval']} table={table}"
        arguments = f"{options} -- {' + '.join(commands)}".strip()
        line = _format_line(variables, "cloud", name, arguments)
        route = f"blackhole 192.0.2.0/24 table {table}"
        # It is no check, and must not end the mastership.
        scripts.append(ScriptValues(name=name, script=line, interval=1, timeout=5, fall=1000, rise=1, routes=[route]))
    return scripts


def _build_check(instance: ScriptedInstance, variables: RoleParams, check: HealthCheck, number: int) -> ScriptValues:
    name = f"{PRIMARY_CHECK if check['primary_only'] else HEALTH_CHECK}{instance['name']}_{number}"
    default_user = "nobody" if variables["script_user"].split()[0] == "root" else variables["script_user"]
    user = ":".join((check.get("user") or default_user).split())
    # A replica must not get the address, not even at its start.
    start_period = 0 if check["primary_only"] else check["start_period"]
    # Version 2.2 counts whole seconds.
    interval = math.ceil(check["interval"])
    period = compute_period_s(interval, check["timeout"])
    listen_s = 1.2 * instance["advert_interval"]
    arguments = (
        f"user={user} timeout={check['timeout']:g} start_period={start_period:g} "
        f"primary_only={str(check['primary_only']).lower()} period={period:g} "
        f"drain={quote(variables['maintenance_file'] or '')} "
        f"router_id={instance['virtual_router_id']} listen={listen_s:g} -- {_encode(build_command(check))}"
    )
    return ScriptValues(
        name=name,
        script=_format_line(variables, "health", name, arguments),
        interval=interval,
        timeout=math.ceil(check["timeout"] + listen_s) + 2,
        fall=check["fall"],
        rise=check["rise"],
        routes=[],
    )


def add_peers(script: ScriptValues, block: VrrpValues) -> ScriptValues:
    """Return a script with the addresses from and to which a health check tells of its failure."""
    if script["name"].startswith(CLOUD_ADDRESS):
        return script
    options = f"source={block['source']} peers={','.join(block['peers'])}"
    if block["senders"] != [peer.partition("%")[0] for peer in block["peers"]]:
        options += f" senders={','.join(block['senders'])}"
    if block["has_ah"]:
        options += " ah=true"
    return {**script, "script": script["script"].replace(" -- ", f" {options} -- ", 1)}


def _encode(words: Sequence[str]) -> str:
    """Return words that keepalived hands on as they are. It has no reliable escapes."""
    encoded = [quote(word, safe="/:=,?&@| ") for word in words]
    return " ".join(word if word and " " not in word else f"'{word}'" for word in encoded)


def _format_line(variables: RoleParams, kind: str, name: str, arguments: str) -> str:
    """A changed command gets another id, so no old result counts for it. That part is too short to show a secret."""
    digest = hash_text(f"{variables['service_name']} {name}")[:6] + hash_text(arguments)[:3]
    return f"{variables['script_dir']}/{RUNNER} {kind} id={digest} {arguments}"


def needs_homes(document: Document) -> bool:
    """Return whether a script in the sandbox names a home directory, or may have its tools and logins in root's."""
    return any(
        any("/home/" in word or "/root/" in word for word in call.command if "://" not in word)
        or (call.user == "root" and (call.kind == "health" or call.line.keyword != "script"))
        for call in list_calls(document)
        if call.kind != "cloud"
    )
