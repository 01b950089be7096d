# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the interfaces, routes and neighbours of the node where it runs."""

from __future__ import annotations

import json
import socket
import time
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import Any

#: runs a command and returns its exit code, output and errors
Run = Callable[[Sequence[str]], "tuple[int, str, str]"]


def links(run: Run) -> list[dict[str, Any]]:
    """Return what ``ip address show`` tells, one entry for each interface."""
    found: list[dict[str, Any]] = json.loads(run(["ip", "-json", "address", "show"])[1] or "[]")
    return found


def interfaces(told: Iterable[Mapping[str, Any]]) -> dict[str, list[dict[str, Any]]]:
    """Return device -> its addresses, the primary ones first, from what ``links`` returns."""
    return {
        str(link["ifname"]): [
            {
                "address": entry["local"],
                "prefix": int(entry["prefixlen"]),
                "scope": str(entry.get("scope", "")),
                "label": str(entry.get("label", "")),
            }
            for entry in link.get("addr_info", [])
            if "local" in entry
        ]
        for link in told
        if "ifname" in link
    }


def default_routes(run: Run) -> Iterator[dict[str, Any]]:
    """Yield the default routes, those of IPv4 first."""
    for family in ("-4", "-6"):
        yield from json.loads(run(["ip", "-json", family, "route", "show", "default"])[1] or "[]")


def default_interface(run: Run) -> str:
    """Return the device of the default route, that of IPv4 before that of IPv6; empty without one."""
    return next((str(route["dev"]) for route in default_routes(run) if route.get("dev")), "")


def neighbours(run: Run, wanted: Sequence[str], wait_s: float) -> dict[str, str]:
    """Make the kernel look up who has each address, as every host on the segment would; '' for nobody."""
    for address in wanted:
        # only who answers now counts, not who has answered some time ago
        run(["ip", "-6" if ":" in address else "-4", "neighbour", "flush", "to", address])
        with socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, socket.SOCK_DGRAM) as sock:
            try:
                sock.sendto(b"", (address, 9))
            except OSError:
                pass  # no route: nobody will answer, which is what is returned
    found = dict.fromkeys(wanted, "")
    deadline = time.monotonic() + wait_s
    while not all(found.values()) and time.monotonic() < deadline:
        for entry in json.loads(run(["ip", "-json", "neighbour", "show"])[1] or "[]"):
            if entry.get("dst") in found and entry.get("lladdr"):
                found[entry["dst"]] = entry["lladdr"].lower()
        time.sleep(0.05)
    return found
