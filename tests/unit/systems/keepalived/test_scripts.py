# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role's scripts as keepalived runs them, in a network namespace with one peer."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest
from module_utils.systems.keepalived.programs.records import RESULTS_DIR
from node_programs import install_keepalived_programs
from pipeline_run import ROOT

pytestmark = pytest.mark.needs_root

PRELUDE = """
mount -t tmpfs -o mode=755 none /run
ip netns add peer
peer() { ip netns exec peer "$@"; }
ip link add eth0 up type veth peer eth0 netns peer
ip address add 192.0.2.11/24 dev eth0
peer ip address add 192.0.2.12/24 dev eth0
peer ip link set eth0 up
COMMON="user=nobody timeout=20 period=20 router_id=51 listen=1 start_period=0 primary_only=false"
check() { ./steadfast-run health id=a $COMMON source=192.0.2.11 peers=192.0.2.12 "$@"; echo $?; }
fail_peer() { peer ./steadfast-run health id=b $COMMON source=192.0.2.12 peers=192.0.2.11 -- /bin/false; }
pass_peer() { peer ./steadfast-run health id=b $COMMON source=192.0.2.12 peers=192.0.2.11 drain=drained -- /bin/true; }
"""
THIRD = "peer ip address add 192.0.2.13/24 dev eth0;"
DEAD = "peer ip address flush dev eth0;"
ADVERTS = """
peer "$PYTHON" -c 'import socket, time
while True:
    socket.socket(type=socket.SOCK_RAW, proto=112).sendto(bytes([33, 51, 100]), ("192.0.2.11", 0))
    open("sent", "w").close()
    time.sleep(0.05)' &
until [ -e sent ]; do sleep 0.1; done
"""


def play(directory: Path, script: str) -> str:
    """Return what a shell script prints. Its processes end with it."""
    install_keepalived_programs(directory)
    command = ["unshare", "--net", "--mount", "--pid", "--mount-proc", "--kill-child", "sh", "-c"]
    command.append(f"PYTHON={sys.executable} RESULTS={RESULTS_DIR}{PRELUDE}{script}")
    result = subprocess.run(command, cwd=directory, capture_output=True, text=True, timeout=120, check=False)
    assert not result.stderr
    return " ".join(result.stdout.split())


def test_a_check_has_no_privileges_and_is_ended_after_its_timeout(tmp_path: Path) -> None:
    assert play(tmp_path, "check -- /usr/bin/test %21 -w /run; check timeout=0.1 -- /bin/sleep 200") == "0 1"


def test_root_runs_no_notify_script_of_another_user(tmp_path: Path) -> None:
    notify = "./steadfast-run notify id=a user=root -- /run/mine; cat $RESULTS/a.json"
    output = play(tmp_path, f"echo 'exit 7' >/run/mine; chmod +x /run/mine; {notify}; chown nobody /run/mine; {notify}")
    assert output.count("exit code 7") == output.count("another user than root can change /run/mine") == 1


@pytest.mark.parametrize(
    ("protocol", "options", "code"),
    [
        (112, "peers=192.0.2.13", "0"),
        (112, "peers=192.0.2.13 senders=192.0.2.12", "1"),
        (51, "", "0"),
        (51, "ah=true", "1"),
        (51, "ah=true peers=192.0.2.13", "0"),
    ],
)
def test_only_the_advert_of_a_peer_shows_another_master(tmp_path: Path, protocol: int, options: str, code: str) -> None:
    adverts = ADVERTS.replace("112).sendto(", "51).sendto(bytes(24) + ") if protocol == 51 else ADVERTS
    assert play(tmp_path, f"{adverts} check start_period=99 listen=0 {options} -- /bin/false") == code


def test_the_advert_of_a_stranger_does_not_hide_a_second_master(tmp_path: Path) -> None:
    checks = "for n in 12 13; do ./steadfast-arp-check eth0 51 0.5 192.0.2.10 eth0 192.0.2.$n; echo $?; done"
    assert play(tmp_path, f"peer ip address add 192.0.2.10/24 dev eth0; {ADVERTS} {checks}") == "0 1"


def test_a_service_check_for_root_leaves_out_the_program_of_another_user(tmp_path: Path) -> None:
    script = """
    echo runtime_dir=/run >steadfast-check.conf; echo 'echo ran >>/run/log' >/run/mine
    ln -s /bin/true systemctl; ln -s /bin/true logger; PATH=$PWD:$PATH
    for owner in root nobody; do chown $owner /run/mine; ./steadfast-check app /bin/sh /run/mine; echo $?; done
    cat /run/log"""
    assert play(tmp_path, script) == "0 0 ran"


