# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step params: checks the variables of one host. The rules for the rendered file come later."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Optional, TypedDict, Union

from ....pipeline.errors import ErrorMessage, ValidationError, check_unique, name_character, raise_errors, suggest
from ....pipeline.inventory.members import check_members
from ....pipeline.types import HostInput, Variables, select_keys
from ....pipeline.variables.cloud_address import check_cloud_address
from ....pipeline.variables.health_checks import check_health_checks
from ..types import InstanceParams, Params, RoleParams
from .arp_check import parse_arp_check
from .calls import EVENTS
from .errors import check_advert_interval
from .routers import PASSWORD_BYTES
from .script_blocks import ScriptedInstance, build_scripts
from .weights import has_weighted_check

#: the variables that keepalived.conf.j2 writes as words
_TEMPLATE_VARIABLES = (
    "instances", "sync_groups", "scripts", "track_files", "track_processes", "bfd_instances", "virtual_server_groups",
    "virtual_servers", "mail", "notify_fifo", "router_id", "global_options", "script_user", "maintenance_file",
)  # fmt: skip
#: keys whose text is written without quotation marks, because it has several words
_UNQUOTED_KEYS = ("virtual_routes", "virtual_rules", "user", "script_user", "server", "members", "options")
_NON_EMPTY_KEYS = ("name", "file", "process", "router_id")
#: keys whose text is encoded, or written as it is
_FREE_KEYS = ("extra", "health_checks", "cloud_address")
_EVENTS = (*EVENTS, "any")
_TRACK_LISTS = ("track_interfaces", "track_scripts", "track_files", "track_processes", "track_bfds")


class _VersionedInstance(TypedDict):
    version: int
    addresses: list[dict[str, str]]


class _VirtualServer(TypedDict, total=False):
    ip: str
    fwmark: int
    group: str


def parse_params(host_input: HostInput) -> Params:
    """Return the checked variables. Raises ValidationError."""
    variables = host_input.variables
    errors = check_members("keepalived", host_input)
    for name in _TEMPLATE_VARIABLES:
        errors += _check_text(f"keepalived_{name}", name, variables[name], is_keyword_value=False)
    errors += [error for name in ("packages", "script_user") if not variables[name] for error in _report_empty(name)]
    vips = []
    for where, text in _list_vip_texts(variables["instances"]):
        try:
            vips.append(_parse_address(where, text))
        except ValidationError as error:
            errors += error.args
    errors += check_unique("keepalived_instances", vips)
    errors += _check_sections(variables)
    errors += _check_lvs(variables["virtual_servers"], [group["name"] for group in variables["virtual_server_groups"]])
    raise_errors(errors)
    has_dynamic_interfaces = bool(variables["global_options"].get("dynamic_interfaces"))
    instances = []
    for instance in variables["instances"]:
        groups = [group for group in variables["sync_groups"] if instance["name"] in group["instances"]]
        is_weighted = has_weighted_check([instance, *groups], variables)
        arp_check = parse_arp_check(instance, has_dynamic_interfaces=has_dynamic_interfaces)
        instances.append(parse_instance(instance, is_weighted=is_weighted, arp_check=arp_check))
    passwords = [instance["auth"].get("password", "") for instance in variables["instances"]]
    role_params = select_keys(RoleParams, variables)
    return {
        **role_params,
        "options_variable": variables["__keepalived_distribution"]["options_variable"],
        "instances": instances,
        "vips": vips,
        "addresses": parse_source_addresses(variables["addresses"]),
        "scripts": {instance["name"]: build_scripts(instance, role_params) for instance in variables["instances"]},
        "needs_curl": any("url" in check for entry in variables["instances"] for check in entry["health_checks"]),
        "services": [script["service"] for script in variables["scripts"] if script.get("service")],
        "sysctl": {name: str(value) for name, value in variables["sysctl"].items()},
        "has_dynamic_interfaces": has_dynamic_interfaces,
        "secrets": [part for password in passwords if password for part in (password, password[:PASSWORD_BYTES])],
        "warnings": list(_find_warnings(variables)),
    }


def parse_instance(
    instance: Variables, *, is_weighted: bool = False, arp_check: Optional[bool] = False
) -> InstanceParams:
    """Return an entry of ``keepalived_instances``, also one without the role's defaults. Raises ValidationError."""
    where = f"keepalived_instances {instance.get('name')}"
    entries = instance.get("addresses") or ()
    entries = entries.split(",") if isinstance(entries, str) else entries
    addresses = [_parse_address(where, entry if isinstance(entry, str) else entry.get("ip")) for entry in entries]
    try:
        network = instance.get("network") or ""
        if network:
            ipaddress.ip_network(network, strict=False)
        priorities = {name: int(priority) for name, priority in (instance.get("priorities") or {}).items()}
    except (ValueError, TypeError):
        given = {key: instance[key] for key in ("network", "priorities") if instance.get(key)}
        raise ValidationError(
            ErrorMessage(
                f"{where}: cannot read {given}. Correct network or priorities, such as 192.0.2.0/24 and {{web1: 150}}",
                "wrong-format",
            )
        ) from None
    return {
        "name": str(instance.get("name")),
        "interface": instance.get("interface") or "",
        "network": network,
        "is_unicast": instance.get("mode") != "multicast",
        "preferred": instance.get("preferred") or "",
        "priorities": priorities,
        "is_weighted": is_weighted,
        "needs_peers": any(instance.get(key) for key in ("firewall_check", "health_checks")),
        "arp_check": arp_check,
        "addresses": addresses,
        "has_ah": (instance.get("auth") or {}).get("type") == "AH",
        "mcast_src_ip": str((instance.get("options") or {}).get("mcast_src_ip") or ""),
        "families": sorted({6 if ":" in address else 4 for address in addresses}) or [4],
    }


