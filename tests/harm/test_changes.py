# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whatever the inventory says, a run ends with clients served at least as well as before."""

from __future__ import annotations

import hashlib
import random
from pathlib import Path

import pytest
from steadfast_matrix.load import choose_client, run_client
from steadfast_verbs import has_changed

from tests.harm import search
from tests.harm.client import find_outage_limit_ms, watch_service
from tests.harm.cluster import RECORDS, Trial
from tests.harm.model import Change, HarmfulChange
from tests.harm.output import Outcome, Task, list_tasks

pytestmark = pytest.mark.logged

#: They fit into the memory that the lab gives to Redis.
REDIS_KEYS = 3000
#: After a power loss, verify of Redis fails until the watchers have spread the masters again. No run does that.
FAILBACK_S = 120


def find_record(trial: Trial) -> Path:
    """Return the file for the output of a whole run. It counts while the change and the task files stay the same."""
    files = sorted(trial.example.collection.glob("roles/*/tasks/*.yml"))
    digest = hashlib.sha256(b"".join([repr(trial.change).encode(), *map(Path.read_bytes, files)])).hexdigest()
    return RECORDS / trial.example.system / f"{trial.change.name}-{digest[:12]}.txt"


def list_tasks_of_whole_run(trial: Trial) -> list[Task]:
    record = find_record(trial)
    if not record.exists():
        with trial.hold():
            run = trial.apply()
            run.demand_outcome(Outcome.TAKEN_BACK)
        record.write_text(run.output, encoding="utf-8")
    return list_tasks(record.read_text(encoding="utf-8"))


def undo_harmless_change(trial: Trial) -> None:
    """A green run has to leave a healthy cluster, and its reverse has to be green, too."""
    trial.demand_no_saved_state()
    trial.demand_health()
    trial.undo().demand_outcome(Outcome.HARMLESS)


@pytest.mark.changes("HARMFUL")
def test_planted_harm_is_taken_back(trial: Trial, change: HarmfulChange) -> None:
    limit_ms = 0 if change.shows_on_standby else find_outage_limit_ms(trial.example.system)
    with trial.hold():
        with watch_service(trial.example, "The change", limit_ms):
            run = trial.apply()
            print(f"See {run.path}")
            run.demand_outcome(Outcome.TAKEN_BACK)
            find_record(trial).write_text(run.output, encoding="utf-8")
        run.demand(change.word in run.last_message, f"the last message has {change.word!r}")
        trial.demand_former_state()


@pytest.mark.changes("HARMFUL")
def test_the_next_run_ends_what_a_killed_controller_has_begun(trial: Trial, kill: int | None) -> None:
    tasks = [task for task in list_tasks_of_whole_run(trial) if task.changed_hosts or task.watches]
    assert tasks
    random.Random(f"{search.SEED} {trial.change.name}").shuffle(tasks)
    for number in range(len(tasks)) if kill is None else [kill]:
        task = tasks[number % len(tasks)]
        goes_back = bool(number % 2)
        print(f"Killed after {task.name} ({task.count}). Then the {'former' if goes_back else 'same'} inventory.")
        with trial.hold():
            with watch_service(trial.example, "The killed run and the next", None):
                trial.apply_and_kill(task)
                if goes_back:
                    trial.go_back().demand_outcome(Outcome.HARMLESS, Outcome.TAKEN_BACK)
                else:
                    trial.apply().demand_outcome(Outcome.TAKEN_BACK)
            trial.demand_former_state()


@pytest.mark.changes("HARMFUL")
def test_the_way_back_ends_no_service_after_a_power_loss(trial: Trial, change: HarmfulChange) -> None:
    example = trial.example
    tasks = list_tasks_of_whole_run(trial)
    first_watch = next((number for number, task in enumerate(tasks) if task.watches), len(tasks))
    step = [task for task in tasks[:first_watch] if task.changed_hosts][-1]
    members = example.groups[example.system]
    node = ""

    def cut_power(_pid: int) -> None:
        nonlocal node
        # The standbys go first, and they may be other nodes than in the recorded run.
        changed = [task.changed_hosts for task in list_tasks(trial.read_output()) if task.changed_hosts][-1]
        node = change.loses_power or ([host for host in members if host not in changed] or members)[-1]
        example.lab.power_off(node)
        print(f"{node} loses its power after {step.name} ({step.count}).")

    with trial.hold():
        with watch_service(example, "The change, the power loss and the repair", None, loses_node=True):
            run = trial.apply(step, cut_power)
            run.demand(bool(run.code), "a red run")
            run.demand("=== Stopped" in run.output, "a last message")
            with watch_service(example, f"Without {node}", None):
                pass
            if example.lab.power_state(node) == "off":
                example.lab.power_on(node)
            trial.go_back().demand_outcome(Outcome.HARMLESS, Outcome.TAKEN_BACK)
        trial.demand_former_state(FAILBACK_S)


@pytest.mark.changes("WRONG_VALUES")
def test_search_for_a_wrong_value_that_does_lasting_harm(trial: Trial, change: Change) -> None:
    print(search.format_change(change))
    with trial.hold():
        with watch_service(trial.example, "The change", find_outage_limit_ms(trial.example.system)):
            run = trial.apply()
            print(f"It is {run.outcome.value}. See {run.path}")
            run.demand_outcome(Outcome.REFUSED, Outcome.HARMLESS, Outcome.TAKEN_BACK)
            if run.outcome is Outcome.HARMLESS and has_changed(run.output):
                undo_harmless_change(trial)
        if run.outcome is Outcome.TAKEN_BACK:
            trial.demand_former_state()
        trial.demand_no_saved_state()
    search.add_outcome(trial.example.system, change, run.outcome)


@pytest.mark.changes("RIGHT")
def test_a_right_change_stays_under_load(trial: Trial) -> None:
    example = trial.example
    with trial.hold():
        program, settings = choose_client(example)
        with (
            run_client(example, program, {**settings, "keys": REDIS_KEYS}) as load,
            watch_service(example, "The change and its reverse", find_outage_limit_ms(example.system)),
        ):
            run = trial.apply()
            run.demand_outcome(Outcome.HARMLESS)
            run.demand(has_changed(run.output), "a change")
            undo_harmless_change(trial)
        print(f"The load: {load}")
        assert load["answers"]
        assert not load["lost"]
