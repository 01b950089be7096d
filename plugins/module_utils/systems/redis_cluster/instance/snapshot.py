# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Starts a temporary server for a snapshot, so that its keys and functions can be read."""

from __future__ import annotations

import contextlib
import os
import pwd
import shutil
import subprocess
import tempfile
import time
from collections.abc import Iterator

from ..resp import Client, CommandError, Unreachable
from ..topology.transfer import TransferError

#: a minute for each gigabyte or so
LOADING_SECONDS = 600.0


@contextlib.contextmanager
def serve_snapshot(binary: str, user: str, file: str) -> Iterator[Client]:
    """Serve a snapshot on a Unix socket in a temporary directory. Raises TransferError."""
    account = pwd.getpwnam(user)
    directory = tempfile.mkdtemp(prefix="steadfast-redis-")
    process = None
    try:
        shutil.copyfile(file, os.path.join(directory, "dump.rdb"))
        shutil.chown(os.path.join(directory, "dump.rdb"), user)
        shutil.chown(directory, user)
        with open(os.path.join(directory, "log"), "wb") as log:
            process = subprocess.Popen(
                [binary, "--port", "0", "--unixsocket", f"{directory}/socket", "--unixsocketperm", "700",
                 "--dir", directory, "--dbfilename", "dump.rdb",
                 "--appendonly", "no", "--save", "", "--daemonize", "no"],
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
        time.sleep(0.1)
    with open(os.path.join(directory, "log"), encoding="utf-8", errors="replace") as file:
        last_lines = [row.strip() for row in file if row.strip()][-3:]
    raise TransferError("the snapshot cannot be read: " + " / ".join(last_lines))
