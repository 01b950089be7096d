# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reading a daemon's dump, judging a group by it, and what a change of one node takes."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path
from typing import Any

import pytest
from module_utils.common.revision import REVISION, revised, revision_of
from module_utils.keepalived import changes, dump, health, state, syntax, trial
from module_utils.keepalived.trial import Found, outcome

#: two instances as keepalived 2.2.7 writes them, shortened
RECORDED = [
    {
        "data": {
            "iname": "web", "ifp_ifname": "eth0", "last_transition": 1795184994.9, "vrid": 51, "base_priority": 100,
            "effective_priority": 100, "adver_int": 0.2, "state": 2, "version": 3,
            "vips": ["192.0.2.100/24 dev eth0 scope global set"],
        },
        "stats": {"advert_rcvd": 0, "advert_sent": 14, "become_master": 1},
    },
    {"data": {"iname": "web_6", "state": 1, "vrid": 51, "vips": ["2001:db8::100/64 dev eth0 scope global"]}},
]  # fmt: skip


def test_a_dump_is_read() -> None:
    found = dump.instances(json.dumps(RECORDED))
    assert {name: entry["state"] for name, entry in found.items()} == {"web": "master", "web_6": "backup"}
    assert found["web"]["addresses"] == ["192.0.2.100"]
    assert found["web"]["became_master"] == 1
    assert dump.instances(json.dumps({"vrrp": RECORDED})) == found


@pytest.mark.parametrize("text", ["", "[{", "{}", '"x"', '[{"data": {}}]'])
def test_a_dump_that_can_not_be_read_is_said_so(text: str) -> None:
    with pytest.raises(dump.BadDump):
        dump.instances(text)


def entry(state: str) -> dict[str, Any]:
    return {"state": state, "addresses": ["192.0.2.100"], "virtual_router_id": 51}


@pytest.mark.parametrize(
    ("role", "drained", "present", "complaint"),
    [
        ("fault", False, [], "state fault"),
        ("master", False, [], "lacks 192.0.2.100"),
        ("backup", False, ["192.0.2.100"], "still has"),
        ("fault", True, [], ""),
        ("master", False, ["192.0.2.100"], ""),
    ],
)
def test_a_nodes_own_problems(role: str, drained: bool, present: list[str], complaint: str) -> None:
    interfaces = {"eth0": [{"address": address} for address in present]}
    found = health.problems(answer(role, is_in_maintenance=drained, interfaces=interfaces))
    assert bool(found) == bool(complaint)
    assert all(complaint in sentence for sentence in found)


def test_an_address_at_which_nobody_answers_is_a_problem() -> None:
    found = health.problems(answer("backup", interfaces={}, neighbours={"192.0.2.1": "", "192.0.2.2": "aa"}))
    assert found == ["nobody answers at 192.0.2.1"]


def test_an_instance_that_had_to_stay_is_missed() -> None:
    found = health.problems(answer("backup", interfaces={}, held_here=[]), holds=["web"])
    assert found == ["web has moved away from this node"]


def answer(role: str, **more: Any) -> dict[str, Any]:
    return {
        "running": True, "problems": [], "instances": {"web": entry(role)}, "shared_hash": "1", "macs": [],
        "neighbours": {}, **more,
    }  # fmt: skip


def test_a_node_holds_what_it_is_master_of() -> None:
    assert health.held({"web": entry("master"), "page": entry("backup"), "api": entry("master")}) == ["api", "web"]


def test_a_healthy_group_has_no_complaints() -> None:
    states = {
        "n1": answer("master", macs=["aa"]),
        "n2": answer("backup", neighbours={"192.0.2.100": "aa"}),
    }
    assert health.complaints(states, ["n1", "n2"]) == []


@pytest.mark.parametrize(
    ("second", "complaint"),
    [
        (answer("master"), "2 masters: n1, n2"),
        (answer("backup", shared_hash="2"), "configurations differ"),
        (answer("backup", is_edited=True), "n2: keepalived.conf was changed by hand"),
        (answer("backup", neighbours={"192.0.2.100": "bb"}), "not n1's"),
        (answer("backup", problems=["nobody answers"]), "n2: nobody answers"),
        (answer("backup", instances={}), "does not know web"),
        ({"running": False, "problems": ["keepalived.service does not run"]}, "does not run"),
        ({}, "did not answer"),
    ],
)
def test_what_is_wrong_with_a_group_is_said(second: dict[str, Any], complaint: str) -> None:
    found = health.complaints({"n1": answer("master", macs=["aa"]), "n2": second}, ["n1", "n2"])
    assert any(complaint in sentence for sentence in found), found


