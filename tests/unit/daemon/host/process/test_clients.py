# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import signal
from typing import Any

import pytest
from module_utils.daemon.config.model import Respawn
from module_utils.daemon.host.process.clients import EXIT_NO_RESPAWN, MAX_SHORT_RUNS, STOP_TIMEOUT_NS, Clients
from module_utils.daemon.host.process.root_guard import REFUSED
from module_utils.daemon.host.process.worker import Outcome
from module_utils.daemon.protocol.clock import SECOND

A = Respawn("hacluster", "/usr/lib/a -x")
B = Respawn("root", "/usr/lib/b")


def create_clients(virtual: Any, runner: Any, *definitions: Respawn) -> tuple[Clients, list[str]]:
    codes: list[str] = []
    clients = Clients(virtual, runner, lambda level, code, facts: codes.append(code))
    clients.configure(definitions, {"HA_x": "1"})
    return clients, codes


def test_clients_start_in_file_order_as_their_user(virtual: Any, runner: Any) -> None:
    create_clients(virtual, runner, A, B)
    tasks = [task for task, _done in runner.tasks]
    assert [task.argv for task in tasks] == [
        ("/bin/sh", "-c", "exec /usr/lib/a -x"),
        ("/bin/sh", "-c", "exec /usr/lib/b"),
    ]
    assert [(task.user, task.timeout_s) for task in tasks] == [("hacluster", 0), ("root", 0)]


def test_after_a_long_run_a_client_is_back_at_once(virtual: Any, runner: Any) -> None:
    create_clients(virtual, runner, A)
    virtual.run_until(31 * SECOND)
    runner.end(Outcome(1))
    assert len(runner.tasks) == 2


def test_short_runs_delay_the_restart_and_too_many_prevent_it(virtual: Any, runner: Any) -> None:
    _clients, codes = create_clients(virtual, runner, A)
    for life in range(MAX_SHORT_RUNS):
        runner.end(Outcome(1))
        assert len(runner.tasks) == life + 1
        virtual.run_until(virtual.time + SECOND)
        assert len(runner.tasks) == life + 2
    runner.end(Outcome(1))
    virtual.run_until(virtual.time + 60 * SECOND)
    assert len(runner.tasks) == MAX_SHORT_RUNS + 1
    assert codes[-1] == "client-too-fast"


def test_a_client_that_root_must_not_run_starts_when_that_is_corrected(virtual: Any, runner: Any) -> None:
    clients, codes = create_clients(virtual, runner, Respawn("root", "/opt/vital", vital=True))
    for _try in range(2 * MAX_SHORT_RUNS):
        runner.end(Outcome(None, error=f"{REFUSED}: another user than root can change /opt"))
        assert clients.failures.list_latest()
        virtual.run_until(virtual.time + 60 * SECOND)
    assert codes[-1] == "client-started"
    assert not clients.failures.list_latest()


def test_exit_code_100_means_never_again(virtual: Any, runner: Any) -> None:
    create_clients(virtual, runner, A)
    runner.end(Outcome(EXIT_NO_RESPAWN))
    virtual.run_until(60 * SECOND)
    assert len(runner.tasks) == 1


def test_clients_are_stopped_in_reverse_order(virtual: Any, runner: Any) -> None:
    clients, _codes = create_clients(virtual, runner, A, B)
    done: list[bool] = []
    clients.stop(lambda: done.append(True))
    assert runner.killed == [(2, signal.SIGTERM)]
    runner.end(Outcome(-15), 1)
    assert runner.killed == [(2, signal.SIGTERM), (1, signal.SIGTERM)]
    assert not done
    runner.end(Outcome(-15), 0)
    assert done == [True]
    assert len(runner.tasks) == 2


def test_a_client_that_ignores_sigterm_is_killed(virtual: Any, runner: Any) -> None:
    clients, _codes = create_clients(virtual, runner, A)
    clients.stop(lambda: None)
    virtual.run_until(STOP_TIMEOUT_NS + 1)
    assert runner.killed[-1] == (1, signal.SIGKILL)


def test_without_clients_the_stop_is_done_at_once(virtual: Any, runner: Any) -> None:
    clients, _codes = create_clients(virtual, runner)
    done: list[bool] = []
    clients.stop(lambda: done.append(True))
    assert done == [True]


def test_a_reload_starts_what_is_new_and_stops_what_is_gone(virtual: Any, runner: Any) -> None:
    clients, _codes = create_clients(virtual, runner, A)
    clients.configure([B], {})
    assert runner.killed == [(1, signal.SIGTERM)]
    assert len(runner.tasks) == 2
    runner.end(Outcome(-15), 0)
    virtual.run_until(60 * SECOND)
    assert len(runner.tasks) == 2


@pytest.mark.parametrize(
    ("systemd", "argv"),
    [(True, ("systemctl", "reboot", "--force")), (False, ("reboot", "-f"))],
    ids=["systemd", "else"],
)
def test_the_machine_reboots_when_a_vital_client_dies(
    virtual: Any, runner: Any, systemd: bool, argv: tuple[str, ...]
) -> None:
    codes: list[str] = []
    clients = Clients(virtual, runner, lambda level, code, facts: codes.append(code))
    clients.configure([Respawn("root", "/usr/lib/vital", vital=True)], {}, systemd=systemd)
    runner.end(Outcome(1))  # it has hardly begun: perhaps it cannot start at all
    virtual.run_until(2 * SECOND)
    assert len(runner.tasks) == 2
    virtual.run_until(40 * SECOND)
    runner.end(Outcome(1))
    assert runner.tasks[-1][0].argv == argv
    runner.end(Outcome(1, "denied"))
    assert codes[-2:] == ["client-vital", "reboot-failed"]


def test_a_reset_waits_for_no_process_and_falls_back_to_an_orderly_reboot(virtual: Any, runner: Any) -> None:
    Clients(virtual, runner, lambda level, code, facts: None).reset(systemd=True)
    assert runner.tasks[-1][0].argv[-4:] == ("systemctl", "reboot", "--force", "--force")
    runner.end(Outcome(1, "Operation not permitted"))
    assert runner.tasks[-1][0].argv == ("systemctl", "reboot", "--force")


@pytest.mark.parametrize("code", [0, EXIT_NO_RESPAWN])
def test_a_vital_client_that_is_stopped_or_wants_no_restart_costs_no_reboot(
    virtual: Any, runner: Any, code: int
) -> None:
    clients = Clients(virtual, runner, lambda level, code, facts: None)
    clients.configure([Respawn("root", "/usr/lib/vital", vital=True)], {})
    virtual.run_until(40 * SECOND)
    if code == 0:
        clients.stop(lambda: None)
    runner.end(Outcome(code))
    assert len(runner.tasks) == 1
