# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The first example of docs/systems/tomcat.md, with Tomcats that are cut off while users write."""

from __future__ import annotations

import json
import re
import time
from collections.abc import Iterator

import pytest
from module_utils.host.process import poll
from steadfast_examples import Example
from steadfast_matrix.load import choose_client, run_client
from steadfast_verbs import has_changed, open_example, run_verb

pytestmark = pytest.mark.logged
EXAMPLE = Example("tomcat", "workload-cut")
TOMCATS = EXAMPLE.groups["tomcat"]
UNIT = "steadfast-tomcat@main"
BASE = "/var/lib/steadfast-tomcat/instances/main"
KEY_FILE = "/etc/steadfast-tomcat/replication-key.json"
TMPFILES_FILE = "/etc/tmpfiles.d/steadfast-apache2.conf"
BROWSER = """
import http.client, sys
connection = http.client.HTTPConnection("127.0.0.1", 8080)
connection.request("GET", f"/shop/{sys.argv[1]}", headers={"Cookie": f"JSESSIONID={sys.argv[2]}"})
print(connection.getresponse().read().decode())
"""
#: Prints what it hears on all interfaces while a user writes: the number of bytes, and whether they name the attribute.
LISTENER = """
import socket, urllib.request
tap = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(3))
urllib.request.build_opener(urllib.request.ProxyHandler({})).open("http://127.0.0.1:8080/shop/count?n=1").read()
frames = [tap.recv(65536) for _number in range(60)]
sent = b"".join(frame for frame in frames if frame[36:38] == (4000).to_bytes(2, "big"))
print(len(sent), b"numbers" in sent or b"SessionMessage" in sent)
"""


def shell(node: str, script: str, *arguments: str) -> str:
    code, output = EXAMPLE.lab.execute(node, "sh", "-ec", f"exec 2>&1\n{script}", "sh", *arguments, timeout=120)
    assert code == 0, output
    return output.strip()


def write(node: str, number: int, session_id: str = "") -> str:
    """Write a number into a session at one Tomcat, and return the id of that session."""
    page = shell(node, 'python3 -c "$@"', BROWSER, f"count?n={number}", session_id)
    return str(re.findall(r"session (\S+)", page)[0])


def read(node: str, session_id: str) -> list[str]:
    return shell(node, 'python3 -c "$@"', BROWSER, "numbers", session_id).split()


def list_processes() -> dict[str, str]:
    return {node: shell(node, f"systemctl show --property=InvocationID {UNIT}") for node in TOMCATS}


def list_restarted(before: dict[str, str]) -> list[str]:
    return [node for node, process in list_processes().items() if process != before[node]]


def wait_for_members(**counts: int) -> None:
    def count_members() -> dict[str, int]:
        return {node: shell(node, f"cd {BASE}; cat work/members").count("\nmember ") for node in counts}

    assert poll(count_members, lambda present: present == counts, 90, 0.5) == counts


def wait_for_log(node: str, text: str) -> None:
    command = f"journalctl -o cat _SYSTEMD_INVOCATION_ID=$(systemctl show --value --property=InvocationID {UNIT})"
    log = poll(lambda: shell(node, command), lambda log: text in log, 90, 1)
    assert text in log


def read_journals() -> str:
    command = f"journalctl --since=-4min --output=short-precise --unit={UNIT} | grep -v -e '  at ' | cut -c8-260"
    return "\n".join(shell(node, command) for node in TOMCATS)


def expect_restart(node: str, before: dict[str, str]) -> None:
    assert poll(lambda: list_restarted(before), bool, 90, 1) == [node]
    wait_for_log(node, "Server startup in")
    wait_for_members(**dict.fromkeys(TOMCATS, 2))


@pytest.fixture(scope="module", autouse=True)
def machines() -> Iterator[None]:
    with open_example(EXAMPLE):
        yield


@pytest.fixture(autouse=True)
def heal() -> Iterator[None]:
    yield
    EXAMPLE.lab.heal()


