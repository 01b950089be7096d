# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds what the checks of an instance watch, in a parsed keepalived.conf."""

from __future__ import annotations

from .errors import TRACK_DEFINITIONS
from .parser import Document, Statement, find_all, get_value, merge_blocks, walk_statements

#: the name of the ``track_file`` that drains a node
_MAINTENANCE_SWITCH = "steadfast_maintenance"
#: the prefix of the role's check for a second master. That check does not watch a service.
ARP_CHECK = "arp_check_"
#: the settings of a check that can make it fail on a healthy node
_CHECK_SETTINGS = ("script", "user", "timeout", "process", "quorum", "quorum_max", "file", "neighbor_ip", "source_ip")
#: the block that tracks something -> the block that defines it, and the keyword there that names the program
_PROGRAM_CHECKS = {"track_script": ("vrrp_script", "script"), "track_process": ("vrrp_track_process", "process")}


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
            entry.keyword != _MAINTENANCE_SWITCH and not entry.keyword.startswith(ARP_CHECK)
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
            blocks = [
                entry
                for entry in find_all(document.statements, *TRACK_DEFINITIONS.get(keyword, ()))
                if entry.value == name
            ]
            settings = [" ".join(line.words) for entry in blocks for line in find_all(entry.block, *_CHECK_SETTINGS)]
            checks.add(" ".join([keyword, name, *settings, script_user if keyword == "track_script" else ""]))
    return checks


def find_direct_routing(document: Document) -> list[str]:
    """Return file and line of each virtual server whose real servers have the VIP, too."""
    return [
        server.location
        for server in find_all(document.statements, "virtual_server")
        if any(
            line.value.startswith(("DR", "TUN"))
            for line in find_all(walk_statements(server.block), "lvs_method", "lb_kind")
        )
    ]


def compute_check_s(document: Document, instance: str) -> float:
    """Return how long the slowest script of an instance takes to fail: its runs, and its timeout. 0 without one."""

    def get_number(script: Statement, keyword: str, default: float) -> float:
        text = get_value(script.block, keyword)
        return float(text) if text.replace(".", "", 1).isdecimal() else default

    sections = list_sections(document, instance)
    tracked = {entry.keyword for section in sections for entry in merge_blocks(section.block, "track_script")}
    seconds = [0.0]
    for script in find_all(document.statements, "vrrp_script"):
        if script.value in tracked:
            interval = get_number(script, "interval", 1)
            seconds.append(interval * get_number(script, "fall", 1) + get_number(script, "timeout", interval))
    return max(seconds)


def list_checked_names(document: Document, instance: str) -> list[str]:
    """Return the arguments of the checks that decide about an instance, or their programs if they have none.

    The name of the service is usually one of them: ``killall -0 haproxy``, ``steadfast-check nginx.service``.
    """
    words = []
    for keyword, (definition, setting) in _PROGRAM_CHECKS.items():
        sections = list_sections(document, instance)
        tracked = {entry.keyword for section in sections for entry in merge_blocks(section.block, keyword)}
        tracked = {name for name in tracked if not name.startswith(ARP_CHECK)}
        for check in find_all(document.statements, definition):
            lines = find_all(check.block, setting) if check.value in tracked else []
            for program, *arguments in (line.value.split() or [""] for line in lines):
                names = [] if keyword == "track_process" else [word for word in arguments if not word.startswith("-")]
                words += names or [program]
    return words
