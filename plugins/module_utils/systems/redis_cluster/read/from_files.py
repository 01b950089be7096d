# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Takes from the files what a server does not tell, because CONFIG or ACL is disabled. Pure."""

from __future__ import annotations

from dataclasses import replace

from ..config.acl import hash_password, index_users, parse_acl
from ..config.directives import SHARED_DEFAULTS, START_OPTIONS
from ..config.instance import ServerSettings
from ..config.parser import Config

_DEFAULTS = {
    **SHARED_DEFAULTS,
    **START_OPTIONS,
    **dict.fromkeys(("pidfile", "unixsocket", "masteruser"), ""),
    "appendfsync": "everysec",
    "maxclients": "10000",
    "tls-cluster": "no",
}
_LOGIN_RULES = ("on", "off", "nopass", "reset", "resetpass")


def complete_settings(settings: ServerSettings, config: Config, acl_text: str) -> ServerSettings:
    """Return the settings with values and users."""
    return replace(
        settings,
        values=settings.values or _list_values(settings, config),
        users=settings.users or _list_users(config, acl_text),
    )


def _list_values(settings: ServerSettings, config: Config) -> dict[str, str]:
    save = "" if config.find("save") else "3600 1 300 100 60 10000"
    for line in config.find_all("save"):
        save = line.value and f"{save} {line.value}".strip()
    return {
        **_DEFAULTS,
        **{name: config.get(name) for name in config.names},
        "save": save,
        "appendonly": "yes" if settings.info["aof_enabled"] == "1" else "no",
        "maxmemory": settings.info["maxmemory"],
        "maxmemory-policy": settings.info["maxmemory_policy"],
    }


def _list_users(config: Config, acl_text: str) -> list[str]:
    """Return lines as ACL LIST has them: with hashes in place of passwords."""
    password = config.get("requirepass")
    default = f"user default on {f'#{hash_password(password)}' if password else 'nopass'} ~* &* +@all"
    written = [default, *(f"user {line.value}" for line in config.find_all("user")), *acl_text.splitlines()]
    lines = []
    for name, rules in index_users(written).items():
        user = parse_acl(" ".join(["user", name, *rules])).users[0]
        login = ["nopass"] if user.needs_no_password else [f"#{value}" for value in sorted(user.password_hashes)]
        rights = [rule for rule in rules if rule.lower() not in _LOGIN_RULES and rule[0] not in "><#!"]
        lines.append(" ".join(["user", name, "on" if user.is_on else "off", *login, *rights]))
    return lines
