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
sys.path.append(str(Path(__file__).resolve().parents[2] / "plugins"))
sys.path.append(str(Path(__file__).resolve().parents[2] / "molecule" / "lab"))
sys.path.append(str(Path(__file__).resolve().parents[2]))

import pytest
from app import read_uptime
from judge import NodeState
from lab_soak import soak_lab
from live_cluster import LiveCluster
from module_utils.daemon.config.model import Failback
from netns import usable
from operations import KINDS, Operation, draw_operations
from service_judge import Violation
from service_schedule import play_seed
from setup import draw_setup

from simulator.campaign import plan_random_faults, run_plan, shrink
from simulator.samples import build_sample

#: Operations on one live cluster, and simulated schedules after it, without and with a service.
#: The next cluster has the next seed.
OPERATIONS = 24
SCHEDULES = 15
SERVICE_SCHEDULES = 8
#: For --without: the part in the lab.
LAB_PART = "lab"


class Soak:
    """Counts what was done. ``end``: when the time is over (monotonic)."""

    def __init__(self, end: float, without: list[str]) -> None:
        self._end = end
        self._without = without
        self.counts: Counter[str] = Counter()
        self.lab_counts: Counter[str] = Counter()
        self.schedules = 0
        self.clusters = 0
        self.longest = (0.0, "", "")

    def is_over(self) -> bool:
        """Return whether the time is over."""
        return time.monotonic() >= self._end

    def run_live_cluster(self, seed: int, replay: list[Operation] | None) -> str:
        """Run operations on one live cluster. Return the report of a violation, or an empty string."""
        rng = Random(f"soak {seed}")
        setup = draw_setup(rng)
        random_operations = draw_operations(rng, setup.nodes, OPERATIONS, self._without, service=setup.has_service)
        operations = random_operations if replay is None else replay
        directory = Path(tempfile.mkdtemp(prefix=f"soak-{seed}-"))
        print(f"seed {seed}: {setup}", flush=True)
        cluster = LiveCluster(directory, setup)
        played: list[Operation] = []
        try:
            for member in cluster.members:
                cluster.start(member)
                member.state = NodeState.UP
            cluster.settle()
            for operation in operations:
                if self.is_over():
                    break
                played.append(operation)
                (directory / "operations").write_text("".join(f"{line}\n" for line in played))
                self._run_operation(cluster, operation)
            failed_nodes = cluster.list_nodes_with_traceback()
            if failed_nodes:
                raise Violation(f"an unexpected exception is in the log of {', '.join(failed_nodes)}")
        except Violation as violation:
            return self._format_violation(seed, directory, played, str(violation))
        finally:
            cluster.close()
        self.clusters += 1
        shutil.rmtree(directory)
        return ""

    def _run_operation(self, cluster: LiveCluster, operation: Operation) -> None:
        member = next(member for member in cluster.members if member.name == operation.node)
        kind = KINDS[operation.kind]
        self.counts[operation.kind] += 1
        with (cluster.network.directory / "calls").open("a") as calls:
            print(read_uptime(), operation, file=calls)
        kind.play(cluster, member, operation.value)
        member.state = kind.leaves or member.state
        cluster.settled = False
        if not operation.at_once:
            self.longest = max(self.longest, (*cluster.settle(), str(operation)))

    def _format_violation(self, seed: int, directory: Path, played: list[Operation], violation: str) -> str:
        lines = [str(operation) for operation in played]
        without = f" WITHOUT={','.join(self._without)}" if self._without else ""
        return "\n".join(
            [
                f"VIOLATED: {violation}",
                f"after these operations: {'; '.join(lines) or 'none, at the start'}",
                f"logs: {directory}/n*/log; operations and calls of the script by uptime: {directory}/calls",
                f"repeat it: make soak SEED={seed}{without}",
                f"with fewer operations: take lines out of {directory}/operations, then",
                f"  make soak SEED={seed} PLAY={directory}/operations",
            ]
        )

    def simulate_faults(self, seed: int) -> str:
        """Run random schedules on a virtual clock. Return a violation with its smallest schedule, or ""."""
        for number in range(SCHEDULES):
            if self.is_over():
                break
            rng = Random(f"simulated {seed} {number}")
            pings = ("gateway",) if rng.random() < 0.3 else ()
            configuration = build_sample(
                rng.choice([2, 2, 3]), failback=rng.choice([Failback.ON, Failback.OFF]), pings=pings
            )
            outcome = run_plan(plan_random_faults(configuration, rng.randrange(10**9), wire=rng.random() < 0.5))
            if outcome.violation is not None:
                smallest = shrink(outcome)
                steps = "\n".join(f"{step.at_ns / 1e9:10.4f}  {step.fault}" for step in smallest.plan.schedule)
                return (
                    f"VIOLATED in a simulated schedule: {smallest.violation}\n{steps}\nrepeat it: make soak SEED={seed}"
                )
            self.schedules += 1
        return ""

    def simulate_services(self, seed: int) -> str:
        """Run random schedules with a service. Return a violation with the last events, or ""."""
        for number in range(seed * SERVICE_SCHEDULES, (seed + 1) * SERVICE_SCHEDULES):
            if self.is_over():
                break
            try:
                play_seed(number)
            except pytest.fail.Exception as error:
                return f"VIOLATED in a simulated schedule: {error}\nrepeat it: play_seed({number}) of tests/simulation"
            self.schedules += 1
        return ""

    def format_summary(self) -> str:
        """Return the counts of clusters, operations and schedules as text."""
        kinds = ", ".join(f"{count} {kind}" for kind, count in sorted(self.counts.items()))
        return (
            f"{self.clusters} live clusters, {sum(self.counts.values())} operations ({kinds})\n"
            f"{self.schedules} simulated schedules\n"
            f"{sum(self.lab_counts.values())} operations in the lab\n"
            f"longest time to settle: {self.longest[0]:.1f} s, after: {self.longest[2]} ({self.longest[1]})"
        )


