# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ports of Redis that ask for no login."""

from __future__ import annotations

from collections.abc import Sequence

from ....catalogue.exposure import CLOSE_PORT, Danger, Exposure
from ....catalogue.remedy import ValueAdvice
from ..config.acl import Acl, parse_acl
from ..config.parser import Config

_USE_PASSWORD = ValueAdvice(
    "The role does that with redis_cluster_password_enabled: true",
    "redis_cluster_password_enabled",
    value=True,
    instead="Run the role. If this stays, look for nopass in redis_cluster_users, or in your own template",
)
BUS = Danger(
    "bus-open",
    "Any host can reach the cluster bus",
    "The cluster bus has no login: a stranger can take all slots, and then gets the password",
    f"{CLOSE_PORT.text}. Clients then get in only from redis_cluster_client_sources. Or use TLS",
    "Redis cluster specification, The cluster bus",
)
NO_LOGIN = Danger(
    "no-login",
    "Any host can use Redis without a password",
    "A stranger needs no password to read and delete keys",
    f"Give each user a password. {_USE_PASSWORD.text}",
    "Redis security",
    [_USE_PASSWORD],
)
DANGERS = (BUS, NO_LOGIN)


def list_exposures(config: Config, acl: Acl) -> list[Exposure]:
    """Return the exposures of one instance."""
    plain_port = config.get("port", "6379")
    exposures = []
    # With TLS, the bus always asks for a certificate.
    if config.get("cluster-enabled") == "yes" and config.get("tls-cluster") != "yes":
        bus_port = int(config.get("cluster-port", "0")) or int(plain_port) + 10000
        exposures += BUS.expose(f"tcp/{bus_port}", config.bind_addresses)
    users = [user.name for user in acl.users if user.is_on and user.needs_no_password]
    is_protected = "default" in users and config.get("protected-mode", "yes") == "yes"
    if users and not is_protected:
        tls_port = config.get("tls-port", "0") if config.get("tls-auth-clients", "yes") != "yes" else "0"
        for port in sorted({plain_port, tls_port} - {"0"}):
            exposures += NO_LOGIN.expose(f"tcp/{port}", config.bind_addresses)
    return exposures


def list_running_exposures(config: Config, users: Sequence[str], version: str) -> list[Exposure]:
    """Return the exposures of an instance that was asked. ``users`` is its reply to ACL LIST, if it gave one."""
    if not config.get("bind"):
        config = config.extend({"bind": "* -::*"})
    elif int(version.partition(".")[0]) < 7:
        # There, any ``bind`` ends the protected mode.
        config = config.extend({"protected-mode": "no"})
    return list_exposures(config, parse_acl("\n".join(users)))