def parse_source_addresses(addresses: Mapping[str, Union[str, list[str]]]) -> dict[str, list[str]]:
    """Return ``keepalived_addresses`` with a list for each key. Raises ValidationError."""
    lists = {key: value if isinstance(value, list) else [value] for key, value in addresses.items() if value}
    return {key: [_parse_address(f"keepalived_addresses {key}", entry) for entry in lists[key]] for key in lists}


def _list_vip_texts(instances: Sequence[Variables]) -> Iterator[tuple[str, object]]:
    """Yield each VIP as it was typed, after its place for a message."""
    for instance in instances:
        for entry in [*instance["addresses"], *instance["excluded_addresses"]]:
            yield f"keepalived_instances {instance['name']}", entry["ip"]


def _parse_address(where: str, text: object) -> str:
    try:
        return str(ipaddress.ip_interface(str(text)).ip)
    except ValueError:
        raise ValidationError(
            ErrorMessage(f"{where}: {text!r} is not an IP address. Write it like 192.0.2.10", "wrong-format")
        ) from None


def _report_empty(name: str) -> list[str]:
    return [ErrorMessage(f"keepalived_{name} is empty. Give it a value, or remove it to get the default", "missing")]


def _check_text(where: str, key: str, value: object, is_keyword_value: bool) -> list[str]:
    """Return errors for text that would change the syntax of the file. keepalived has no reliable escapes."""
    if isinstance(value, Mapping):
        has_raw_keywords = is_keyword_value or key.endswith("options")
        errors = [error for name in value for error in _check_text(where, "options", name, False)]
        for name, entry in value.items():
            if name not in _FREE_KEYS or has_raw_keywords:
                errors += _check_text(f"{where}, {name}", "" if has_raw_keywords else name, entry, has_raw_keywords)
        return errors
    if isinstance(value, list):
        names = [entry.get("name") if isinstance(entry, Mapping) else None for entry in value]
        # Below options, the entries of a list are lines of a block.
        entry_key = "options" if is_keyword_value else key
        return [
            error
            for number, (name, entry) in enumerate(zip(names, value), 1)
            for error in _check_text(f"{where} {name or f'entry {number}'}", entry_key, entry, is_keyword_value)
        ]
    return _check_string(where, key, value, is_keyword_value) if isinstance(value, str) else []


def _check_string(where: str, key: str, text: str, is_keyword_value: bool) -> list[str]:
    """Return errors for one string. ``is_keyword_value``: it is below ``options``, where any keyword is allowed."""
    if not text.strip() and (is_keyword_value or key in _NON_EMPTY_KEYS):
        return [ErrorMessage(f"{where} is empty. Give it a value", "missing")]
    if key in _UNQUOTED_KEYS and (character := name_character("[#!{}]", text)):
        advice = "Remove them, or write the line into 'extra'"
        return [
            ErrorMessage(f"{where}: the value cannot contain any of # ! {{ }}{character}. {advice}", "bad-character")
        ]
    if key not in _UNQUOTED_KEYS and (character := name_character(r'["\\]', text)):
        problem = f"the value cannot contain backslashes or double quotation marks{character}"
        return [ErrorMessage(f"{where}: {problem}. Remove them, or use single quotation marks", "bad-character")]
    return []


def _list_versions(instance: _VersionedInstance) -> set[int]:
    """Return the VRRP versions that an instance uses. IPv6 has only version 3 (RFC 5798)."""
    return {3 if ":" in entry["ip"] else instance["version"] for entry in instance["addresses"]} or {2}


def _check_without_addresses(where: str, version: int, *, has_script: bool) -> Iterator[str]:
    if not has_script:
        yield ErrorMessage(
            f"{where}: the instance needs at least one address, or cloud_address, or a notify script", "missing"
        )
    elif version == 3:
        yield ErrorMessage(f"{where}: VRRP version 3 needs an address. Add one, or set version to 2", "missing")


def _check_commands(where: str, instance: ScriptedInstance) -> Iterator[str]:
    yield from check_health_checks(f"{where}, health_checks", instance["health_checks"])
    cloud = instance.get("cloud_address")
    if not cloud:
        return
    yield from check_cloud_address(f"{where}, cloud_address", cloud)
    if instance.get("arp_check"):
        yield ErrorMessage(
            f"{where}: ARP does not show who has a provider's address. Remove arp_check or cloud_address", "conflict"
        )


