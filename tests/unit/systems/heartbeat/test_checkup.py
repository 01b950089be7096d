# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules of the check-up, and the adoption, on a pair of Linux-HA."""

from __future__ import annotations

import copy
from pathlib import Path
from typing import Any

import pytest
from checkup_world import build_cluster, list_firing
from module_utils.catalogue.rules.vips import VIP_RULES
from module_utils.daemon.config.load import load_directory
from module_utils.host.inspection import Node
from module_utils.systems.heartbeat.checkup.adopt import adopt_cluster, read_export
from module_utils.systems.heartbeat.checkup.read import describe_member
from module_utils.systems.heartbeat.checkup.rules import RULES

NODE = Node(lambda _command: (1, "", ""))
OWN_RULES = [rule for rule in RULES if rule not in VIP_RULES]
FILES = {
    "ha.cf": "deadtime 10\ninitdead 30\nudpport 695\nbcast eth0 eth1\nnode a b\nauto_failback on\nservice_restarts 2\n"
    "ping 192.0.2.1\nrespawn hacluster /usr/lib/heartbeat/ipfail\n#stonith_host * baytech 192.0.2.3 admin s3cr3t\n",
    "authkeys": "auth 2\n2 sha1 s3cr3t-key\n",
    "haresources": "a IPaddr::192.0.2.10/24/eth0 nginx\n",
    "nodeinfo": "a\n",
}
#: rule -> a text of the files, what replaces it, and what the nodes report
EXAMPLES: dict[str, tuple[str, str, Any]] = {
    "node-name-wrong": ("", "", {"node": "a.example.com"}),
    "two-holders": ("", "", {"holds_all": True}),
    "single-link": (" eth1", "", {}),
    "link-down": ("", "", {"dead_links": ["eth1 to b"]}),
    "service-not-checked": ("service_restarts 2", "", {}),
    "client-network-not-checked": ("respawn", "#", {}),
    "port-shared": ("695", "694", {}),
    "initdead-short": ("30", "15", {}),
    "authkeys-open": ("", "", {"authkeys_mode": 0o644}),
    "service-cannot-start": ("", "", {"config_tests": {"nginx": "unknown directive"}}),
    "service-starts-at-boot": ("", "", {"boot_units": ["nginx.service"]}),
    "fencing-off": ("nginx", "Filesystem::/dev/sdb::/srv::ext4", {}),
}


def build_pair(directory: Path, old: str = "", new: str = "", details: Any = ()) -> Any:
    for name, text in FILES.items():
        (directory / name).touch(0o600)
        (directory / name).write_text(text.replace(old, new))
    loaded = load_directory(str(directory))
    assert loaded.settings
    member = describe_member(NODE, loaded, loaded.settings, str(directory))
    member.details.update(details)
    members = [copy.deepcopy(member) for _host in "abc"]
    for member, host in zip(members, "abc"):
        member.host = host
        member.pid = 7
    members[2].details["channels"] = {"eth0": "broadcast, port 694"}
    return build_cluster("heartbeat", members[:2], members[2:])


@pytest.mark.parametrize("name", [rule.name for rule in OWN_RULES])
def test_a_rule_fires(tmp_path: Path, name: str) -> None:
    assert list_firing(OWN_RULES, build_pair(tmp_path)) == []
    assert list_firing(OWN_RULES, build_pair(tmp_path, *EXAMPLES[name])) == [name]


@pytest.mark.parametrize(
    ("old", "new", "names"),
    [
        ("eth1", "eth2", []),
        ("-key", "-yek", ["authkeys"]),
        ("time 10", "time 9", ["ha.cf"]),
        ("nginx", "", ["haresources"]),
    ],
)
def test_only_what_has_to_be_equal_is_compared(tmp_path: Path, old: str, new: str, names: list[str]) -> None:
    first = build_pair(tmp_path).members[0].shared
    second = build_pair(tmp_path, old, new).members[0].shared
    assert [Path(path).name for path in first if first[path] != second[path]] == names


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
    assert ["deadtmie" in error for error in member.config_errors] == [True]
    assert ["hbaping" in reason for reason in member.not_checked] == [True]
