# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the virtual servers of LVS in a parsed keepalived.conf. Source: keepalived.conf(5)."""

from __future__ import annotations

import ipaddress
import math
from collections.abc import Iterator, Sequence
from typing import TypedDict

from .parser import Document, Statement, find_all, find_last, get_value


class RealServer(TypedDict):
    """One ``real_server`` block."""

    address: str
    #: 0 if it is that of the request
    port: int
    #: NAT, DR or TUN
    method: str
    has_check: bool


class VirtualServer(TypedDict):
    """One address of a ``virtual_server`` block."""

    #: as in the kernel's table: ``TCP 192.0.2.10:80`` or ``FWM 7``
    name: str
    #: '' and 0 for a firewall mark
    address: str
    port: int
    location: str
    real_servers: list[RealServer]
    #: ``alpha``: a real server gets no client until its check has passed
    starts_empty: bool
    #: ``ha_suspend``: only the master runs the checks
    suspends_checks: bool


def format_endpoint(address: str, port: int) -> str:
    """Return an address with its port."""
    return f"[{address}]:{port}" if ":" in address else f"{address}:{port}"


def read_virtual_servers(document: Document) -> list[VirtualServer]:
    """Return all virtual servers. Of a range of addresses, the first stands for all."""
    return [
        server for block in find_all(document.statements, "virtual_server") for server in _read_block(document, block)
    ]


def compute_lvs_trial_s(old: Document, new: Document) -> int:
    """Return the seconds after a reload until a virtual server may have lost all real servers to their new checks.

    A real server stays in use until such a check has failed. If one keeps its checks, clients are served.
    """
    times = [0.0]
    for section in find_all(new.statements, "virtual_server"):
        former = [entry for entry in find_all(old.statements, "virtual_server") if entry.words == section.words]
        known = [checks for entry in former for checks in _describe_checks(entry)]
        if former and not any(checks in known for checks in _describe_checks(section)):
            times += [
                _compute_check_s([*section.block, *real.block, *check.block], check.keyword)
                for real in find_all(section.block, "real_server")
                for check in _list_checks(real)
            ]
    return math.ceil(max(times))


def _describe_checks(section: Statement) -> list[tuple[Sequence[str], list[Statement]]]:
    """Return each real server of a virtual server, with what decides whether it passes."""
    return [
        (real.words, [*find_all([*section.block, *real.block], "virtualhost"), *_list_checks(real)])
        for real in find_all(section.block, "real_server")
    ]


def _list_checks(real_server: Statement) -> list[Statement]:
    return [line for line in real_server.block if line.keyword.endswith(("_CHECK", "_GET"))]


def _compute_check_s(settings: Sequence[Statement], kind: str) -> float:
    """Return how long a check takes at most to fail. Of two settings, the later one counts."""

    def get_number(default: float, *keywords: str) -> float:
        values = [line.value for line in find_all(settings, *keywords)]
        return float(values[-1]) if values and values[-1].replace(".", "", 1).isdecimal() else default

    interval = get_number(60, "delay_loop")
    timeout = get_number(interval, "misc_timeout") if kind == "MISC_CHECK" else get_number(5, "connect_timeout")
    retries = get_number(1, "retry", "nb_get_retry")
    return get_number(interval, "warmup") + timeout + retries * (get_number(3, "delay_before_retry") + timeout)


def _read_block(document: Document, section: Statement) -> Iterator[VirtualServer]:
    selectors = [section.words[1:]]
    if section.value == "group":
        groups = find_all(document.statements, "virtual_server_group")
        selectors = [line.words for group in groups if group.words[1:2] == section.words[2:3] for line in group.block]
    protocol = get_value(section.block, "protocol", "TCP").upper()
    method = _get_method(section, "NAT")
    real_servers = [_read_real_server(entry, method) for entry in find_all(section.block, "real_server")]
    for words in selectors:
        address, number = _parse_endpoint(words)
        is_mark = address == "fwmark"
        yield VirtualServer(
            name=f"FWM {number}" if is_mark else f"{protocol} {format_endpoint(address, number)}",
            address="" if is_mark else address,
            port=0 if is_mark else number,
            location=section.location,
            real_servers=real_servers,
            starts_empty=find_last(section.block, "alpha") is not None,
            suspends_checks=find_last(section.block, "ha_suspend") is not None,
        )


def _read_real_server(section: Statement, method: str) -> RealServer:
    address, port = _parse_endpoint(section.words[1:])
    has_check = bool(_list_checks(section))
    return RealServer(address=address, port=port, method=_get_method(section, method), has_check=has_check)


def _get_method(section: Statement, default: str) -> str:
    return get_value(section.block, "lvs_method", get_value(section.block, "lb_kind", default)).partition(" ")[0]


def _parse_endpoint(words: Sequence[str]) -> tuple[str, int]:
    text, port, *_rest = [*words, "", ""]
    try:
        address = str(ipaddress.ip_interface(text.partition("-")[0]).network.network_address)
    except ValueError:
        address = text
    return address, int(port) if port.isdecimal() else 0
