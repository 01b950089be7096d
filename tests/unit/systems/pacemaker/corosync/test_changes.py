# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests whether a change of corosync.conf or of Pacemaker's environment needs a restart, and corosync's timers."""

from __future__ import annotations

from contextlib import nullcontext
from types import SimpleNamespace
from typing import Any

import pytest
from checkup_world import list_findings
from module_utils.catalogue.facts import Facts, Member
from module_utils.systems.pacemaker.change.validate import run_corosync_test
from module_utils.systems.pacemaker.config import daemons
from module_utils.systems.pacemaker.config.corosync import qdevice, timers
from module_utils.systems.pacemaker.config.corosync.changes import compare_keys, needs_restart
from module_utils.systems.pacemaker.config.corosync.parser import parse_cmap, parse_config
from module_utils.systems.pacemaker.system import PACEMAKER
from module_utils.systems.pacemaker.types import Files
from pacemaker_variables import render_text

#: output of `corosync-cmapctl` 3.1.9 for render_keys(): the keys of the file, and some that corosync adds
CMAP = """\
logging.timestamp (str) = on
logging.to_logfile (str) = no
logging.to_syslog (str) = yes
nodelist.local_node_pos (u32) = 0
nodelist.node.0.name (str) = node1
nodelist.node.0.nodeid (u32) = 1
nodelist.node.0.ring0_addr (str) = 10.0.1.11
nodelist.node.0.ring1_addr (str) = 10.0.0.11
nodelist.node.1.name (str) = node2
nodelist.node.1.nodeid (u32) = 2
nodelist.node.1.ring0_addr (str) = 10.0.1.12
nodelist.node.1.ring1_addr (str) = 10.0.0.12
quorum.provider (str) = corosync_votequorum
quorum.two_node (u8) = 1
runtime.config.totem.token (u32) = 1500
totem.cluster_name (str) = lab
totem.crypto_cipher (str) = aes256
totem.crypto_hash (str) = sha256
totem.interface.0.bindnetaddr (str) = 10.0.1.11
totem.interface.1.bindnetaddr (str) = 10.0.0.11
totem.interface.1.knet_link_priority (u8) = 5
totem.link_mode (str) = passive
totem.token (u32) = 1500
totem.transport (str) = knet
totem.version (u32) = 2
"""


def render_keys(**variables: Any) -> dict[str, str]:
    return parse_config(
        render_text(**{"links": [{"number": 1, "priority": 5}], "totem": {"token": 1500}, **variables})
    ).keys


def test_a_corosync_that_has_read_the_file_needs_nothing() -> None:
    assert compare_keys(parse_cmap(CMAP), render_keys()) == {}


@pytest.mark.parametrize(
    ("variables", "action", "reason"),
    [
        ({"totem": {"token": 5000}}, "reload", "totem.token is 1500, will be 5000"),
        ({"totem": {}}, "reload", "totem.token is 1500, will be removed"),
        ({"links": [{"number": 1, "priority": 7}]}, "reload", "totem.interface.1.knet_link_priority is 5, will be 7"),
        ({"count": 3}, "reload", "node3 joins"),
        ({"qdevice": {"host": "10.0.0.9"}}, "reload", "quorum.device.model is not set, will be net"),
        ({"cluster_name": "other"}, "restart", "totem.cluster_name is lab, will be other"),
        ({"crypto_cipher": "aes128"}, "restart", "totem.crypto_cipher is aes256, will be aes128"),
        (
            {"links": [{"number": 1, "priority": 5, "transport": "sctp"}]},
            "restart",
            "knet_transport is not set, will be sctp",
        ),
        ({"quorum": {"wait_for_all": False}}, "restart", "quorum.wait_for_all is not set, will be 0"),
    ],
)
def test_a_change_restarts_corosync_only_if_a_reload_is_not_enough(
    variables: dict[str, Any], action: str, reason: str
) -> None:
    differences = compare_keys(parse_cmap(CMAP), render_keys(**variables))
    assert any(map(needs_restart, differences)) == (action == "restart")
    assert any(reason in message for message in differences.values()), differences


def test_a_default_of_corosync_is_no_difference() -> None:
    keys = render_keys()
    keys_without_default = {key: value for key, value in keys.items() if key != "totem.link_mode"}
    assert compare_keys(keys_without_default, keys) == compare_keys(keys, keys_without_default) == {}
    assert list(compare_keys(keys_without_default, {**keys, "totem.link_mode": "active"})) == ["totem.link_mode"]


@pytest.mark.parametrize(
    ("program", "desired", "managed", "reasons"),
    [
        ("/usr/sbin/pacemakerd", {}, [], []),
        ("/usr/sbin/pacemakerd", {"PCMK_debug": "no"}, ["PCMK_debug"], []),
        ("/usr/sbin/pacemakerd", {"PCMK_debug": "yes"}, [], ["PCMK_debug changes"]),
        ("/usr/sbin/pacemakerd", {}, ["PCMK_debug", "PCMK_gone"], ["PCMK_debug is removed"]),
        ("/usr/sbin/pacemakerd (deleted)", {}, [], ["the program on disk has changed"]),
    ],
)
def test_pacemaker_restarts_for_its_environment_and_its_program(
    program: str, desired: dict[str, str], managed: list[str], reasons: list[str]
) -> None:
    assert daemons.list_restart_reasons({"PATH": "/bin", "PCMK_debug": "no"}, program, desired, managed) == reasons


