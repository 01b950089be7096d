# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A pair of C daemons is migrated, runs mixed for a while, and goes back."""

from __future__ import annotations

from interop_pair import DEADTIME_S, NODES, OURS, ROOT, C, Pair

FILES = "cd /etc/ha.d; stat -c '%n %a %U %y' ha.cf authkeys haresources; sha256sum ha.cf authkeys haresources"
#: the state that a migration back must restore
TRACES = (
    "find /etc/ha.d /usr/local/sbin /usr/local/lib/steadfast /etc/systemd/system | sort; dpkg --verify heartbeat; "
    "dpkg-divert --list; stat -c '%n %a %U %G' /run/heartbeat /var/lib/heartbeat; systemctl is-enabled heartbeat; "
    "find /var/lib/heartbeat -name '*.json'; stat -c '%n %a' /var/lib/heartbeat/hb_generation"
)


def run_monitoring(pair: Pair) -> list[str]:
    """Return the output and exit codes of monitoring commands for Linux-HA, and the state of the operator's files."""
    script = (ROOT / "tests/vectors/tools/monitoring.sh").read_text()
    lines = ("cat > /root/monitoring.sh; sh /root/monitoring.sh", FILES)
    return [output for node in NODES for line in lines for output in pair.sh(node, line, script).splitlines()]


def migrate(pair: Pair, direction: str, daemon: str) -> str:
    with pair.client.create_probe(pair.vips[0]) as probe:
        output = pair.run_playbook("heartbeat_migrate", "--diff", "-e", f"direction={direction}")
    # No wait is needed: the playbook has waited.
    assert pair.client.find_holders(pair.vips[0]) == {"node1"}
    assert [pair.detect_daemon(node) for node in NODES] == [daemon, daemon]
    pair.wait_for_holders("node1")
    print(f"{direction}: {len(probe.lost())} of {len(probe.sent)} probes lost")
    # The scripts of the C daemon are slow on a busy machine. A failover would still take longer than this limit.
    assert len(probe.lost()) * probe.interval_s < DEADTIME_S / 2
    return output


def test_migration_forward_and_back(pair: Pair) -> None:
    pair.start_fresh(C, C)
    before = run_monitoring(pair)
    traces = [pair.sh(node, TRACES).splitlines() for node in NODES]

    output = migrate(pair, "forward", OURS)
    for row in ("deadtime 5 kept", "coredumps false dropped", "/24/eth0 mapped", "shop kept"):
        assert row in output
    assert "steadfast.ha.rolling" not in output
    assert run_monitoring(pair) == before

    pair.stop("node2")
    pair.select_daemon("node2", C)
    pair.start("node2")
    pair.wait_for_holders("node1")
    pair.move_vip("node1", "hb_standby", "node2")
    pair.move_vip("node2", "hb_standby", "node1")

    # node2 is back already, as after an interrupted run
    migrate(pair, "back", C)
    assert run_monitoring(pair) == before
    assert [pair.sh(node, TRACES).splitlines() for node in NODES] == traces