def test_a_group_without_a_master_is_said_to_have_none() -> None:
    states = {name: answer("backup") for name in ("n1", "n2")}
    assert health.complaints(states, ["n1", "n2"]) == ["web has 0 masters"]


def conf(**words: str) -> str:
    lines = "".join(f"    {key} {value}\n" for key, value in {"interface": "eth0", "priority": "100", **words}.items())
    return f"vrrp_instance web {{\n{lines}}}\n"


@pytest.mark.parametrize(
    ("found", "wanted", "action"),
    [
        (Found(False, "", [], False), conf(), "start"),
        (Found(True, conf(), [], False), conf(), "none"),
        (Found(True, conf(), [], True), conf(), "reload"),
        (Found(True, conf(), [], False), conf(priority="90"), "reload"),
        (Found(True, conf(), [], False), conf(interface="eth1"), "restart"),
        (Found(True, conf(), [], False), "", "restart"),
        (Found(True, conf(), ["its unit"], False), conf(), "restart"),
        # no line `version` means 2, as a configuration written by hand has it
        (Found(True, conf(), [], False), conf(version="2"), "reload"),
    ],
)
def test_the_least_that_is_enough_is_done(found: Found, wanted: str, action: str) -> None:
    done = outcome(found, wanted)
    assert done["action"] == action
    assert bool(done["reasons"]) == (action != "none")
    assert done["hazards"] == []


def test_a_reason_names_what_differs() -> None:
    assert changes.differences(conf(), conf(priority="90", garp_master_delay="1")) == [
        "web changes priority, garp_master_delay"
    ]
    assert changes.differences("a {\n x\n}\n", "b {\n x\n}\n") == ["new b", "no a any more"]
    assert changes.differences(conf(), "# a comment\n" + conf()) == []


@pytest.mark.parametrize(
    ("arguments", "path"),
    [
        (["/usr/sbin/keepalived", "--dont-fork"], state.CONFIG),
        (["keepalived", "-f", "/a"], "/a"),
        (["keepalived", "-f/a", "-D"], "/a"),
        (["keepalived", "--use-file", "/a"], "/a"),
        (["keepalived", "--use-file=/a", "--use-file=/b"], "/b"),
        ([], state.CONFIG),
    ],
)
def test_the_file_that_a_daemon_reads_follows_from_its_arguments(arguments: list[str], path: str) -> None:
    assert state.config_of(arguments) == path


def test_the_addresses_of_a_configuration_by_hand_are_found() -> None:
    text = """vrrp_instance VI_1 {
        virtual_ipaddress { 192.0.2.1/24 dev eth0
        192.0.2.2 }
        virtual_ipaddress_excluded {
          2001:db8::1/64
        }
    }"""
    assert state.moving(syntax.parse(text)) == ["192.0.2.1", "192.0.2.2", "2001:db8::1"]


@pytest.mark.parametrize(
    "word", ["interface", "use_vmac", "use_ipvlan", "vrf", "version", "virtual_router_id", "native_ipv6"]
)
def test_what_an_instance_is_bound_to_needs_a_restart(word: str) -> None:
    """Keepalived loses addresses when a reload changes it."""
    assert changes.unreloadable(conf(**{word: "1"}), conf(**{word: "2"})) == [f"web changes {word}"]


@pytest.mark.parametrize(
    "word", ["net_namespace", "net_namespace_ipvs", "instance", "use_pid_dir", "nftables", "vrrp_notify_fifo"]
)
def test_what_is_read_only_at_the_start_needs_a_restart(word: str) -> None:
    once = "global_defs {{\n    {} {}\n}}\n"
    assert changes.unreloadable(once.format(word, "a"), once.format(word, "b")) == [f"{word} is read only at the start"]


@pytest.mark.parametrize("word", ["virtual_router_id", "version", "native_ipv6"])
def test_what_both_sides_have_to_agree_on_is_a_hazard(word: str) -> None:
    assert changes.hazards(conf(**{word: "2"}), conf(**{word: "3"})) == [f"web changes {word}"]


