# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Starts a temporary server for a snapshot or an AOF, so that its keys and functions can be read."""

from __future__ import annotations

import contextlib
import os
import re
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from typing import IO

from .....host.accounts import Account, find_account
from .....host.copies import copy_file
from .....host.deletion import remove_tree
from .....host.files import write_atomically
from .....host.ownership import give_tree
from .....host.paths import UnsafePathError
from .....parsing.limits import MAX_TEXT_BYTES
from .....trust.commands import PATH, describe_unsafe_command
from .....trust.files import describe_unsafe_files
from ...config.directives import LOAD_MODULE
from ...config.parser import parse_config
from ...read.config_reader import ConfigReader
from ...read.resp import Client, CommandError, Credentials, Unreachable
from ..transfer import TransferError

#: a minute for each gigabyte or so
LOADING_SECONDS = 600.0
#: After the cause, the server prints a report about the file.
_CAUSE = re.compile(r"(?i) # (?!warning)(.*(?:error|can't|failed|wrong|short read|bad |unexpected|out of memory).*)")


class LoadError(TransferError):
    """The server has ended, or still loads. ``log`` has all its output."""

    def __init__(self, log: str) -> None:
        lines = _CAUSE.findall(log)[:2] or [row.strip() for row in log.splitlines() if row.strip()][-3:]
        cause = " / ".join(lines).rstrip(". ")
        advice = f". {LOAD_MODULE}" if "module" in cause.lower() else ""
        super().__init__(f"the data cannot be read: {cause}{advice}")
        self.log = log


def get_scratch_dir() -> str:
    """Return where copies of the data are made. /tmp may be in memory."""
    return os.environ.get("TMPDIR", "/var/tmp")  # noqa: S108 - for mkstemp and mkdtemp


@contextlib.contextmanager
def make_server_dir(parent: str | None = None) -> Iterator[str]:
    """Yield a temporary directory for ``run_server``."""
    directory = tempfile.mkdtemp(prefix="steadfast-redis-", dir=parent)
    try:
        yield directory
    finally:
        remove_tree(directory)


def check_program(account: Account, binary: str, config: str = "") -> None:
    """Raise UnsafePathError if root would run a server, or load a module, that another user can change."""
    modules = [path for line in parse_config(config).find_all("loadmodule") for path in line.arguments[:1]]
    if account.uid == 0 and (reason := describe_unsafe_command([binary]) or describe_unsafe_files(modules)):
        raise UnsafePathError(f"{binary} is not run as root: {reason}. Change its owner or mode")


@contextlib.contextmanager
def run_server(
    account: Account, command: Sequence[str], config: str, directory: str, log: IO[bytes]
) -> Iterator[subprocess.Popen[bytes]]:
    """Give the directory to an account, and run the server there. Do not use its paths afterwards. Raises OSError."""
    binary, *options = command
    check_program(account, binary, config)
    write_atomically(f"{directory}/test.conf", config.encode("utf-8", "surrogateescape"), 0o600)
    give_tree(directory, account.uid)
    # The program may be the account's own, so it gets neither root's environment nor its terminal.
    with subprocess.Popen(  # noqa: S603 - see check_program
        [binary, f"{directory}/test.conf", *options],
        stdin=subprocess.DEVNULL,
        stdout=log,
        stderr=log,
        cwd=directory,
        env={"PATH": PATH},
        start_new_session=True,
        user=account.uid,
        group=account.gid,
        extra_groups=account.groups,
    ) as process:
        try:
            yield process
        finally:
            process.kill()


def read_log(log: IO[bytes]) -> str:
    """Return what a server of ``run_server`` has written."""
    log.seek(0)
    return log.read(MAX_TEXT_BYTES).decode(errors="replace")


def serve_snapshot(
    binary: str, user: str, file: str, config_file: str | None = None
) -> contextlib.AbstractContextManager[Client]:
    """Serve a snapshot on a Unix socket, with the modules that ``config_file`` loads. Raises TransferError, OSError."""
    lines = []
    if config_file:
        config = ConfigReader(find_account(user), is_from_root=True).parse_file(config_file)
        for line in config.find_all("loadmodule"):
            arguments = (*map(config.resolve, line.arguments[:1]), *line.arguments[1:])
            lines.append(f"{replace(line, arguments=arguments).format()}\n")
    return serve_files(binary, user, lambda directory: copy_file(file, f"{directory}/dump.rdb"), "".join(lines))


@contextlib.contextmanager
def serve_files(binary: str, user: str, copy_files: Callable[[str], object], config: str = "") -> Iterator[Client]:
    """Serve the files that ``copy_files`` puts into a temporary directory. Raises TransferError, OSError.

    ``config`` has more lines of redis.conf.
    """
    account = find_account(user)
    with make_server_dir(get_scratch_dir()) as directory, tempfile.TemporaryFile() as log:
        copy_files(directory)
        command = [binary, "--port", "0", "--unixsocket", f"{directory}/socket", "--unixsocketperm", "700"]
        command += ["--dir", directory, "--save", "", "--daemonize", "no"]
        with run_server(account, command, config, directory, log) as process:
            client = _wait_until_loaded(process, f"{directory}/socket", Credentials(account=account))
            if client is None:
                raise LoadError(read_log(log))
            with client:
                yield client


def _wait_until_loaded(process: subprocess.Popen[bytes], path: str, credentials: Credentials) -> Client | None:
    """Return a connection as soon as the data is loaded."""
    deadline = time.monotonic() + LOADING_SECONDS
    while time.monotonic() < deadline and process.poll() is None:
        with contextlib.suppress(CommandError, Unreachable), Client(path=path, credentials=credentials) as redis:
            redis.call("DBSIZE")
            return Client(path=path, credentials=credentials)
        time.sleep(0.02)
    return None