def test_sessions_are_encrypted_with_a_key_that_only_the_tomcats_have() -> None:
    size, is_clear = shell("app1", 'python3 -c "$1"', LISTENER).split()
    assert (int(size) > 1000, is_clear) == (True, "False")
    [stored] = {shell(node, f"stat -c '%a %U' {KEY_FILE}; cat {KEY_FILE}") for node in TOMCATS}
    assert stored.startswith("600 root\n")
    output = run_verb(EXAMPLE, "", "--diff")
    assert not has_changed(output)
    assert json.loads(stored.partition("\n")[2])["key"] not in output


def test_systemd_creates_the_lock_directory_of_apache() -> None:
    script = f"rm -r /run/lock/apache2; systemd-tmpfiles --create {TMPFILES_FILE}; stat -c '%a %U' /run/lock/apache2"
    assert shell("lb2", script) == "755 www-data"


@pytest.mark.parametrize("fault", ["cable", "one way", "pause"])
def test_a_tomcat_that_has_missed_a_write_restarts_itself(fault: str) -> None:
    before = list_processes()
    session_id = write("app1", 1)
    if fault == "cable":
        EXAMPLE.lab.unplug("app3", "service")
    elif fault == "one way":
        EXAMPLE.lab.partition(["app1", "app2"], ["app3"], one_way=True)
    else:
        EXAMPLE.lab.pause("app3")
    try:
        # The first write is sent before the fault is noticed.
        write("app1", 2, session_id)
        wait_for_members(app1=1, app2=1)
        write("app1", 3, session_id)
    finally:
        EXAMPLE.lab.heal()
        if fault == "pause":
            EXAMPLE.lab.resume("app3")
    expect_restart("app3", before)
    assert read("app3", session_id) == ["1", "2", "3"]


def test_it_waits_for_the_end_of_a_cut_that_heals_in_parts() -> None:
    before = list_processes()
    EXAMPLE.lab.partition(["app2"], ["app1", "app3"])
    wait_for_members(app1=1, app2=0, app3=1)
    session_id = write("app1", 1)
    EXAMPLE.lab.heal()
    EXAMPLE.lab.partition(["app2"], ["app1"])
    wait_for_log("app2", "not all Tomcats have the same members")
    time.sleep(8)
    assert list_restarted(before) == []
    EXAMPLE.lab.heal()
    expect_restart("app2", before)
    assert read("app2", session_id) == ["1"]


def test_a_tomcat_that_has_started_during_a_cut_restarts_itself() -> None:
    session_id = write("app1", 1)
    EXAMPLE.lab.partition(["app2"], ["app1", "app3"])
    shell("app2", f"systemctl restart {UNIT}")
    wait_for_log("app2", "Server startup in")
    before = list_processes()
    EXAMPLE.lab.heal()
    expect_restart("app2", before)
    assert read("app2", session_id) == ["1"]


def test_verify_passes_under_load_and_no_tomcat_restarts() -> None:
    before = list_processes()
    with run_client(EXAMPLE, *choose_client(EXAMPLE)) as load:
        run_verb(EXAMPLE, "verify")
    assert (load["lost"], list_restarted(before)) == (0, []), read_journals()


def test_after_writes_on_both_sides_none_restarts_and_verify_fails() -> None:
    before = list_processes()
    EXAMPLE.lab.partition(["app3"], ["app1", "app2"])
    wait_for_members(app1=1, app2=1, app3=0)
    majority_id = write("app1", 1)
    minority_id = write("app3", 2)
    EXAMPLE.lab.heal()
    for node in TOMCATS:
        wait_for_log(node, "it has session writes that a peer lacks")
    assert "sessions-out-of-date" in run_verb(EXAMPLE, "verify", fails=True)
    assert (list_restarted(before), read("app3", minority_id)) == ([], ["2"])
    run_verb(EXAMPLE, "restart", ha_node="app3", ha_confirm="yes", ha_accept="session-writes-lost:app3/main")
    run_verb(EXAMPLE, "verify")
    assert (list_restarted(before), read("app3", majority_id)) == (["app3"], ["1"])


def test_the_uninstall_removes_the_key_and_the_file_for_systemd() -> None:
    run_verb(EXAMPLE, "uninstall", ha_confirm="yes")
    for node in EXAMPLE.nodes:
        shell(node, f"test ! -e {KEY_FILE}; test ! -e {TMPFILES_FILE}")
