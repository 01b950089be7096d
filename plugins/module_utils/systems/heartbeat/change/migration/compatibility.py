# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What our daemon makes of the files of Linux-HA heartbeat, and what Linux-HA cannot run of ours."""

from __future__ import annotations

from .....daemon.config.directives import DIRECTIVES, OWN_DIRECTIVES, Effect
from .....daemon.config.load import LoadResult
from .....daemon.config.machine import Machine
from .....daemon.config.model import Address, Configuration, Method, Resource, Service
from .....daemon.config.redaction import SHOWN_WORD_COUNTS, redact_directive
from .....daemon.config.resolve import INIT_D, RESOURCE_D, Kind, find_boot_unit, resolve_service
from .....daemon.config.text import split_lines
from .....daemon.config.values import parse_crm
from ...types import ConversionRow

_SAME = "works as before"


def _list_directives(ha_cf: str) -> list[tuple[int, list[str]]]:
    return [(line.number, [word.text for word in line.words()]) for line in split_lines(ha_cf)]


def describe_conversion(ha_cf: str, loaded: LoadResult, machine: Machine, config_dir: str) -> list[ConversionRow]:
    """Return what becomes of each directive, key and resource of files that have no errors. Shows no secrets."""
    rows = []
    is_crm_on = ("crm",) in loaded.positions
    for number, words in _list_directives(ha_cf):
        rows.append(_make_row("ha.cf", number, redact_directive(words), *_convert_directive(words, is_crm_on)))
    if loaded.configuration:
        for key in loaded.configuration.keyring.keys:
            number = loaded.positions["key", str(key.id)][1]
            rows.append(_make_row("authkeys", number, f"{key.id} {key.method.value}", "kept", _SAME))
    for group in loaded.groups:
        for resource in group.resources:
            place = ("haresources", loaded.positions["resource", group.key, resource.text][1])
            if isinstance(resource, Address):
                reason = f"the daemon adds the address itself; the script {resource.agent} is not run"
                rows.append(_make_row(*place, resource.text, "mapped", reason))
            else:
                rows.append(_make_row(*place, resource.name, *_convert_service(resource, machine, config_dir)))
    return rows


def _convert_service(service: Service, machine: Machine, config_dir: str) -> tuple[str, str]:
    """Return the result (kept or mapped) and its reason."""
    resolution = resolve_service(service.name, machine, config_dir, service.arguments)
    if resolution is None:
        return "dropped", "this node has no such script or unit"
    unit = find_boot_unit(service, machine, config_dir)
    remarks = "with a time limit (resource_timeout)" + (f"; {unit} will not start at boot by itself" if unit else "")
    if resolution.kind is Kind.SYSTEMD:
        return "mapped", f"systemctl starts and stops {resolution.target}, {remarks}"
    if resolution.kind is Kind.OCF:
        return "mapped", f"the daemon calls {resolution.target}, {remarks}"
    if unit and not resolution.launcher:
        return "mapped", f"{resolution.target} runs outside of {unit} and its drop-ins, {remarks}"
    return "kept", f"the daemon calls {resolution.target} as before, {remarks}"


def _make_row(file: str, line: int, text: str, result: str, reason: str) -> ConversionRow:
    return {"file": file, "line": line, "text": text, "result": result, "reason": reason}


def _convert_directive(words: list[str], is_crm_on: bool) -> tuple[str, str]:
    """Return the result (kept, mapped or dropped) and its reason."""
    directive = DIRECTIVES[words[0]]
    if directive.effect is Effect.NONE:
        return "dropped", directive.remark
    if words[0] in ("crm", "pacemaker") and is_crm_on:
        return "dropped", "Pacemaker is not started; the resources come from haresources"
    if words[0] in ("respawn", "failfast") and "".join(words[2:3]).rpartition("/")[2] == "ipfail":
        return "mapped", "the daemon compares the ping nodes itself; the program ipfail is not run"
    if words[0] in ("failfast", "log_badpack", "nice_failback") or words[:2] == ["auto_failback", "legacy"]:
        return "mapped", f"{directive.meaning} {directive.remark}".replace("`", "'").rstrip(".")
    return "kept", _SAME


def check_rollback(ha_cf: str, configuration: Configuration, machine: Machine, config_dir: str) -> list[str]:
    """Return what Linux-HA heartbeat 3.0.6 would refuse or misread in files that our daemon runs."""
    errors = []
    if config_dir != "/etc/ha.d":
        errors.append(f"{config_dir}: Linux-HA reads /etc/ha.d only. Move the files there")
    for number, words in _list_directives(ha_cf):
        where = f"{config_dir}/ha.cf:{number}: Linux-HA"
        if words[0] in OWN_DIRECTIVES:
            errors.append(f"{where} does not know '{words[0]}'. Remove the line")
        elif words[0] in ("crm", "pacemaker") and parse_crm(configuration.settings.parameters[words[0]]):
            errors.append(f"{where} ignores haresources with this line. Remove the line")
        elif words[0] in ("respawn", "failfast") and words[2:] and not machine.is_executable(words[2]):
            errors.append(f"{where} needs the program {words[2]}, which is not there. Correct the path")
        elif words[0] not in SHOWN_WORD_COUNTS and any(word.startswith("//") for word in words[2:]):
            errors.append(f"{where} does not take '//' as a comment. Write '#'")
    errors += [
        f"{config_dir}/ha.cf: Linux-HA cannot run the fence agent {device.type}. Use a plugin of cluster-glue"
        for device in configuration.settings.fences
        if device.is_agent()
    ]
    errors += [
        f"{config_dir}/authkeys: Linux-HA does not know sha256 (key {key.id}). Change to a key with sha1 first"
        for key in configuration.keyring.keys
        if key.method is Method.SHA256
    ]
    remedies = [
        _find_remedy(resource, machine, config_dir) for group in configuration.groups for resource in group.resources
    ]
    return errors + [f"{config_dir}/haresources: Linux-HA cannot start {remedy}" for remedy in remedies if remedy]


def _find_remedy(resource: Resource, machine: Machine, config_dir: str) -> str:
    """Return the resource and what to do, if Linux-HA cannot start it."""
    if isinstance(resource, Address):
        is_known = ":" not in resource.ip or resource.text.startswith("IPv6addr::")
        return "" if is_known else f"{resource.text}. Write IPv6addr:: before an IPv6 address"
    if any(machine.is_executable(f"{place}/{resource.name}") for place in (f"{config_dir}/{RESOURCE_D}", INIT_D)):
        return ""
    return f"{resource.name}. It needs a script of this name in {config_dir}/{RESOURCE_D} or {INIT_D}"
