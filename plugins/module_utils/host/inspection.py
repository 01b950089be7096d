# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the reader of a system gets on a node: commands, processes, sockets, and digests in place of secrets."""

from __future__ import annotations

import contextlib
import hmac
import time
from collections.abc import Callable, Collection
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Optional, TypeVar

from ..parsing.text import encode_text
from .accounts import ROOT, run_as
from .limits import limit_memory, limit_time
from .listeners import Listener, is_listening_at, read_listeners
from .network import Interfaces, read_interfaces
from .peers import is_unit_process
from .process import TIME_LIMIT, HostError, Run
from .process_table import Process, read_processes

#: for all processes of one account, so that a user cannot use up the time of the host
ACCOUNT_LIMIT_S = 45
_ROOT_LIMIT_S = 120
_MEMORY_LIMIT_BYTES = 512 << 20
_MAX_REASON_LENGTH = 500
_PREFIX = ("env", "LC_ALL=C", *TIME_LIMIT)
_ResultT = TypeVar("_ResultT")


@dataclass
class Inspector:
    """This host. ``run`` returns the exit code 127 for a program that is missing, and 124 after a timeout."""

    run: Run
    #: random, and equal for all hosts of one run
    salt: str = ""
    secrets: set[str] = field(default_factory=set)
    #: the programs that were asked for, and run in a container
    skipped: set[str] = field(default_factory=set)
    #: the id of each process that looks like a server and was left out -> a message with the reason
    not_checked: dict[int, str] = field(default_factory=dict)
    #: those of them that root or a system unit has started: a real server was not read
    unread_servers: set[int] = field(default_factory=set)
    #: when the reading began, in seconds since 1970
    started_at: float = field(default_factory=time.time)
    _seconds_by_account: dict[str, float] = field(default_factory=dict)

    @classmethod
    def for_module(cls, run_command: Callable[..., tuple[int, str, str]], salt: str = "") -> Inspector:
        """Return this host for a module. ``run_command`` is that method of its AnsibleModule."""
        return cls(lambda command: run_command([*_PREFIX, *command]), salt)

    @cached_property
    def listeners(self) -> list[Listener]:
        """The sockets that wait for clients."""
        return read_listeners(run_as(self.run, ROOT))

    @cached_property
    def interfaces(self) -> Interfaces:
        """The addresses of each interface."""
        return read_interfaces(run_as(self.run, ROOT))

    @cached_property
    def _processes(self) -> list[Process]:
        return read_processes()

    def list_processes(self) -> list[Process]:
        """Return all processes outside containers. Any user can choose their names."""
        return [process for process in self._processes if not process.is_in_container]

    def find_processes(self, *names: str, argument: str = "") -> list[Process]:
        """Return the processes with one of these names and this text in an argument, without their forks.

        Any user can start such a process: read each by ``examine``. Those of root and of system units come first.
        """
        matches = {
            process.pid: process
            for process in self._processes
            if process.name in names and argument in " ".join(process.arguments)
        }
        processes = []
        for process in matches.values():
            parent = matches.get(process.parent)
            if process.is_in_container:
                self.skipped.add(process.name)
            elif process.is_setuid:
                self.leave_out(process, "it is a setuid program under the name of a server")
            elif not (parent and (parent.is_root or parent.account.uid == process.account.uid)):
                processes.append(process)
        return sorted(processes, key=lambda process: (not process.is_root, not process.unit))

    def find_root_processes(self, *names: str) -> list[Process]:
        """Return ``find_processes`` for a daemon that only works as root."""
        processes = self.find_processes(*names)
        for process in processes:
            if not process.is_root:
                self.leave_out(process, f"the real {process.name} runs as root")
        return [process for process in processes if process.is_root]

    def is_started_by_root(self, process: Process) -> bool:
        """Return whether root has decided that a process runs: it is root's, or a system unit's own."""
        if process.is_root or not process.pid:
            return True
        return is_unit_process(run_as(self.run, ROOT), process)

    def list_without_unit(self, pids: Collection[int]) -> list[Process]:
        """Return those of these processes that are not a system unit's own, also if they have ended meanwhile."""
        run = run_as(self.run, ROOT)
        return [process for process in self._processes if process.pid in pids and not is_unit_process(run, process)]

    def list_endpoints(self, pid: int) -> list[str]:
        """Return each ADDRESS:PORT at which a TCP client reaches a process."""
        addresses = [entry["address"] for entries in self.interfaces.values() for entry in entries]
        return [
            f"{address}:{listener['port']}"
            for listener in self.listeners
            if pid in listener["pids"] and listener["protocol"] == "tcp"
            for address in addresses
            if is_listening_at(listener, address)
        ]

    def leave_out(self, process: Process, reason: str) -> None:
        """Report a process as not checked. Process 0 stands for a unit that is stopped."""
        subject = f"process {process.pid} ({process.name}) of the user {process.account.name}"
        message = f"{subject if process.pid else process.unit}: {reason[:_MAX_REASON_LENGTH]}"
        self.not_checked[process.pid] = to_printable(message)

    def examine(self, process: Process, read: Callable[[], _ResultT]) -> Optional[_ResultT]:
        """Return ``read()``, with bounded time and memory. If it fails, leave the process out, and return None.

        So one process cannot hide another. ``read`` itself takes the rights of ``process.account``.
        """
        name = process.account.name
        # A user has thousands of numbers without a name: see subuid(5).
        payer = "" if name.isdecimal() else name
        used_s = self._seconds_by_account.get(payer, 0.0)
        started_at = time.monotonic()
        try:
            with contextlib.ExitStack() as limits:
                limit_s = _ROOT_LIMIT_S if process.is_root else ACCOUNT_LIMIT_S
                message = f"the processes of this user took more than {limit_s} s to read"
                limits.enter_context(limit_time(limit_s - used_s, message))
                if not process.is_root:
                    limits.enter_context(limit_memory(_MEMORY_LIMIT_BYTES))
                return read()
        except Exception as error:  # Other people's files can have anything.
            self.leave_out(process, self.describe_error(error))
            if self.is_started_by_root(process):
                self.unread_servers.add(process.pid)
            return None
        finally:
            self._seconds_by_account[payer] = used_s + time.monotonic() - started_at

    def examine_or_raise(self, process: Process, read: Callable[[], _ResultT]) -> _ResultT:
        """Return ``read()`` with the limits of ``examine``. Raises HostError, and leaves the report as it is."""
        scratch = replace(self, not_checked={}, unread_servers=set())
        if (result := scratch.examine(process, read)) is None:
            raise HostError(scratch.not_checked[process.pid])
        return result

    def describe_error(self, error: Exception) -> str:
        """Return why something could not be read. The message of an unexpected error might quote a secret."""
        if isinstance(error, (HostError, OSError)):
            return self.mask(str(error))
        return f"its files or answers have a form that is not understood ({type(error).__name__})"

    def digest(self, text: str) -> str:
        """Return what shows that two hosts have the same text, and nothing else. It is '' for ''."""
        return text and hmac.new(self.salt.encode(), encode_text(text), "sha256").hexdigest()[:16]

    def hide(self, secret: str) -> str:
        """Return the digest of a secret, and let ``mask`` keep the secret out of messages."""
        self.secrets.add(secret)
        return self.digest(secret)

    def mask(self, message: str) -> str:
        """Return the message of another program with *** for each secret."""
        for secret in sorted(filter(None, self.secrets), key=len, reverse=True):
            message = message.replace(secret, "***")
        return message


def to_printable(text: str) -> str:
    """Replace what would steer a terminal, or is no UTF-8. Any user can put that into the name of a file."""
    return "".join(character if character.isprintable() or character == "\n" else "?" for character in text)
