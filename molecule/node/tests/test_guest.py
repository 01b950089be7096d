# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test the features that need their own kernel, in the VM of files/guest. The tests depend on their order."""

from __future__ import annotations

import functools
import re
import shlex
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from testinfra.host import Host

Call = Callable[..., str]

GUEST = "192.0.2.2"
ON_BOND = "198.51.100.2"
SSH = f"ssh -o StrictHostKeyChecking=no -o ConnectTimeout=60 {GUEST}"
REQUEST = f'from urllib.request import urlopen; urlopen("http://{ON_BOND}:8000/", timeout=5).read()'
BOND = {"node_cluster_address": f"{ON_BOND}/24", "node_cluster_interfaces": ["eth1", "eth2"]}
BLANK, FOREIGN = (f"360000000000000000e0000000001000{lun}" for lun in (1, 2))
STORAGE = {
    **BOND,
    "node_network_manager": "networkd",
    "node_iscsi_targets": [{"name": "iqn.2026-01.com.example:san", "portals": ["192.0.2.1", "198.51.100.1"]}],
    "node_iscsi_initiator": "iqn.2026-01.com.example:guest",
    "node_manage_multipath": True,
}
ALL = {
    **STORAGE,
    "node_shared_disks": [{"name": "data", "wwid": BLANK}],
    "node_watchdog_module": "softdog",
    "node_stagger_updates": True,
    "node_sysctl": {"vm.max_map_count": 262144},
    "node_selinux_booleans": {"httpd_can_network_connect": True},
    "node_selinux_ports": {"redis_port_t": [7000, 17000]},
    "node_selinux_contexts": {"/srv/redis.data": "redis_var_lib_t"},
}


def wait_for(client: Host, command: str) -> None:
    client.check_output("timeout 900 sh -c %s", f"until {command}; do sleep 2; done")


@pytest.fixture(scope="module")
def guest(client: Host) -> Iterator[Call]:
    """Runs a command in the virtual machine."""
    client.check_output("sh -c %s", (Path(__file__).parents[1] / "files" / "guest").read_text())
    wait_for(client, f"{SSH} systemctl is-active multi-user.target")
    yield functools.partial(client.check_output, f"{SSH} %s")
    client.check_output("systemctl stop guest")


@pytest.fixture
def run(play: Call, guest: Call) -> Call:
    timeouts = {"node_rollback_seconds": 600, "ansible_ssh_timeout": 60}
    return functools.partial(play, "node", by_ssh=True, target=GUEST, node_manage_hosts=False, **timeouts)


def count_lost_pings(client: Host, port: str) -> int:
    """Pull the cable of a port during 500 pings, 20 ms apart; return how many are lost. The last have to return."""
    tap = port.replace("eth", "tap")
    cable = f"ip link set {tap} {{}}; echo set_link {tap} {{}} > /var/guest/monitor.in"
    wait_for(client, f"ping -c1 {ON_BOND}")
    output = client.check_output(f"(sleep 1; {cable.format('down', 'off')}) & ping -c600 -i0.02 {ON_BOND}; wait")
    client.check_output(cable.format("up", "on"))
    lost = set(range(1, 501)) - set(map(int, re.findall(r"icmp_seq=(\d+) ttl", output)))
    print(f"without {port}: {len(lost)} pings lost")
    assert 500 not in lost
    return len(lost)


def test_the_disk_of_another_cluster_is_refused(run: Call, guest: Call) -> None:
    output = run(fails=True, **STORAGE, node_shared_disks=[{"name": "data", "wwid": FOREIGN}])
    assert "the disk holds ext4 other, so another cluster may use it" in output
    assert guest("ls /dev/mapper") in ("", "control")


def test_disks_watchdog_selinux_and_updates_are_set_up(run: Call, guest: Call) -> None:
    assert re.search(r"disk data by sd., sd.", run(**ALL))
    assert guest("cat /sys/block/dm-*/dm/uuid") == f"mpath-{BLANK}"
    assert guest("realpath /dev/disk/cluster/data /dev/watchdog -e").split() == ["/dev/dm-0", "/dev/watchdog"]
    assert "redis_var_lib_t" in guest("ls -dZ /srv/redis.data")
    assert "01:00:00 UTC" in guest("systemctl show -P NextElapseUSecRealtime apt-daily-upgrade.timer")
    assert guest("awk '{print $7}' /sys/block/sd?/stat").split() == ["0"] * 4, "sectors written"


def test_a_run_after_a_reboot_changes_nothing(run: Call, guest: Call, client: Host) -> None:
    guest("touch /run/before; systemd-run --on-active=1 --timer-property=AccuracySec=1 reboot")
    wait_for(
        client, f"timeout 90 {SSH} 'test ! -e /run/before && systemctl is-active multi-user.target && udevadm settle'"
    )
    assert run(**ALL).count("changed=0") == 2  # with localhost


def test_an_active_backup_bond_survives_its_active_cable(guest: Call, client: Host) -> None:
    """A packet that is on the cable is lost. TCP sends it again, so no request of a client fails."""
    guest(f"systemd-run --unit=web python3 -m http.server --bind {ON_BOND} --directory /mnt")
    wait_for(client, f"python3 -c {shlex.quote(REQUEST)}")
    requests = f"import os, time\nwhile not os.path.exists('/run/enough'): {REQUEST}; time.sleep(0.05)"
    active = []
    with ThreadPoolExecutor() as pool:
        probe = pool.submit(client.run, "timeout 300 python3 -c %s", requests)
        for _turn in range(2):
            active.append(guest("cat /sys/class/net/habond/bonding/active_slave"))
            count_lost_pings(client, active[-1])
        client.check_output("touch /run/enough")
    assert sorted(active) == ["eth1", "eth2"]
    assert (probe.result().rc, probe.result().stderr) == (0, "")


def test_all_is_undone(run: Call, guest: Call) -> None:
    run(ha_accept=["removes-network", "removes-disk"])
    leftovers = (
        "/sys/class/net/habond /dev/watchdog /dev/disk/cluster/* /sys/block/sd? /sys/block/dm-* /etc/steadfast/*"
    )
    assert guest(f"ls -d {leftovers}; grep -s redis /var/lib/selinux/default/active/*.local; true") == ""
    assert guest("getsebool httpd_can_network_connect; getenforce").split()[-2:] == ["off", "Permissive"]


@pytest.mark.parametrize("manager", ["ifupdown", "NetworkManager"])
def test_a_broadcast_bond_loses_no_probe(manager: str, run: Call, guest: Call, client: Host) -> None:
    run(**BOND, node_network_manager=manager, node_bond_mode="broadcast")
    assert [count_lost_pings(client, port) for port in ("eth1", "eth2")] == [0, 0]
    run(ha_accept=["removes-network", "removes-disk"])
    assert "habond" not in guest("ip link")


def test_chrony_replaces_timesyncd_sets_the_clock_and_leaves_again(run: Call, guest: Call, client: Host) -> None:
    guest("timedatectl ntp-servers eth0 192.0.2.2; systemctl restart systemd-timesyncd; date --set=+1hour")
    output = run(node_time_servers=["192.0.2.1"])
    assert "time from 192.0.2.1" in output
    assert "and remove the package systemd-timesyncd" in output
    assert int(guest("date +%s")) <= int(client.check_output("date +%s")) + 1
    assert guest("systemctl is-active systemd-timesyncd; true") == "inactive"
    run()
    assert guest("systemctl is-active systemd-timesyncd chrony; true").split() == ["active", "inactive"]