def test_only_the_block_of_the_role_is_read_and_quotes_are_removed() -> None:
    block = '# BEGIN steadfast.ha.pacemaker\nA=yes\n# comment\nB="1 2"\nC=\n# END steadfast.ha.pacemaker\n'
    variables = daemons.parse_environment(daemons.extract_environment_block(f"OTHER=1\n{block}PCMK_other=1\n"))
    assert variables == {"A": "yes", "B": "1 2", "C": ""}
    assert daemons.extract_environment_block("PCMK_other=1\n") == ""


#: output of `corosync-qdevice-tool -s -v` on Debian 12, shortened
QDEVICE_STATUS = """Qdevice information
-------------------
Model:			Net
HB interval:		3000ms
Sync HB interval:	30000ms
Configured node list:
    0	Node ID = 1
Last poll call:		2026-11-26T11:46:52 (cast vote)

Qdevice-net information
----------------------
QNetd host:		10.0.0.9:5403
Connect timeout:	2400ms
HB interval:		2400ms
TLS:			Required
Algorithm:		Fifty-Fifty split
Tie-breaker:		Node with lowest node ID
"""


@pytest.mark.parametrize(
    ("changes", "is_outdated"),
    [
        ({}, False),
        ({"timeout": 2000}, True),
        ({"sync_timeout": 9000}, True),
        ({"host": "10.0.0.8"}, True),
        ({"port": 5404}, True),
        ({"connect_timeout": 1000}, True),
        ({"tls": "on"}, True),
        ({"algorithm": "lms"}, True),
        ({"tie_breaker": "highest"}, True),
        ({"tie_breaker": "2"}, True),
        ({"tie_breaker": "lowest", "port": 5403, "sync_timeout": 30000}, False),
    ],
)
def test_a_qdevice_client_that_was_not_restarted_is_found(changes: dict[str, Any], is_outdated: bool) -> None:
    keys = render_keys(qdevice={"host": "10.0.0.9", "timeout": 3000, **changes})
    assert qdevice.is_client_outdated(QDEVICE_STATUS, keys) == is_outdated
    # a stopped client is started anyway, and that of a removed device is stopped
    assert not qdevice.is_client_outdated("", keys)
    assert not qdevice.is_client_outdated(QDEVICE_STATUS, parse_cmap(CMAP))


def test_times_follow_from_the_timers() -> None:
    assert timers.compute_token_timeout({"token": 1000, "token_coefficient": 650}, 2) == 1000
    assert timers.compute_token_timeout({"token": 1000, "token_coefficient": 650}, 3) == 1650
    assert timers.compute_token_timeout({"token": None}, 4) == 3000 + 2 * 650
    assert timers.compute_consensus_timeout({"token": 1000}, 2) == 1200
    # runtime.config.totem.hold of corosync 3.1.9 with these timers
    assert timers.compute_hold_time({"token": 1500, "token_coefficient": 500}, 3) == 370
    assert timers.compute_hold_time({"token": 1500, "hold": 20}, 2) == 20
    assert timers.compute_hold_time({"token": 2000, "token_retransmits_before_loss_const": 8}, 2) == 184
    assert timers.compute_settling_time({"token": 1500, "token_coefficient": 500}, 3) == 470
    assert timers.compute_consensus_timeout({"token": 1000, "consensus": 4000}, 2) == 4000
    assert timers.compute_detection_time({"token": 1500, "token_coefficient": 500}, 3) == 2000 + 2400


def list_unknown_options(text: str) -> list[tuple[int, str]]:
    facts = Facts("pacemaker", ["files"], [Member(Files(parse_config(text), str, None), host="db1")])
    findings = [finding for finding in list_findings(PACEMAKER.rules, facts) if finding.rule == "unknown-option"]
    return [(int(finding.location), f"{finding.text}. {finding.remedy}") for finding in findings]


def test_each_misspelt_option_gets_a_warning_with_a_suggestion() -> None:
    link = {
        "number": 1,
        "priority": 5,
        "ping_interval": 200,
        "ping_timeout": 900,
        "transport": "udp",
        "mcastport": 5407,
    }
    text = render_text(links=[link], qdevice={"host": "10.0.0.9", "port": 5403, "heuristics": {"ping": "/bin/true"}})
    assert list_unknown_options(text) == []
    lines = text.split("\n")
    for number, line in enumerate(lines):
        name, colon, value = line.partition(":")
        if colon and name.strip() not in ("linknumber", "exec_ping"):
            [(reported_line, message)] = list_unknown_options(
                "\n".join([*lines[:number], f"{name}x:{value}", *lines[number + 1 :]])
            )
            assert (reported_line, message.endswith(f"Did you mean {name.strip()}?")) == (number + 1, True), message


def test_an_error_in_the_log_of_corosync_gets_its_line() -> None:
    log = (
        "Dec 26 03:10:43 error   [MAIN  ] Cannot chdir to state directory /var/x. No such file or directory\n"
        "Dec 26 03:10:43 error   [MAIN  ] Corosync Cluster Engine exiting with status 16 at main.c:1411.\n"
    )
    cli: Any = SimpleNamespace(
        write_temporary_file=lambda _text: nullcontext("/tmp/a"), run=lambda _command: (16, "", log)
    )
    file: Any = {"path": "/etc/corosync.conf", "template": "my.j2", "text": "system {\nstate_dir: /var/x\n}\n"}
    assert run_corosync_test(cli, file) == [
        "corosync.conf:2 (rendered from my.j2): corosync does not accept it: "
        "Cannot chdir to state directory /var/x. No such file or directory"
    ]
