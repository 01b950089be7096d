# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The uninstall removes the command with the last system of a node."""

from __future__ import annotations

from tests.monitoring.cluster import MonitoredExample

_LIST = (
    "find /etc /usr/local /run /var/lib -path /var/lib/systemd -prune -o "
    "\\( -name '*steadfast-health*' -o -name 'steadfast-*.prom' -o -path '/etc/steadfast/health*' \\) -print"
)


def test_the_uninstall_removes_it(built_example: MonitoredExample) -> None:
    example = built_example
    (example.directory / "is-built").unlink()
    example.run(example.nodes[-1], "systemctl start steadfast-health")
    for node in example.nodes:
        example.run(node, "rm -rf /etc/systemd/system/steadfast-health.timer.d")
    for system in reversed(example.systems):
        assert f"steadfast-{system}.prom" in example.run(example.nodes[-1], _LIST)
        output = example.check_playbook(f"steadfast.ha.{system}_uninstall", "-e", "ha_confirm=true")
        assert "steadfast-health" in output
        assert "steadfast-health.service uses" not in " ".join(output.split())
        assert f"steadfast-{system}.prom" not in example.run(example.nodes[-1], _LIST)
    for node in example.nodes:
        assert example.run(node, _LIST) == ""
        assert example.run(node, "systemctl list-units --all --quiet 'steadfast-health*'") == ""
