# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The shared rolling change, with the plan and the task files of an invented system."""

from __future__ import annotations

import json
from pathlib import Path

from play_sandbox import conftest

#: not the order of the inventory
ORDER = ("gamma", "alpha", "beta")
TASKS = {
    "first": [{"name": "Begin", "debug": {"msg": "begin {{ inventory_hostname }} {{ __cluster_steps.say.word }}"}}],
    "second": [
        {"name": "Break", "fail": {"msg": "on purpose"}, "when": "inventory_hostname == failing"},
        {"name": "Get lost", "ping": {}, "delegate_to": "lost", "when": "inventory_hostname == losing"},
        {"name": "End", "debug": {"msg": "end {{ inventory_hostname }}"}},
        {
            "name": "Report",
            "fail": {"msg": "only once"},
            "when": "failing == inventory_hostname ~ ' quietly'",
            "register": "__cluster_turn_result",
            "failed_when": False,
        },
    ],
}


def run_rolling_change(
    directory: Path, failing: str = "", losing: str = "", is_rescued: bool = False, forks: int = 5, *, again: str = ""
) -> tuple[int, str, list[str]]:
    """Return the exit code, the output, and the messages of the task files in their order."""
    for name, tasks in TASKS.items():
        (directory / f"{name}.yml").write_text(json.dumps(tasks))
    (directory / "turn.yml").write_text(json.dumps([{"import_tasks": f"{directory}/{name}.yml"} for name in TASKS]))
    hosts = {host: {"ansible_connection": "local"} for host in sorted(ORDER)}
    hosts["lost"] = {"ansible_host": "127.0.0.1", "ansible_port": "1"}
    (directory / "hosts.json").write_text(json.dumps({"all": {"hosts": hosts}}))
    tasks = [
        {"include_role": {"name": "steadfast.ha.cluster", "tasks_from": "rolling"}},
        {"debug": {"msg": "after {{ inventory_hostname }}"}},
    ]
    if is_rescued:
        # As in a system that gives a node its previous files back.
        (directory / "second.yml").write_text(json.dumps([{"block": TASKS["second"], "any_errors_fatal": False}]))
        tasks = [{"block": tasks, "rescue": [{"debug": {"msg": "after the rescue of {{ inventory_hostname }}"}}]}]
    (directory / "play.json").write_text(json.dumps([{"hosts": "!lost", "gather_facts": False, "tasks": tasks}]))
    turns = [
        {"name": host, "is_watched": False, "steps": {host: {"say": {"word": host.upper()}}}}
        for host in (*ORDER, *again.split())
    ]
    variables = {
        "__cluster_plan": {"turns": turns}, "cluster_turn_file": str(directory / "turn.yml"),
        "failing": failing, "losing": losing,
    }  # fmt: skip
    arguments = ["-i", "hosts.json", "play.json", "-e", json.dumps(variables), f"--forks={forks}"]
    result = conftest.ansible_playbook(*arguments, cwd=directory)
    lines = [
        line.strip().removeprefix("msg: ").removeprefix('"msg": ').strip('"') for line in result.stdout.splitlines()
    ]
    messages = [line for line in lines if line.startswith(("begin ", "end ", "after "))]
    return result.returncode, " ".join((result.stdout + result.stderr).split()), messages


def list_messages(*hosts: str) -> list[str]:
    return [message for host in hosts for message in (f"begin {host} {host.upper()}", f"end {host}")]


def test_the_hosts_take_turns_in_the_order_of_the_plan(tmp_path: Path) -> None:
    code, output, messages = run_rolling_change(tmp_path)
    assert (code, messages[:6], len(messages)) == (0, list_messages(*ORDER), 9), output
    own_tasks = sum(map(len, TASKS.values()))
    turns = output.partition("Change one node at a time]")[2].rpartition("TASK [debug]")[0]
    assert turns.count("TASK [") == len(ORDER) * (own_tasks + 3), "each task of a turn costs time on all hosts"


def test_a_failure_stops_all_hosts_and_says_how_far_the_change_has_come(tmp_path: Path) -> None:
    code, output, messages = run_rolling_change(tmp_path, failing="alpha", forks=1)
    assert (code != 0, messages) == (True, list_messages("gamma", "alpha")[:-1]), output
    reason = "the change of alpha failed at the task 'Break': on purpose -- Done: gamma. Not touched: beta."
    # YAML doubles quotation marks.
    assert output.replace("''", "'").count(reason) == 1
    assert output.count("Origin:") <= 1, f"only the task Break may have an excerpt: {output}"


def test_the_reason_in_the_result_of_a_turn_stops_all_hosts_and_is_printed_once(tmp_path: Path) -> None:
    code, output, messages = run_rolling_change(tmp_path, failing="alpha quietly", forks=1)
    assert (code != 0, messages) == (True, list_messages("gamma", "alpha")), output
    assert (output.count("only once"), "the change of alpha failed on alpha: only once" in output) == (1, True), output
    assert output.count("STOPPED") == 1, output


def test_a_failure_stops_all_hosts_also_if_the_caller_rescues_them(tmp_path: Path) -> None:
    _code, output, messages = run_rolling_change(tmp_path, failing="alpha", is_rescued=True)
    assert messages[:3] == list_messages("gamma", "alpha")[:-1], output
    assert sorted(messages[3:]) == [f"after the rescue of {host}" for host in sorted(ORDER)], output


def test_a_node_with_turns_before_and_after_the_failure_is_neither_done_nor_untouched(tmp_path: Path) -> None:
    output = run_rolling_change(tmp_path, failing="alpha", again="gamma")[1]
    assert "Done: none. Begun: gamma. Not touched: beta." in output


def test_a_lost_connection_stops_all_hosts(tmp_path: Path) -> None:
    code, output, messages = run_rolling_change(tmp_path, losing="alpha")
    assert (code != 0, messages) == (True, list_messages("gamma", "alpha")[:-1]), output


def test_hosts_that_change_together_all_finish_and_then_all_stop_also_in_a_rescue(tmp_path: Path) -> None:
    (tmp_path / "second.yml").write_text(json.dumps(TASKS["second"]))
    together = {"include_role": {"name": "steadfast.ha.cluster", "tasks_from": "together"}}
    rescue = [{"debug": {"msg": "rescued {{ inventory_hostname }} {{ ansible_failed_result.msg }}"}}]
    block = {"block": [together, {"debug": {"msg": "went on"}}], "rescue": rescue, "any_errors_fatal": True}
    variables = {
        "cluster_together_file": str(tmp_path / "second.yml"),
        "cluster_hosts": ["alpha", "beta"],
        "cluster_note": "!",
    }
    play = {"hosts": "all", "gather_facts": False, "vars": {**variables, "failing": "alpha", "losing": ""}}
    (tmp_path / "play.json").write_text(json.dumps([{**play, "tasks": [block]}]))
    output = " ".join(conftest.ansible_playbook("-i", ",".join(ORDER), "play.json", cwd=tmp_path).stdout.split())
    assert ("end beta" in output, "end gamma" in output, "went on" in output) == (True, False, False), output
    assert all(f"rescued {host} " in output for host in ORDER)
    assert f"rescued {ORDER[-1]} STOPPED: the change failed on alpha: on purpose -- !" in output
