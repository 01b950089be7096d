# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What our daemon makes of the files of Linux-HA heartbeat, and what Linux-HA cannot run of ours."""

from __future__ import annotations

from ..heartbeat.migrate.fate import Fate, Verdict
from ..heartbeat.settings.directives import DIRECTIVES, Effect
from ..heartbeat.settings.load import LoadResult
from ..heartbeat.settings.machine import Machine
from ..heartbeat.settings.model import Address, Configuration, Method, Resource
from ..heartbeat.settings.resolve import INIT_D, RESOURCE_D
from ..heartbeat.settings.text import lines
from ..heartbeat.settings.values import crm

_SAME = "works as before"
#: directives that Linux-HA does not know
_OUR_OWN = ("dialect", "address_in_use", "resource_timeout")
#: directive -> number of its words that are shown; the others may be passwords
_SHOWN = {"stonith_host": 3, "respawn": 3, "failfast": 3, "env": 1}


def _directives(ha_cf: str) -> list[tuple[int, list[str]]]:
    return [(line.number, [word.text for word in line.words()]) for line in lines(ha_cf)]


def fates(ha_cf: str, loaded: LoadResult) -> list[Fate]:
    """Return what becomes of each directive, key and resource of files that have no errors. Shows no secrets."""
    found, is_crm_on = [], ("crm",) in loaded.places
    for number, words in _directives(ha_cf):
        shown = words[: _SHOWN.get(words[0])]
        found.append(Fate("ha.cf", number, " ".join(shown + ["..."] * (shown != words)), *_verdict(words, is_crm_on)))
    for key in loaded.configuration.keyring.keys if loaded.configuration else ():
        number = loaded.places["key", str(key.id)][1]
        found.append(Fate("authkeys", number, f"{key.id} {key.method.value}", Verdict.KEPT, _SAME))
    for group in loaded.groups:
        for resource in group.resources:
            place = ("haresources", loaded.places["resource", group.key, resource.text][1])
            if isinstance(resource, Address):
                reason = f"the daemon adds the address itself; the script {resource.agent} is not run"
                found.append(Fate(*place, resource.text, Verdict.MAPPED, reason))
            else:
                found.append(
                    Fate(*place, resource.name, Verdict.KEPT, f"{_SAME}, with a time limit (resource_timeout)")
                )
    return found


def _verdict(words: list[str], is_crm_on: bool) -> tuple[Verdict, str]:
    directive = DIRECTIVES[words[0]]
    if directive.effect is Effect.NONE:
        return Verdict.DROPPED, directive.here
    if words[0] in ("crm", "pacemaker") and is_crm_on:
        return Verdict.DROPPED, "Pacemaker is not started; the resources come from haresources"
    if words[0] in ("respawn", "failfast") and "".join(words[2:3]).rpartition("/")[2] == "ipfail":
        return Verdict.MAPPED, "the daemon compares the ping nodes itself; the program ipfail is not run"
    if words[0] in ("failfast", "log_badpack", "nice_failback") or words[:2] == ["auto_failback", "legacy"]:
        return Verdict.MAPPED, f"{directive.meaning} {directive.here}".replace("`", "'").rstrip(".")
    return Verdict.KEPT, _SAME


def against_going_back(ha_cf: str, configuration: Configuration, machine: Machine, folder: str) -> list[str]:
    """Return what Linux-HA heartbeat 3.0.6 would refuse or misread in files that our daemon runs."""
    found = []
    if folder != "/etc/ha.d":
        found.append(f"{folder}: Linux-HA reads /etc/ha.d only. Move the files there")
    for number, words in _directives(ha_cf):
        where = f"{folder}/ha.cf:{number}: Linux-HA"
        if words[0] in _OUR_OWN:
            found.append(f"{where} does not know '{words[0]}'. Remove the line")
        elif words[0] in ("crm", "pacemaker") and crm(configuration.settings.parameters[words[0]]):
            found.append(f"{where} ignores haresources with this line. Remove the line")
        elif words[0] in ("respawn", "failfast") and words[2:] and not machine.is_executable(words[2]):
            found.append(f"{where} needs the program {words[2]}, which is not there. Correct the path")
        elif words[0] not in _SHOWN and any(word.startswith("//") for word in words[2:]):
            found.append(f"{where} does not take '//' as a comment. Write '#'")
    found += [
        f"{folder}/ha.cf: Linux-HA cannot run the fence agent {device.type}. Use a plugin of cluster-glue"
        for device in configuration.settings.fences
        if device.is_agent()
    ]
    found += [
        f"{folder}/authkeys: Linux-HA does not know sha256 (key {key.id}). Change to a key with sha1 first"
        for key in configuration.keyring.keys
        if key.method is Method.SHA256
    ]
    remedies = [_remedy(resource, machine, folder) for group in configuration.groups for resource in group.resources]
    return found + [f"{folder}/haresources: Linux-HA cannot start {remedy}" for remedy in remedies if remedy]


def _remedy(resource: Resource, machine: Machine, folder: str) -> str:
    """The resource and what to do, if Linux-HA cannot start it."""
    if isinstance(resource, Address):
        is_known = ":" not in resource.ip or resource.text.startswith("IPv6addr::")
        return "" if is_known else f"{resource.text}. Write IPv6addr:: before an IPv6 address"
    if any(machine.is_executable(f"{place}/{resource.name}") for place in (f"{folder}/{RESOURCE_D}", INIT_D)):
        return ""
    return f"{resource.name}. It needs a script of this name in {folder}/{RESOURCE_D} or {INIT_D}"
