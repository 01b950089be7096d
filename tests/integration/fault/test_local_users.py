# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The firewall of the roles in a real kernel: what the users of a member can do with its ports."""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path

import pytest

pytestmark = pytest.mark.needs_root
TOOL = Path(__file__).resolve().parents[3] / "roles/node/files/steadfast-firewall"
EVERYTHING = "client bus server server-of-stranger other-address"
#: Prints what a user can do. It runs in a network namespace of its own.
PROGRAM = """
import json, os, runpy, socket, subprocess, sys
tool = runpy.run_path(sys.argv[1])
openings, address, uid = json.loads(sys.argv[2])
subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
stranger = "2001:db8::9" if ":" in address else "127.0.0.9"
subprocess.run(["ip", "address", "add", "2001:db8::9/128", "dev", "lo", "nodad"], check=True)
subprocess.run(["nft", "-f-"], input=tool["format_own_table"](openings), text=True, check=True)
assert not tool["find_differences"](tool["read_ruleset"](), openings)

def open_socket(uid, source):
    os.seteuid(uid)
    result = socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET)
    os.seteuid(0)
    result.settimeout(0.1)
    result.bind(source)
    return result

for name, endpoint, server_uid, client_uid, source in (
    ("client", (address, 7000), 0, uid, address),
    ("bus", (address, 17000), 0, uid, address),
    ("server", (address, 7001), uid, 0, address),
    ("server-of-stranger", (address, 7002), uid, 0, stranger),
    ("other-address", (stranger, 7002), uid, 0, address),
):
    server = open_socket(server_uid, endpoint)
    # A full queue makes the kernel answer with SYN cookies.
    server.listen(1)
    if any(open_socket(client_uid, (source, 0)).connect_ex(endpoint) == 0 for _attempt in range(4)):
        print(name)
"""


@pytest.mark.parametrize(
    ("user", "address", "uid", "expected"),
    [
        ("daemon", "127.0.0.1", 1, EVERYTHING),
        ("nobody", "::1", 65534, EVERYTHING),
        ("daemon", "127.0.0.1", 2, "client other-address"),
        ("nobody", "::1", 4711, "client other-address"),
        ("not-yet-there", "127.0.0.1", 4711, EVERYTHING),
        ("not-yet-there", "127.0.0.1", 65534, "client other-address"),
    ],
)
def test_only_the_daemon_uses_the_bus_and_answers_clients(user: str, address: str, uid: int, expected: str) -> None:
    guard = {"users": [user], "ports": ["17000"], "server_ports": ["7000-7002", "17000"], "has_loopback": False}
    bus = {"name": "bus", "protocol": "tcp", "ports": ["17000"], "sources": ["127.0.0.1", "::1"], "guard": guard}
    arguments = json.dumps([[bus, {**bus, "protocol": "udp"}], address, uid])
    command = ["unshare", "--net", sys.executable, "-c", PROGRAM, str(TOOL), arguments]
    assert subprocess.check_output(command, text=True, timeout=60).split() == expected.split()


def test_rules_from_before_the_service_user_are_out_of_date() -> None:
    """They admit each account that comes later."""
    program = """
import json, runpy, subprocess, sys
tool = runpy.run_path(sys.argv[1])
openings = json.loads(sys.argv[2])
rules = tool["format_own_table"]([{**openings[0], "guard": {**openings[0]["guard"], "users": ["not-yet-there"]}}])
revision = next(word for word in rules.split() if word.startswith("revision_"))
subprocess.run(["nft", "-f-"], input=rules.replace(revision, tool["compute_revision"](openings)), text=True, check=True)
print(tool["find_differences"](tool["read_ruleset"](), openings))
"""
    guard = {"users": ["daemon"], "ports": ["17000"], "server_ports": ["17000"], "has_loopback": False}
    bus = {"name": "bus", "protocol": "tcp", "ports": ["17000"], "sources": ["127.0.0.1"], "guard": guard}
    command = ["unshare", "--net", sys.executable, "-c", program, str(TOOL), json.dumps([bus])]
    assert "does not match" in subprocess.check_output(command, text=True, timeout=60)
