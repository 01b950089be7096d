# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The failover software that a check-up names, and cannot judge."""

from __future__ import annotations

from pathlib import Path

import pytest
from module_utils.checkup.unsupported import list_unsupported
from module_utils.host.accounts import ROOT
from module_utils.host.process_table import Process


def build_process(command: str) -> Process:
    name, *arguments = command.split()
    return Process(7, 1, name, arguments, "", False, ROOT)


@pytest.mark.parametrize(
    ("command", "path", "line", "expected"),
    [
        ("redis-sentinel /usr/bin/redis-sentinel *:26379 [sentinel]", "", "", "Redis Sentinel"),
        ("valkey-server valkey-server *:26379 [sentinel]", "", "", "Valkey Sentinel"),
        ("redis-server /usr/bin/redis-server 127.0.0.1:6379", "", "", "Redis or Valkey without"),
        ("redis-server /usr/bin/redis-server *:7000 [cluster]", "", "", ""),
        ("python3 /usr/bin/python3 /usr/bin/patroni /etc/patroni.yml", "", "", "Patroni"),
        ("vim vim ucarp patroni redis-sentinel", "", "", ""),
        ("mariadbd mariadbd", "etc/mysql/conf.d/g.cnf", 'wsrep_cluster_address = "gcomm://a,b"', "Galera"),
        ("mariadbd mariadbd", "etc/mysql/conf.d/g.cnf", "#wsrep_cluster_address = gcomm://", ""),
        ("httpd httpd", "etc/httpd/conf.d/a.conf", "  BalancerMember ajp://app1:8009", "Apache's mod_proxy"),
        ("sshd sshd", "sys/block/drbd0", "", "DRBD"),
        ("pacemakerd pacemakerd", "sys/block/drbd0", "", ""),
    ],
)
def test_what_runs_is_named(command: str, path: str, line: str, expected: str, tmp_path: Path) -> None:
    if path:
        (tmp_path / path).parent.mkdir(parents=True)
        (tmp_path / path).write_text(f"# a comment\n{line}\n")
    names = list_unsupported([build_process(command)], (), str(tmp_path))
    assert [name[: len(expected)] for name in names] == ([expected] if expected else [])


def test_a_member_is_not_named() -> None:
    assert list_unsupported([build_process("redis-server redis-server /etc/7000.conf")], {7}, "/nonexistent") == []
