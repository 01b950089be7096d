# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the reader makes of the files, and the adoption, on a pair of Linux-HA."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from checkup_world import build_facts, list_findings
from heartbeat_pair import NODE, Pair
from module_utils.catalogue.rules.vips import VIPS_LEAVE_TOGETHER
from module_utils.daemon.config.load import load_directory
from module_utils.systems.heartbeat.adopt.variables import adopt_cluster
from module_utils.systems.heartbeat.read.files import Places, describe_files
from module_utils.systems.heartbeat.read.members import list_members
from module_utils.systems.heartbeat.read.reader import read_export
from module_utils.systems.heartbeat.rules.files import RULES

FILES = {
    "ha.cf": "deadtime 10\ninitdead 30\nudpport 695\nbcast eth0 eth1\nnode a b\nauto_failback on\nservice_restarts 2\n"
    "ping 192.0.2.1\nrespawn hacluster /usr/lib/heartbeat/ipfail\n#stonith_host * baytech 192.0.2.3 admin s3cr3t\n",
    "authkeys": "auth 2\n2 sha1 s3cr3t-key\n",
    "haresources": "a IPaddr::192.0.2.10/24/eth0 nginx\n",
    "nodeinfo": "a\n",
}


def build_pair(directory: Path, old: str = "", new: str = "", *, is_linux_ha: bool = True) -> Any:
    for name, text in FILES.items():
        (directory / name).touch(0o600)
        (directory / name).write_text(text.replace(old, new))
    members = []
    for host in "ab":
        source = str(directory)
        files = describe_files(NODE, load_directory(source), source, Places(source), host, is_linux_ha=is_linux_ha)
        [member] = list_members({**Pair.make_idle("n1"), "files": files, "pid": 7})
        member.host = host
        members.append(member)
    facts = build_facts("heartbeat", members)
    for machine in facts.machines.values():
        machine["starts_at_boot"] = {"heartbeat.service": True}
    return facts


@pytest.mark.parametrize(
    ("old", "new", "names"),
    [
        ("eth1", "eth2", []),
        ("-key", "-yek", ["authkeys"]),
        ("time 10", "time 9", ["deadtime"]),
        ("nginx", "", ["haresources/IPaddr::192.0.2.10/24/eth0"]),
    ],
)
def test_only_what_has_to_be_equal_is_compared(tmp_path: Path, old: str, new: str, names: list[str]) -> None:
    first = build_pair(tmp_path).members[0].shared
    second = build_pair(tmp_path, old, new).members[0].shared
    assert [name for name in first if first[name] != second[name]] == names


def test_the_key_stays_on_the_node_and_a_fence_password_is_vaulted(tmp_path: Path) -> None:
    cluster = build_pair(tmp_path)
    export = read_export(NODE, cluster.members[0])
    adoption = adopt_cluster(cluster, {"a": export, "b": export})
    assert "s3cr3t-key" not in str(export)
    assert "s3cr3t" not in str([cluster, adoption.variables, adoption.files])
    addresses = [{"ip": "192.0.2.10", "prefix": 24, "device": "eth0"}]
    assert adoption.variables["heartbeat_vip_groups"] == [{"node": "a", "addresses": addresses, "services": ["nginx"]}]


def test_what_only_our_daemon_lacks_is_no_error(tmp_path: Path) -> None:
    member = build_pair(tmp_path, "udpport", "hbaping fc0\ndeadtmie 3\nudpport").members[0]
    assert ["deadtmie" in finding.text for finding in member.findings] == [True]
    assert ["hbaping" in reason for reason in member.not_checked] == [True]


def test_open_keys_are_no_error_of_the_files(tmp_path: Path) -> None:
    build_pair(tmp_path)
    (tmp_path / "authkeys").chmod(0o644)
    files = describe_files(NODE, load_directory(str(tmp_path)), str(tmp_path), Places(str(tmp_path)), "a")
    assert files
    assert (files["errors"], files["authkeys_mode"]) == ([], 0o644)


@pytest.mark.parametrize("is_linux_ha", [True, False])
def test_only_linux_ha_removes_the_other_vips_of_a_subnet(tmp_path: Path, is_linux_ha: bool) -> None:
    facts = build_pair(tmp_path, "nginx", "198.51.100.1/25/eth0 198.51.100.2/25/eth0", is_linux_ha=is_linux_ha)
    for machine in facts.machines.values():
        machine["sysctl"] = {"net.ipv4.conf.all.promote_secondaries": "0"}
    assert bool(list_findings([VIPS_LEAVE_TOGETHER], facts)) == is_linux_ha


def test_each_disk_is_a_risk_of_its_own(tmp_path: Path) -> None:
    facts = build_pair(tmp_path, "nginx", "Filesystem::/dev/a::/a::xfs Filesystem::/dev/b::/b::xfs")
    names = {finding.name for finding in list_findings(RULES, facts) if finding.rule == "fencing-off"}
    assert names == {"fencing-off:Filesystem::/dev/a", "fencing-off:Filesystem::/dev/b"}
