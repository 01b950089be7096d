# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Starts and heals faults on real processes, with a temporary state directory."""

from __future__ import annotations

import json
import os
import stat
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from module_utils.drill.fault import actions, engine, heal_timer, procfs, record
from module_utils.drill.fault.model import (
    FaultError,
    FaultPlan,
    FaultRefusedError,
    build_hook_step,
    build_remove_step,
    build_run_step,
    build_write_step,
)
from module_utils.drill.fault.state_directory import StateDirectory

Wait = Callable[[Callable[[], object], str], None]


def build_arguments(**changes: Any) -> dict[str, Any]:
    arguments: dict[str, Any] = {
        "id": "a",
        "kind": "freeze",
        "target": "n1",
        "confirm": True,
        "max_seconds": 300.0,
        "members": ["n1", "n2"],
        "pattern": f"victim-of-{os.getpid()}$",
    }
    return {**arguments, **changes}


def is_stopped(victim: dict[str, Any]) -> bool:
    return procfs.read_state(victim["pid"], victim["started"]) == "T"


def list_files(state_dir: StateDirectory) -> set[str]:
    return set(os.listdir(state_dir.path)) if os.path.isdir(state_dir.path) else set()


def test_a_fault_starts_is_listed_and_heals(state_dir: StateDirectory, victim: dict[str, Any], wait: Wait) -> None:
    reply = actions.start_fault(build_arguments(), state_dir, False)
    assert reply["switch"] == "process"
    assert reply["t0"]["wall_ns"] <= reply["done"]["wall_ns"]
    assert reply["uncertainty_ns"] == reply["done"]["monotonic_ns"] - reply["t0"]["monotonic_ns"]
    assert reply["at"].endswith("Z")
    wait(lambda: is_stopped(victim), "frozen")
    (fault,) = actions.report_faults({"id": None}, state_dir, False)["faults"]
    assert (fault["state"], fault["in_force"], fault["armed"]) == ("started", True, True)
    assert 0 < fault["seconds_left"] <= 300
    armed = record.load(state_dir, "a")
    assert armed

    result = actions.heal_faults({"id": "a"}, state_dir, False)
    assert result["changed"]
    assert result["healed"] == ["a"]
    wait(lambda: not is_stopped(victim), "thawed")
    (fault,) = result["faults"]
    assert (fault["state"], fault["in_force"], fault["armed"]) == ("healed", False, False)
    assert fault["healing"]["by"] == "operator"
    wait(lambda: not heal_timer.is_armed(armed["switch"]), "the switch is taken back")
    # Only its record is left.
    assert list_files(state_dir) == {"a.json", "a.lock"}

    again = actions.heal_faults({"id": "a"}, state_dir, False)
    assert not again["changed"]
    assert again["healed"] == []


