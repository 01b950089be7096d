# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the role's templates write: golden files, the tutorials' configurations, and characters that must survive."""

from __future__ import annotations

import os
import re
from pathlib import Path
from typing import Any

import pytest
import yaml
from heartbeat_pair import Pair
from module_utils.daemon.config.directives import OWN_DIRECTIVES
from module_utils.daemon.config.ha_cf import parse_ha_cf
from module_utils.daemon.config.load import LoadResult, load_directory
from module_utils.systems.heartbeat.system import HEARTBEAT
from pipeline_run import ROOT, PipelineRun

GOLDEN = Path(__file__).resolve().parent / "golden"
FILES = ("ha.cf", "authkeys", "haresources", "heartbeat.service", "hbctl", "heartbeat-metrics.service")
FULL: dict[str, Any] = {
    "heartbeat_key": "0123456789abcdef",
    "heartbeat_vip_groups": [
        {
            "node": "debian1",
            "addresses": [
                {"ip": "192.0.2.10", "prefix": 24, "device": "ens3"},
                {"ip": "2001:db8::10", "prefix": 64, "device": "ens3"},
            ],
            "services": ["cron", {"name": "script", "arguments": ["one", "two"]}],
        },
        {"node": "debian2", "addresses": [{"ip": "192.0.2.20"}]},
    ],
    "heartbeat_links": [
        {"network": "10.9.8.0/24"},
        {"type": "bcast", "device": "ens3"},
        {"type": "mcast", "device": "ens4"},
    ],
    "heartbeat_logfile": "/var/log/ha-log",
    "heartbeat_pings": ["192.0.2.1"],
    "heartbeat_ping_groups": [{"name": "routers", "members": ["192.0.2.2", "192.0.2.3"]}],
    "heartbeat_ipfail_enabled": True,
    "heartbeat_env": {"SITE": "north"},
    "heartbeat_fence_devices": [{"type": "fence_ipmilan", "file": "/dev/null"}],  # the check reads it
    "heartbeat_watchdog": "/dev/watchdog",
    "heartbeat_directives": {"deadtime": 4, "rtprio": [10]},
    "heartbeat_ha_cf_extra": "hopfudge 3",
    "heartbeat_metrics_textfile_directory": "/var/lib/prometheus/node-exporter",
    "heartbeat_extra_keys": [{"id": 2, "method": "sha1", "secret": "old"}],
}


def make_state(number: int) -> dict[str, Any]:
    addresses = {"ens3": [(f"192.0.2.1{number}", "ens3")], "ens4": [(f"10.9.8.{number}", "ens4"), ("10.9.8.99", "")]}
    interfaces = {
        device: [{"address": address, "label": label} for address, label in entries]
        for device, entries in addresses.items()
    }
    return {**Pair.make_idle("n1"), "interfaces": interfaces, "default_interface": "ens3"}


def write_files(directory: Path, hosts: dict[str, dict[str, Any]]) -> None:
    """Write the files of each host into a directory of its name."""
    states = {host: make_state(number) for number, host in enumerate(hosts, 1)}
    for host, node in PipelineRun(HEARTBEAT, hosts, states).render().nodes.items():
        (directory / host).mkdir()
        for entry in (*node.config["daemon_files"], *node.config["support_files"], node.config["metrics_unit"]):
            if "content" in entry:
                path = directory / host / Path(entry["path"][0]).name
                path.touch(0o600)
                path.write_text(entry["content"])


def load(directory: Path, host: str) -> LoadResult:
    """Return what the daemon's own parser says about the files."""
    return load_directory(str(directory / host), host)


def write_tutorial(directory: Path, name: str) -> None:
    inventory = yaml.safe_load((ROOT / "inventories" / "heartbeat_tutorials" / f"{name}.yml").read_text())
    group = inventory["all"]["children"]["heartbeat"]
    # The tutorial has a second network, but no link over it.
    common = {**group["vars"], "heartbeat_cluster_network_enabled": False}
    write_files(directory, {host: {**common, **(variables or {})} for host, variables in group["hosts"].items()})


