# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Redis Cluster of the tutorial: no unit, no password, one machine and one directory. The tests run in order."""

from __future__ import annotations

import re
from collections.abc import Iterator

import pytest
from steadfast_estates import SECRET_MARK, Estate, run_checkup
from steadfast_verbs import has_changed, open_example, run_verb

#: A cluster may listen on loopback only, so the client runs on a node. It notes each write that was confirmed.
WRITER = """n=0; while sleep 0.2; do n=$((n + 1)); for port in $1 $(($1 + 1)); do
[ "$(redis-cli -c -p $port "${@:2}" set order:$n paid)" = OK ] && echo "order:$n $EPOCHREALTIME" && break; done; done"""
TLS = "7100 --tls --cert /etc/redis.pem --key /etc/redis.pem --cacert /etc/redis.pem"


class Tutorial(Estate):
    def build(self) -> None:
        self.boot()
        self.run_script("build_by_hand.sh")


@pytest.fixture(scope="module")
def estate() -> Iterator[Estate]:
    with open_example(Tutorial("redis_cluster", "by-hand")) as opened:
        yield opened


def shell(estate: Estate, command: str) -> str:
    return estate.lab.execute("db1", "bash", "-c", command)[1].strip()


def test_the_shared_files_are_found(estate: Estate) -> None:
    assert {"data-files-shared", "masters-on-one-machine"} <= set(run_checkup(estate))


def test_a_backup_has_the_keys_of_each_shard(estate: Estate) -> None:
    assert "16384 slots" in run_verb(estate, "verify", target="db1")
    run_verb(estate, "backup", target="db1", ha_backup="backup")
    data = b"".join(path.read_bytes() for path in (estate.directory / "backup").glob("*/*.rdb"))
    assert len(set(re.findall(rb"cart:\d+", data))) == 200


def test_a_drill_starts_the_process_again(estate: Estate) -> None:
    drill = ("steadfast.ha.drill", "-e", "ha_system=redis_cluster target=db1 drill_confirm=yes")
    assert "share their data files" in estate.run_playbook(*drill)[1]
    assert "PASS" in estate.check_playbook(*drill, "-e", "ha_accept=drill-destroys-data")


def adopt(estate: Estate, options: str) -> str:
    target = estate.adopt()
    first_run = estate.read_first_run()
    assert SECRET_MARK not in run_verb(estate, "", "--check", "--diff", target=target, **first_run)
    shell(estate, f"echo '{WRITER}' >/root/writer")
    shell(estate, f"systemd-run -u writer sh -c 'bash /root/writer {options} >/root/orders'")
    try:
        run_verb(estate, "", target=target, **first_run)
    finally:
        shell(estate, "systemctl stop writer")
    times = [float(word) for word in shell(estate, "cat /root/orders").split()[1::2]]
    assert max(later - earlier for earlier, later in zip(times, times[1:])) < 2.5
    assert not has_changed(run_verb(estate, "", target=target))
    return target


def give_back(estate: Estate, target: str, options: str) -> None:
    estate.forget_adoption()
    run_verb(
        estate,
        "uninstall",
        target=target,
        redis_cluster_members=target.split(","),
        ha_confirm=True,
        ha_delete_data="redis_cluster",
    )
    run_verb(estate, "verify", target=target)
    assert shell(estate, f"seq -f 'get cart:%g' 200 | redis-cli -c -p {options} | grep -c item-") == "200"
    paid = shell(estate, f"sed 's/ .*//; s/^/get /' /root/orders | redis-cli -c -p {options} | grep -c paid")
    assert paid == shell(estate, "wc -l </root/orders")


def test_it_is_adopted(estate: Estate) -> None:
    adopt(estate, "7000")


def test_it_is_given_back_with_all_keys(estate: Estate) -> None:
    give_back(estate, "db1", "7000")


def test_tls_is_checked_up(estate: Estate) -> None:
    estate.run_script("build_tls.sh")
    assert "data-files-shared" not in run_checkup(estate)


def test_tls_is_backed_up_and_drilled(estate: Estate) -> None:
    run_verb(estate, "backup", target="all", ha_backup="backup-tls")
    variables = "ha_system=redis_cluster target=all drill_confirm=yes drill_fault=process_kill"
    assert "PASS" in estate.check_playbook("steadfast.ha.drill", "-e", variables)
    assert shell(estate, "ps -o user= -C redis-server | sort -u") == "ann"


def test_tls_is_adopted_and_gets_no_password_by_accident(estate: Estate) -> None:
    target = adopt(estate, TLS)
    assert "locked out" in run_verb(estate, "", fails=True, target=target, redis_cluster_password_enabled=True)


def test_tls_is_given_back(estate: Estate) -> None:
    give_back(estate, "db1,db2,db3", TLS)
