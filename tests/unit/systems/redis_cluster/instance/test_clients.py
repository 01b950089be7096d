# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which changes shut connected clients out."""

from __future__ import annotations

import pytest
from module_utils.systems.redis_cluster.change.instance import clients
from module_utils.systems.redis_cluster.config.acl import parse_acl
from module_utils.systems.redis_cluster.config.instance import InstanceFiles, RunningInstance, ServerSettings
from module_utils.systems.redis_cluster.config.parser import parse_config

#: an application, this run, and the watcher
CLIENT_LIST = """\
id=5 addr=192.0.2.9:41000 laddr=192.0.2.1:7000 fd=9 name= age=3 idle=0 flags=N cmd=keys user=app redir=-1
id=6 addr=192.0.2.2:41000 laddr=192.0.2.1:7000 fd=10 name= age=0 idle=0 flags=N cmd=cluster|nodes user=default
id=7 addr=/run/socket:0 laddr=/run/socket:0 fd=11 name=a=b age=900 idle=0 flags=U cmd=info user=default
"""
CONNECTIONS = clients.parse_connections(CLIENT_LIST)
CONFIG = "bind 192.0.2.1 127.0.0.1\ntls-port 7000\ntls-auth-clients no\n"
USERS = "user app on #a #b ~app:* -@all +@read\nuser idle on #c ~* +@all"


def describe(config: str = CONFIG, users: str = USERS) -> tuple[InstanceFiles, ServerSettings]:
    return InstanceFiles(parse_config(config), config, users), ServerSettings({}, {}, users.splitlines())


RUNNING = RunningInstance(*reversed(describe()), (), False, False)


def test_only_the_connections_of_clients_count() -> None:
    assert [clients.Connection("192.0.2.9", "192.0.2.1", "7000", "app", "KEYS")] == CONNECTIONS


@pytest.mark.parametrize(
    ("line", "names"),
    [
        ("bind 192.0.2.2 127.0.0.1", ["bind"]),
        ("bind 192.0.2.1", []),
        ("bind *", []),
        ("tls-auth-clients yes", ["tls-auth-clients"]),
        ("tls-auth-clients optional", []),
        ('rename-command KEYS ""', ["rename-command"]),
        ('rename-command FLUSHALL ""', []),
    ],
)
def test_a_directive_that_takes_away_what_a_client_uses(line: str, names: list[str]) -> None:
    desired, _tested = describe(CONFIG + line)
    assert [name for name, _text in clients.find_shut_out(desired, RUNNING, CONNECTIONS)] == names


@pytest.mark.parametrize(
    ("old", "new", "is_locked_out", "revokes"),
    [
        ("user app", "user other", True, True),
        ("app on", "app off", True, True),
        ("#a #b", "#d", True, True),
        ("#a #b", "#b", False, True),
        ("#a #b", "#a #b #d", False, False),
        ("~app:*", "~shop:*", True, False),
        ("~app:*", "~*", False, False),
        ("+@read", "+@read -keys", True, False),
        ("-@all +@read", "+@all", False, False),
        ("idle on", "idle off", False, True),
    ],
)
def test_a_user_that_loses_something(old: str, new: str, is_locked_out: bool, revokes: bool) -> None:
    desired, tested = describe(users=USERS.replace(old, new))
    assert list(clients.list_locked_out_users(desired, tested, RUNNING, CONNECTIONS)) == ["app"] * is_locked_out
    assert clients.revokes_secret(parse_acl(USERS), parse_acl(desired.acl_text)) == revokes


def test_the_first_password_revokes_the_login_without_one() -> None:
    assert clients.revokes_secret(parse_acl("user default on nopass"), parse_acl("user default on #a"))
