# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A pair of C daemons is migrated, runs mixed for a while, and goes back."""

from __future__ import annotations

from interop_pair import DEADTIME_S, NODES, OURS, ROOT, C, Pair

FILES = "cd /etc/ha.d; stat -c '%n %a %U %y' ha.cf authkeys haresources; sha256sum ha.cf authkeys haresources"
#: what the way back has to leave as the package had made it
TRACES = (
    "find /etc/ha.d /usr/local/sbin /usr/local/lib/steadfast /etc/systemd/system | sort; dpkg --verify heartbeat; "
    "dpkg-divert --list; stat -c '%n %a %U %G' /run/heartbeat /var/lib/heartbeat; systemctl is-enabled heartbeat; "
    "find /var/lib/heartbeat -name '*.json'; stat -c '%n %a' /var/lib/heartbeat/hb_generation"
)


def monitored(pair: Pair) -> list[str]:
    """Output and exit codes of commands that were written for a C pair, and the operator's files."""
    script = (ROOT / "tests/vectors/tools/monitoring.sh").read_text()
    lines = ("cat > /root/monitoring.sh; sh /root/monitoring.sh", FILES)
    return [said for node in NODES for line in lines for said in pair.sh(node, line, script).splitlines()]


def migrate(pair: Pair, direction: str, daemon: str) -> str:
    with pair.client.probe(pair.vips[0]) as probe:
        said = pair.play("heartbeat_migrate", "--diff", "-e", f"direction={direction}")
    # at once: the playbook has waited
    assert pair.client.holders(pair.vips[0]) == {"node1"}
    assert [pair.daemon(node) for node in NODES] == [daemon, daemon]
    pair.held_by("node1")
    print(f"{direction}: {len(probe.lost())} of {len(probe.sent)} probes lost")
    # The scripts of the C daemon take as long as the machine is busy. A failover instead of a hand-over takes longer.
    assert len(probe.lost()) * probe.interval_s < DEADTIME_S / 2
    return said


def test_there_and_back(pair: Pair) -> None:
    pair.running(C, C)
    before, traces = monitored(pair), [pair.sh(node, TRACES).splitlines() for node in NODES]

    said = migrate(pair, "forward", OURS)
    for row in ("deadtime 5 kept", "coredumps false dropped", "/24/eth0 mapped", "shop kept"):
        assert row in said
    assert "steadfast.ha.rolling" not in said
    assert monitored(pair) == before

    pair.stop("node2")
    pair.choose("node2", C)
    pair.start("node2")
    pair.held_by("node1")
    pair.order("node1", "hb_standby", "node2")
    pair.order("node2", "hb_standby", "node1")

    # node2 is back already, as after an interrupted run
    migrate(pair, "back", C)
    assert monitored(pair) == before
    assert [pair.sh(node, TRACES).splitlines() for node in NODES] == traces
