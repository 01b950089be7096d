# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fencing: the command that resets a peer, its input, and the reported result."""

from __future__ import annotations

from typing import Any

import pytest
from module_utils.daemon.config.model import FenceDevice
from module_utils.daemon.host.process.worker import Outcome
from module_utils.daemon.host.resources.fencing import Fencer
from module_utils.daemon.protocol.events import FenceResult

BMC = FenceDevice("fence_ipmilan", lines=("ip=10.0.0.5", "username=admin", "password=s3cret", "hostlist=n2"))
OTHER = FenceDevice("fence_ipmilan", lines=("ip=10.0.0.6", "hostlist=n1,N3"))
GLUE = FenceDevice("external/ipmi", lines=("n2 10.0.0.5 admin s3cret lan",))


def create_fencer(runner: Any, *devices: FenceDevice, systemd: bool = False) -> tuple[Fencer, list[FenceResult]]:
    results: list[FenceResult] = []
    fencer = Fencer(runner, results.append)
    fencer.configure(devices, systemd=systemd)
    return fencer, results


def test_a_fence_agent_reads_its_options_and_the_action(runner: Any) -> None:
    fencer, results = create_fencer(runner, OTHER, BMC)
    fencer.fence("n2")
    ((task, _done),) = runner.tasks
    assert task.argv == ("/usr/sbin/fence_ipmilan",)
    assert task.stdin == b"ip=10.0.0.5\nusername=admin\npassword=s3cret\naction=reboot\n"
    runner.end(Outcome(0, "Success: Rebooted\n"))
    assert results == [FenceResult("n2", True, "fence_ipmilan")]


def test_cluster_glue_reads_its_parameters_from_standard_input(runner: Any) -> None:
    fencer, _told = create_fencer(runner, GLUE)
    fencer.fence("n2")
    ((task, _done),) = runner.tasks
    assert task.argv == (*"/usr/sbin/stonith -t external/ipmi -F /dev/stdin -T reset n2".split(),)
    assert task.stdin == b"n2 10.0.0.5 admin s3cret lan\n"


def test_an_action_that_the_line_names_is_kept(runner: Any) -> None:
    fencer, _told = create_fencer(runner, FenceDevice("fence_x", lines=("action=off",)))
    fencer.fence("n2")
    assert runner.tasks[0][0].stdin == b"action=off\n"


def test_the_next_device_is_tried_and_failures_name_no_secret(runner: Any) -> None:
    fencer, results = create_fencer(runner, BMC, GLUE)
    fencer.fence("n2")
    runner.end(Outcome(1, "Failed: login of admin with s3cret at 10.0.0.5\n"))
    assert results == []
    runner.end(Outcome(None, timed_out=True))
    (event,) = results
    assert not event.ok
    assert event.detail == (
        "fence_ipmilan: exit code 1: Failed: login of *** with *** at 10.0.0.5; "
        "external/ipmi: did not end in time and was killed"
    )


def test_without_a_device_for_a_peer_it_fails_at_once(runner: Any) -> None:
    fencer, results = create_fencer(runner, BMC)
    fencer.fence("n3")
    assert results == [FenceResult("n3", False, "there is no fence device for it")]


def test_the_result_of_a_replaced_request_is_not_reported(runner: Any) -> None:
    fencer, results = create_fencer(runner, GLUE)
    fencer.fence("n2")
    fencer.fence("n2")
    runner.end(Outcome(0), 0)
    assert results == []
    runner.end(Outcome(0), -1)
    assert [event.ok for event in results] == [True]


@pytest.mark.parametrize("device", [BMC, GLUE], ids=["agent", "cluster-glue"])
def test_no_secret_is_on_a_command_line_or_in_an_environment(runner: Any, device: FenceDevice) -> None:
    fencer, _told = create_fencer(runner, device, systemd=True)
    fencer.fence("n2")
    ((task, _done),) = runner.tasks
    assert task.argv[0] == "systemd-run"
    assert "s3cret" not in repr((task.argv, task.env, task.on_timeout, device))
    assert b"s3cret" in task.stdin
