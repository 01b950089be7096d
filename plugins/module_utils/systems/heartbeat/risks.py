# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What is allowed in heartbeat's files, and still hurts when something fails. Source: the Linux-HA FAQ."""

from __future__ import annotations

from ...daemon.config.model import Configuration


def list_risks(configuration: Configuration) -> list[str]:
    """Return one warning for each risk of a node's files."""
    settings = configuration.settings
    if len(settings.nodes) < 2:
        return []
    risks = []
    has_services = any(group.services() for group in configuration.groups)
    devices = {medium.device for medium in settings.media}
    if has_services and len(devices) + len(settings.serials) < 2 and not settings.fences:
        risks.append(
            "there is one link and no fence device, so one broken cable can make a service run on two nodes. "
            "Add a second entry to heartbeat_links, or set up fencing"
        )
    if has_services and settings.service_restarts is None:
        risks.append(
            "a service that dies is not restarted, and its group does not move. Add service_restarts, or set "
            "heartbeat_service_recovery_enabled to true"
        )
    unwatched = {address.device for group in configuration.groups for address in group.addresses()} - {None, *devices}
    if unwatched and not settings.pings:
        risks.append(
            f"no link and no ping node is on {', '.join(sorted(map(str, unwatched)))}, so a VIP stays on a node whose "
            "switch port there forwards nothing. Add a link on that interface, and a ping node"
        )
    return risks