def test_the_files_of_a_pair(tmp_path: Path) -> None:
    """Set STEADFAST_WRITE_GOLDEN=1 to write the golden files again. Read the difference before you commit it."""
    write_files(tmp_path, {"debian1": FULL, "debian2": FULL})
    for host in ("debian1", "debian2"):
        assert load(tmp_path, host).errors() == ()
        for name in FILES:
            # The revision changes with each change of the daemon.
            text = re.sub("(?<=_REVISION=)[0-9a-f]{64}", "", (tmp_path / host / name).read_text())
            if os.environ.get("STEADFAST_WRITE_GOLDEN"):
                (GOLDEN / host / name).write_text(text)
            assert text == (GOLDEN / host / name).read_text()


@pytest.mark.parametrize(
    ("variables", "lines"),
    [
        ({}, ["monitor_interval 2", "service_restarts 2"]),
        ({"heartbeat_monitor_interval": "", "heartbeat_service_recovery_enabled": False}, []),
        (
            {"heartbeat_service_restarts": 0, "heartbeat_on_stop_failure": "reset"},
            ["monitor_interval 2", "service_restarts 0", "on_stop_failure reset"],
        ),
    ],
)
def test_the_lines_that_linux_ha_does_not_know(tmp_path: Path, variables: dict[str, object], lines: list[str]) -> None:
    write_files(tmp_path, {"debian1": {**FULL, **variables}, "debian2": {**FULL, **variables}})
    ha_cf = (tmp_path / "debian1" / "ha.cf").read_text().splitlines()
    assert [line for line in ha_cf if line.startswith(OWN_DIRECTIVES)] == lines


def test_the_tutorial_with_unicast(tmp_path: Path) -> None:
    write_tutorial(tmp_path, "ucast")
    common = (
        "debugfile /var/log/ha-debug|logfile /var/log/ha-log|logfacility local0|keepalive 2|deadtime 30|warntime 10|"
        "initdead 60|udpport 694|auto_failback on|node master|node slave|ping 192.168.0.250|"
        "respawn hacluster /usr/lib/heartbeat/ipfail|monitor_interval 2|service_restarts 2"
    )
    for host, peer in (("master", "192.168.0.22"), ("slave", "192.168.0.21")):
        lines = [line for line in (tmp_path / host / "ha.cf").read_text().splitlines() if line and line[0] != "#"]
        assert sorted(lines) == sorted([*common.split("|"), f"ucast eth0 {peer}"])
        assert lines.index("udpport 694") < lines.index(f"ucast eth0 {peer}")
        assert "master IPaddr::192.168.0.30 nginx\n" in (tmp_path / host / "haresources").read_text()


def test_the_tutorial_with_multicast_and_full_names(tmp_path: Path) -> None:
    write_tutorial(tmp_path, "mcast")
    for host in ("node1.hoo.com", "node2.hoo.com"):
        text = (tmp_path / host / "ha.cf").read_text()
        assert {"mcast eth0 225.16.1.1 694 1 0", "deadtime 8", "compression bz2"} <= set(text.splitlines())
        assert "initdead" not in text
        assert "node1.hoo.com IPaddr::192.168.249.188/24/eth0 httpd" in (tmp_path / host / "haresources").read_text()


@pytest.mark.parametrize(("name", "host", "typed"), [("ucast", "master", "master"), ("mcast", "node1.hoo.com", "fqdn")])
def test_an_inventory_has_every_setting_of_its_tutorial(tmp_path: Path, name: str, host: str, typed: str) -> None:
    write_tutorial(tmp_path, name)
    tutorial = (ROOT / "tests/unit/daemon/config/fixtures" / typed / "ha.cf").read_text()
    expected = parse_ha_cf(f"{tutorial}\nmonitor_interval 2\nservice_restarts 2\n").settings
    assert expected is not None
    assert load(tmp_path, host).settings == expected


