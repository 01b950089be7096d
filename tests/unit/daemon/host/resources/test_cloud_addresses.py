# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The route ends at the present holder, whatever the provider does meanwhile."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest
from module_utils.daemon.config.model import CloudCommand, Group
from module_utils.daemon.host.process.worker import Outcome, Task
from module_utils.daemon.host.resources.cloud_addresses import CloudAddresses
from module_utils.daemon.protocol.clock import SECOND

from simulator.samples import build_sample


class Provider:
    """Runs the commands of one node. Each takes a second."""

    def __init__(self, loop: Any, kinds: tuple[str, ...]) -> None:
        self.loop = loop
        self.is_up = True
        self.is_routed = False
        self.calls: list[str] = []
        self.node = CloudAddresses(loop, self, lambda *_: None)
        base = build_sample(groups=(Group("web", "n1", ()),))
        commands = tuple(CloudCommand("web", kind, (kind,)) for kind in kinds)
        self.node.configure(
            replace(base, settings=replace(base.settings, cloud_commands=commands)), "n1", systemd=False
        )
        self.node.set_announced("web", True)

    def run(self, task: Task, done: Any) -> int:
        self.calls += task.argv
        self.is_routed |= self.is_up and task.argv == ("assign",)
        outcome = Outcome(int(not self.is_routed) if self.is_up else 255)
        self.loop.call_at(self.loop.now() + SECOND, lambda: done(outcome))
        return 0

    def wait(self, seconds: int) -> None:
        self.loop.run_until(self.loop.now() + seconds * SECOND)


@pytest.fixture(params=[("assign",), ("assign", "status")], ids=" ".join)
def provider(virtual: Any, request: pytest.FixtureRequest) -> Provider:
    return Provider(virtual, request.param)


@pytest.mark.parametrize(("after_s", "with_status_s", "without_s"), [(5, 5, 5), (25, 15, 45), (3600, 92, 362)])
def test_a_late_call_of_another_node_is_undone(
    provider: Provider, after_s: int, with_status_s: int, without_s: int
) -> None:
    assert not provider.calls, "the takeover itself starts no process"
    provider.wait(after_s)
    provider.is_routed = False
    provider.wait(with_status_s if "status" in provider.calls else without_s)
    assert provider.is_routed


def test_a_call_that_fails_is_reported_and_repeated(provider: Provider) -> None:
    provider.is_up = False
    provider.wait(300)
    assert "assign (user root) fails: exit code 255" in str(provider.node.list_problems())
    assert len(provider.calls) == 5
    provider.is_up = True
    provider.wait(270)
    assert provider.is_routed
    assert not provider.node.list_problems()


def test_a_former_holder_makes_no_further_call(provider: Provider) -> None:
    provider.is_up = False
    provider.wait(0)
    provider.node.set_announced("web", False)
    provider.wait(300)
    assert (provider.calls, provider.node.list_problems()) == (["assign"], [])


def test_announcements_during_a_call_cause_one_more(virtual: Any) -> None:
    provider = Provider(virtual, ("assign", "status"))
    for _announcement in range(5):
        provider.wait(0)
        provider.node.set_announced("web", True)
    provider.wait(300)
    assert provider.calls.count("assign") == 2
