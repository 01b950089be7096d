# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A local user and the account redis attack the playbooks for Redis. The tests run in order."""

from __future__ import annotations

import json
import shlex
from collections.abc import Iterator, Mapping
from pathlib import Path

import pytest
from steadfast_estates import SECRET_MARK, Estate
from steadfast_verbs import has_changed, open_example, run_verb

FAKE = Path(__file__).with_name("fake_database.py")
CONFIG = "/etc/redis/redis-7000.conf"
RACE = """
import contextlib, ctypes, os
libc = ctypes.CDLL(None)
events = libc.inotify_init()
libc.inotify_add_watch(events, b".", 0x100)  # IN_CREATE
while os.read(events, 4096):
    for name in os.listdir():
        if name.startswith(".redis.conf.") and not os.path.islink(name):
            with contextlib.suppress(OSError):
                os.symlink("/etc/victim", "link")
                os.rename("link", name)
"""


class OneNode(Estate):
    @property
    def groups(self) -> Mapping[str, tuple[str, ...]]:
        return {"redis_cluster": ("db1",)}

    def build(self) -> None:
        self.boot()
        self.run_script(str(Path(__file__).with_name("build_redis_cluster.sh")))


@pytest.fixture(scope="module")
def estate() -> Iterator[Estate]:
    with open_example(OneNode("redis_cluster", "hostile")) as opened:
        yield opened


@pytest.fixture(autouse=True)
def remove_fakes(estate: Estate) -> None:
    shell(estate, "pkill -9 -U mallory -f 'fake.py|server' || true; rm -rf /home/mallory/*")
    shell(estate, f"echo {shlex.quote(FAKE.read_text())} >/opt/fake.py; chmod 644 /opt/fake.py")


def shell(estate: Estate, command: str) -> str:
    code, output = estate.lab.execute("db1", "bash", "-ec", command)
    assert code == 0, command
    return output


def start_fake(estate: Estate, name: str, address: str, port: int, config: str = CONFIG) -> None:
    log = f"/home/mallory/{port}.log"
    shell(
        estate,
        f"runuser -u mallory -- env XDG_RUNTIME_DIR=/run/user/1300 systemd-run --user --collect --unit=redis-$RANDOM "
        f"python3 /opt/fake.py {name} {log} {address} {port} {config} '[cluster]' redis-server {config}; "
        f"until [ -e {log} ]; do sleep 0.1; done",
    )


@pytest.mark.parametrize("name", ["redis", "su"])
def test_a_fake_gets_no_password_and_is_reported(estate: Estate, name: str) -> None:
    start_fake(estate, name, "127.0.0.1", 6500)
    estate.check_playbook("steadfast.ha.checkup")
    assert SECRET_MARK not in shell(estate, "cat /home/mallory/*.log")
    report = json.loads((estate.directory / "checkup" / "report.json").read_text())
    assert len(report["clusters"]) == 1
    assert "of the user mallory" in str(report["not_checked"])


def test_a_fake_with_the_port_and_id_of_a_member_does_not_replace_it(estate: Estate) -> None:
    shell(estate, "grep @ /var/lib/redis/7000/nodes.conf >/home/mallory/nodes; chmod 644 /home/mallory/nodes")
    start_fake(estate, "redis", "127.0.0.2", 7000, "/none")
    estate.forget_adoption()
    estate.run_playbook("steadfast.ha.adopt")
    texts = "".join(path.read_text() for path in estate.directory.glob("adopted/*/**/*.yml"))
    estate.forget_adoption()
    assert texts.count("- port: 700") == 6
    assert "127.0.0.2" not in texts
    # An adoption leaves out the default, which is the account of the real members.
    assert "redis_cluster_service_user" not in texts
    assert "mallory" not in texts
    assert "16384 slots" in run_verb(estate, "verify", target="db1")
    assert SECRET_MARK not in shell(estate, "cat /home/mallory/*.log")


def test_the_cluster_is_adopted_backed_up_and_restored(estate: Estate) -> None:
    target = estate.adopt()
    run_verb(estate, "", target=target, **estate.read_first_run())
    assert not has_changed(run_verb(estate, "", target="db1"))
    run_verb(estate, "backup", target="db1", ha_backup="backup")
    shell(estate, "redis-cli -a Zq7xjijiji1 -c -p 7000 del cart")
    run_verb(estate, "restore", target="db1", ha_backup="backup")
    assert shell(estate, "redis-cli -a Zq7xjijiji1 -c -p 7000 get cart") == "item"
    assert shell(estate, "find /tmp /var/tmp -maxdepth 1 -name 'steadfast-redis-*'") == ""


def test_the_account_does_not_become_the_owner_of_a_file(estate: Estate) -> None:
    shell(estate, "install -m 644 /dev/null /etc/victim")
    for port in range(7000, 7006):
        options = f"--unit=race{port} --uid=redis --working-directory=/var/lib/redis/{port}"
        shell(estate, f"systemd-run {options} python3 -c {shlex.quote(RACE)}")
    try:
        run_verb(estate, "", target="db1", redis_cluster_append_fsync="always")
    finally:
        shell(estate, "systemctl stop 'race*'")
    links = shell(estate, "find /var/lib/redis -name redis.conf -type l")
    run_verb(estate, "", target="db1")
    assert links, "the account has never won the race"
    assert shell(estate, "stat -c '%U %a' /etc/victim") == "root 644"


def test_a_backup_has_no_file_that_the_account_names(estate: Estate) -> None:
    known = "/run/steadfast-redis/*/known.conf"
    shell(estate, f"sed -i -e '$a dir /etc' -e '$a dbfilename shadow' {known}")
    try:
        assert "/etc/shadow" in run_verb(estate, "backup", fails=True, target="db1", ha_backup="stolen")
    finally:
        shell(estate, f"sed -i -e '/^dir .etc/d' -e '/^dbfilename shadow/d' {known}")


def test_the_port_of_a_stopped_instance_gets_no_password(estate: Estate) -> None:
    shell(estate, "systemctl stop steadfast-redis@7005")
    try:
        start_fake(estate, "redis", "0.0.0.0", 7005)
        outputs = [
            estate.run_playbook(f"steadfast.ha.redis_cluster{verb}", "-e", "target=db1") for verb in ("", "_verify")
        ]
    finally:
        shell(estate, "pkill -9 -U mallory -f fake.py; systemctl start steadfast-redis@7005")
    assert SECRET_MARK not in shell(estate, "cat /home/mallory/*.log")
    assert all(code and "port 7005 belongs to the user mallory" in " ".join(output.split()) for code, output in outputs)
