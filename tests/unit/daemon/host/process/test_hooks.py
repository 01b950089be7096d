# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which script of rc.d is called for which event, and how."""

from __future__ import annotations

from collections.abc import Callable

import pytest
from module_utils.daemon.config.model import Configuration, Group, KeyRing, PingNode, Settings
from module_utils.daemon.host.process.hooks import OWN_EVENTS, Hooks
from module_utils.daemon.host.process.notifydir import HookScan
from module_utils.daemon.host.process.worker import Outcome, Task
from module_utils.daemon.protocol import effects as fx


def list_tasks(effects: fx.Effects, *, systemd: bool = False) -> list[Task]:
    started = []

    class Runner:
        def run(self, task: Task, done: Callable[[Outcome], None]) -> int:
            started.append(task)
            done(Outcome(0))
            return 0

    settings = Settings(("n1", "n2"), (), pings=(PingNode("gw", ("gw",), "ping"),))
    configuration = Configuration(settings, KeyRing(1, ()), (Group("own", "n1", ()), Group("other", "n2", ())))
    hooks = Hooks(Runner(), lambda *_entry: None)
    hooks.configure({"HA_CURHOST": "n1"}, configuration, systemd=systemd)
    hooks.set_scripts(HookScan(tuple(OWN_EVENTS)))
    hooks.handle_effects(effects)
    return started


@pytest.mark.parametrize(
    ("effects", "expected"),
    [
        ([fx.PeerStatusChanged("n2", "dead")], ["status n2 dead", "stonith n1 n2 n_stnth"]),
        ([fx.PeerStatusChanged("gw", "dead")], ["status gw dead ping", "ifstat gw dead"]),
        ([fx.Log(fx.Level.NOTICE, "fenced", {"peer": "n2"})], ["stonith n1 n2 OK"]),
        ([fx.TakeGroup("own"), fx.TakeGroup("own"), fx.ReleaseGroup("own")], ["ip-request-resp n1 own"]),
        ([fx.TakeGroup("other"), fx.ReleaseGroup("other")], ["ip-request n2 other", "local_giveip n2 other"]),
        ([fx.ReleaseGroup("other")], []),
    ],
)
def test_events(effects: fx.Effects, expected: list[str]) -> None:
    names = ("HA_src", "HA_node", "HA_st", "HA_info", "HA_result", "HA_ipaddr")
    calls = [" ".join([task.argv[0], *filter(None, map(dict(task.env).get, names))]) for task in list_tasks(effects)]
    assert calls == expected


def test_with_systemd_a_script_runs_outside_of_the_sandbox() -> None:
    (task,) = list_tasks([fx.PeerStatusChanged("n2", "up")], systemd=True)
    assert (task.argv[0], task.on_timeout[0]) == ("systemd-run", "systemctl")
    assert "--setenv=HA_st=up" in task.argv
