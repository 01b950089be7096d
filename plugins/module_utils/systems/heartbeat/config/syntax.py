# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds values that ha.cf, authkeys and haresources cannot hold.

None of the three formats has quoting: a line break ends a directive, and ``#`` starts a comment anywhere. Such a value
is refused while its variable can still be named. The daemon would cut it short without an error.
"""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Mapping, Sequence
from typing import TypedDict, Union

from ....pipeline.errors import ErrorMessage, check_single_line, describe_character, find_duplicates, name_character
from ....pipeline.variables.cloud_address import CloudAddress, check_cloud_address
from ....pipeline.variables.health_checks import HealthCheck, check_health_checks

#: printable ASCII without blank and '#'
_WORD = re.compile(r"[!-\"$-~]+")


class _Ip(TypedDict):
    ip: str


class Address(_Ip, total=False):
    """An address of ``heartbeat_vip_groups``."""

    prefix: int
    device: str
    broadcast: str


class Service(TypedDict, total=False):
    """A service of ``heartbeat_vip_groups`` that has arguments."""

    name: str
    arguments: list[str]


class _Monitoring(TypedDict, total=False):
    health_checks: list[HealthCheck]
    cloud_address: CloudAddress


class VipGroup(_Monitoring):
    """An entry of ``heartbeat_vip_groups``."""

    node: str
    addresses: list[Address]
    services: list[Union[str, Service]]


class ExtraKey(TypedDict):
    """An entry of ``heartbeat_extra_keys``."""

    id: int
    method: str
    secret: str


def check_directive_value(variable: str, value: object) -> list[str]:
    """Return why a value cannot stand in ha.cf. Lists and dictionaries are searched. No message shows the value."""
    if isinstance(value, Mapping):
        return [error for key, entry in value.items() for error in check_directive_value(f"{variable}: {key}", entry)]
    if isinstance(value, list):
        entries = enumerate(value, 1)
        return [
            error for number, entry in entries for error in check_directive_value(f"{variable} entry {number}", entry)
        ]
    if not isinstance(value, str):
        return []
    if "#" in value:
        return [
            ErrorMessage(
                f"{variable}: contains '#', which starts a comment anywhere in ha.cf. Choose a value without it",
                "bad-character",
            )
        ]
    if value != value.strip(" \t") and not variable.startswith("heartbeat_env"):
        return [
            ErrorMessage(
                f"{variable}: begins or ends with a blank, which ha.cf would lose. Remove the blank", "bad-character"
            )
        ]
    return check_single_line(variable, value)


def check_word(variable: str, value: object, forbidden: str = "") -> list[str]:
    """Return an error unless the value is one word of printable ASCII without '#' and the ``forbidden`` characters."""
    text = str(value)
    if _WORD.fullmatch(text) and not any(character in text for character in forbidden):
        return []
    also = f" and {' '.join(forbidden)}" if forbidden else ""
    character = name_character(f"[^!-~]|[#{re.escape(forbidden)}]", text)
    return [
        ErrorMessage(f"{variable}: must be one word without blanks, '#'{also}: {text!r}{character}", "bad-character")
    ]


def check_vip_groups(groups: Sequence[VipGroup]) -> list[str]:
    """Return why ``heartbeat_vip_groups`` cannot be written as haresources."""
    errors = []
    for number, group in enumerate(groups, 1):
        variable = f"heartbeat_vip_groups entry {number}"
        errors += check_word(f"{variable}, node", group["node"])
        for address in group["addresses"]:
            errors += _check_address(f"{variable}, address", address)
        for service in group["services"]:
            errors += _check_service(f"{variable}, service", service)
        errors += _check_monitoring(variable, group)
        if not group["addresses"] and not group["services"] and not group.get("cloud_address"):
            errors.append(
                ErrorMessage(
                    f"{variable} ({group['node']}) has no address and no service. Give it one, or remove it", "missing"
                )
            )
    return errors


def _check_monitoring(variable: str, group: VipGroup) -> list[str]:
    checks = group.get("health_checks", [])
    errors = check_health_checks(f"{variable}, health_checks", checks)
    for check in checks:
        if "user" in check:
            errors += check_word(f"{variable}, health_checks, user", check["user"])
    if "cloud_address" in group:
        errors += check_cloud_address(f"{variable}, cloud_address", group["cloud_address"])
    return errors or check_directive_value(
        variable, {"health_checks": checks, "cloud_address": group.get("cloud_address")}
    )


def _check_address(variable: str, address: Address) -> list[str]:
    try:
        ip = ipaddress.ip_address(address["ip"])
    except ValueError:
        return [ErrorMessage(f"{variable}: invalid address {address['ip']!r}. Example: 192.0.2.10/24", "wrong-format")]
    errors: list[str] = []
    if not 0 <= address.get("prefix", 0) <= ip.max_prefixlen:
        errors.append(
            ErrorMessage(
                f"{variable}: prefix {address['prefix']} is not between 0 and {ip.max_prefixlen}", "out-of-range"
            )
        )
    if address.get("device"):
        errors += check_word(f"{variable}, device", address["device"], "/\\")
        if "prefix" not in address:
            errors.append(ErrorMessage(f"{variable}: with a device, the prefix of {ip} must be given too", "missing"))
    if address.get("broadcast"):
        errors += check_word(f"{variable}, broadcast", address["broadcast"], "/\\")
        if not address.get("device"):
            errors.append(
                ErrorMessage(f"{variable}: with a broadcast address, the device of {ip} must be given too", "missing")
            )
    return errors


def _check_service(variable: str, service: Union[str, Service]) -> list[str]:
    if not isinstance(service, dict):
        return check_word(variable, service, "\\")
    if (
        "name" not in service
        or set(service) - {"name", "arguments"}
        or not isinstance(service.get("arguments", []), list)
    ):
        return [ErrorMessage(f"{variable}: write a name, or {{name: NAME, arguments: [FIRST, SECOND]}}", "wrong-type")]
    errors = []
    for part in [service["name"], *service.get("arguments", [])]:
        errors += check_word(variable, part, "\\")
        if "::" in str(part):
            errors.append(
                ErrorMessage(
                    f"{variable}: '::' separates arguments in haresources, so none can contain it: {part!r}",
                    "bad-character",
                )
            )
    return errors


def check_keys(key_id: int, key: str, extra_keys: Sequence[ExtraKey]) -> list[str]:
    """Return why authkeys cannot hold these keys. No message shows a secret.

    ``key`` is ``heartbeat_key``. It is empty if the role finds or generates the key.
    """
    secrets = {"heartbeat_key": key} if key else {}
    for number, extra_key in enumerate(extra_keys, 1):
        if extra_key["method"] != "crc":
            secrets[f"heartbeat_extra_keys entry {number}"] = extra_key["secret"]
    errors = [error for variable, secret in secrets.items() if (error := _check_secret(variable, secret))]
    return errors + [
        ErrorMessage(
            f"heartbeat_extra_keys has key {duplicate}, the number that another key has, too (heartbeat_key_id is "
            f"{key_id}): give each key a number of its own",
            "duplicate",
        )
        for duplicate in find_duplicates([key_id, *(extra_key["id"] for extra_key in extra_keys)])
    ]


def _check_secret(variable: str, secret: str) -> str:
    """Return an error if a secret cannot be one word of authkeys, or ''."""
    if not secret:
        return ErrorMessage(f"{variable} is empty: write a secret there", "missing")
    if secret.startswith("#"):
        return ErrorMessage(
            f"{variable} begins with '#', which starts a comment in authkeys: choose another secret", "bad-character"
        )
    if match := re.search("[^!-~]", secret):
        character = describe_character(match[0]) + ("" if match[0].isascii() else ", a character that is not ASCII")
        return ErrorMessage(
            f"{variable} contains {character}, which authkeys cannot hold: choose another secret", "bad-character"
        )
    return ""
