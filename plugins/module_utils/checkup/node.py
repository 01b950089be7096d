# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the reader of a system gets on a node: commands, processes, sockets, and digests in place of secrets."""

from __future__ import annotations

import hmac
import os
import socket
from dataclasses import dataclass, field
from functools import cached_property

from ..host.files import read_text
from ..host.listeners import Listener, read_listeners, read_unit_name
from ..host.network import Interfaces, read_interfaces
from ..host.process import Run, read_arguments


@dataclass(frozen=True)
class Process:
    """A process. Its arguments may have secrets."""

    pid: int
    parent: int
    #: as ``ps -o comm`` prints it
    name: str
    arguments: list[str]
    #: the service that it belongs to, with its suffix; or ''
    unit: str
    #: whether it runs in a container of this host, and so has other files
    is_in_container: bool

    @property
    def is_root(self) -> bool:
        """Whether root has started it. Any user can give a process any name, so run no program of another one."""
        return "\nUid:\t0\t" in read_text(f"/proc/{self.pid}/status")


@dataclass
class Node:
    """This host. ``run`` returns the exit code 127 for a program that is missing, and 124 after a timeout."""

    run: Run
    #: random, and equal for all hosts of one run
    salt: str = ""
    secrets: set[str] = field(default_factory=set)
    #: the programs that were asked for, and run in a container
    skipped: set[str] = field(default_factory=set)

    @cached_property
    def listeners(self) -> list[Listener]:
        """The sockets that wait for clients."""
        return read_listeners(self.run)

    @cached_property
    def interfaces(self) -> Interfaces:
        """The addresses of each interface."""
        return read_interfaces(self.run)

    @cached_property
    def _processes(self) -> list[Process]:
        return read_processes()

    def find_processes(self, *names: str, argument: str = "") -> list[Process]:
        """Return the processes with one of these names and this text in an argument, without their forks."""
        matches = {
            process.pid: process
            for process in self._processes
            if process.name in names and argument in " ".join(process.arguments)
        }
        self.skipped.update(process.name for process in matches.values() if process.is_in_container)
        return [
            process for process in matches.values() if process.parent not in matches and not process.is_in_container
        ]

    def digest(self, text: str) -> str:
        """Return what shows that two hosts have the same text, and nothing else. It is '' for ''."""
        return text and hmac.new(self.salt.encode(), text.encode(errors="replace"), "sha256").hexdigest()[:16]

    def hide(self, secret: str) -> str:
        """Return the digest of a secret, and keep the secret out of ``config_errors`` and ``not_checked``."""
        self.secrets.add(secret)
        return self.digest(secret)

    def mask(self, message: str) -> str:
        """Return the message of another program with *** for each secret."""
        for secret in sorted(filter(None, self.secrets), key=len, reverse=True):
            message = message.replace(secret, "***")
        return message


def read_processes() -> list[Process]:
    """Return all processes but those of the kernel. Needs root."""
    processes = []
    for pid in sorted(int(name) for name in os.listdir("/proc") if name.isdecimal()):
        try:
            name, _bracket, rest = read_text(f"/proc/{pid}/stat").partition("(")[2].rpartition(")")
            is_in_container = os.readlink(f"/proc/{pid}/ns/pid") != os.readlink("/proc/self/ns/pid")
            unit = read_unit_name(str(pid))
        except OSError:
            continue  # It has ended.
        if rest and (arguments := read_arguments(pid)):
            processes.append(
                Process(pid, int(rest.split()[1]), name, arguments, unit and f"{unit}.service", is_in_container)
            )
    return processes


def resolve_name(name: str) -> list[str]:
    """Return the addresses of a name, sorted; empty if it is unknown. An address resolves to itself."""
    try:
        return sorted({str(entry[4][0]) for entry in socket.getaddrinfo(name, None)})
    except (OSError, UnicodeError):
        return []