def test_a_change_that_makes_nodes_deaf_is_a_hazard() -> None:
    assert changes.hazards(conf(), conf(priority="90")) == []
    assert changes.hazards(conf(virtual_router_id="51"), conf(virtual_router_id="52")) == [
        "web changes virtual_router_id"
    ]
    multicast = "vrrp_instance web {\n    unicast_peer {\n        192.0.2.1\n    }\n}\n"
    assert "between unicast and multicast" in changes.hazards(conf(), multicast)[0]


def addressed(*lines: str, **words: str) -> str:
    return conf(**words).replace(
        "}", "    virtual_ipaddress {\n" + "".join(f"        {line}\n" for line in lines) + "    }\n}"
    )


@pytest.mark.parametrize(
    ("before", "after", "found"),
    [
        (addressed("192.0.2.1"), addressed("192.0.2.1", "192.0.2.2"), ["web changes virtual_ipaddress"]),
        (addressed("192.0.2.1/24"), addressed("192.0.2.1/25 dev eth0"), []),
        (conf(advert_int="1"), conf(advert_int="2"), ["web changes advert_int"]),
        # a backup takes the interval of its master in version 3
        (conf(version="3", advert_int="1"), conf(version="3", advert_int="2"), []),
        (conf(), conf(advert_int="1", version="2"), []),
        (conf(priority="90"), conf(priority="80"), []),
        (conf(), "", []),
        ("", conf(), []),
    ],
)
def test_what_nodes_would_drop_each_others_adverts_for_goes_to_all_at_once(
    before: str, after: str, found: list[str]
) -> None:
    assert changes.in_step(before, after) == found
    assert changes.hazards(before, after) == []


def test_a_new_password_goes_to_all_at_once() -> None:
    old, new = (
        conf().replace("}", f"    authentication {{\n        auth_pass {word}\n    }}\n}}") for word in ("a", "b")
    )
    assert changes.in_step(old, new) == ["web changes authentication"]
    assert changes.hazards(old, new) == []


@pytest.mark.parametrize(
    ("code", "said", "objections"),
    [
        (0, "a warning", []),
        (5, "Non-existent interface", ["Non-existent interface"]),
        # a test fails for what is no objection, too
        (5, "(Line 60) Rule has no preference specified - setting to 16384.", []),
        (5, "Rule has no preference specified\nUnknown keyword 'x'", ["Unknown keyword 'x'"]),
        (6, "", ["keepalived --config-test ended with 6"]),
        # as 2.2.7 ends when there are scripts
        (-15, "(x: Line 3) Warning - cannot track\n", []),
        (-15, "", []),
        (143, "", []),
        (
            -15,
            "(Line 74) Unknown keyword 'x'\n(keepalived.conf: Line 74) Unknown keyword 'x'\n",
            ["(Line 74) Unknown keyword 'x'"],
        ),
    ],
)
def test_what_a_config_test_objects_to(code: int, said: str, objections: list[str]) -> None:
    assert trial.objections(code, said) == objections


def test_differences_have_no_passwords(tmp_path: Path) -> None:
    path = tmp_path / "keepalived.conf"
    old, new = (f"a {{\n    auth_pass {secret}\n    priority {secret[-1]}\n}}\n" for secret in ("older1", "newer2"))
    (shown,) = trial._diffs({"files": [], "config_file": str(path), "config": new}, old)
    assert "-    auth_pass ***\n-    priority 1\n+    auth_pass ***\n+    priority 2\n" in shown["prepared"]
    assert "older" not in shown["prepared"]
    assert "newer" not in shown["prepared"]


@pytest.mark.parametrize("loaded", ["Nice=1", "Nice=2"])
def test_a_unit_that_an_interrupted_run_has_written_takes_a_restart(tmp_path: Path, loaded: str) -> None:
    """Without a daemon-reload, even a process that is younger than the file runs with the old unit."""
    old, new = (revised(f"Environment={REVISION}=\n{line}\n") for line in (loaded, "Nice=2"))
    path = tmp_path / "keepalived.service.d" / "steadfast.conf"
    path.parent.mkdir()
    path.write_text(new)
    draft = {"config_file": "/a", "version": "", "files": [{"path": [str(path)], "content": new}]}
    command, environment = ["/bin/sh", "-c", "echo; read line"], {REVISION: revision_of(old)}
    with subprocess.Popen(command, env=environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as daemon:
        assert daemon.stdout is not None
        daemon.stdout.readline()
        found = trial._restarts(lambda _command: (0, "", ""), draft, {"MainPID": str(daemon.pid)}, "/a")
    assert found == ([] if old == new else ["the settings of its unit have changed"])
