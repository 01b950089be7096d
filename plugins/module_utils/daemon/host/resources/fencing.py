# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Resets a peer with the fence devices of ha.cf. They are tried in order until one succeeds.

Programs run in the worker process, with systemd outside of the daemon's sandbox. Their parameters go to standard input:
a command line can be read by every user of the machine. Fence agents follow the fence agent API of ClusterLabs;
``stonith`` of cluster-glue 1.0.12 reads its parameters from any file, so also from there.
"""

from __future__ import annotations

import ipaddress
import os
from typing import TYPE_CHECKING, Callable

from ....parsing.text import encode_text
from ...protocol.events import FenceResult
from ..process.transient_units import PATH, build_kill_command, wrap_in_transient_unit
from ..process.worker import Outcome, Runner, Task

if TYPE_CHECKING:
    from collections.abc import Sequence

    from ...config.model import FenceDevice

#: The time to switch the machine off, wait until it is off, and switch it on again.
TIMEOUT_S = 120.0
_ENVIRONMENT = (("LC_ALL", "C"), ("PATH", PATH))


class Fencer:
    """Fences peers. ``report`` gets one :class:`Fenced` per request, unless a newer request has replaced it."""

    def __init__(self, runner: Runner, report: Callable[[FenceResult], None]) -> None:
        self._runner = runner
        self._report = report
        self._devices: tuple[FenceDevice, ...] = ()
        self._systemd = False
        self._calls = 0
        self._latest_request: dict[str, int] = {}

    def configure(self, devices: Sequence[FenceDevice], *, systemd: bool) -> None:
        """Use these devices from the next request on. ``systemd``: run programs in transient units."""
        self._devices = tuple(devices)
        self._systemd = systemd

    def fence(self, peer: str) -> None:
        """Reset a peer; returns at once."""
        self._calls += 1
        self._latest_request[peer] = self._calls
        devices = [device for device in self._devices if device.can_fence(peer)]
        self._try_next_device(peer, self._calls, devices, [] if devices else ["there is no fence device for it"])

    def _try_next_device(self, peer: str, request_id: int, devices: Sequence[FenceDevice], failures: list[str]) -> None:
        if not devices:
            self._report_result(peer, request_id, False, "; ".join(failures))
            return
        device = devices[0]

        def on_exit(outcome: Outcome) -> None:
            if outcome.ok:
                self._report_result(peer, request_id, True, device.type)
                return
            self._try_next_device(
                peer,
                request_id,
                devices[1:],
                [*failures, f"{device.type}: {describe_without_secrets(device, outcome)}"],
            )

        self._runner.run(self._build_task(device, peer), on_exit)

    def _report_result(self, peer: str, request_id: int, ok: bool, detail: str) -> None:
        if self._latest_request.get(peer) == request_id:
            self._report(FenceResult(peer, ok, detail))

    def _build_task(self, device: FenceDevice, peer: str) -> Task:
        argv, lines = build_fence_command(device, peer)
        content = encode_text("".join(f"{line}\n" for line in lines))
        if not self._systemd:
            return Task(argv, _ENVIRONMENT, TIMEOUT_S, stdin=content)
        self._calls += 1
        unit = f"heartbeat-fence-{os.getpid()}-{self._calls}.service"
        argv = wrap_in_transient_unit(unit, argv, _ENVIRONMENT)
        return Task(argv, _ENVIRONMENT, TIMEOUT_S, on_timeout=build_kill_command(unit), stdin=content)


def build_fence_command(device: FenceDevice, peer: str) -> tuple[tuple[str, ...], tuple[str, ...]]:
    """Return the command that resets a peer, and the lines that it reads."""
    if not device.is_agent():
        return (device.program(), "-t", device.type, "-F", "/dev/stdin", "-T", "reset", peer), device.lines
    lines = tuple(line for line in device.lines if not line.startswith("hostlist="))
    action = () if any(line.startswith("action=") for line in lines) else ("action=reboot",)
    return (device.program(),), (*lines, *action)


def describe_without_secrets(device: FenceDevice, outcome: Outcome) -> str:
    """Describe the outcome with all device parameters masked, except addresses. A program may print its password."""
    text = outcome.describe()
    for line in device.lines:
        for word in (line.partition("=")[2],) if device.is_agent() else line.split():
            if len(word) > 1 and not _is_address(word):
                text = text.replace(word, "***")
    return text


def _is_address(word: str) -> bool:
    try:
        ipaddress.ip_address(word)
    except ValueError:
        return False
    return True