def parse_kinds(text: str) -> list[str]:
    """Parse a comma-separated list of operations. Raises ArgumentTypeError, which suggests the nearest name."""
    names = [name for name in text.split(",") if name]
    for name in names:
        if name not in (*KINDS, LAB_PART):
            near = difflib.get_close_matches(name, KINDS, 1)
            hint = f"did you mean {near[0]!r}?" if near else f"there are: {', '.join(KINDS)}"
            raise argparse.ArgumentTypeError(f"unknown operation {name!r}: {hint}")
    return names


def read_operations(path: str) -> list[Operation]:
    """Read a file with one operation per line."""
    try:
        return [Operation.parse(line) for line in Path(path).read_text().splitlines() if line.strip()]
    except (OSError, ValueError) as error:
        raise argparse.ArgumentTypeError(str(error)) from None


def main() -> int:
    """Run the soak. Return 0 on success, 1 for a violation, and 2 if it cannot run here."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--minutes", type=float, default=30)
    parser.add_argument("--seed", type=int, help="repeats a run; default: a random one, which is printed")
    parser.add_argument(
        "--without", type=parse_kinds, default=[], metavar="KIND,…", help="operations to leave out, or lab"
    )
    parser.add_argument("--play", type=read_operations, metavar="FILE", help="play these operations once, one a line")
    arguments = parser.parse_args()
    obstacle = usable()
    if obstacle:
        print(f"make soak {obstacle}", file=sys.stderr)
        return 2
    first_seed = SystemRandom().randrange(10**6) if arguments.seed is None else arguments.seed
    soak = Soak(time.monotonic() + arguments.minutes * 60, arguments.without)
    seed = first_seed
    violation = ""
    while not violation and not soak.is_over():
        violation = soak.run_live_cluster(seed, arguments.play)
        if arguments.play is not None:
            break
        violation = violation or soak.simulate_faults(seed) or soak.simulate_services(seed)
        seed += 1
    if not violation and arguments.play is None and LAB_PART not in arguments.without:
        violation = soak_lab(first_seed, soak.lab_counts)
    print(f"{violation}\n\n{soak.format_summary()}\nfirst seed: {first_seed}".lstrip())
    return 1 if violation else 0


if __name__ == "__main__":
    sys.exit(main())