def test_a_second_healing_changes_nothing(
    state_dir: StateDirectory, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    path = tmp_path / "count"
    counting = build_run_step(["sh", "-c", f"echo healed >> {path}"])
    use_plan(monkeypatch, FaultPlan("x", (build_run_step(["true"]),), (counting,)))
    actions.start_fault(build_arguments(), state_dir, False)
    assert engine.heal_fault(state_dir, "a", by="operator")[0]
    changed, entry = engine.heal_fault(state_dir, "a", by="switch")
    assert not changed
    assert entry
    assert entry["healing"]["by"] == "operator"
    assert path.read_text() == "healed\n"


def test_the_timer_heals_without_the_controller(state_dir: StateDirectory, victim: dict[str, Any], wait: Wait) -> None:
    actions.start_fault(build_arguments(max_seconds=0.2), state_dir, False)
    wait(
        lambda: actions.report_faults({"id": "a"}, state_dir, False)["faults"][0]["state"] == "healed",
        "healed by the switch",
    )
    wait(lambda: not is_stopped(victim), "thawed")
    (fault,) = actions.report_faults({"id": "a"}, state_dir, False)["faults"]
    assert fault["healing"]["by"] == "switch"


def test_check_mode_says_the_same_and_does_nothing(state_dir: StateDirectory, victim: dict[str, Any]) -> None:
    reply = actions.start_fault(build_arguments(), state_dir, True)
    assert reply["changed"]
    assert reply["heals"]
    assert "SIGSTOP" in reply["words"]
    assert f"n1: {reply['words']}" in reply["diff"]["after"]
    assert not is_stopped(victim)
    assert not os.path.exists(state_dir.path)
    with pytest.raises(FaultRefusedError, match="Set confirm"):
        actions.start_fault(build_arguments(confirm=False), state_dir, True)


def test_the_same_id_is_refused_while_in_force_and_free_afterwards(
    state_dir: StateDirectory, victim: dict[str, Any]
) -> None:
    actions.start_fault(build_arguments(), state_dir, False)
    with pytest.raises(FaultRefusedError, match="Fault a is in force already"):
        actions.start_fault(build_arguments(), state_dir, False)
    actions.heal_faults({"id": None}, state_dir, False)
    actions.start_fault(build_arguments(), state_dir, False)
    assert actions.heal_faults({"id": None}, state_dir, False)["healed"] == ["a"]


def use_plan(monkeypatch: pytest.MonkeyPatch, plan: FaultPlan) -> None:
    """Let every fault have this plan."""
    kind = engine.KINDS["freeze"]
    fake_kind = type(kind)("freeze", kind.options, lambda _arguments, _facts: plan)
    monkeypatch.setattr(engine, "KINDS", {"freeze": fake_kind})


def test_half_a_fault_is_healed(state_dir: StateDirectory, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    path = str(tmp_path / "half")
    use_plan(
        monkeypatch,
        FaultPlan("x", (build_write_step(path, "x"), build_run_step(["false"])), (build_remove_step(path),)),
    )
    with pytest.raises(FaultError, match=r"run false: exit code 1; healed$"):
        actions.start_fault(build_arguments(), state_dir, False)
    assert not os.path.exists(path)
    assert not engine.list_faults(state_dir)[0]["armed"]


def test_without_a_timer_nothing_is_broken(
    state_dir: StateDirectory, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    path = str(tmp_path / "broken")
    use_plan(monkeypatch, FaultPlan("x", (build_write_step(path, "x"),), (build_remove_step(path),)))

    def refuse(*_arguments: Any) -> dict[str, Any]:
        raise FaultError("the auto-heal timer does not start, so nothing was broken")

    monkeypatch.setattr(heal_timer, "arm", refuse)
    with pytest.raises(FaultError, match="nothing was broken"):
        actions.start_fault(build_arguments(), state_dir, False)
    assert not os.path.exists(path)
    assert engine.list_faults(state_dir)[0]["state"] == "healed"


def test_the_timer_is_armed_before_the_first_step(
    state_dir: StateDirectory, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    use_plan(monkeypatch, FaultPlan("x", (build_run_step(["true"]),), (build_remove_step(str(tmp_path / "none")),)))
    seen = []

    def observe_step(step: dict[str, Any]) -> None:
        entry = record.load(state_dir, "a")
        assert entry
        seen.append((entry["state"], heal_timer.is_armed(entry["switch"]), step["argv"]))

    monkeypatch.setattr(engine, "execute_step", observe_step)
    actions.start_fault(build_arguments(), state_dir, False)
    assert seen == [("armed", True, ["true"])]
    monkeypatch.undo()
    actions.heal_faults({"id": None}, state_dir, False)


def test_a_fault_without_heal_steps_has_no_timer(state_dir: StateDirectory, victim: dict[str, Any], wait: Wait) -> None:
    reply = actions.start_fault(build_arguments(kind="process_kill"), state_dir, False)
    assert (reply["heals"], reply["switch"]) == (False, "")
    wait(lambda: procfs.read_state(victim["pid"], victim["started"]) == "-", "killed")
    (fault,) = engine.list_faults(state_dir)
    assert (fault["state"], fault["in_force"], fault["armed"]) == ("over", False, False)
    assert list_files(state_dir) == {"a.json", "a.lock"}


def test_what_cannot_be_healed_stays_known_and_the_rest_is_healed(
    state_dir: StateDirectory, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    path = tmp_path / "rest"
    path.write_text("")
    use_plan(
        monkeypatch,
        FaultPlan("x", (build_run_step(["true"]),), (build_run_step(["false"]), build_remove_step(str(path)))),
    )
    actions.start_fault(build_arguments(), state_dir, False)
    with pytest.raises(actions.HealError, match="fault a is not healed: run false") as caught:
        actions.heal_faults({"id": None}, state_dir, False)
    assert not path.exists()
    assert caught.value.faults[0]["state"] == "started"
    assert caught.value.faults[0]["armed"]
    entry = record.load(state_dir, "a")
    assert entry
    entry["heal"] = []
    record.save(state_dir, entry)
    actions.heal_faults({"id": None}, state_dir, False)


@pytest.mark.parametrize(
    ("output", "expected_ns"),
    [
        ('{"t0": {"wall_ns": 1700000000123456789}}', 1700000000123456789),
        ('{"t0": 1700000000123456789}', 1700000000123456789),
        ('{"t0": 1700000000.25}', 1700000000250000000),
    ],
)
def test_a_hook_may_print_the_time_of_the_fault(
    state_dir: StateDirectory, monkeypatch: pytest.MonkeyPatch, output: str, expected_ns: int
) -> None:
    use_plan(monkeypatch, FaultPlan("x", (build_hook_step(["echo", output], {}, 10),), is_instant=False))
    reply = actions.start_fault(build_arguments(), state_dir, False)
    assert (reply["t0"]["wall_ns"], reply["uncertainty_ns"]) == (expected_ns, 0)


@pytest.mark.parametrize("output", ["off", "{broken", "{}", '{"t0": true}', '{"t0": "now"}', "[1]"])
def test_without_a_time_from_the_hook_its_run_time_is_the_uncertainty(
    state_dir: StateDirectory, monkeypatch: pytest.MonkeyPatch, output: str
) -> None:
    use_plan(monkeypatch, FaultPlan("x", (build_hook_step(["echo", output], {}, 10),), is_instant=False))
    reply = actions.start_fault(build_arguments(), state_dir, False)
    assert reply["uncertainty_ns"] > 0
    # The middle, with as much to either side.
    assert abs(reply["t0"]["monotonic_ns"] + reply["uncertainty_ns"] - reply["done"]["monotonic_ns"]) <= 1


def test_a_hooks_secrets_are_private_and_forgotten(state_dir: StateDirectory, monkeypatch: pytest.MonkeyPatch) -> None:
    step = build_hook_step(["true"], {"PASSWORD": "quirk"}, 10)
    use_plan(monkeypatch, FaultPlan("x", (step,), (step,), is_instant=False))
    actions.start_fault(build_arguments(hook_environment={"PASSWORD": "quirk"}), state_dir, False)
    path = os.path.join(state_dir.path, "a.json")
    assert "quirk" in Path(path).read_text()
    assert stat.S_IMODE(os.stat(path).st_mode) == 0o600
    assert stat.S_IMODE(os.stat(state_dir.path).st_mode) == 0o700
    actions.heal_faults({"id": None}, state_dir, False)
    assert "quirk" not in Path(path).read_text()


def test_the_error_of_a_hook_shows_none_of_its_variables(
    state_dir: StateDirectory, monkeypatch: pytest.MonkeyPatch
) -> None:
    step = build_hook_step(["sh", "-c", 'echo "refused: $PASSWORD"; exit 3'], {"PASSWORD": "quirk", "PORT": "3"}, 10)
    use_plan(monkeypatch, FaultPlan("x", (step,), is_instant=False))
    with pytest.raises(FaultError, match=r"exit code 3: refused: \*\*\*") as error:
        actions.start_fault(build_arguments(), state_dir, False)
    assert "quirk" not in str(error.value)


def test_a_return_disarms_the_timer_of_the_fault_that_it_undoes(
    state_dir: StateDirectory, monkeypatch: pytest.MonkeyPatch
) -> None:
    power = {"off_command": ["true"], "on_command": ["true"]}
    actions.start_fault(build_arguments(kind="power_off", **power), state_dir, False)
    actions.start_fault(build_arguments(kind="power_off", **power, id="b", target="n2", quorum=1), state_dir, False)
    actions.start_fault(build_arguments(kind="power_on", id="c", on_command=["true"]), state_dir, False)
    states = {fault["id"]: (fault["state"], fault["armed"]) for fault in engine.list_faults(state_dir)}
    assert states == {"a": ("healed", False), "b": ("started", True), "c": ("over", False)}
    actions.heal_faults({"id": None}, state_dir, False)


def test_a_delayed_fault_starts_after_the_answer(state_dir: StateDirectory, victim: dict[str, Any], wait: Wait) -> None:
    reply = actions.start_fault(build_arguments(delay_ms=300), state_dir, False)
    assert reply["delayed"]
    wait(lambda: engine.list_faults(state_dir)[0]["state"] == "started", "started later")
    (fault,) = engine.list_faults(state_dir)
    # Planned and measured on the same clock: it never starts early.
    assert fault["t0"]["monotonic_ns"] >= reply["t0"]["monotonic_ns"]
    actions.heal_faults({"id": None}, state_dir, False)


def test_a_directory_open_to_others_is_not_trusted(tmp_path: Path, victim: dict[str, Any]) -> None:
    tmp_path.chmod(0o777)
    with pytest.raises(FaultError, match="only its owner"):
        actions.start_fault(build_arguments(), StateDirectory(str(tmp_path), "process"), False)
    assert not is_stopped(victim)


def test_old_faults_are_forgotten(state_dir: StateDirectory, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(record, "KEPT", 2)
    use_plan(monkeypatch, FaultPlan("x", (build_run_step(["true"]),)))
    for number in range(5):
        actions.start_fault(build_arguments(id=f"f{number}"), state_dir, False)
    assert [fault["id"] for fault in engine.list_faults(state_dir)] == ["f2", "f3", "f4"]


def test_a_record_is_written_atomically(state_dir: StateDirectory) -> None:
    state_dir.create()
    record.save(state_dir, {"id": "a", "armed_ns": 1, "state": "over"})
    assert json.loads(Path(state_dir.path, "a.json").read_text())["state"] == "over"
    Path(state_dir.path, "b.json").write_text("{")
    assert [found["id"] for found in record.load_all(state_dir)] == ["a"]


@pytest.mark.parametrize("healer", ["operator", "switch", "none"])
def test_a_fault_of_a_drill_leaves_no_file(
    state_dir: StateDirectory, victim: dict[str, Any], wait: Wait, healer: str
) -> None:
    kind = "process_kill" if healer == "none" else "freeze"
    seconds = 3.0 if healer == "switch" else 300.0
    actions.start_fault(build_arguments(kind=kind, max_seconds=seconds, keep_record=False), state_dir, False)
    if healer == "operator":
        assert "t0" in actions.heal_faults({"id": "a"}, state_dir, False)
    wait(lambda: not os.path.exists(state_dir.path) and not is_stopped(victim), "healed, and all files removed")


@pytest.mark.parametrize(("fault_id", "expected"), [("a", False), (None, True)])
def test_the_recovery_runs_unless_the_caller_heals_its_own_fault(
    fault_id: str | None, expected: bool, state_dir: StateDirectory, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    use_plan(monkeypatch, FaultPlan("x", (build_run_step(["true"]),)))
    assert actions.start_fault(build_arguments(recovery_command=f"touch {tmp_path}/done; false"), state_dir, False)[
        "heals"
    ]
    assert actions.heal_faults({"id": fault_id}, state_dir, False)["healed"] == ["a"]
    assert (tmp_path / "done").exists() == expected


@pytest.mark.parametrize("has_timer_fired", [False, True])
def test_if_start_and_heal_both_fail_a_timer_tries_again(
    state_dir: StateDirectory, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, has_timer_fired: bool
) -> None:
    can_heal = tmp_path / "can-heal"
    can_heal.touch()
    use_plan(
        monkeypatch, FaultPlan("x", (build_run_step(["false"]),), (build_run_step(["test", "-e", str(can_heal)]),))
    )
    execute_step = engine.execute_step

    def execute_slowly(step: Any) -> Any:
        if step["argv"] == ["false"]:
            if has_timer_fired:
                engine.heal_fault(state_dir, "a", by="switch")
            can_heal.unlink()
        return execute_step(step)

    monkeypatch.setattr(engine, "execute_step", execute_slowly)
    with pytest.raises(FaultError, match=r"not healed: run test .* timer tries again"):
        actions.start_fault(build_arguments(), state_dir, False)
    (fault,) = engine.list_faults(state_dir)
    assert (fault["state"], fault["armed"]) == ("started", True)
    with pytest.raises(FaultError):
        engine.heal_fault(state_dir, "a", by="switch")
    can_heal.touch()
    assert engine.heal_fault(state_dir, "a", by="switch")[0]
