# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which drills run, and in which order. Everything here is checked before the first node is read."""

from __future__ import annotations

import difflib
import hashlib
import json
import random
import re
from collections.abc import Collection, Iterator, Sequence
from typing import Optional

from ..analysis.measures import BudgetError, parse_budgets
from ..fault.kinds import KINDS
from .types import Drill, DrillError, Progress, Settings, Step

#: the steps that end the fault of the step before
RETURNS = ("heal", "power_on", "service_start")
#: options that the drill fills in for a power fault
_POWER_OPTIONS = ("off_command", "on_command")
_ROLES = ("holder", "other", "last")


def build_standard_series(has_power_switch: bool) -> list[Drill]:
    """Return the drills for any system, the gentlest first."""
    loss: Step = {"title": "Power loss of the serving node", "fault": "power_off", "target": "holder"}
    if not has_power_switch:
        loss = {"title": "The serving node is cut off", "fault": "isolate", "target": "holder"}
    return group_steps(
        [
            {"title": "Clean stop on a standby node", "fault": "service_stop", "target": "other"},
            {"title": "Clean stop on the serving node", "fault": "service_stop", "target": "holder"},
            {"title": "Start of the stopped service", "fault": "service_start", "target": "last"},
            loss,
            {"title": "Return of the lost node", "fault": "power_on" if has_power_switch else "heal", "target": "last"},
        ]
    )


def build_stack_series(has_power_switch: bool) -> list[Drill]:
    """Return the one drill of a stack. Its user keeps the same session through all steps."""
    steps: list[Step] = []
    for target, name in (("balancer", "balancer"), ("holder", "Tomcat")):
        if has_power_switch:
            steps.append({"title": f"Power loss of the user's {name}", "fault": "power_off", "target": target})
        else:
            steps.append({"title": f"The user's {name} is cut off", "fault": "isolate", "target": target})
        ending = "power_on" if has_power_switch else "heal"
        steps.append({"title": f"Return of the {name}", "fault": ending, "target": "last"})
    return [{"name": "stack", "steps": steps}]


def group_steps(steps: Sequence[Step]) -> list[Drill]:
    """Return a series as drills. A step stays with the one before if that has left something broken."""
    drills: list[Drill] = []
    for number, step in enumerate(steps, 1):
        if drills and (step.get("fault") in RETURNS or drills[-1]["steps"][-1].get("heal") is False):
            drills[-1]["steps"].append(step)
        else:
            drills.append({"name": f"{number}-{step.get('fault')}", "steps": [step]})
    return drills


def list_drills(settings: Settings) -> list[Drill]:
    """Return the user's drills, or the standard series. Raises DrillError with every error in them."""
    has_power_switch = all(
        commands.power_off and commands.power_on for commands in map(settings.get_commands, settings.nodes)
    )
    build_series = build_stack_series if settings.is_stack else build_standard_series
    drills = list(settings.drills) or build_series(has_power_switch)
    names = [drill["name"] for drill in drills]
    errors = [
        f"drill_gameday: give '{name}' a unique name, with at most 32 letters, digits, - and _"
        for name in dict.fromkeys(names)
        if names.count(name) > 1 or not re.fullmatch(r"[\w-]{1,32}", name, re.ASCII)
    ]
    errors += [f"drill_gameday: '{drill['name']}' has no steps" for drill in drills if not drill["steps"]]
    for drill in drills:
        for index, step in enumerate(drill["steps"]):
            step_errors = list(_check_step(settings, step, is_first=index == 0, has_power_switch=has_power_switch))
            place = f"'{format_title(step)}'" if step.get("title") else f"{step['fault']} on {step['target']}"
            errors += [f"{place}: {error}" for error in step_errors]
    if drills[0]["steps"] and drills[0]["steps"][0].get("target") == "last":
        errors.append("the target of the first drill cannot be 'last'")
    if errors:
        raise DrillError(f"{'. '.join(error.rstrip('.') for error in errors)}.")
    return drills


