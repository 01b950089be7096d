# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A user without rights starts processes that look like servers, beside a real cluster. Then root runs a check-up."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from typing import Any

import pytest
from steadfast_estates import Estate
from steadfast_verbs import open_example

PREPARE = r"""
export DEBIAN_FRONTEND=noninteractive
apt-get install -qy --no-install-recommends pacemaker corosync keepalived >/dev/null
systemctl disable --now pacemaker corosync
sed -i 's/127.0.0.1/192.0.2.1/' /etc/corosync/corosync.conf
useradd -m mallory
"""
#: sudo has the real uid 0 for a moment, and its user can freeze it then. This setuid program stays so by itself.
SETUID = r"""
install -m 4755 "$(readlink -f /usr/bin/python3)" /usr/local/bin/like-sudo
echo 'import os, time; os.setresuid(0, 0, 0); time.sleep(900)' >/usr/local/bin/like-sudo.py
"""
FUNCTIONS = r"""
cd; mkdir -p work; cd work
start() { setsid "$@" </dev/null >/dev/null 2>&1 & until [ "$(cat /proc/$!/comm)" = "${1#./}" ]; do sleep 0.1; done; }
pose() { name=$1; shift; ln -sf /usr/bin/python3 $name; echo 'import time; time.sleep(900)' >p; start ./$name p "$@"; }
setuid=/usr/local/bin/like-sudo
pose_as_root() { name=$1; shift; ln -sf $setuid $name; start ./$name $setuid.py "$@"; }
"""
REAL_MEMBERS = ["mod_jk", "tomcat1", "tomcat2"]


class SharedMachine(Estate):
    @property
    def groups(self) -> Mapping[str, tuple[str, ...]]:
        return {"tomcat": ("app1",)}

    def build(self) -> None:
        self.boot()
        self.run_script("build_by_hand.sh")
        self.shell(PREPARE + SETUID)

    def shell(self, script: str, user: str = "root") -> str:
        code, output = self.lab.execute("app1", "runuser", "-u", user, "--", "sh", "-ec", script, timeout=600)[:2]
        assert code == 0, output
        return output

    def attack(self, script: str) -> None:
        self.shell(FUNCTIONS + script, "mallory")

    def read_report(self) -> Any:
        self.check_playbook("steadfast.ha.checkup")
        return json.loads((self.directory / "checkup" / "report.json").read_text(encoding="utf-8"))


@pytest.fixture(scope="module")
def built() -> Iterator[SharedMachine]:
    with open_example(SharedMachine("tomcat", "local-user")) as opened:
        yield opened


@pytest.fixture
def machine(built: SharedMachine) -> Iterator[SharedMachine]:
    yield built
    built.shell("pkill -u mallory || true; pkill -f 'like-sud[o]' || true; rm -rf /home/mallory/work /root/MARK")
    built.shell("chown root /etc/apache2/envvars; systemctl start apache2")


def list_members(report: Any) -> list[str]:
    """Return the members of the cluster that has the real Tomcats."""
    names = [[member["name"] for member in cluster["members"]] for cluster in report["clusters"]]
    (real,) = [members for members in names if any(name.endswith("tomcat1") for name in members)]
    return sorted(name.replace("-", " ").split()[-1] for name in real)


def list_gaps(report: Any, word: str) -> list[str]:
    return [gap["reason"] for gap in report["not_checked"] if word in gap["reason"]]


def test_a_setuid_program_under_the_name_of_a_server_runs_nothing(machine: SharedMachine) -> None:
    machine.shell("systemctl stop apache2")
    machine.attack(r"""
        printf 'LoadModule jk_module x\nListen 81\nJkWorkersFile %s/w\nJkMount /* a\n' "$PWD" >h.conf
        echo worker.list=a >w
        echo 'id >/root/MARK' >envvars
        pose_as_root apache2 -f "$PWD/h.conf"
        pose_as_root keepalived -f "$PWD/h.conf"
    """)
    report = machine.read_report()
    assert "MARK" not in machine.shell("ls /root")
    assert len(list_gaps(report, "mallory: it is a setuid program")) == 2
    assert list_members(report) == REAL_MEMBERS


def test_a_file_of_the_real_apache_that_a_user_can_change_is_not_sourced(machine: SharedMachine) -> None:
    machine.shell("cp /etc/apache2/envvars /root/envvars; chown mallory /etc/apache2/envvars")
    machine.attack("echo 'id >/root/MARK' >>/etc/apache2/envvars")
    report = machine.read_report()
    assert "MARK" not in machine.shell("mv /root/envvars /etc/apache2/envvars; ls /root")
    assert list_gaps(report, "can change /etc/apache2/envvars")


def test_corosync_gets_no_file_of_a_user(machine: SharedMachine) -> None:
    machine.attack(r"""
        sed 's|logfile: /.*|logfile: /root/MARK|; s/192.0.2.1/;TEXT;/' /etc/corosync/corosync.conf >corosync.conf
        pose corosync -c "$PWD/corosync.conf"
    """)
    report = machine.read_report()
    assert "MARK" not in machine.shell("ls /root")
    assert list_gaps(report, "the real corosync runs as root")
    assert "pacemaker" in [cluster["system"] for cluster in report["clusters"]]


def test_files_without_an_end_and_files_of_root_are_not_read(machine: SharedMachine) -> None:
    machine.attack(r"""
        mkdir -p pipe/conf zero/conf large/conf secret/conf
        mkfifo pipe/conf/server.xml
        ln -s /dev/zero zero/conf/server.xml
        truncate -s 100G large/conf/server.xml
        ln -s /etc/shadow secret/conf/server.xml
        for base in pipe zero large secret; do pose java "-Dcatalina.base=$PWD/$base"; done
    """)
    report = machine.read_report()
    assert len(list_gaps(report, "mallory")) == 4
    assert list_members(report) == REAL_MEMBERS


def test_a_cluster_of_a_user_shows_its_account_and_fails_no_run(machine: SharedMachine) -> None:
    accepted = sorted({entry["rule"] for entry in machine.read_report()["findings"]})
    gate = ("steadfast.ha.checkup", "-e", json.dumps({"checkup_fail_on": "medium", "ha_accept": accepted}))
    machine.shell("install -m 644 /opt/tomcat1/conf/server.xml /tmp/server.xml")
    machine.attack('mkdir -p own/conf; cp /tmp/server.xml own/conf; pose java "-Dcatalina.base=$PWD/own"')
    assert "(started by the user mallory)" in " ".join(machine.check_playbook(*gate).split())
    code, output = machine.run_playbook(*gate, "-e", "tomcat_user=mallory")
    assert code != 0
    assert "checkup_fail_on is medium" in " ".join(output.split())


def test_a_process_of_a_user_neither_replaces_a_member_nor_joins(machine: SharedMachine) -> None:
    machine.shell("install -m 644 /opt/tomcat1/conf/server.xml /tmp/server.xml")
    machine.attack(r"""
        mkdir -p twin/conf "twin/webapps/$(printf 'a\377')/WEB-INF"
        cp /tmp/server.xml twin/conf
        pose java "-Dcatalina.base=$PWD/twin"
        pose java -Dcatalina.base=/opt/tomcat1
    """)
    report = machine.read_report()
    assert list_members(report) == REAL_MEMBERS
    assert list_gaps(report, "cannot write there")
