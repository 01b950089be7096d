# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for the parsed keepalived.conf of one node. They cover mistakes that keepalived's own test lets pass."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from ...pipeline.errors import suggest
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


def check_file(document: Document, routers: Sequence[Router]) -> list[str]:
    """Return the errors of one configuration. Each begins with file and line."""
    errors = [error for number, router in enumerate(routers) for error in _check_router(router, routers[:number])]
    for section in find_all(document.statements, "vrrp_instance", "vrrp_sync_group", "vrrp_script"):
        errors += [*_check_tracked_names(section, document), *_check_commands(section)]
    return errors


def _check_router(router: Router, earlier: Sequence[Router]) -> Iterator[str]:
    """Yield errors for the values of an instance, and for a name, id or address that an earlier one has."""
    name = router["name"]
    number = router["virtual_router_id"]
    seconds = router["advert_int"]
    if not 1 <= number <= 255:
        location = get_location(router, "virtual_router_id")
        yield f"{location}: {name}: virtual_router_id must be between 1 and 255, not {number}"
    if not 1 <= router["priority"] <= 255:
        yield (
            f"{get_location(router, 'priority')}: {name}: priority must be between 1 and 255, not {router['priority']}"
        )
    if problem := check_advert_interval(seconds, router["version"]):
        yield f"{get_location(router, 'advert_int')}: {name}: {problem}"
    for other in earlier:
        if other["name"] == name:
            yield f"{get_location(router)}: there are two instances named {name}. Rename one"
        # RFC 5798, 5.2.3: an id belongs to one router for each segment and address family.
        elif (other["interface"], other["family"], other["virtual_router_id"]) == (
            router["interface"],
            router["family"],
            number,
        ):
            yield (
                f"{get_location(router, 'virtual_router_id')}: {name} and {other['name']} have the same "
                f"virtual_router_id {number} on one segment. Choose another one"
            )
        for address in sorted(set(list_vips([router])) & set(list_vips([other]))):
            yield f"{get_location(router)}: {address} is listed twice, in {other['name']} and in {name}. Remove one"


def check_advert_interval(seconds: float, version: int) -> str:
    """Return why adverts cannot carry this interval, or '' (RFC 3768, 5.3.7; RFC 5798, 5.2.7)."""
    if version == 2 and (seconds != int(seconds) or not 1 <= seconds <= 255):
        return f"VRRP version 2 counts whole seconds, 1 to 255. An advert interval of {seconds:g} needs version 3"
    if version == 3 and not 0.01 <= seconds <= 40.95:
        return f"in VRRP version 3, the advert interval must be between 0.01 and 40.95 seconds, not {seconds:g}"
    return ""


def _check_tracked_names(section: Statement, document: Document) -> Iterator[str]:
    """Yield an error for each tracked name without a definition. keepalived would only log a warning."""
    for keyword, definitions in TRACK_DEFINITIONS.items():
        defined_names = [statement.value for statement in find_all(document.statements, *definitions)]
        for entry in merge_blocks(section.block, keyword):
            if entry.keyword not in defined_names:
                yield (
                    f"{entry.location}: {section.value}, {keyword}: there is no {suggest(entry.keyword, defined_names)}"
                )


def _check_commands(section: Statement) -> Iterator[str]:
    for statement in section.block:
        is_command = statement.keyword == "script" or statement.keyword.startswith("notify")
        if is_command and (match := _SHELL_SYNTAX.search(_QUOTED.sub("", statement.value))):
            yield (
                f"{statement.location}: {section.value}, {statement.keyword}: {match[0].strip()!r} needs a shell, and "
                "keepalived starts programs without one. Put the line into a script, and give its path"
            )
