# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""``make soak``: random operations on live clusters, and simulated schedules in between, until the time is over.

A short part on lab nodes with a systemd unit comes last.
"""

from __future__ import annotations

import argparse
import difflib
import shutil
import sys
import tempfile
import time
from collections import Counter
from pathlib import Path
from random import Random, SystemRandom

sys.path.append(str(Path(__file__).resolve().parents[1] / "integration"))
sys.path.append(str(Path(__file__).resolve().parents[1] / "simulation"))
sys.path.append(str(Path(__file__).resolve().parents[2] / "plugins" / "module_utils"))
sys.path.append(str(Path(__file__).resolve().parents[2] / "molecule" / "lab"))

import pytest
from app import read_uptime
from estate import Estate
from judge import Stage
from lab_soak import soak_lab
from netns import usable
from operations import KINDS, Operation, draw_operations
from service_judge import Violated
from service_schedule import play_seed
from setup import draw_setup

from daemon.config.model import Failback
from daemon.simulator.campaign import play, shrink, storm
from daemon.simulator.samples import sample

#: Operations on one live cluster, and simulated schedules after it, without and with a service.
#: The next cluster has the next seed.
OPERATIONS, SCHEDULES, SERVICE_SCHEDULES = 24, 15, 8
#: For --without: the part in the lab.
LAB_PART = "lab"


class Soak:
    """Counts what was done. ``end``: when the time is over (monotonic)."""

    def __init__(self, end: float, without: list[str]) -> None:
        self._end, self._without = end, without
        self.counts: Counter[str] = Counter()
        self.lab_counts: Counter[str] = Counter()
        self.schedules = 0
        self.clusters = 0
        self.longest = (0.0, "", "")

    def over(self) -> bool:
        """Is the time over?"""
        return time.monotonic() >= self._end

    def live(self, seed: int, given: list[Operation] | None) -> str:
        """One cluster; returns what was violated, and what to do with it, or nothing."""
        rng = Random(f"soak {seed}")
        setup = draw_setup(rng)
        drawn = draw_operations(rng, setup.nodes, OPERATIONS, self._without, service=setup.has_service)
        operations = drawn if given is None else given
        folder = Path(tempfile.mkdtemp(prefix=f"soak-{seed}-"))
        print(f"seed {seed}: {setup}", flush=True)
        estate = Estate(folder, setup)
        played: list[Operation] = []
        try:
            for member in estate.members:
                estate.start(member)
                member.stage = Stage.UP
            estate.settle()
            for operation in operations:
                if self.over():
                    break
                played.append(operation)
                (folder / "operations").write_text("".join(f"{line}\n" for line in played))
                self._operate(estate, operation)
            ended = estate.tracebacks()
            if ended:
                raise Violated(f"an exception that nobody expected is in the log of {', '.join(ended)}")
        except Violated as violated:
            return self._report(seed, folder, played, str(violated))
        finally:
            estate.close()
        self.clusters += 1
        shutil.rmtree(folder)
        return ""

    def _operate(self, estate: Estate, operation: Operation) -> None:
        member = next(member for member in estate.members if member.name == operation.node)
        kind = KINDS[operation.kind]
        self.counts[operation.kind] += 1
        with (estate.cluster.directory / "calls").open("a") as calls:
            print(read_uptime(), operation, file=calls)
        kind.play(estate, member, operation.value)
        member.stage, estate.settled = kind.leaves or member.stage, False
        if not operation.at_once:
            self.longest = max(self.longest, (*estate.settle(), str(operation)))

    def _report(self, seed: int, folder: Path, played: list[Operation], violated: str) -> str:
        lines = [str(operation) for operation in played]
        without = f" WITHOUT={','.join(self._without)}" if self._without else ""
        return "\n".join(
            [
                f"VIOLATED: {violated}",
                f"after these operations: {'; '.join(lines) or 'none, at the start'}",
                f"logs: {folder}/n*/log; operations and calls of the script by uptime: {folder}/calls",
                f"repeat it: make soak SEED={seed}{without}",
                f"with fewer operations: take lines out of {folder}/operations, then",
                f"  make soak SEED={seed} PLAY={folder}/operations",
            ]
        )

    def simulated(self, seed: int) -> str:
        """Random schedules on a virtual clock; returns what was violated, with the smallest schedule, or nothing."""
        for number in range(SCHEDULES):
            if self.over():
                break
            rng = Random(f"simulated {seed} {number}")
            pings = ("gateway",) if rng.random() < 0.3 else ()
            configuration = sample(rng.choice([2, 2, 3]), failback=rng.choice([Failback.ON, Failback.OFF]), pings=pings)
            outcome = play(storm(configuration, rng.randrange(10**9), wire=rng.random() < 0.5))
            if outcome.violation is not None:
                smallest = shrink(outcome)
                steps = "\n".join(f"{step.at_ns / 1e9:10.4f}  {step.fault}" for step in smallest.plan.schedule)
                return (
                    f"VIOLATED in a simulated schedule: {smallest.violation}\n{steps}\nrepeat it: make soak SEED={seed}"
                )
            self.schedules += 1
        return ""

    def simulate_services(self, seed: int) -> str:
        """Random schedules with a service; returns what was violated, with the last events, or nothing."""
        for number in range(seed * SERVICE_SCHEDULES, (seed + 1) * SERVICE_SCHEDULES):
            if self.over():
                break
            try:
                play_seed(number)
            except pytest.fail.Exception as error:
                return f"VIOLATED in a simulated schedule: {error}\nrepeat it: play_seed({number}) of tests/simulation"
            self.schedules += 1
        return ""

    def summary(self) -> str:
        """Counts."""
        kinds = ", ".join(f"{count} {kind}" for kind, count in sorted(self.counts.items()))
        return (
            f"{self.clusters} live clusters, {sum(self.counts.values())} operations ({kinds})\n"
            f"{self.schedules} simulated schedules\n"
            f"{sum(self.lab_counts.values())} operations in the lab\n"
            f"longest time to settle: {self.longest[0]:.1f} s, after: {self.longest[2]} ({self.longest[1]})"
        )


def kinds(text: str) -> list[str]:
    """Names of operations, separated by commas. Raises ArgumentTypeError with the nearest one."""
    names = [name for name in text.split(",") if name]
    for name in names:
        if name not in (*KINDS, LAB_PART):
            near = difflib.get_close_matches(name, KINDS, 1)
            hint = f"did you mean {near[0]!r}?" if near else f"there are: {', '.join(KINDS)}"
            raise argparse.ArgumentTypeError(f"unknown operation {name!r}: {hint}")
    return names


def operations(path: str) -> list[Operation]:
    """The operations in a file, one a line."""
    try:
        return [Operation.parse(line) for line in Path(path).read_text().splitlines() if line.strip()]
    except (OSError, ValueError) as error:
        raise argparse.ArgumentTypeError(str(error)) from None


def main() -> int:
    """0: all was well, 1: something was violated, 2: wrong arguments, or not possible here."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--minutes", type=float, default=30)
    parser.add_argument("--seed", type=int, help="repeats a run; default: a random one, which is printed")
    parser.add_argument("--without", type=kinds, default=[], metavar="KIND,…", help="operations to leave out, or lab")
    parser.add_argument("--play", type=operations, metavar="FILE", help="play these operations once, one a line")
    arguments = parser.parse_args()
    why_not = usable()
    if why_not:
        print(f"make soak {why_not}", file=sys.stderr)
        return 2
    first = SystemRandom().randrange(10**6) if arguments.seed is None else arguments.seed
    soak = Soak(time.monotonic() + arguments.minutes * 60, arguments.without)
    seed, violated = first, ""
    while not violated and not soak.over():
        violated = soak.live(seed, arguments.play)
        if arguments.play is not None:
            break
        violated = violated or soak.simulated(seed) or soak.simulate_services(seed)
        seed += 1
    if not violated and arguments.play is None and LAB_PART not in arguments.without:
        violated = soak_lab(first, soak.lab_counts)
    print(f"{violated}\n\n{soak.summary()}\nfirst seed: {first}".lstrip())
    return 1 if violated else 0


if __name__ == "__main__":
    sys.exit(main())
