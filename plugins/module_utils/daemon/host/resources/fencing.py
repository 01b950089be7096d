# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Resets a peer by the fence devices of ha.cf, one after the other until one has done it.

Programs run in the worker process, with systemd outside of the daemon's sandbox. Their parameters go to standard input:
a command line can be read by every user of the machine. Fence agents follow the fence agent API of ClusterLabs;
``stonith`` of cluster-glue 1.0.12 reads its parameters from any file, so also from there.
"""

from __future__ import annotations

import ipaddress
import os
from typing import TYPE_CHECKING, Callable

from ...protocol.events import Fenced
from ..process.worker import Outcome, Runner, Task
from .agents import PATH, kill_unit, transient

if TYPE_CHECKING:
    from collections.abc import Sequence

    from ...config.model import FenceDevice

#: Switching off, waiting until the machine is off, and on again.
TIMEOUT_S = 120.0
_ENVIRONMENT = (("LC_ALL", "C"), ("PATH", PATH))


class Fencer:
    """``report`` gets one :class:`Fenced` for each request, but none for a request that a newer one has replaced: it
    would say nothing about the machine as it is now."""

    def __init__(self, runner: Runner, report: Callable[[Fenced], None]) -> None:
        self._runner, self._report = runner, report
        self._devices: tuple[FenceDevice, ...] = ()
        self._systemd = False
        self._calls = 0
        self._latest: dict[str, int] = {}

    def configure(self, devices: Sequence[FenceDevice], *, systemd: bool) -> None:
        """Use these from the next request on. ``systemd``: run programs in transient units."""
        self._devices, self._systemd = tuple(devices), systemd

    def fence(self, peer: str) -> None:
        """Reset a peer; returns at once."""
        self._calls += 1
        self._latest[peer] = self._calls
        devices = [device for device in self._devices if device.fences(peer)]
        self._next(peer, self._calls, devices, [] if devices else ["there is no fence device for it"])

    def _next(self, peer: str, number: int, devices: Sequence[FenceDevice], failures: list[str]) -> None:
        if not devices:
            self._end(peer, number, False, "; ".join(failures))
            return
        device = devices[0]

        def done(outcome: Outcome) -> None:
            if outcome.ok:
                self._end(peer, number, True, device.type)
                return
            self._next(peer, number, devices[1:], [*failures, f"{device.type}: {without_secrets(device, outcome)}"])

        self._runner.run(self._task(device, peer), done)

    def _end(self, peer: str, number: int, ok: bool, detail: str) -> None:
        if self._latest.get(peer) == number:
            self._report(Fenced(peer, ok, detail))

    def _task(self, device: FenceDevice, peer: str) -> Task:
        argv, lines = call(device, peer)
        content = "".join(f"{line}\n" for line in lines).encode()
        if not self._systemd:
            return Task(argv, _ENVIRONMENT, TIMEOUT_S, stdin=content)
        self._calls += 1
        unit = f"heartbeat-fence-{os.getpid()}-{self._calls}.service"
        argv = transient(unit, argv, _ENVIRONMENT)
        return Task(argv, _ENVIRONMENT, TIMEOUT_S, on_timeout=kill_unit(unit), stdin=content)


def call(device: FenceDevice, peer: str) -> tuple[tuple[str, ...], tuple[str, ...]]:
    """The command that resets a peer, and the lines that it reads."""
    if not device.is_agent():
        return (device.program(), "-t", device.type, "-F", "/dev/stdin", "-T", "reset", peer), device.lines
    lines = tuple(line for line in device.lines if not line.startswith("hostlist="))
    action = () if any(line.startswith("action=") for line in lines) else ("action=reboot",)
    return (device.program(),), (*lines, *action)


def without_secrets(device: FenceDevice, outcome: Outcome) -> str:
    """How a call has ended, without any parameter but addresses: a program may repeat what it was given."""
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