def test_hostile_characters_arrive_unharmed(tmp_path: Path) -> None:
    secret = "a\"b'c$d%e`f{{g}}h\\i!j"
    command = "/bin/echo \"a b\" '$HOME' 50% {{x}}"
    variables = {"heartbeat_key": secret, "heartbeat_respawns": [{"user": "root", "command": command}]}
    write_files(tmp_path, {"a": variables, "b": variables})
    configuration = load(tmp_path, "a").configuration
    assert configuration is not None
    assert configuration.keyring.signing_key().secret == secret.encode()
    assert configuration.settings.respawns[0].command == command


def test_serial_ipv6_and_failfast_have_variables() -> None:
    links = [{"peer_addresses": ["fd00::2"]}, {"type": "mcast", "group": "ff12::1"}, {"type": "serial", "device": "/x"}]
    text = Pair(links=links, pings=["fd00::9"], respawns=[{"user": "root", "command": "/x", "failfast": True}]).render()
    assert "baud 19200\nucast6 eth0 fd00::2\nmcast6 eth0 ff12::1 694 1 0\nserial /x\n" in text
    assert {"ping6 fd00::9", "failfast root /x"} <= set(text.splitlines())


def test_values_that_are_false_or_zero_are_written() -> None:
    lines = Pair(debug=0, realtime=False, hopfudge=0, log_badpack="yes", auto_failback="false").render().splitlines()
    assert {"debug 0", "realtime off", "hopfudge 0", "log_badpack yes", "auto_failback off"} <= set(lines)


def test_directives_replace_lines_in_place_and_follow_at_the_end() -> None:
    text = Pair(3, directives={"ucast": ["x 1", "x 2"], "auto_failback": "", "realtime": False}).render()
    assert "udpport 694\nucast x 1\nucast x 2\n\n" in text
    assert "auto_failback" not in text
    assert text.endswith("\nrealtime off\n")


def test_an_address_may_have_a_broadcast_address_and_a_key_may_have_no_secret() -> None:
    address = {"ip": "192.0.2.9", "prefix": 0, "device": "eth0", "broadcast": "192.0.2.255"}
    pair = Pair(
        vip_groups=[{"node": "n1", "addresses": [address]}],
        key="x",
        extra_keys=[{"id": 2, "method": "crc", "secret": ""}],
    )
    assert pair.render(file="haresources") == "n1 IPaddr::192.0.2.9/0/eth0/192.0.2.255\n"
    assert pair.render(file="authkeys") == "auth 1\n1 sha256 x\n2 crc\n"


def test_the_cluster_network_gets_a_link_unless_it_has_one() -> None:
    pair = Pair(by_host={f"n{number}": {"node_cluster_address": f"10.0.0.{number}/24"} for number in (1, 2)})
    for number in (1, 2):
        pair.states[f"n{number}"]["interfaces"]["eth1"] = [{"address": f"10.0.0.{number}", "label": "eth1"}]
    assert "ucast eth0 192.0.2.12\nucast eth1 10.0.0.2\n" in pair.render()
    # also to a member that is down
    pair.inventory["n2"] = {"node_cluster_address": "10.0.0.2/24", "link_addresses": {"eth0": "192.0.2.12"}}
    pair.set_variables(absent_members=["n2"], node_cluster_address="10.0.0.1/24")
    assert "ucast eth0 192.0.2.12\nucast eth1 10.0.0.2\n" in pair.render()
    pair.variables["n1"]["heartbeat_links"] = [{"type": "bcast", "device": "eth1"}]
    assert "ucast" not in pair.render()


@pytest.mark.parametrize(
    ("directives", "lines"),
    [
        ({}, ["PrivateDevices=true"]),
        (
            {"logfile": "/l/a", "debugfile": "/l/b", "serial": "/dev/ttyS0", "watchdog": "/dev/watchdog"},
            ["ReadWritePaths=-/l", "DevicePolicy=closed", "DeviceAllow=/dev/ttyS0 rw", "DeviceAllow=/dev/watchdog w"],
        ),
    ],
)
def test_the_unit_opens_what_ha_cf_names(directives: dict[str, str], lines: list[str]) -> None:
    unit = Pair(directives=directives).start_run().render().nodes["n1"].config["daemon_files"][0]["content"]
    assert [line for line in unit.splitlines() if re.match("ReadWrite|Device|PrivateDev", line)] == lines
