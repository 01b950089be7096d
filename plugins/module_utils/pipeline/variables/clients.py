# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads ``ha_client_ports``."""

from __future__ import annotations

import ipaddress
from urllib.parse import urlsplit

from ...catalogue.clients import VARIABLE, Declared, build_endpoint
from ...host import mysql
from ...host.client import MYSQL, Endpoint
from ..errors import ValidationError

_DEFAULT_PORTS = {"http": 80, "https": 443, "tcp": 0, "mysql": mysql.PORT}


def parse_client_ports(value: object) -> Declared:
    """Return the entries of ``ha_client_ports``, such as 443, ``192.0.2.10:5432`` or a URL. Raises ValidationError."""
    if value is None:
        return None
    example = "such as [80, '192.0.2.10:5432', 'https://www.example.com/health']"
    if not isinstance(value, list):
        raise ValidationError(f"{VARIABLE}: write a list, {example}")
    endpoints: list[Endpoint] = []
    for entry in value:
        try:
            endpoints.append(_parse_url(entry) if "://" in str(entry) else _parse_port(str(entry)))
            is_valid = 0 < endpoints[-1]["port"] < 65536
        except (ValueError, KeyError):
            is_valid = False
        if not is_valid:
            raise ValidationError(f"{VARIABLE}: '{entry}' is not a port, ADDRESS:PORT or URL. Write a list, {example}")
    return endpoints


def _parse_port(text: str) -> Endpoint:
    host, _colon, port = text.rpartition(":")
    return build_endpoint(host and str(ipaddress.ip_address(host.strip("[]"))), int(port))


def _parse_url(entry: object) -> Endpoint:
    """Return the endpoint of a URL. A host name is asked at every VIP. ``tcp://`` sends nothing."""
    url = urlsplit(str(entry))
    default_port = _DEFAULT_PORTS[url.scheme]
    if url.username is not None or len(str(entry).split()) > 1:
        raise ValueError(entry)
    try:
        address = str(ipaddress.ip_address(url.hostname or ""))
    except ValueError:
        address = ""
    endpoint = Endpoint(address=address, port=url.port or default_port)
    if url.scheme == "tcp":
        return endpoint
    return {**endpoint, "url": MYSQL if url.scheme == "mysql" else url.geturl()}
