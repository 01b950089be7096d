# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The holder of a cloud address leaves enough of a provider's quota for the next failover, in all three systems.

Each system runs its own loop on a virtual clock. The provider has the limits of Hetzner's failover addresses.
"""

from __future__ import annotations

import os
import subprocess
from collections.abc import Callable
from dataclasses import dataclass, field, replace
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from module_utils.daemon.config.model import CloudCommand, Group
from module_utils.daemon.host.process.worker import Outcome
from module_utils.daemon.host.resources.cloud_addresses import CloudAddresses
from module_utils.daemon.protocol.clock import SECOND
from module_utils.programs import user_commands
from module_utils.systems.keepalived.programs import cloud, records
from node_programs import read_agent

from simulator.samples import build_sample

HOUR_S = 3600
QUOTA = {"status": 100, "assign": 50}


@dataclass
class Provider:
    """``codes``: the exit codes of each kind of command, which repeat. Without "status", there is no such command."""

    codes: dict[str, list[int]]
    #: None for the default
    interval_s: int | None = None
    duration_s: int = 2 * HOUR_S
    calls: list[tuple[str, float]] = field(default_factory=list)

    def call(self, kind: str, now: float) -> int:
        number = len(self.list_times(kind))
        self.calls.append((kind, now))
        return self.codes[kind][number % len(self.codes[kind])]

    def list_times(self, kind: str) -> list[float]:
        return [now for name, now in self.calls if name == kind]

    def count_worst_hour(self, kind: str) -> int:
        times = self.list_times(kind)
        return max((sum(start <= other < start + HOUR_S for other in times) for start in times), default=0)


Hold = Callable[[Provider], None]


def hold_with_heartbeat(provider: Provider, loop: Any) -> None:
    start = loop.now()

    def run(task: Any, done: Any) -> None:
        outcome = Outcome(provider.call(task.argv[0], (loop.now() - start) / SECOND))
        loop.call_at(loop.now(), lambda: done(outcome))

    options = {"interval_ms": 1000 * provider.interval_s} if provider.interval_s else {}
    commands = tuple(CloudCommand("web", kind, (kind,), **options) for kind in provider.codes)
    base = build_sample(groups=(Group("web", "n1", ()),))
    node = CloudAddresses(loop, SimpleNamespace(run=run), lambda *_: None)
    node.configure(replace(base, settings=replace(base.settings, cloud_commands=commands)), "n1", systemd=False)
    node.set_announced("web", True)
    loop.run_until(start + provider.duration_s * SECOND)


def hold_with_keepalived(provider: Provider, directory: Path, patch: pytest.MonkeyPatch) -> None:
    clock = [0.0]
    options = {"timeout": "30", **({"repeat": str(provider.interval_s)} if provider.interval_s else {})}
    words = ["assign", "+", *provider.codes.keys() & {"status"}]

    def run(command: list[str], *_arguments: Any, **_options: Any) -> str:
        code = provider.call(command[0], clock[0])
        return f"exit code {code}" if code else ""

    patch.setattr(
        cloud, "time", SimpleNamespace(monotonic=lambda: clock[0], sleep=lambda s: clock.append(clock.pop() + s))
    )
    patch.setattr(cloud, "load_record", lambda _name: {"options": options, "words": words, "time": clock[0]})
    patch.setattr(cloud, "run_ip", lambda *_arguments: "blackhole" if clock[0] < provider.duration_s else "")
    patch.setattr(records.syslog, "syslog", lambda *_arguments: None)
    for module in (cloud, records):
        patch.setattr(module, "RESULTS_DIR", str(directory))
    for module in (cloud, user_commands):
        patch.setattr(module, "run_user_command", run)
    options["table"] = "7"
    cloud.keep_assigned({"id": "a"}, [])


def hold_with_pacemaker(provider: Provider, directory: Path) -> None:
    if os.getuid() != 0:
        pytest.skip("needs root")
    # The real library starts Python whenever a directory above the provider has changed, so here for each call.
    library = directory / "lib/steadfast/common.sh"
    library.parent.mkdir(parents=True)
    library.write_text("may_root_run() { :; }\n")
    (directory / "provider").write_text(
        'kind=$1; shift; echo "$kind $CLOCK" >> calls; shift $((($(grep -c "$kind" calls) - 1) % $#)); exit "$1"'
    )
    variables = {"OCF_ROOT": str(directory), "OCF_RESKEY_seconds": "30", "CLOCK": "0"}
    for kind, codes in provider.codes.items():
        variables[f"OCF_RESKEY_{kind}_command"] = f"/bin/sh {directory}/provider {kind} {' '.join(map(str, codes))}"
    if provider.interval_s:
        variables["OCF_RESKEY_interval_seconds"] = str(provider.interval_s)
    clock = f"sleep() {{ CLOCK=$((CLOCK + $1)); [ $CLOCK -lt {provider.duration_s} ] || exit 0; }}\n"
    script = clock + read_agent("cloud-address").replace("/run/", "./result")
    subprocess.run(["sh", "-c", script, "agent", "keep-route"], cwd=directory, env=variables, check=True, timeout=120)
    provider.calls = [
        (kind, float(now)) for kind, now in map(str.split, (directory / "calls").read_text().splitlines())
    ]


@pytest.fixture(params=["heartbeat", "keepalived", pytest.param("pacemaker", marks=pytest.mark.programs)])
def hold(request: pytest.FixtureRequest, virtual: Any, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Hold:
    """Lets one node hold the address."""
    return {
        "heartbeat": lambda provider: hold_with_heartbeat(provider, virtual),
        "keepalived": lambda provider: hold_with_keepalived(provider, tmp_path, monkeypatch),
        "pacemaker": lambda provider: hold_with_pacemaker(provider, tmp_path),
    }[request.param]


CASES = {
    "all is well": {"assign": [0], "status": [0]},
    "no status command": {"assign": [0]},
    "it does not know": {"assign": [0], "status": [2]},
    "it often does not know": {"assign": [0], "status": [0, 2]},
    "each move fails": {"assign": [1], "status": [1]},
    "no move takes effect": {"assign": [0], "status": [1]},
    "another holder takes it back": {"assign": [0], "status": [0, 1]},
    "it is taken now and then": {"assign": [0], "status": [0] * 14 + [1] * 5},
}


@pytest.mark.parametrize("case", CASES)
def test_three_holders_of_a_split_leave_a_move_for_the_next_failover(hold: Hold, case: str) -> None:
    provider = Provider(CASES[case])
    hold(provider)
    assert provider.calls[0] == ("assign", 0)
    assert 3 * provider.count_worst_hour("assign") < QUOTA["assign"]
    assert provider.count_worst_hour("status") < QUOTA["status"]


def test_a_sound_holder_makes_one_move_and_leaves_half_of_the_reads(hold: Hold) -> None:
    provider = Provider(CASES["all is well"])
    hold(provider)
    assert provider.list_times("assign") == [0]
    assert provider.list_times("status")[:9] == [0, 2, 6, 14, 30, 62, 126, 216, 306]
    assert provider.count_worst_hour("status") < QUOTA["status"] / 2


def test_a_read_that_fails_once_causes_no_move(hold: Hold) -> None:
    provider = Provider(CASES["it often does not know"])
    hold(provider)
    assert provider.list_times("assign") == [0]


def test_a_route_that_stays_unknown_is_read_less_often_and_assigned_rarely(hold: Hold) -> None:
    provider = Provider(CASES["it does not know"])
    hold(provider)
    assert provider.list_times("status")[:5] == [0, 5, 20, 65, 200]
    assert provider.list_times("assign")[:3] == [0, 360, 720]


def test_an_address_that_was_taken_is_taken_back_at_the_next_read(hold: Hold) -> None:
    provider = Provider({"assign": [0], "status": [0] * 20 + [1]}, interval_s=10, duration_s=300)
    hold(provider)
    reads = provider.list_times("status")
    assert reads[20] - reads[19] == 10
    assert provider.list_times("assign")[:2] == [0, reads[20]]
