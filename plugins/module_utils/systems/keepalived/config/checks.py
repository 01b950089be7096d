# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds what the checks of an instance watch, in a parsed keepalived.conf."""

from __future__ import annotations

import math
import re
from collections.abc import Collection, Iterable
from urllib.parse import urlsplit

from ....programs.cloud_calls import DEFAULT_INTERVAL_S, LONGEST_PAUSE_INTERVALS
from ..types import Delays
from .calls import CLOUD_ADDRESS, Call, compute_period_s, list_calls
from .errors import TRACK_DEFINITIONS
from .parser import Document, Statement, find_all, get_value, merge_blocks

#: the name of the ``track_file`` that drains a node
_MAINTENANCE_SWITCH = "steadfast_maintenance"
#: the prefix of the role's check for a second master. That check does not watch a service.
ARP_CHECK = "arp_check_"
FIREWALL_CHECK = "firewall_check_"
NO_SERVICE_CHECKS = (ARP_CHECK, FIREWALL_CHECK, CLOUD_ADDRESS)
#: two runs, one second apart, of which the last waits for half a second
_FIREWALL_CHECK_S = 2.6
#: how long a failed try listens whether the peers fail, too
_NOTICE_S = 0.4
#: the settings of a check that can make it fail on a healthy node
_CHECK_SETTINGS = ("script", "user", "timeout", "process", "quorum", "quorum_max", "file", "neighbor_ip", "source_ip")
_PEER_ARGUMENTS = re.compile(r" source=.*?(?= -- )|(steadfast-firewall-check) .*")


def list_sections(document: Document, instance: str) -> list[Statement]:
    """Return the block of an instance, and that of its sync group with the blocks of the other instances there."""
    names = {instance}
    groups = []
    for group in find_all(document.statements, "vrrp_sync_group"):
        members = {word for line in merge_blocks(group.block, "group") for word in line.words}
        if instance in members:
            names |= members
            groups.append(group)
    return [*(entry for entry in find_all(document.statements, "vrrp_instance") if entry.value in names), *groups]


def find_maintenance_file(document: Document) -> str:
    """Return the file that drains the node while it exists; '' without such a switch."""
    switches = [entry for entry in find_all(document.statements, "track_file") if entry.value == _MAINTENANCE_SWITCH]
    return get_value(switches[0].block, "file") if switches else ""


def has_arp_check(document: Document, instance: str) -> bool:
    """Return whether an instance tracks its own ``arp_check``."""
    return any(call.section.value == ARP_CHECK + instance for call in list_tracked_calls(document, instance))


def find_unchecked_instances(document: Document) -> list[str]:
    """Return the name of each instance whose addresses stay on a node on which the service is dead.

    Virtual servers have checks of their own.
    """
    instances = (
        [] if find_all(document.statements, "virtual_server") else find_all(document.statements, "vrrp_instance")
    )
    return [
        instance.value
        for instance in instances
        if not any(
            entry.keyword != _MAINTENANCE_SWITCH and not entry.keyword.startswith(NO_SERVICE_CHECKS)
            for section in list_sections(document, instance.value)
            for keyword in TRACK_DEFINITIONS
            for entry in merge_blocks(section.block, keyword)
        )
    ]


def describe_checks(document: Document, instance: str) -> set[str]:
    """Return what an instance depends on, each with the settings that decide whether it passes."""
    sections = list_sections(document, instance)
    checks = set()
    script_user = get_value(merge_blocks(document.statements, "global_defs"), "script_user")
    for keyword in (*TRACK_DEFINITIONS, "track_interface"):
        for name in {entry.keyword for section in sections for entry in merge_blocks(section.block, keyword)}:
            # These never fail on a master.
            if name.startswith((CLOUD_ADDRESS, ARP_CHECK)):
                continue
            blocks = [
                entry
                for entry in find_all(document.statements, *TRACK_DEFINITIONS.get(keyword, ()))
                if entry.value == name
            ]
            lines = [line for entry in blocks for line in find_all(entry.block, *_CHECK_SETTINGS)]
            # With the launcher, a check may run that SELinux has kept from running.
            settings = [" ".join([*line.words, line.launcher]).rstrip() for line in lines]
            # A new member makes no check fail.
            settings = [_PEER_ARGUMENTS.sub(r"\1", line) for line in settings]
            checks.add(" ".join([keyword, name, *settings, script_user if keyword == "track_script" else ""]))
    return checks


