# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Starts a temporary server for a snapshot or an AOF, so that its keys and functions can be read."""

from __future__ import annotations

import contextlib
import os
import pwd
import shutil
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator

from ..resp import Client, CommandError, Unreachable
from ..topology.transfer import TransferError

#: a minute for each gigabyte or so
LOADING_SECONDS = 600.0


class LoadError(TransferError):
    """The server has ended, or still loads. ``log`` has all its output."""

    def __init__(self, log: str) -> None:
        last_lines = [row.strip() for row in log.splitlines() if row.strip()][-3:]
        super().__init__("the data cannot be read: " + " / ".join(last_lines))
        self.log = log


def serve_snapshot(binary: str, user: str, file: str) -> contextlib.AbstractContextManager[Client]:
    """Serve a snapshot on a Unix socket in a temporary directory. Raises TransferError."""
    return serve_files(binary, user, lambda directory: shutil.copyfile(file, f"{directory}/dump.rdb"))


@contextlib.contextmanager
def serve_files(binary: str, user: str, copy_files: Callable[[str], object], config: str = "") -> Iterator[Client]:
    """Serve the files that ``copy_files`` puts into a temporary directory. Raises TransferError, OSError.

    ``config`` has more lines of redis.conf.
    """
    account = pwd.getpwnam(user)
    directory = tempfile.mkdtemp(prefix="steadfast-redis-", dir=os.environ.get("TMPDIR", "/var/tmp"))
    process = None
    try:
        copy_files(directory)
        with open(os.path.join(directory, "temporary.conf"), "w", encoding="utf-8") as file:
            file.write(config)
        for parent, _directories, names in os.walk(directory, topdown=False):
            for name in (*names, "."):
                os.chown(os.path.join(parent, name), account.pw_uid, -1, follow_symlinks=False)
        with open(os.path.join(directory, "log"), "wb") as log:
            process = subprocess.Popen(
                [binary, f"{directory}/temporary.conf", "--port", "0", "--unixsocket", f"{directory}/socket",
                 "--unixsocketperm", "700", "--dir", directory, "--save", "", "--daemonize", "no"],
                stdin=subprocess.DEVNULL, stdout=log, stderr=subprocess.STDOUT, cwd=directory,
                user=account.pw_uid, group=account.pw_gid, extra_groups=os.getgrouplist(user, account.pw_gid),
            )  # fmt: skip
        with _wait_until_loaded(process, directory) as redis:
            yield redis
    finally:
        if process is not None:
            process.kill()
            process.wait()
        shutil.rmtree(directory, ignore_errors=True)


def _wait_until_loaded(process: subprocess.Popen[bytes], directory: str) -> Client:
    """Return a connection as soon as the data is loaded."""
    deadline = time.monotonic() + LOADING_SECONDS
    while time.monotonic() < deadline and process.poll() is None:
        with contextlib.suppress(CommandError, Unreachable), Client(path=f"{directory}/socket") as redis:
            redis.call("DBSIZE")
            return Client(path=f"{directory}/socket")
        time.sleep(0.02)
    with open(os.path.join(directory, "log"), encoding="utf-8", errors="replace") as file:
        raise LoadError(file.read())
