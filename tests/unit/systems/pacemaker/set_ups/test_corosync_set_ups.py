# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Set-ups like those in the tests of linux-system-roles/ha_cluster that are not about the CIB."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from module_utils.systems.pacemaker.config.corosync.parser import parse_config
from module_utils.systems.pacemaker.config.daemons import parse_environment
from pacemaker_variables import make_run

TIMERS = {
    "totem": {"send_join": 0, "token_retransmits_before_loss_const": 6, "ip_version": "ipv4-6"},
    "quorum": {"auto_tie_breaker": True, "wait_for_all": True},
    "crypto_cipher": "none",
    "crypto_hash": "none",
}
KNET = {
    **TIMERS,
    "totem": {**TIMERS["totem"], "knet_compression_model": "zlib", "knet_compression_level": 3},
    "link_mode": "active",
    "links": [{"number": 0, "priority": 2}, {"number": 1, "priority": 4, "transport": "udp"}],
}
UDP = {**TIMERS, "totem": {**TIMERS["totem"], "netmtu": 1200}, "transport": "udpu", "cluster_network_enabled": False}


@pytest.mark.parametrize(
    ("variables", "edit", "expected"),
    [
        (KNET, ("", ""), {"totem.knet_compression_model": "zlib", "totem.interface.1.knet_link_priority": "4"}),
        (
            UDP,
            ("{{ pacemaker_transport }}", "udp\n interface {\n broadcast: yes\n ttl: 1\n }"),
            {"totem.transport": "udp", "totem.netmtu": "1200", "quorum.auto_tie_breaker": "1"},
        ),
        (
            {"qdevice": {"host": "192.0.2.5", "algorithm": "lms", "tls": "required"}},
            ("net {", "net {\n keep_active_partition_tie_breaker: on"),
            {"quorum.device.net.keep_active_partition_tie_breaker": "on", "quorum.device.net.tls": "required"},
        ),
    ],
    ids=["knet", "udp", "qdevice"],
)
def test_corosync(
    variables: dict[str, Any], edit: tuple[str, str], expected: dict[str, str], project: Path, tmp_path: Path
) -> None:
    """``edit`` turns the role's template into the user's."""
    text = (project / "roles/pacemaker/templates/corosync.conf.j2").read_text(encoding="utf-8")
    (tmp_path / "own.j2").write_text(text.replace(*edit))
    addresses = {f"node{n}": {"addresses": [f"10.0.0.{n}"]} for n in (1, 2) if variables is UDP}
    config = make_run(2, addresses, tmp_path, config_template="own.j2", **variables).check().nodes["node1"].config
    assert expected.items() <= parse_config(config["corosync_conf"]["text"]).keys.items()


def test_more_packages() -> None:
    config = make_run(agent_packages=["resource-agents", "lvm2"]).check().nodes["node1"].config
    assert "lvm2" in config["packages"]["agents"]


def test_sbd_with_a_tie_breaker() -> None:
    config = make_run(2, sbd_enabled=True, quorum={"auto_tie_breaker": True}).check().nodes["node1"].config
    assert parse_config(config["corosync_conf"]["text"]).keys["quorum.auto_tie_breaker"] == "1"


def test_sbd_with_all_options_for_each_node() -> None:
    options = {
        "SBD_DELAY_START": 101,
        "SBD_STARTMODE": "clean",
        "SBD_TIMEOUT_ACTION": "reboot,flush",
        "SBD_WATCHDOG_TIMEOUT": 10,
    }
    by_host = {f"node{n}": {"sbd_devices": [f"/dev/loop{n}"], "sbd_watchdog": f"/dev/watchdog{n}"} for n in (1, 2)}
    config = make_run(2, by_host, sbd_enabled=True, sbd_options=options).check().nodes["node2"].config
    expected = {**options, "SBD_DEVICE": "/dev/loop2", "SBD_WATCHDOG_DEV": "/dev/watchdog2"}
    settings = parse_environment(config["sbd"]["file"]["text"])
    assert {name: str(value) for name, value in expected.items()}.items() <= settings.items()
