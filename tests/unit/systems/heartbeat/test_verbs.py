# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plans and refusals of the verbs. n1 is the holder."""

from __future__ import annotations

import itertools
from collections.abc import Iterator

import pytest
from checkup_world import judge_states
from heartbeat_pair import KEY, VIP, Pair
from module_utils.daemon.config.authkeys import parse_authkeys
from module_utils.systems.heartbeat.system import HEARTBEAT
from module_utils.systems.heartbeat.verbs.rotation import list_stages
from pipeline_run import collect_arguments
from role_tasks import list_turn_tasks


@pytest.mark.parametrize(("verb", "node"), [("drain", "n1"), ("restart", ""), ("move", "n2")])
def test_a_drained_node_cannot_take_over(verb: str, node: str) -> None:
    pair = Pair()
    assert pair.plan(verb=verb, node=node).rows
    pair.states["n2"]["status"]["drained"] = ["n2"]
    assert "heartbeat_undrain -e ha_node=n2" in pair.get_refusal(verb=verb, node=node)


@pytest.mark.parametrize("load_state", ["masked", "not-found"])
@pytest.mark.parametrize(("verb", "node"), [("drain", "n1"), ("restart", ""), ("move", "n2")])
def test_a_node_whose_unit_cannot_start_cannot_take_over(verb: str, node: str, load_state: str) -> None:
    pair = Pair()
    pair.states["n2"]["unusable_units"] = {"shop": load_state}
    assert "n2" in pair.get_refusal(verb=verb, node=node)
    assert pair.plan(verb="drain", node="n2").rows


def test_a_replica_cannot_take_over() -> None:
    pair = Pair()
    pair.states["n2"]["status"]["groups"][0]["checks"] = [{"primary_only": True, "state": "failing"}]
    for verb, node in (("drain", "n1"), ("restart", "")):
        assert "Switch your database over first" in pair.get_refusal(verb=verb, node=node)
    assert pair.plan(verb="drain", node="n2").rows
    pair.validations["n1"] = {"action": "restart"}
    assert "A check with primary_only keeps the VIP on this node" in pair.get_refusal()


def test_verify_and_the_main_playbook_know_of_a_drain() -> None:
    pair = Pair()
    pair.states["n2"]["status"]["drained"] = ["n2"]
    verdict = judge_states(HEARTBEAT, pair.states)
    assert verdict.errors == []
    assert "heartbeat_undrain -e ha_node=n2" in "".join(finding.remedy for finding in verdict.warnings)
    pair.validations["n1"] = {"action": "restart"}
    assert "no other node is ready" in pair.get_refusal()


def test_all_daemons_have_to_know_the_drain() -> None:
    pair = Pair()
    del pair.states["n2"]["status"]["drained"]
    assert "n2 speaks the protocol of Linux-HA" in pair.get_refusal(verb="drain", node="n1")


def test_a_move_is_refused_before_a_failback() -> None:
    pair = Pair(3)
    pair.states["n3"]["failback_groups"] = [KEY]
    assert "about to fail back to n3" in pair.get_refusal(verb="move", node="n2")
    pair.states["n3"]["status"]["standby"] = [KEY]
    assert collect_arguments(pair.plan(verb="move", node="n2", resource=VIP), "take_over")["n2"]["group"] == KEY


@pytest.mark.parametrize("verb", ["restart", "rotate"])
def test_other_changes_come_first(verb: str) -> None:
    pair = Pair()
    pair.validations["n2"] = dict.fromkeys(("reasons", "other_reasons"), ("/etc/ha.d/ha.cf differs",))
    assert "n2: /etc/ha.d/ha.cf differs" in pair.get_refusal(verb=verb)


def test_the_new_key_is_from_the_inventory_or_generated() -> None:
    pair = Pair(key="the-former-secret")
    content = pair.start_run().render().nodes["n1"].config["rendered"]["authkeys"]["content"]
    pair.node_files = {host: {"/etc/ha.d/authkeys": content.encode()} for host in pair.members}
    assert not pair.plan(verb="rotate").rows
    for key in ("the-following-secret", ""):
        pair.set_variables(key=key)
        (text,) = {stage["text"] for stage in collect_arguments(pair.plan(verb="rotate"), "write_keys").values()}
        assert "the-former-secret" not in text
        assert f"1 sha256 {key}" in text


def list_moments(files: dict[str, str], secret: str) -> Iterator[dict[str, str]]:
    """Yield the files of the nodes at each moment of a rotation."""
    for stage in list_stages(files, dict.fromkeys(files, f"auth 1\n1 sha256 {secret}\n")).values():
        yield from ({**files, host: stage[host]} for host in files)
        files = stage
        yield files


def test_the_nodes_hear_each_other_wherever_a_rotation_stops_and_in_the_next_one() -> None:
    for interrupted in list_moments(dict.fromkeys("ab", "auth 1\n1 sha1 first\n15 sha1 extra\n"), "second"):
        for files in (interrupted, *list_moments(interrupted, "third")):
            for sender, receiver in itertools.permutations(parse_authkeys(text).keyring for text in files.values()):
                assert receiver.key(sender.active) == sender.signing_key()


DRAIN = ["Begin or end the drain", "Wait until the daemon has saved that for its next start"]


@pytest.mark.parametrize(
    ("verb", "turns"),
    [
        ("drain", [["hand_over", *DRAIN]]),
        ("undrain", [DRAIN]),
        ("move", [["Move the groups to this node"]]),
        ("restart", [["hand_over", "Restart heartbeat"]]),
    ],
)
def test_each_verb_runs_its_own_tasks(verb: str, turns: list[list[str]]) -> None:
    pair = Pair()
    for state in pair.states.values():
        state["status"]["drained"] = ["n2"] if verb == "undrain" else []
    assert list_turn_tasks("heartbeat", pair.plan(verb=verb, node="n2"), verb) == turns
