# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ports of heartbeat that ask for no login."""

from __future__ import annotations

from ....catalogue.exposure import Danger, Exposure
from ....daemon.config.model import KeyRing, Method, Settings

UNSIGNED = Danger(
    "heartbeats-unsigned",
    "Any host can send heartbeats",
    "The method crc has no key: a stranger can pose as a node, and move or stop the services",
    "Remove crc from authkeys, and use a method with a key (heartbeat_key_method)",
    "authkeys(5)",
)
DANGERS = (UNSIGNED,)


def list_exposures(settings: Settings, keyring: KeyRing) -> list[Exposure]:
    """Return the exposures of one node."""
    if all(key.method is not Method.CRC for key in keyring.keys):
        return []
    ports = sorted({medium.port for medium in settings.media})
    return [exposure for port in ports for exposure in UNSIGNED.expose(f"udp/{port}", ["*"])]
