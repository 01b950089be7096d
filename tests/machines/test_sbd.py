# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""SBD on one emulated node. The tests build on each other. sbd never starts in a container: it would reset the host."""

from __future__ import annotations

import time
from collections.abc import Iterator
from typing import Any

import pytest
from steadfast_guest import VIP, Guest, open_guest

BLANK = "/dev/disk/by-id/virtio-blank"
USED = "/dev/disk/by-id/virtio-used"
#: Emulated, a healthy node may be silent for many seconds.
TIMEOUT_S = 20
CLUSTER = {
    "pacemaker_manage_pcs": False,
    "pacemaker_agent_packages": ["resource-agents"],
    "pacemaker_manage_time_sync": False,
    "pacemaker_resources": [{"name": "vip", "vip": {"address": f"{VIP}/24"}}],
}
WITHOUT_SBD = {"pacemaker_without_fencing": "I accept that data may be lost"}
WATCHDOG_ALONE = {
    "pacemaker_sbd_enabled": True,
    "pacemaker_sbd_options": {"SBD_WATCHDOG_TIMEOUT": TIMEOUT_S},
    "node_watchdog_module": "softdog",
    "node_watchdog_blocked_modules": ["iTCO_wdt"],
}
WITH_DISK = {**WATCHDOG_ALONE, "pacemaker_sbd_devices": [BLANK]}
HAS_VIP = f"ip address | grep -F {VIP}/"


@pytest.fixture(scope="module")
def guest(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Guest]:
    with open_guest("sbd", tmp_path_factory.mktemp("sbd")) as machine:
        yield machine


def play(guest: Guest, variables: dict[str, Any], playbook: str = "pacemaker", **options: Any) -> str:
    return guest.provision(playbook, {"pacemaker": ["guest"]}, **{**CLUSTER, **variables, **options})


def read_boot_id(guest: Guest) -> str:
    return guest.run("cat /proc/sys/kernel/random/boot_id")


def change(guest: Guest, variables: dict[str, Any]) -> str:
    """Run the role. The node is not reset, and the address is not started again."""
    observe = "journalctl --boot --output=cat | grep -c 'Result of start operation for vip'"
    before = (read_boot_id(guest), guest.run(observe))
    output = play(guest, variables)
    guest.run(HAS_VIP)
    assert (read_boot_id(guest), guest.run(observe)) == before
    return output


def check_only_a_fenced_node_is_reset(guest: Guest) -> None:
    boot_id = read_boot_id(guest)
    time.sleep(3 * TIMEOUT_S)
    assert read_boot_id(guest) == boot_id
    guest.run("sync; systemd-run --on-active=2 --timer-property=AccuracySec=1s stonith_admin --reboot guest")
    guest.wait_for(f"! grep {boot_id} /proc/sys/kernel/random/boot_id")
    guest.wait_for(f"systemctl is-active sbd && {HAS_VIP}")
    guest.wait_for("crm_mon -1 | grep 'stonith:.*Started'")


def test_a_container_is_refused_before_anything_is_installed(guest: Guest) -> None:
    output = guest.provision("pacemaker", {"pacemaker": ["client"]}, fails=True, pacemaker_sbd_enabled=True)
    assert "this node is a container" in output
    guest.run_on_client("! command -v sbd && ! command -v corosync")


def test_a_missing_watchdog_and_a_file_system_are_refused(guest: Guest) -> None:
    checksum = guest.run(f"mkfs.ext4 -q {USED} && sha256sum {USED}")
    output = play(guest, {"pacemaker_sbd_enabled": True, "pacemaker_sbd_watchdog": "/dev/watchdog7"}, fails=True)
    assert "/dev/watchdog7 does not exist" in output
    assert f"{USED} has ext4" in play(guest, WITH_DISK, fails=True, pacemaker_sbd_devices=[BLANK, USED])
    assert guest.run(f"sha256sum {USED}") == checksum
    guest.run(f"cmp --bytes=16M {BLANK} /dev/zero && ! command -v sbd")


def test_a_new_cluster_fences_by_its_watchdog(guest: Guest) -> None:
    play(guest, WATCHDOG_ALONE)
    assert guest.run("crm_attribute --quiet --query --name stonith-watchdog-timeout") == f"{2 * TIMEOUT_S}s"
    assert "changed=0" in play(guest, WATCHDOG_ALONE)
    check_only_a_fenced_node_is_reset(guest)


def test_a_running_cluster_gets_a_disk_and_fences_by_it(guest: Guest) -> None:
    assert "stop corosync, all at once" in change(guest, WITH_DISK)
    guest.run("! cibadmin --query --scope configuration | grep -e watchdog-timeout -e fence_watchdog")
    assert "changed=0" in play(guest, WITH_DISK)
    check_only_a_fenced_node_is_reset(guest)
    play(guest, WITH_DISK, "pacemaker_verify")


def test_sbd_is_switched_off(guest: Guest) -> None:
    change(guest, WITHOUT_SBD)
    guest.run("! systemctl is-active sbd && ! systemctl is-enabled sbd && ! cibadmin -Q -o resources | grep sbd")


def test_sbd_is_switched_on_again_and_gets_another_timeout(guest: Guest) -> None:
    change(guest, {**WITH_DISK, "ha_accept": ["sbd-disk-unproven"]})
    change(guest, {**WITH_DISK, "pacemaker_sbd_options": {"SBD_WATCHDOG_TIMEOUT": TIMEOUT_S + 1}})
    guest.run(f"sbd -d {BLANK} dump | grep 'msgwait.*: {2 * TIMEOUT_S + 2}'")


def test_an_uninstall_leaves_no_sbd_and_resets_nothing(guest: Guest) -> None:
    """Without a disk, sbd also resets a node whose Pacemaker has not ended cleanly."""
    change(guest, WATCHDOG_ALONE)
    boot_id = read_boot_id(guest)
    play(guest, WATCHDOG_ALONE, "pacemaker_uninstall", ha_confirm="yes")
    time.sleep(2 * TIMEOUT_S)
    assert read_boot_id(guest) == boot_id
    assert guest.run("pgrep -a sbd; command -v sbd; find /etc/systemd /etc/default -name 'sbd*'") == ""
