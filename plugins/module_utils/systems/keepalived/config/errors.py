# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the mistakes in one keepalived.conf that keepalived's own test lets pass."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from ....catalogue.finding import Finding
from ....pipeline.errors import suggest
from .parser import Document, Statement, find_all, merge_blocks
from .routers import Router, get_location, list_vips

#: the block that tracks something -> the blocks that define it
TRACK_DEFINITIONS = {
    "track_script": ("vrrp_script",),
    "track_file": ("track_file", "vrrp_track_file"),
    "track_process": ("vrrp_track_process",),
    "track_bfd": ("bfd_instance",),
}
#: what only a shell understands: pipes and lists, redirections, substitutions
_SHELL_SYNTAX = re.compile(r"(?<!\S)(?:\|\|?|&&?|;)(?!\S)|;(?!\S)|(?<!\S)\d?[<>]|\$[({A-Za-z_]|`")
_QUOTED = re.compile(r"'[^']*'")


def check_file(document: Document, routers: Sequence[Router]) -> list[Finding]:
    """Return the errors of one configuration."""
    errors = [error for number, router in enumerate(routers) for error in _check_router(router, routers[:number])]
    for section in find_all(document.statements, "vrrp_instance", "vrrp_sync_group", "vrrp_script"):
        errors += [*_check_tracked_names(section, document), *_check_commands(section)]
    return errors


def _check_router(router: Router, earlier: Sequence[Router]) -> Iterator[Finding]:
    """Yield errors for the values of an instance, and for a name, id or address that an earlier one has."""
    name = router["name"]
    number = router["virtual_router_id"]
    for keyword, value in (("virtual_router_id", number), ("priority", router["priority"])):
        if not 1 <= value <= 255:
            yield Finding(
                "", f"{name}: {keyword} must be between 1 and 255, not {value}", get_location(router, keyword)
            )
    if problem := check_advert_interval(router["advert_int"], router["version"]):
        yield Finding("", f"{name}: {problem}", get_location(router, "advert_int"))
    for other in earlier:
        # RFC 5798, 5.2.3: an id belongs to one router for each segment and address family.
        is_same_segment = other["interface"] == router["interface"] and other["family"] == router["family"]
        if other["name"] == name:
            yield Finding("", f"there are two instances named {name}", get_location(router), remedy="Rename one")
        elif is_same_segment and other["virtual_router_id"] == number:
            text = f"{name} and {other['name']} have the same virtual_router_id {number} on one segment"
            yield Finding("", text, get_location(router, "virtual_router_id"), remedy="Choose another one")
        for address in sorted(set(list_vips([router])) & set(list_vips([other]))):
            text = f"{address} is listed twice, in {other['name']} and in {name}"
            yield Finding("", text, get_location(router), remedy="Remove one")


def check_advert_interval(seconds: float, version: int) -> str:
    """Return why adverts cannot carry this interval, or '' (RFC 3768, 5.3.7; RFC 5798, 5.2.7)."""
    if version == 2 and (seconds != int(seconds) or not 1 <= seconds <= 255):
        return f"VRRP version 2 counts whole seconds, 1 to 255. An advert interval of {seconds:g} needs version 3"
    if version == 3 and not 0.01 <= seconds <= 40.95:
        return f"in VRRP version 3, the advert interval must be between 0.01 and 40.95 seconds, not {seconds:g}"
    return ""


def _check_tracked_names(section: Statement, document: Document) -> Iterator[Finding]:
    """Yield an error for each tracked name without a definition. keepalived would only log a warning."""
    for keyword, definitions in TRACK_DEFINITIONS.items():
        defined_names = [statement.value for statement in find_all(document.statements, *definitions)]
        for entry in merge_blocks(section.block, keyword):
            if entry.keyword not in defined_names:
                text = f"{section.value}, {keyword}: there is no {suggest(entry.keyword, defined_names)}"
                yield Finding("", text, entry.location)


def _check_commands(section: Statement) -> Iterator[Finding]:
    for statement in section.block:
        is_command = statement.keyword == "script" or statement.keyword.startswith("notify")
        if is_command and (match := _SHELL_SYNTAX.search(_QUOTED.sub("", statement.value))):
            text = (
                f"{section.value}, {statement.keyword}: {match[0].strip()!r} needs a shell, and keepalived starts "
                "programs without one"
            )
            yield Finding("", text, statement.location, remedy="Put the line into a script, and give its path")
