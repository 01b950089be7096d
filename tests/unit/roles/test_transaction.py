# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A failed change in a user's play, on stand-ins. ``tests/harm`` has the same on real nodes."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from ansible.release import __version__
from stand_in_clusters import Run, build_cluster, run_plays

ROLE = {"name": "steadfast.ha.keepalived"}
LATER = {"name": "A later role", "ansible.builtin.ping": {}}
FAILS = {"failed": True, "msg": "the disk is full"}
#: Before that version, Ansible rescues only the host that has failed, and ends the play for the others.
RESCUES_ALL = tuple(map(int, __version__.split(".")[:2])) >= (2, 17)


def run_change(directory: Path, *arguments: str, **results: Any) -> Run:
    """Only the standby c1n2 needs a change. The keywords are hosts, with more results of their modules."""
    hosts = build_cluster("keepalived", directory, changing="c1n2")
    for name, more in results.items():
        hosts[name].results.update(more)
    play = {"hosts": "all", "gather_facts": False, "roles": ["steadfast.ha.keepalived"], "tasks": [LATER]}
    run = run_plays(directory, hosts, [play], *arguments)
    return run._replace(output=" ".join(run.output.split()))


def list_checkpoint_steps(run: Run, host: str) -> list[str]:
    return [call.split()[-1] for call in run.journal if call.startswith(f"{host} checkpoint ")]


def run_after_unfinished_change(directory: Path, role: Any, *, changing: str = "", **variables: Any) -> Run:
    """The first run leaves its checkpoints, and its change of c1n2 does harm."""
    run_change(directory, **{host: {"failing_checkpoint_step": "drop"} for host in ("c1n1", "c1n2")})
    hosts = build_cluster("keepalived", directory, changing=changing)
    summary = {"id": "1", "hosts": [], "since": "noon", "has_changes": True, "is_undoing": False, "is_kept": False}
    for host in hosts.values():
        host.variables.update(variables)
        host.results["is_harmed"] = True
        host.results["keepalived_info"]["machine"]["checkpoints"] = {"keepalived": summary}
    harm = {"hosts": "c1n2", "gather_facts": False, "tasks": [{"steadfast.ha.node_files": {"files": []}}]}
    play = {"hosts": "all", "gather_facts": False, "tasks": [{"ansible.builtin.import_role": role}]}
    run = run_plays(directory, hosts, [harm, play])
    return run._replace(output=" ".join(run.output.split()))


def test_a_right_change_is_saved_first_and_drops_that_last(tmp_path: Path) -> None:
    run = run_change(tmp_path)
    assert (run.code, list_checkpoint_steps(run, "c1n1")) == (0, ["save", "drop"]), run.output
    assert run.journal.index("c1n1 checkpoint save") < run.journal.index("c1n2 node_files")


def test_harm_is_taken_back_under_the_lock_and_ends_the_play(tmp_path: Path) -> None:
    run = run_change(tmp_path, c1n2={"is_harmed": True})
    assert list_checkpoint_steps(run, "c1n2") == ["save", "compare", "restore", "drop"], run.output
    words = ["TAKEN BACK: the step 'c1n2: reload", "a line of the log", "The former state serves again"]
    assert (run.code, [word for word in words if word not in run.output]) == (2, []), run.output
    assert "c1n1 ping" not in run.journal
    assert "c1n2 lock" in run.journal[run.journal.index("c1n2 checkpoint drop") :]


def test_no_host_goes_back_from_a_change_that_has_passed(tmp_path: Path) -> None:
    run = run_change(tmp_path, c1n2={"failing_checkpoint_step": "drop"})
    assert (run.code, list_checkpoint_steps(run, "c1n2")) == (2, ["save"]), run.output
    assert "the file system is read-only" in run.output


def test_the_next_run_does_not_repeat_the_outage_that_it_has_just_ended(tmp_path: Path) -> None:
    run = run_after_unfinished_change(tmp_path, ROLE, changing="c1n2")
    assert (run.code, list_checkpoint_steps(run, "c1n2")[-2:]) == (2, ["restore", "drop"]), run.output
    assert "TAKEN BACK: the unfinished change of" in run.output
    assert "Correct the inventory" in run.output


def test_the_next_run_with_a_corrected_inventory_ends_green_and_says_what_it_has_taken_back(tmp_path: Path) -> None:
    run = run_after_unfinished_change(tmp_path, ROLE, keepalived_router_id="corrected")
    assert (run.code, "Correct the inventory" in run.output) == (0, False), run.output
    assert "an earlier run was taken back. Nothing else to do." in run.output


