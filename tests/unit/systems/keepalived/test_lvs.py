# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Virtual servers are judged by the kernel's table, in each form in which they can be written."""

from __future__ import annotations

import json
import socket
import subprocess
import sys
from collections.abc import Sequence
from typing import Any

import pytest
from checkup_world import judge_states
from keepalived_group import VIP, WEB, Group, parse
from module_utils.systems.keepalived.config.virtual_servers import read_virtual_servers
from module_utils.systems.keepalived.read.lvs import describe_service, parse_table
from module_utils.systems.keepalived.system import KEEPALIVED
from pipeline_run import ROOT

TABLE = """IP Virtual Server version 1.2.1 (size=4096)
Prot LocalAddress:Port Scheduler Flags
  -> RemoteAddress:Port Forward Weight ActiveConn InActConn
TCP  C000020A:0050 rr
  -> C0000215:0050      Route   1      0          0
  -> C0000216:0050      Route   0      0          0
UDP  [2001:0db8:0000:0000:0000:0000:0000:0009]:0035 sh persistent 12500 00000080
  -> [2001:0db8:0000:0000:0000:0000:0000:0001]:0035      Masq    1      0          0
FWM  00000010 rr
  -> C0000215:0000      Tunnel  1      0          0
"""


def run(_command: Sequence[str]) -> tuple[int, str, str]:
    return 1, "", ""


@pytest.mark.parametrize(
    ("selector", "settings", "real", "serves"),
    [
        ("192.0.2.10 80", "lb_kind DR", "192.0.2.21 8080", True),
        ("192.0.2.10 80", "", "192.0.2.21 8080", False),
        ("192.0.2.10 80", "sorry_server 192.0.2.21 80", "192.0.2.22 80", False),
        ("192.0.2.10 80", "protocol UDP", "192.0.2.21 80", False),
        ("2001:DB8:0::9 53", "protocol UDP", "2001:db8::1 53", True),
        ("fwmark 16", "lvs_method TUN", "192.0.2.21", True),
        ("group web", "", "192.0.2.21 80", True),
    ],
)
def test_a_real_server_serves_if_the_kernel_gives_it_a_weight(
    selector: str, settings: str, real: str, serves: bool
) -> None:
    text = f"virtual_server {selector} {{\n{settings}\nreal_server {real} {{\nMISC_CHECK\n}}\n}}\n"
    (server,) = read_virtual_servers(parse(text + "virtual_server_group web {\n192.0.2.10-12 80\n}\n"))
    assert bool(describe_service(run, server, parse_table(TABLE))["serving"]) == serves


def test_a_real_server_without_a_check_is_asked() -> None:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        port = listener.getsockname()[1]
        (server,) = read_virtual_servers(parse(f"virtual_server {VIP} 80 {{\nreal_server 127.0.0.1 {port}\n}}\n"))
        table = {server["name"]: [("127.0.0.1", port)]}
        assert describe_service(run, server, table)["serving"]
    assert not describe_service(run, server, table)["serving"]


def test_nat_is_refused_until_the_variables_switch_forwarding_on() -> None:
    servers: Any = [{"ip": VIP, "port": 80, "method": "NAT", "real_servers": [{"ip": "198.51.100.21", "port": 80}]}]
    assert "net.ipv4.ip_forward: 1" in Group(2, instances=[WEB], virtual_servers=servers).get_error()
    assert Group(2, instances=[WEB], virtual_servers=servers, sysctl={"net.ipv4.ip_forward": 1}).plan().rows


def judge(service: Any) -> list[str]:
    """Return why verify fails."""
    states: Any = Group(2, instances=[WEB]).start().states
    states = {host: {**state, "parts": ["runtime", "slow"]} for host, state in states.items()}
    states["n1"]["virtual_services"] = [service]
    verdict = judge_states(KEEPALIVED, states)
    return [*(finding.rule for finding in verdict.errors), *("unknown" for _gap in verdict.unverified)]


@pytest.mark.parametrize(("selector", "real"), [("2001:db8::9 53", "2001:db8::1 53"), ("fwmark 16", "192.0.2.21")])
def test_a_real_server_that_has_no_check_and_cannot_be_asked_fails_verify(selector: str, real: str) -> None:
    (server,) = read_virtual_servers(parse(f"virtual_server {selector} {{\nprotocol UDP\nreal_server {real}\n}}\n"))
    assert judge(describe_service(run, server, parse_table(TABLE))) == ["unknown"]


#: The balancer has the VIP on "outer". The real server is on "inner", and has a second cable to "outer".
NETWORK = """
mount -t tmpfs none /run
ip netns add real
real() { ip netns exec real "$@"; }
for name in inner outer; do ip link add $name up type veth peer $name netns real; real ip link set $name up; done
ip link set lo up
real ip link set lo up
real sh -c 'echo 2 >/proc/sys/net/ipv4/conf/all/arp_announce; echo 2 >/proc/sys/net/ipv4/conf/all/rp_filter'
ip address add 192.0.2.10/24 dev outer
ip address add 198.51.100.1/24 dev inner
real ip address add 198.51.100.21/24 dev inner
listen() {
    real "$0" -Sc "import os, socket, time; s = socket.create_server(('$1', 80)); os.fork() or time.sleep(99)"
}
"""
READ = """
import json, subprocess, sys
from module_utils.systems.keepalived.read.lvs import add_paths, describe_service
def run(command):
    return 0, subprocess.run(command, capture_output=True, text=True, timeout=60).stdout, ""
server = json.load(sys.stdin)
service = describe_service(run, server, {server["name"]: [("198.51.100.21", 80)]})
vips = [server["address"]]
add_paths(run, {"virtual_services": [service], "held_here": ["a"], "instances": {"a": {"addresses": vips}}})
print(json.dumps(service))
"""
HAS_VIP = "real ip address add 192.0.2.10/32 dev lo"


@pytest.mark.slow
@pytest.mark.needs_root
@pytest.mark.parametrize(
    ("method", "script", "errors"),
    [
        ("NAT", "listen; real ip route add default via 198.51.100.1", []),
        ("NAT", "listen; real ip route add default via 198.51.100.254", ["real-server-misrouted"]),
        ("NAT", "listen; real ip address add 192.0.2.21/24 dev outer", ["real-server-misrouted"]),
        ("NAT", "listen; ip route add 192.0.0.0/4 dev inner", ["unknown"]),
        ("DR", f"{HAS_VIP}; listen 192.0.2.10", []),
        ("DR", f"{HAS_VIP}; listen 198.51.100.21", ["real-server-misrouted"]),
        ("DR", "listen", ["real-server-misrouted"]),
        ("DR", HAS_VIP, ["real-server-down"]),
        ("TUN", "listen", ["unknown"]),
    ],
)
def test_the_way_of_a_client_is_tried(method: str, script: str, errors: list[str]) -> None:
    text = f"virtual_server 192.0.2.10 80 {{\nlb_kind {method}\nreal_server 198.51.100.21 80\n}}\n"
    (server,) = read_virtual_servers(parse(text))
    command = ["unshare", "--net", "--mount", "--pid", "--mount-proc", "--kill-child", "sh", "-ec"]
    command += [f'{NETWORK}{script}; "$0" -c "$1"', sys.executable, READ]
    output = subprocess.check_output(command, input=json.dumps(server), text=True, cwd=ROOT / "plugins", timeout=120)
    assert judge(json.loads(output)) == errors