def list_tracked_calls(document: Document, instance: str) -> list[Call]:
    """Return the scripts that decide about an instance."""
    sections = list_sections(document, instance)
    tracked = {entry.keyword for section in sections for entry in merge_blocks(section.block, "track_script")}
    return [call for call in list_calls(document) if call.line.keyword == "script" and call.section.value in tracked]


def compute_delays(document: Document, instance: str) -> Delays:
    """Return how long the scripts of an instance take."""
    return _compute_delays(list_tracked_calls(document, instance))


def compute_trial_s(document: Document, instance: str, checks: Collection[str]) -> int:
    """Return the seconds after a reload until keepalived has judged these of ``describe_checks``.

    A new script has no result before its first run has ended. A changed one inherits the result of the former one,
    until it has failed ``fall`` times.
    """
    delays = _compute_delays(
        call
        for call in list_tracked_calls(document, instance)
        if any(check.startswith(f"track_script {call.section.value} ") for check in checks)
    )
    return math.ceil(max(delays["check"], delays["firewall"]))


def _compute_delays(calls: Iterable[Call]) -> Delays:
    """A check fails after its runs and its timeout."""

    def get_number(call: Call, keyword: str, default: float) -> float:
        text = call.options.get(keyword) or get_value(call.section.block, keyword)
        return float(text) if text.replace(".", "", 1).isdecimal() else default

    delays = Delays(check=0, firewall=0, cloud=0, cloud_repeat=0)
    for call in calls:
        interval = get_number(call, "interval", 1)
        timeout = get_number(call, "timeout", interval)
        fall = get_number(call, "fall", 1)
        if call.kind == "cloud":
            delays["cloud"] = max(delays["cloud"], interval + timeout)
            intervals = 1 if call.status_command else LONGEST_PAUSE_INTERVALS
            repeat = intervals * get_number(call, "repeat", DEFAULT_INTERVAL_S)
            delays["cloud_repeat"] = max(delays["cloud_repeat"], repeat)
        elif call.kind == "health":
            delays["check"] = max(delays["check"], compute_health_check_s(interval, timeout, fall))
        elif call.section.value.startswith(FIREWALL_CHECK):
            delays["firewall"] = _FIREWALL_CHECK_S
        elif not call.section.value.startswith(ARP_CHECK):
            delays["check"] = max(delays["check"], interval * fall + timeout)
    return delays


def compute_health_check_s(interval: float, timeout: float, fall: float) -> float:
    """Return the seconds until a health check fails."""
    return interval + (fall - 1) * compute_period_s(interval, timeout) + max(timeout, _NOTICE_S)


def list_pages(document: Document, instance: str) -> list[str]:
    """Return the URLs of the health checks of an instance."""
    return [call.page for call in list_tracked_calls(document, instance) if call.page]


def list_checked_ports(document: Document, instance: str) -> list[int]:
    """Return the TCP ports that the health checks of an instance connect to."""
    ports = [
        url.port or (443 if url.scheme == "https" else 80) for url in map(urlsplit, list_pages(document, instance))
    ]
    for call in list_tracked_calls(document, instance):
        if match := re.fullmatch(r":</dev/tcp/.+/(\d+)", call.command[-1]):
            ports.append(int(match[1]))
    return ports


def list_checked_units(document: Document, instance: str) -> list[str]:
    """Return those arguments of the checks that are surely units. Any other word may be a secret."""
    units = []
    for call in list_tracked_calls(document, instance):
        units += [word for word in call.command if re.fullmatch(r"[\w@.-]+\.service", word)]
        units += re.findall(
            r"\bsystemctl (?:-\S+ )*(?:is-active|status) (?:-\S+ )*(\w[\w@.-]*)", " ".join(call.command)
        )
    return list(dict.fromkeys(units))


def list_checked_names(document: Document, instance: str) -> list[str]:
    """Return the arguments of the checks that decide about an instance, or their programs if they have none.

    The name of the service is usually one of them: ``killall -0 haproxy``, ``steadfast-check nginx.service``.
    """
    words = []
    for call in list_tracked_calls(document, instance):
        if not call.section.value.startswith(NO_SERVICE_CHECKS):
            words += [word for word in call.command[1:] if not word.startswith("-")] or [call.command[0]]
    sections = list_sections(document, instance)
    tracked = {entry.keyword for section in sections for entry in merge_blocks(section.block, "track_process")}
    for check in find_all(document.statements, "vrrp_track_process"):
        if check.value in tracked:
            words += [line.value.partition(" ")[0] for line in find_all(check.block, "process")]
    return words
