# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Virtual servers are judged by the kernel's table, in each form in which they can be written."""

from __future__ import annotations

import socket
from typing import Any

import pytest
from keepalived_group import VIP, WEB, Group, parse
from module_utils.systems.keepalived.config.virtual_servers import read_virtual_servers
from module_utils.systems.keepalived.read.lvs import describe_service, parse_table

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
    assert bool(describe_service(server, parse_table(TABLE))["serving"]) == serves


def test_a_real_server_without_a_check_is_asked() -> None:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        port = listener.getsockname()[1]
        (server,) = read_virtual_servers(parse(f"virtual_server {VIP} 80 {{\nreal_server 127.0.0.1 {port}\n}}\n"))
        table = {server["name"]: [("127.0.0.1", port)]}
        assert describe_service(server, table)["serving"]
    assert not describe_service(server, table)["serving"]


def test_nat_is_refused_until_the_variables_switch_forwarding_on() -> None:
    servers: Any = [{"ip": VIP, "port": 80, "method": "NAT", "real_servers": [{"ip": "198.51.100.21", "port": 80}]}]
    assert "net.ipv4.ip_forward: 1" in Group(2, instances=[WEB], virtual_servers=servers).get_error()
    assert Group(2, instances=[WEB], virtual_servers=servers, sysctl={"net.ipv4.ip_forward": 1}).plan().steps
