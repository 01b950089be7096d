# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test heartbeat_migrate with other configurations and with failures, and the role on a migrated pair."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from interop_pair import KEY, NODES, OURS, C, Pair

pytestmark = pytest.mark.full_list
BACK = ("-e", "direction=back")
LINKS = {"heartbeat_links": [{"type": "ucast", "device": "eth1"}]}
STATE = "systemctl show -P MainPID heartbeat; find /etc/ha.d /etc/systemd/system /usr/local/sbin -printf '%p %C@\n'"


def take_fingerprints(pair: Pair) -> list[str]:
    return [pair.sh(node, STATE) for node in NODES]


def list_daemons(pair: Pair) -> list[str]:
    return [pair.detect_daemon(node) for node in NODES]


def test_check_mode_and_refusals_touch_nothing(pair: Pair) -> None:
    pair.start_fresh(C, C)
    before = take_fingerprints(pair)
    output = pair.run_playbook("heartbeat_migrate", "--check", "--diff", "-vvv")
    assert "coredumps false dropped" in output
    assert output.count("changed=1") == 2
    assert pair.run_playbook("heartbeat_migrate", *BACK).count("changed=0") == 3  # with localhost
    assert "steadfast.ha.heartbeat_migrate" in pair.run_playbook("heartbeat", fails=True)
    assert take_fingerprints(pair) == before
    pair.write_key("node2", KEY[::-1])
    assert "authkeys changed after" in pair.run_playbook("heartbeat_migrate", fails=True)
    pair.sh("node1", "echo respawn hacluster /usr/libexec/heartbeat/dopd >> /etc/ha.d/ha.cf")
    before = take_fingerprints(pair)
    assert "ha.cf:10" in pair.run_playbook("heartbeat_migrate", fails=True)
    assert take_fingerprints(pair) == before


@pytest.mark.parametrize("failback", ["off", "legacy"])
def test_two_groups_and_a_ping_node(pair: Pair, failback: str) -> None:
    ipfail = "respawn hacluster /usr/libexec/heartbeat/ipfail\n" if failback == "off" else ""
    pair.start_fresh(C, C, failback=failback, groups=2, extra=f"ping {pair.network['router']}\n{ipfail}")
    for arguments, daemon, last in (((), OURS, "node1"), (BACK, C, "node2")):
        with pair.client.create_probe(pair.vips[0]) as probe:
            pair.run_playbook("heartbeat_migrate", *arguments)
        print(f"{failback}, to {daemon}: {len(probe.lost())} of {len(probe.sent)} probes lost")
        assert list_daemons(pair) == [daemon, daemon]
        pair.wait_for_holders(*((last, last) if failback == "off" else NODES))


def test_an_interrupted_migration_resumes(pair: Pair) -> None:
    pair.start_fresh(C, C)
    for arguments, task, expected_daemons, holder in (
        ((), ("Install the daemon", 1), [C, ""], "node1"),
        ((), ("Install the daemon", 2), ["", OURS], "node2"),
        ((), ("", 0), [OURS, OURS], "node1"),
        (BACK, ("Remove the units of this role", 1), [OURS, ""], "node1"),
        (BACK, ("Create the directories of Linux-HA heartbeat", 2), ["", C], "node2"),
        (BACK, ("", 0), [C, C], "node1"),
    ):
        pair.run_playbook("heartbeat_migrate", *arguments, killed_at=task)
        assert list_daemons(pair) == expected_daemons
        for node in [node for node, daemon in zip(NODES, expected_daemons) if daemon]:
            assert "is running" in pair.sh(node, "/usr/libexec/heartbeat/heartbeat -s")
        pair.wait_for_holders(holder)


def test_a_service_that_fails_on_the_new_daemon_stays_with_the_old_one(pair: Pair) -> None:
    pair.start_fresh(C, C)
    pair.sh("node2", "touch /run/broken")
    pair.run_playbook("heartbeat_migrate", "-e", "heartbeat_settle_timeout=30", fails=True)
    assert list_daemons(pair) == [C, OURS]
    pair.wait_for_holders("node1")
    pair.run_playbook("heartbeat_migrate", *BACK)
    assert list_daemons(pair) == [C, C]
    pair.wait_for_holders("node1")


def test_migration_with_lost_messages_and_later_operation(pair: Pair, tmp_path: Path) -> None:
    pair.start_fresh(C, C)
    # the C daemon loses the report of its takeover script, and then the order to hand over
    pair.sh("node1", "touch /run/lose-mach_down /run/lose-me")
    pair.run_playbook("heartbeat_migrate")
    assert not pair.sh("node1", "ls /run/lose-*; true")
    before = take_fingerprints(pair)
    assert pair.run_playbook("heartbeat_migrate").count("changed=0") == 3  # with localhost
    # The service of this pair has no port.
    pair.run_playbook("heartbeat_verify", "-e", json.dumps({"ha_client_ports": []}))
    assert "heartbeat_keep_config" in pair.run_playbook("heartbeat", "-e", json.dumps(LINKS), fails=True)
    assert "Nothing to do" in pair.run_playbook("heartbeat", "-e", "heartbeat_keep_config=true")
    assert take_fingerprints(pair) == before
    # as an upgrade: the nodes restart in turn
    assert "node1 restart" in pair.run_playbook(
        "heartbeat", "-e", "heartbeat_keep_config=true heartbeat_unit_extra=Nice=-1"
    )
    assert "written by hand" in pair.sh("node1", "cat /etc/ha.d/ha.cf")
    pair.lab.power_off("node1")
    pair.wait_for_holders("node2")
    pair.lab.power_on("node1")
    pair.wait_for_holders("node1")
    variables = {
        "heartbeat_replace_config": True,
        "heartbeat_key_method": "sha1",
        "heartbeat_monitor_interval": "",
        "heartbeat_service_recovery_enabled": False,
        "heartbeat_logfile": "/var/log/ha-log",
        **LINKS,
        "heartbeat_haresources_template": str(tmp_path / "haresources"),
    }
    (tmp_path / "haresources").write_text(pair.sh("node1", "cat /etc/ha.d/haresources"))
    pair.run_playbook("heartbeat", "-e", json.dumps(variables))
    assert "written by hand" in pair.sh("node1", "cat /etc/ha.d/ha.cf.*~")
    assert set(pair.sh("node1", "stat -c %a /etc/ha.d/authkeys.*~").split()) == {"600"}
    pair.wait_for_holders("node1")
    # The old package can be removed, and installed again for a migration back.
    pair.sh("node1", "apt-get remove --yes heartbeat && systemctl enable --now heartbeat")
    try:
        pair.wait_for_holders("node1")
        assert "not installed" in pair.run_playbook("heartbeat_migrate", *BACK, fails=True)
    finally:
        pair.sh("node1", "apt-get install --yes --no-install-recommends heartbeat")
    pair.wait_for_holders("node1")
    pair.run_playbook("heartbeat_migrate", *BACK)
    assert list_daemons(pair) == [C, C]
    pair.wait_for_holders("node1")
