# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""docs/examples/lvs.md on an emulated node, whose kernel has ip_vs. The real servers are namespaces of the client."""

from __future__ import annotations

import re
from collections.abc import Iterator

import pytest
import yaml
from steadfast_examples import ROOT
from steadfast_guest import VIP, Guest, open_guest

pytestmark = pytest.mark.logged
VARIABLES = yaml.safe_load(re.findall(r"(?s)```yaml\n(.*?)```", (ROOT / "docs/examples/lvs.md").read_text())[0])
GROUPS = {"keepalived": ["guest"]}
REAL_SERVERS = f"""set -e
apt-get install --yes --quiet --no-install-recommends curl
ip link add br0 type bridge
ip link set br0 address "$(cat /sys/class/net/tap0/address)" up
ip address flush dev tap0
ip link set tap0 master br0
ip address add 192.0.2.1/24 dev br0
add_server() {{
    mkdir "/srv/$1"
    echo "$1" >"/srv/$1/index.html"
    systemd-run --unit="$1" --service-type=exec --property=PrivateNetwork=yes python3 -m http.server -d "/srv/$1" 80
    pid=$(systemctl show -P MainPID "$1")
    ip link add "$1" type veth peer name eth0 netns "$pid"
    ip link set "$1" master br0 up
    nsenter --net --target="$pid" sh -ec "ip address add $2/24 dev eth0; ip link set eth0 up; $3"
}}
hide="echo 1 >/proc/sys/net/ipv4/conf/all/arp_ignore; echo 2 >/proc/sys/net/ipv4/conf/all/arp_announce"
for number in 1 2; do
    add_server direct$number 192.0.2.2$number "$hide; ip address add {VIP}/32 dev lo"
    add_server nat$number 198.51.100.2$number "ip route add 192.0.2.0/24 via 198.51.100.1"
done"""


@pytest.fixture(scope="module")
def guest(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Guest]:
    with open_guest("lvs", tmp_path_factory.mktemp("lvs")) as machine:
        machine.run_on_client(REAL_SERVERS)
        machine.run("ip address add 198.51.100.2/24 dev eth0")
        machine.provision("keepalived", GROUPS, **VARIABLES)
        yield machine


def ask(guest: Guest, port: int) -> list[str]:
    return sorted(guest.run_on_client(f"curl --silent --max-time 5 'http://{VIP}:{port}/?[1-6]' || true").split())


@pytest.mark.parametrize(("port", "name"), [(80, "direct"), (8080, "nat")])
def test_both_real_servers_answer_in_turn(guest: Guest, port: int, name: str) -> None:
    assert ask(guest, port) == [f"{name}1"] * 3 + [f"{name}2"] * 3


def test_a_run_fails_if_its_new_checks_take_all_real_servers_out(guest: Guest) -> None:
    direct, nat = VARIABLES["keepalived_virtual_servers"]
    # The last try comes long after the run would have ended.
    options = {"connect_port": 81, "retry": 10, "delay_before_retry": 9, "connect_timeout": 1}
    checks = [{"type": "TCP_CHECK", "options": options}]
    wrong = {**direct, "real_servers": [{**real, "checks": checks} for real in direct["real_servers"]]}
    variables = {**VARIABLES, "keepalived_virtual_servers": [wrong, nat]}
    assert f"TCP {VIP}:80 has no real server" in guest.provision("keepalived", GROUPS, fails=True, **variables)
    guest.provision("keepalived", GROUPS, **VARIABLES)
    guest.wait_for("test $(grep -c Route /proc/net/ip_vs) = 2")


def test_verify_warns_of_one_real_server_that_is_down(guest: Guest) -> None:
    guest.run_on_client("systemctl stop direct1")
    guest.wait_for("test $(grep -c Route /proc/net/ip_vs) = 1")
    assert ask(guest, 80) == ["direct2"] * 6
    assert "is not served by 192.0.2.21:80" in guest.provision("keepalived_verify", GROUPS, **VARIABLES)


def test_verify_fails_for_a_real_server_whose_answers_do_not_arrive(guest: Guest) -> None:
    inside = "nsenter --net --target=$(systemctl show -P MainPID nat1)"
    guest.run_on_client(f"{inside} ip route replace 192.0.2.0/24 via 198.51.100.254")
    assert set(ask(guest, 8080)) == {"nat2"}
    errors = guest.provision("keepalived_verify", GROUPS, fails=True, **VARIABLES).partition("is not healthy")[2]
    assert set(re.findall(r"([\d.]+) gets clients of", errors)) == {"198.51.100.21"}


def test_verify_fails_without_a_real_server_and_without_forwarding(guest: Guest) -> None:
    guest.run_on_client("systemctl stop 'direct*'")
    guest.run("echo 0 >/proc/sys/net/ipv4/ip_forward")
    guest.wait_for("! grep Route /proc/net/ip_vs")
    assert ask(guest, 80) == ask(guest, 8080) == []
    errors = guest.provision("keepalived_verify", GROUPS, fails=True, **VARIABLES).partition("is not healthy")[2]
    assert f"TCP {VIP}:80 has no real server" in errors
    assert f"TCP {VIP}:8080 uses NAT, and net.ipv4.ip_forward is 0" in errors
