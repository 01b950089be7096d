# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Serves a snapshot with a server of its own, so that its keys and functions can be read."""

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
from ..transfer import Failed

#: a minute for each gigabyte or so
LOADING_SECONDS = 600.0


@contextlib.contextmanager
def served(binary: str, user: str, file: str) -> Iterator[Client]:
    """Serve a snapshot on a Unix socket in a folder of its own. Raises Failed."""
    account = pwd.getpwnam(user)
    folder = tempfile.mkdtemp(prefix="steadfast-redis-")
    process = None
    try:
        shutil.copyfile(file, os.path.join(folder, "dump.rdb"))
        shutil.chown(os.path.join(folder, "dump.rdb"), user)
        shutil.chown(folder, user)
        with open(os.path.join(folder, "log"), "wb") as log:
            process = subprocess.Popen(
                [binary, "--port", "0", "--unixsocket", f"{folder}/socket", "--unixsocketperm", "700", "--dir", folder,
                 "--dbfilename", "dump.rdb", "--appendonly", "no", "--save", "", "--daemonize", "no"],
                stdin=subprocess.DEVNULL, stdout=log, stderr=subprocess.STDOUT, cwd=folder,
                user=account.pw_uid, group=account.pw_gid, extra_groups=os.getgrouplist(user, account.pw_gid),
            )  # fmt: skip
        with _loaded(process, folder) as redis:
            yield redis
    finally:
        if process is not None:
            process.kill()
            process.wait()
        shutil.rmtree(folder, ignore_errors=True)


def _loaded(process: subprocess.Popen[bytes], folder: str) -> Client:
    """A connection, as soon as everything is loaded."""
    deadline = time.monotonic() + LOADING_SECONDS
    while time.monotonic() < deadline and process.poll() is None:
        with contextlib.suppress(CommandError, Unreachable), Client(path=f"{folder}/socket") as redis:
            redis.call("DBSIZE")
            return Client(path=f"{folder}/socket")
        time.sleep(0.1)
    with open(os.path.join(folder, "log"), encoding="utf-8", errors="replace") as file:
        words = [row.strip() for row in file if row.strip()][-3:]
    raise Failed("the snapshot can't be read: " + " / ".join(words))