def test_verify_names_an_unfinished_change_first(tmp_path: Path) -> None:
    run = run_after_unfinished_change(tmp_path, {**ROLE, "tasks_from": "verify"})
    first = "not healthy. - the change of noon is unfinished. If no run is at work, run steadfast.ha.keepalived."
    assert (run.code, first in run.output, "clients-not-served" in run.output) == (2, True, True), run.output


def test_a_kept_change_stays_and_the_play_goes_on(tmp_path: Path) -> None:
    run = run_change(tmp_path, "-e", "ha_keep_failed_change=true", c1n2={"is_harmed": True})
    assert (run.code, list_checkpoint_steps(run, "c1n2")) == (0, ["save", "compare", "keep"]), run.output
    assert {"c1n1 ping", "c1n2 ping"} <= set(run.journal)
    assert "KEPT: the step 'c1n2: reload" in run.output


def test_a_wrong_value_of_that_variable_is_refused(tmp_path: Path) -> None:
    run = run_change(tmp_path, "-e", "ha_keep_failed_change=ture")
    assert "'ture' is neither true nor false" in run.output
    assert "c1n2 node_files" not in run.journal


def test_a_failed_way_back_keeps_the_saved_state_and_gives_the_next_command(tmp_path: Path) -> None:
    run = run_change(tmp_path, c1n2={"systemd_service": FAILS})
    assert run.code == 2
    assert "drop" not in list_checkpoint_steps(run, "c1n1")
    words = ["NOT TAKEN BACK", "The way back has failed", "c1n1: the former state", "Then run: ansible-playbook -i"]
    assert [word for word in words if word not in run.output] == [], run.output


def test_the_way_back_goes_on_without_a_node_that_is_lost_during_the_watch(tmp_path: Path) -> None:
    run = run_change(tmp_path, c1n1={"unreachable_after": "c1n2 node_files"})
    assert list_checkpoint_steps(run, "c1n2")[:3] == ["save", "compare", "restore"], run.output
    assert run.code
    assert "a node was lost during the step" in run.output
    assert "c1n1 no longer answers Ansible" in run.output


@pytest.mark.skipif(not RESCUES_ALL, reason="the lost host ends the play")
def test_the_last_message_is_printed_although_the_last_host_is_lost_on_the_way_back(tmp_path: Path) -> None:
    lost = {"is_harmed": True, "unreachable_after": "c1n2 checkpoint restore"}
    run = run_change(tmp_path, c1n1={"is_harmed": True}, c1n2=lost)
    assert run.code
    assert "c1n2 may still have the change" in run.output, run.output


@pytest.mark.skipif(not RESCUES_ALL, reason="the next run takes it back")
def test_a_task_that_fails_on_one_host_outside_of_a_turn_takes_all_back(tmp_path: Path) -> None:
    hosts = build_cluster("keepalived", tmp_path, changing="c1n2")
    for host in hosts.values():
        host.results["keepalived_step"]["validation"].update(missing=["a file"], is_pending=True)
    hosts["c1n1"].results["shell"] = hosts["c1n1"].results["command"] = FAILS
    run = run_plays(tmp_path, hosts, [{"hosts": "all", "roles": ["steadfast.ha.keepalived"], "tasks": [LATER]}])
    assert [list_checkpoint_steps(run, host)[-2:] for host in hosts] == [["restore", "drop"]] * 2, run.output
    assert "TAKEN BACK: the change has failed" in run.output
    assert "the disk is full" in run.output.rpartition("TAKEN BACK")[2]
    assert (run.code, "c1n2 ping" in run.journal) == (2, False)


def test_the_last_message_shows_no_secret(tmp_path: Path) -> None:
    hosts = build_cluster("keepalived", tmp_path, changing="c1n2")
    for host in hosts.values():
        host.variables["keepalived_instances"][0]["auth"] = {"password": "s3cr3t-1"}
    hosts["c1n2"].results["is_harmed"] = True
    hosts["c1n2"].results["keepalived_step"]["validation"]["reasons"] = ["a check gets s3cr3t-1"]
    run = run_plays(tmp_path, hosts, [{"hosts": "all", "roles": ["steadfast.ha.keepalived"]}])
    assert "TAKEN BACK: the step 'c1n2: reload (a check gets ***)'" in run.output, run.output
    assert "s3cr3t-1" not in run.output
