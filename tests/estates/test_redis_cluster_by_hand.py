# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Redis Cluster of the tutorial: no unit, no password, one machine and one directory. The tests run in order."""

from __future__ import annotations

import re
from collections.abc import Iterator

import pytest
from steadfast_estates import SECRET_MARK, Estate, run_checkup
from steadfast_verbs import has_changed, open_example, run_verb

#: The cluster listens on loopback, so its client runs on the node. It notes each write that was confirmed.
WRITER = """n=0; while sleep 0.1; do n=$((n + 1)); for port in 7000 7001; do
[ "$(redis-cli -c -p $port set order:$n paid)" = OK ] && echo "order:$n $EPOCHREALTIME" && break; done; done"""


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
    data = b"".join(path.read_bytes() for path in (estate.directory / "backup").glob("*.rdb"))
    assert len(set(re.findall(rb"cart:\d+", data))) == 200


def test_a_drill_starts_the_process_again(estate: Estate) -> None:
    drill = ("steadfast.ha.drill", "-e", "ha_system=redis_cluster target=db1 drill_confirm=yes")
    assert "share their data files" in estate.run_playbook(*drill)[1]
    assert "PASS" in estate.check_playbook(*drill, "-e", "drill_allow_data_loss=yes")


def test_it_is_adopted(estate: Estate) -> None:
    target = estate.adopt()
    assert SECRET_MARK not in run_verb(estate, "", "--check", "--diff", target=target)
    shell(estate, f"echo '{WRITER}' >/root/writer; systemd-run -u writer sh -c 'bash /root/writer >/root/orders'")
    try:
        run_verb(estate, "", target=target)
    finally:
        shell(estate, "systemctl stop writer")
    times = [float(word) for word in shell(estate, "cat /root/orders").split()[1::2]]
    assert max(later - earlier for earlier, later in zip(times, times[1:])) < 2.5
    assert not has_changed(run_verb(estate, "", target=target))
    assert "locked out" in run_verb(estate, "", fails=True, target=target, redis_cluster_password_enabled=True)


def test_it_is_given_back_with_all_keys(estate: Estate) -> None:
    estate.forget_adoption()
    run_verb(estate, "uninstall", target="db1", ha_confirm=True, ha_delete_data="redis_cluster")
    run_verb(estate, "verify", target="db1")
    assert shell(estate, "seq -f 'get cart:%g' 200 | redis-cli -c -p 7000 | grep -c item-") == "200"
    paid = shell(estate, "sed 's/ .*//; s/^/get /' /root/orders | redis-cli -c -p 7000 | grep -c paid")
    assert paid == shell(estate, "wc -l </root/orders")
