# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The watchdog device, with a named pipe in its place: who feeds it, and when it is disarmed."""

from __future__ import annotations

import signal
from typing import TYPE_CHECKING

import pytest
from devices import Device
from netns import Cluster, wait_for

if TYPE_CHECKING:
    from pathlib import Path


def start_cluster(cluster: Cluster, tmp_path: Path, haresources: str = "n1 IPaddr::10.77.0.100/24/eth0\n") -> Device:
    device = Device(tmp_path / "watchdog")
    cluster.configure(haresources)
    with (cluster.n1.config / "ha.cf").open("a") as ha_cf:
        ha_cf.write(f"watchdog {device.path}\n")
    cluster.start()
    wait_for(device.was_fed, "the first sign of life", logs=cluster.logs)
    return device


@pytest.mark.fault("The daemon hangs", "With `watchdog` in `ha.cf`, its machine is reset: only the main loop feeds it")
def test_a_loop_that_hangs_does_not_feed_the_watchdog(cluster: Cluster, tmp_path: Path) -> None:
    device = start_cluster(cluster, tmp_path)
    cluster.n1.signal(signal.SIGSTOP)  # the worker process goes on
    wait_for(lambda: cluster.holders() == ["n1", "n2"], "the peer takes over", logs=cluster.logs)
    device.was_fed()
    wait_for(lambda: cluster.n2.status()["groups"][0]["since_ms"] > 3000, "longer than the device waits")
    assert not device.was_fed()
    cluster.n1.signal(signal.SIGCONT)
    wait_for(device.was_fed, "the loop runs again", logs=cluster.logs)
    assert b"V" not in device.received
    device.close()


def test_a_clean_stop_stops_the_watchdog_and_a_crash_does_not(cluster: Cluster, tmp_path: Path) -> None:
    device = start_cluster(cluster, tmp_path)
    cluster.n1.kill()
    device.was_fed()
    assert set(device.received) == {0}
    cluster.n1.start()  # it feeds the device that its former life has left open
    wait_for(device.was_fed, "fed by the next life", logs=cluster.logs)
    wait_for(cluster.n1.active, "active again", logs=cluster.logs)
    assert cluster.n1.stop() == 0
    device.was_fed()
    assert device.received.endswith(b"\0V")
    device.close()


def test_a_stop_that_leaves_a_service_running_lets_the_watchdog_reset_the_machine(
    cluster: Cluster, tmp_path: Path
) -> None:
    for node in cluster.nodes:
        script = node.config / "resource.d" / "stubborn"
        script.write_text("#!/bin/sh\n[ $1 = stop ] && exit 1\necho running\n")
        script.chmod(0o755)
    device = start_cluster(cluster, tmp_path, "n1 IPaddr::10.77.0.100/24/eth0 stubborn\n")
    cluster.n1.signal(signal.SIGTERM)
    cluster.n1.wait(300)  # it tries to stop the service again and again
    device.was_fed()
    assert b"V" not in device.received
    cluster.n1.wait_for_events("watchdog-left")
    device.close()


def test_a_reload_takes_the_device_in_use_or_lets_it_go(cluster: Cluster, tmp_path: Path) -> None:
    device = start_cluster(cluster, tmp_path)
    ha_cf = cluster.n1.config / "ha.cf"
    plain = ha_cf.read_text().replace(f"watchdog {device.path}\n", "")
    ha_cf.write_text(plain + "watchdog /dev/no-such-device\n")
    refused = cluster.n1.hbctl("reload")
    assert refused.returncode == 6
    assert "there is no watchdog device '/dev/no-such-device'" in refused.stderr
    device.was_fed()
    wait_for(device.was_fed, "fed all the same", logs=cluster.logs)
    ha_cf.write_text(plain)
    assert cluster.n1.hbctl("reload").returncode == 0
    device.was_fed()
    assert device.received.endswith(b"V")
    assert cluster.holders() == ["n1"]
    device.close()