def _check_sections(variables: Variables) -> Iterator[str]:
    for instance in variables["instances"]:
        where = f"keepalived_instances {instance['name']}"
        if not instance["addresses"]:
            groups = [group for group in variables["sync_groups"] if instance["name"] in group["instances"]]
            scripts = [section["notify"] or "notify" in section["extra"] for section in (instance, *groups)]
            scripts += [instance.get("cloud_address"), variables["notify_fifo"].get("path")]
            yield from _check_without_addresses(where, instance["version"], has_script=any(scripts))
        yield from _check_commands(where, instance)
        if not 1 <= instance["virtual_router_id"] <= 255:
            yield ErrorMessage(
                f"{where}: virtual_router_id must be between 1 and 255, not {instance['virtual_router_id']}",
                "out-of-range",
            )
        problems = (check_advert_interval(instance["advert_interval"], entry) for entry in _list_versions(instance))
        yield from (ErrorMessage(f"{where}: {problem}", "out-of-range") for problem in problems if problem)
        if instance.get("arp_check") and all(":" in entry["ip"] for entry in instance["addresses"]):
            yield ErrorMessage(f"{where}: arp_check needs an IPv4 address. Add one, or remove arp_check", "conflict")
        if instance.get("arp_check") and instance["advert_interval"] < 1:
            yield ErrorMessage(
                f"{where}: arp_check is too slow for an advert_interval below 1. Change one of them", "conflict"
            )
    names = [instance["name"] for instance in variables["instances"]]
    for group in variables["sync_groups"]:
        for name in group["instances"]:
            if name not in names:
                yield ErrorMessage(
                    f"keepalived_sync_groups {group['name']}: there is no instance {suggest(name, names)}",
                    "unknown-value",
                )
    for variable, section in ((name, entry) for name in ("instances", "sync_groups") for entry in variables[name]):
        where = f"keepalived_{variable} {section['name']}"
        for event in section["notify"]:
            if event not in _EVENTS:
                yield ErrorMessage(f"{where}: notify has no event {suggest(event, _EVENTS)}", "unknown-key")
        for key in _TRACK_LISTS:
            tracked = [entry.get("name") if isinstance(entry, Mapping) else entry for entry in section[key]]
            if not all(isinstance(name, (str, int)) for name in tracked):
                yield ErrorMessage(
                    f"{where}, {key}: each entry is a name, or a dictionary with 'name' and 'weight'", "wrong-type"
                )
    for script in variables["scripts"]:
        if bool(script.get("service")) == bool(script.get("command")):
            yield ErrorMessage(f"keepalived_scripts {script['name']}: give either service or command", "conflict")
        yield from _check_arguments(f"keepalived_scripts {script['name']}, check", script["check"])


def _check_arguments(where: str, arguments: Sequence[str]) -> Iterator[str]:
    """Yield an error for each entry that keepalived would split or drop. An option may be followed by its value."""
    for number, argument in enumerate(arguments[1:], 2):
        unquoted = re.sub(r"'[^']*'", "x", argument)
        if not argument or (re.search(r"\s", unquoted) and not re.match(r"-[\w-]+ ", unquoted)):
            yield (
                ErrorMessage(
                    f"{where} entry {number}: is empty or contains a blank, where keepalived would split it. "
                    "Write an entry for each argument, or put single quotes into the entry: \"'Host: shop'\"",
                    "bad-character",
                )
            )


def _check_lvs(servers: Sequence[_VirtualServer], groups: Sequence[str]) -> Iterator[str]:
    for number, server in enumerate(servers, 1):
        where = f"keepalived_virtual_servers entry {number}"
        if sum(server.get(key, "") != "" for key in ("ip", "fwmark", "group")) != 1:
            yield ErrorMessage(f"{where}: give exactly one of ip, fwmark and group", "conflict")
        if server.get("group") and server["group"] not in groups:
            yield ErrorMessage(
                f"{where}: keepalived_virtual_server_groups has no {suggest(server['group'], groups)}", "unknown-value"
            )


def _find_warnings(variables: Variables) -> Iterator[str]:
    for instance in variables["instances"]:
        password = instance["auth"].get("password", "")
        versions = _list_versions(instance)
        if password and 3 in versions:
            yield (
                f"{instance['name']}: VRRP version 3 has no authentication (RFC 5798, 9), so auth is left out there. "
                "Use unicast and the firewall to keep other machines out"
            )
        if any(check["interval"] % 1 for check in instance["health_checks"]):
            yield f"{instance['name']}: keepalived counts whole seconds, so the interval of a check is rounded up"
        if len(password) > PASSWORD_BYTES and 2 in versions:
            yield f"{instance['name']}: VRRP sends only the first 8 characters of the password, and not encrypted"
    if str(variables["sysctl"].get("net.ipv4.ip_nonlocal_bind")) != "1":
        yield (
            "keepalived_sysctl: without net.ipv4.ip_nonlocal_bind=1, a node that gets its own address after keepalived "
            "has started never takes a VIP"
        )
