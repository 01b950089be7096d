# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a new elasticsearch.yml means for the clients of a node."""

from __future__ import annotations

from .schema import to_list
from .settings import HTTP_TLS, SECURITY, get_first, get_http_port
from .types import Settings

#: The first of these that is set says where HTTP listens.
_HTTP_BIND = ("http.bind_host", "http.host", "network.bind_host", "network.host")
_ALL_ADDRESSES = {"0.0.0.0", "0", "::"}


def list_client_changes(old: Settings, new: Settings) -> list[str]:
    """Return what clients have to do differently when a node runs with ``new`` in place of ``old``."""
    changes = []
    if get_http_port(old) != get_http_port(new):
        changes.append(f"port {get_http_port(old)} ends, use {get_http_port(new)}")
    before, after = (to_list(get_first(settings, _HTTP_BIND)) for settings in (old, new))
    if _ALL_ADDRESSES.isdisjoint(after) and (ending := [address for address in before if address not in after]):
        changes.append(f"it no longer listens on {', '.join(ending)}")
    if (old.get(HTTP_TLS) == "true") != (new.get(HTTP_TLS) == "true"):
        changes.append(f"they have to use {'https' if new.get(HTTP_TLS) == 'true' else 'http'}")
    if old.get(SECURITY) != "true" and new.get(SECURITY) == "true":
        changes.append("they need a password")
    return changes