def format_title(step: Step) -> str:
    """Return the title of a step."""
    return step.get("title") or f"{step['fault'].replace('_', ' ').capitalize()}, {step['target']}"


def begin_gameday(settings: Settings, drills: Sequence[Drill]) -> Progress:
    """Return the last day if it was not finished and has the same drills. Otherwise draw a new order."""
    checksum = hashlib.sha256(json.dumps([settings.nodes, drills], sort_keys=True).encode()).hexdigest()
    last = settings.progress
    if last and last["checksum"] == checksum and last["done"] != last["order"] and settings.seed in ("", last["seed"]):
        return last
    seed = settings.seed or str(random.Random(settings.id).randrange(10**9))  # noqa: S311 - has to repeat; no secret
    order = random.Random(seed).sample([drill["name"] for drill in drills], len(drills))  # noqa: S311 - has to repeat; no secret
    return {"id": settings.id, "seed": seed, "checksum": checksum, "order": order, "done": []}


def order_gameday(progress: Progress, drills: Sequence[Drill]) -> list[Drill]:
    """Return those of the drills that the day has left, in its order."""
    by_name = {drill["name"]: drill for drill in drills}
    return [by_name[name] for name in progress["order"] if name in by_name and name not in progress["done"]]


def add_drills(queue: Sequence[Drill], added: Sequence[Drill], progress: Optional[Progress]) -> list[Drill]:
    """Return the standard series with more drills, before the loss of a node. A game day draws their places."""
    if progress is None:
        gentle = [drill for drill in queue if drill["steps"][0]["fault"] == "service_stop"]
        return [*gentle, *added, *queue[len(gentle) :]]
    known = {*progress["done"], *(drill["name"] for drill in (*queue, *added))}
    order = [name for name in progress["order"] if name in known]
    places = random.Random(progress["seed"])  # noqa: S311 - has to repeat; no secret
    for drill in added:
        if drill["name"] not in order:
            order.insert(places.randint(len(progress["done"]), len(order)), drill["name"])
    progress["order"] = order
    return order_gameday(progress, [*queue, *added])


def _check_step(settings: Settings, step: Step, *, is_first: bool, has_power_switch: bool) -> Iterator[str]:
    fault = step["fault"]
    options = step.get("options", {})
    targets = [*_ROLES, *(["balancer"] if settings.is_stack else []), *settings.nodes]
    if step["target"] not in targets:
        yield f"unknown target {suggest_word(step['target'], targets)}"
    for peer in set(step.get("from", ())) - {"others", *settings.nodes}:
        yield f"unknown node in 'from': {suggest_word(peer, ('others', *settings.nodes))}"
    try:
        parse_budgets({**settings.budgets, **step.get("budgets", {})})
    except BudgetError as error:
        yield from error.errors
    if fault == "heal":
        yield from ["'heal' must follow a step that starts a fault"] if is_first else []
        return
    if fault not in KINDS:
        yield f"unknown fault {suggest_word(fault, ('heal', *KINDS))}"
        return
    known = (*KINDS[fault].options, "delay_ms")
    yield from (f"unknown option {suggest_word(name, known)}" for name in options if name not in known)
    filled_in = {
        "unit",
        *(_POWER_OPTIONS if fault.startswith("power_") else ()),
        *(["peers"] if step.get("from") else []),
    }
    missing = set(KINDS[fault].required_options) - {*options, *filled_in}
    yield from (f"{fault} needs the option {name}. Give it in drill_series, under options" for name in sorted(missing))
    if fault.startswith("power_") and not has_power_switch:
        yield "set drill_power_off_command and drill_power_on_command, or use the fault 'isolate'"


def suggest_word(word: str, known: Collection[str]) -> str:
    """Return the word in quotation marks, and the nearest known one or all of them."""
    nearest = difflib.get_close_matches(word, list(known), n=1)
    return f"'{word}'; did you mean '{nearest[0]}'" if nearest else f"'{word}'; use one of {', '.join(known)}"
