# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each safety device does its work from inside the daemon's sandbox."""

from __future__ import annotations

import json
import time
from collections.abc import Callable
from typing import Any

import pytest
from testinfra.host import Host

from plugins.plugin_utils.lab import Lab
from plugins.plugin_utils.lab.errors import LabError

Hosts = dict[str, Host]
LINKS = {"eth0", "eth1", "/dev/lab-serial"}
CUT = "/srv/shared/cut"
AGENT = "/usr/sbin/fence_steadfast_lab"
BOOT = "cat /proc/sys/kernel/random/boot_id"


def wait_for(condition: Callable[[], object], description: str) -> None:
    """Wait until the condition holds. Retry while a node is off or its daemon does not answer."""
    deadline = time.monotonic() + 240
    while time.monotonic() < deadline:
        try:
            if condition():
                return
        except (LabError, OSError, ValueError, KeyError):
            pass
        time.sleep(1)
    pytest.fail(f"timed out: {description}")


def read_status(host: Host) -> Any:
    return json.loads(host.run("/usr/local/sbin/hbctl status --json").stdout)


def list_up_links(host: Host) -> set[str]:
    return {link["name"] for link in read_status(host)["peers"][0]["links"] if link["state"] == "up"}


def has_vip(host: Host) -> bool:
    return read_status(host)["groups"][0]["addresses"][0].split()[0] in host.run("ip address").stdout


def move_to(hosts: Hosts, name: str) -> None:
    hosts[name].check_output("/usr/local/sbin/hbctl takeover")
    wait_for(lambda: [other for other, host in hosts.items() if has_vip(host)] == [name], f"{name} holds")


def expect_reboot(host: Host, command: str) -> None:
    before = host.check_output(BOOT)
    host.run(command)
    wait_for(lambda: host.run(BOOT).stdout.strip() not in ("", before), "the node has rebooted")


@pytest.fixture(autouse=True)
def _restore_pair(lab: Lab, hosts: Hosts) -> None:
    lab.heal()
    for name, host in hosts.items():
        lab.power_on(name)
        host.check_output(f"rm -f {CUT}")
    wait_for(lambda: all(list_up_links(host) == LINKS for host in hosts.values()), "all links are up")
    wait_for(lambda: all(read_status(host)["state"] == "active" for host in hosts.values()), "both nodes are active")


def test_the_role_has_written_every_device_and_kept_the_sandbox(node: Host) -> None:
    directives = set(node.check_output("cut -d' ' -f1 /etc/ha.d/ha.cf").split())
    assert {"ucast6", "mcast6", "ping6", "serial", "watchdog", "failfast", "stonith", "stonith_host"} <= directives
    assert node.file("/etc/ha.d/ha.cf").mode == 0o600
    unit = node.check_output("systemctl show heartbeat").splitlines()
    assert {"DevicePolicy=closed", "ProtectSystem=strict", "NoNewPrivileges=yes"} <= set(unit)


def test_the_vip_leaves_a_node_that_loses_its_ipv6_ping_node(lab: Lab, hosts: Hosts) -> None:
    move_to(hosts, "node1")
    lab.partition(["node1"], ["router"])
    wait_for(lambda: has_vip(hosts["node2"]) and not has_vip(hosts["node1"]), "node2 holds")


@pytest.mark.parametrize(("holder", "standby"), [("node2", "node1"), ("node1", "node2")], ids=["plugin", "agent"])
def test_a_silent_holder_is_fenced_before_its_vip_is_taken(lab: Lab, hosts: Hosts, holder: str, standby: str) -> None:
    host = hosts[standby]
    move_to(hosts, holder)
    lab.partition(["node1"], ["node2"])
    wait_for(lambda: list_up_links(host) == {"/dev/lab-serial"}, "only the serial cable is left")
    assert read_status(host)["peers"][0]["state"] == "active"

    # the power switch fails first
    host.check_output(f"mount --bind /bin/false {AGENT} && touch {CUT}")
    wait_for(lambda: any(case["last_error"] for case in read_status(host)["fencing"]), "fencing has failed")
    assert (has_vip(host), has_vip(hosts[holder])) == (False, True)
    host.check_output(f"/usr/local/sbin/hbctl status --json > /var/log/status; umount --lazy {AGENT}")

    wait_for(lambda: has_vip(host), "the VIP is taken")
    assert lab.power_state(holder) == "off"
    leaks = host.run("(journalctl --output=export; cat /var/log/status) | grep -acFf /etc/steadfast-lab.token")
    assert leaks.stdout == "0\n"


def test_the_node_reboots_when_a_failfast_client_dies(hosts: Hosts) -> None:
    move_to(hosts, "node1")  # so that node1 has no reason to fence node2
    host = hosts["node2"]
    client = "$(grep -lx sleep /proc/[0-9]*/comm | cut -d/ -f3)"
    since = read_status(host)["uptime_ms"]
    wait_for(lambda: read_status(host)["uptime_ms"] > since + 31_000, "the client has lived long enough")
    expect_reboot(host, f"kill -KILL {client}")
    assert has_vip(hosts["node1"])


def test_the_watchdog_reboots_a_node_whose_daemon_hangs(hosts: Hosts) -> None:
    move_to(hosts, "node1")
    expect_reboot(hosts["node2"], "kill -STOP $(systemctl show --property=MainPID --value heartbeat)")
    assert has_vip(hosts["node1"])
