# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""``simulate``: the operator's own configuration on a virtual clock.

With ``--kill``, ``--stop`` or ``--freeze`` one fault is played and its predicted timeline printed; without, random
schedules of faults are played and checked, and the first that fails is printed in its smallest form.
"""

from __future__ import annotations

import argparse
import re
import sys
from random import Random
from typing import Any

from ..config.diagnostics import Severity
from ..config.load import load_directory
from ..config.model import Configuration
from ..directories import CONFIG_DIRECTORY
from ..protocol.clock import MS, SECOND
from ..simulator.campaign import format_timeline, plan_random_faults, run_plan, shrink
from ..simulator.faults import Fault, Schedule, Step, schedule_cold_start
from ..simulator.oracle import Oracle, Violation
from ..simulator.world import World

OK = 0
FAILED = 1
USAGE = 2
BAD_CONFIGURATION = 6

_DURATION = re.compile(r"(\d+(?:\.\d+)?)(ms|s)?")


def add_parser(subparsers: Any) -> None:
    """Register the command."""
    parser = subparsers.add_parser(
        "simulate",
        help="play faults on a virtual clock with your own configuration",
        description="Play faults on a virtual clock with your own configuration. Exit code 0 if no rule was "
        "violated, 1 if one was, 6 if the configuration has errors.",
    )
    parser.add_argument("--config-dir", default=CONFIG_DIRECTORY, metavar="DIR", help="default: %(default)s")
    parser.add_argument("--seed", type=int, default=1, metavar="N", help="the same seed plays the same run")
    parser.add_argument("--schedules", type=int, default=100, metavar="N", help="how many random schedules to play")
    parser.add_argument("--wire", action="store_true", help="carry real datagrams (slower)")
    fault = parser.add_mutually_exclusive_group()
    fault.add_argument("--kill", metavar="NODE", help="power this node off and print what follows")
    fault.add_argument("--stop", metavar="NODE", help="stop this node cleanly and print what follows")
    fault.add_argument("--freeze", metavar="NODE", help="pause this node for three dead times and print what follows")
    parser.add_argument(
        "--at",
        type=_parse_duration,
        default=3 * SECOND,
        metavar="TIME",
        help="time of the fault after the start-up; default: 3s",
    )
    parser.add_argument("--loss", type=_parse_percent, default=0, metavar="PERCENT", help="lost datagrams (e.g. 10%%)")
    parser.set_defaults(func=run)


def run(args: argparse.Namespace) -> int:
    """Run the simulation. Return 0 if no rule was violated, 1 if one was, and 6 if the configuration has errors."""
    configuration = _load_configuration(args.config_dir)
    if configuration is None:
        return BAD_CONFIGURATION
    for option, kind in (("kill", "power-off"), ("stop", "stop"), ("freeze", "freeze")):
        node = getattr(args, option)
        if node is not None:
            if node not in configuration.settings.nodes:
                _write_line(sys.stderr, f"{node} is not a node of ha.cf: {', '.join(configuration.settings.nodes)}")
                return USAGE
            pause = 3 * configuration.settings.deadtime_ms if kind == "freeze" else 0
            return _simulate_fault(configuration, Fault(kind, (node,), pause), args)
    return _run_campaign(configuration, args)


def _load_configuration(directory: str) -> Configuration | None:
    """Load the configuration and print its errors. It is the same for every simulated node."""
    result = load_directory(directory, None, node_severity=Severity.WARNING)
    for diagnostic in result.errors():
        _write_line(sys.stderr, str(diagnostic))
    return result.configuration


def _simulate_fault(configuration: Configuration, fault: Fault, args: argparse.Namespace) -> int:
    """Simulate a cold start of all nodes and then one fault. Print the timeline and return the exit code."""
    settings = configuration.settings
    rng = Random(f"predict {args.seed}")  # noqa: S311 - has to repeat; no secret
    oracle = Oracle(settings)
    world = World(configuration, rng, wire=args.wire, watcher=oracle)
    ready_ns = settings.initdead_ms * MS + 12 * SECOND
    schedule: Schedule = (
        *schedule_cold_start(settings.nodes, rng, settings.keepalive_ms * MS),
        Step(ready_ns, Fault("loss", (), args.loss)),
        Step(ready_ns + args.at, fault),
    )
    for step in schedule:
        world.call_at(step.at_ns, _build_fault_callback(world, step.fault))
    violation = ""
    try:
        world.run_until(ready_ns + args.at + (settings.deadtime_ms * 5 + settings.keepalive_ms * 5) * MS + 5 * SECOND)
    except Violation as error:
        violation = str(error)
    _write_line(
        sys.stdout, format_timeline(line for line in world.lines if line.at_ns >= ready_ns or line.machine == "*")
    )
    for group in configuration.groups:
        moves = " -> ".join(oracle.moves.get(group.key, ())) or "no node"
        holders = ", ".join(world.holders(group.key)) or "no node"
        _write_line(sys.stdout, f"{group.key}: {moves}; in the end on {holders}")
    if violation:
        _write_line(sys.stdout, f"VIOLATION: {violation}")
    return FAILED if violation else OK


def _run_campaign(configuration: Configuration, args: argparse.Namespace) -> int:
    """Simulate random fault schedules, each with its own seed. Print the first failure and return the exit code."""
    events = 0
    for seed in range(args.seed, args.seed + args.schedules):
        outcome = run_plan(plan_random_faults(configuration, seed, wire=args.wire))
        events += outcome.events
        if outcome.violation is not None:
            smallest = shrink(outcome)
            _write_line(sys.stdout, f"seed {seed}: {smallest.violation}")
            _write_line(sys.stdout, "the smallest schedule that still fails:")
            for step in smallest.plan.schedule:
                _write_line(sys.stdout, f"{step.at_ns / SECOND:10.4f}  {step.fault}")
            _write_line(sys.stdout, "what happened:")
            _write_line(sys.stdout, format_timeline(smallest.lines))
            return FAILED
    _write_line(sys.stdout, f"{args.schedules} schedules, {events} events: no violations")
    return OK


def _build_fault_callback(world: World, fault: Fault) -> Any:
    return lambda: fault.inject(world)


def _parse_duration(text: str) -> int:
    match = _DURATION.fullmatch(text)
    if not match:
        raise argparse.ArgumentTypeError(f"invalid time: {text} (e.g. 3s or 250ms)")
    return int(float(match[1]) * (MS if match[2] == "ms" else SECOND))


def _parse_percent(text: str) -> int:
    number = text[:-1] if text.endswith("%") else text
    if not number.isdigit() or int(number) > 100:
        raise argparse.ArgumentTypeError(f"invalid percentage: {text} (use 0 to 100)")
    return int(number)


def _write_line(stream: Any, text: str) -> None:
    stream.write(text + "\n")