def test_the_route_of_a_crashed_master_does_not_count(tmp_path: Path) -> None:
    daemon = "sh -c './steadfast-run cloud id=a table=7 -- /bin/true +; true'"
    assert not play(tmp_path, f"{daemon}; ip route add blackhole 192.0.2.0/24 table 7; {daemon}; ip route show table 7")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("script", "codes"),
    [
        pytest.param("for p in false true false; do check start_period=99 -- /bin/$p; done", "0 0 1", id="start"),
        pytest.param(f"{ADVERTS} check start_period=99 -- /bin/false", "1", id="start_beside_a_master"),
        pytest.param("check -- /bin/false; fail_peer; check -- /bin/false", "1 0", id="all_fail_master"),
        pytest.param(f"{THIRD} fail_peer; check peers=192.0.2.13 -- /bin/false", "1", id="notice_of_a_stranger"),
        pytest.param(f"{DEAD} check -- /bin/false", "0", id="dead_peer"),
        pytest.param(
            f"check -- /bin/false; {DEAD} check -- /bin/false; sleep 4; check -- /bin/false", "1 1 0", id="peer_dies"
        ),
        pytest.param(
            f"check peers=192.0.2.13 -- /bin/false; {THIRD} sleep 2; check peers=192.0.2.13 -- /bin/false",
            "0 1",
            id="peer_returns",
        ),
        pytest.param("check peers=192.0.2.12,192.0.2.13 -- /bin/false", "1", id="one_of_two_is_dead"),
        pytest.param(
            f"{DEAD} for p in true false; do check primary_only=true -- /bin/$p; done", "0 1", id="former_primary_alone"
        ),
        pytest.param(
            "for p in touch rm; do $p drained; pass_peer; sleep 0.3; check -- /bin/false; done",
            "0 1",
            id="drained_peer",
        ),
        pytest.param(f"{ADVERTS} fail_peer; check -- /bin/false", "1", id="all_fail_backup"),
        pytest.param(
            "fail_peer; for p in false true false; do check primary_only=true -- /bin/$p; done", "1 0 0", id="primary"
        ),
    ],
)
def test_when_a_failure_counts(tmp_path: Path, script: str, codes: str) -> None:
    assert play(tmp_path, script) == codes


@pytest.mark.slow
@pytest.mark.parametrize(("node", "rule", "code"), [("", "", "1"), ("peer", "", "0"), ("", "ip protocol icmp", "0")])
def test_only_a_node_that_drops_its_input_fails(tmp_path: Path, node: str, rule: str, code: str) -> None:
    rules = f"add table t; add chain t c {{ type filter hook input priority 0; }}; add rule t c {rule} drop"
    check = "./steadfast-firewall-check 192.0.2.12; echo $?"
    assert play(tmp_path, f"{check}; {node} nft '{rules}'; {check}") == f"0 {code}"


ARP_CHECK = "./steadfast-arp-check eth0 51 0.5 192.0.2.10 eth0"
HOLD = "peer ip address add 192.0.2.10/24 dev eth0;"
DROP = "nft 'add table t; add chain t c { type filter hook input priority 0; policy drop; }';"
ANSWER = f"""
answer() {{ peer "$PYTHON" {ROOT}/molecule/keepalived/answer_arp.py 192.0.2.10 $1 >ready & }}
wait_until_ready() {{ until [ -s ready ]; do sleep 0.1; done; }}
"""


@pytest.mark.parametrize(
    ("script", "code"),
    [
        pytest.param("", "0", id="nobody_has_the_vip"),
        pytest.param(HOLD, "1", id="frozen_daemon"),
        pytest.param(f"{HOLD} (sleep 0.8; peer ip address del 192.0.2.10/24 dev eth0) &", "0", id="restarted_daemon"),
        pytest.param(f"{HOLD} {DROP}", "1", id="this_node_drops_its_input"),
        pytest.param(f"{HOLD} peer {DROP} while sleep 0.1; do peer {ARP_CHECK}; done &", "1", id="holder_drops_ours"),
        pytest.param(f"{ANSWER} answer $(peer cat /sys/class/net/eth0/address); wait_until_ready;", "0", id="proxy"),
        pytest.param(f"{ANSWER} answer 02:00:00:00:00:99; wait_until_ready;", "0", id="mac_of_a_dead_node"),
        pytest.param(
            f"{ANSWER} answer 02:00:00:00:00:99; wait_until_ready; while :; do peer {ARP_CHECK}; done &",
            "0",
            id="another_backup_asks_too",
        ),
        pytest.param(
            HOLD + ADVERTS.replace("112).sendto(", "51).sendto(bytes(24) + "), "0", id="adverts_with_a_header"
        ),
    ],
)
def test_only_a_living_holder_without_adverts_fails_the_arp_check(tmp_path: Path, script: str, code: str) -> None:
    assert play(tmp_path, f"{script} {ARP_CHECK} 192.0.2.12; echo $?") == code


@pytest.mark.slow
@pytest.mark.parametrize("status", ["", "/usr/bin/test -e /run/api/here"])
def test_the_master_repeats_a_failed_call_and_takes_the_address_back(tmp_path: Path, status: str) -> None:
    script = f"""
    printf '#!/bin/sh\\nshift 5; "$@" &' >systemd-run; chmod +x systemd-run; PATH=$PWD:$PATH
    wait_for() {{ until "$@"; do sleep 0.2; done; }}
    ip route add blackhole 192.0.2.0/24 table 7
    while sleep 0.5; do
        ./steadfast-run cloud id=a user=root timeout=9 repeat=1 table=7 -- /bin/touch /run/api/here + {status}
    done &
    wait_for grep -qs 'assign_command fails' $RESULTS/a.json
    mkdir /run/api
    wait_for test -e /run/api/here
    rm /run/api/here
    wait_for test -e /run/api/here
    ip route flush table 7
    flock $RESULTS/a.lock rm /run/api/here
    sleep 2; ls /run/api; echo end"""
    assert play(tmp_path, script) == "end"
