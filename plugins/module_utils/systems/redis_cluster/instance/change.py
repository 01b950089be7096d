# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Changes one instance on this node. Every function may be interrupted and run again."""

from __future__ import annotations

import contextlib
import os
import pwd
import shutil
import tempfile
import time
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from ...common.files import text_of
from ...common.network import Run
from ...common.refusal import Refused
from ...common.waiting import until_healthy
from ..parse import parse_fields
from ..resp import Client
from .compare import Answers, Files, verdict
from .config import directives, last, renamed
from .local import UNITS, Local, is_enabled

#: for a snapshot, or a new log of writes
SAVING_SECONDS = 3600


def place(path: str, text: str, mode: int, owner: tuple[int, int] = (0, 0)) -> None:
    """Write a file. It appears whole and with its owner."""
    with tempfile.NamedTemporaryFile("w", encoding="utf-8", dir=os.path.dirname(path), delete=False) as file:
        file.write(text)
        os.fchown(file.fileno(), *owner)
        os.fchmod(file.fileno(), mode)
    os.replace(file.name, path)


def systemctl(run: Run, verb: str, *units: str) -> None:
    """Raises Refused with the end of the unit's log."""
    code, _said, error = run(["systemctl", verb, *units])
    if code:
        log = run(["journalctl", *(f"--unit={unit}" for unit in units), "--lines=20", "--no-pager", "--output=cat"])[1]
        raise Refused(f"{error.strip()} End of the log: {log}")


@dataclass(frozen=True)
class Change:
    """The ways to bring an instance to its wanted files. They raise Refused, CommandError, OSError."""

    run: Run
    local: Local
    wanted: Files
    draft: Mapping[str, Any]

    def _write(self) -> None:
        owner = pwd.getpwnam(self.draft["user"])[2:4]
        base, folder = f"{self.draft['config_dir']}/{self.local.port}", last(self.wanted.config, "dir")
        os.makedirs(folder, mode=0o750, exist_ok=True)
        for _path, _folders, names, handle in os.fwalk(f"{folder}/"):
            for name in (".", *names):
                with contextlib.suppress(FileNotFoundError):
                    os.chown(name, *owner, dir_fd=handle, follow_symlinks=False)
        # CONFIG REWRITE copies the role's directives into the server's own file. There they would stay for good.
        own, ours = f"{folder}/redis.conf", directives(self.local.written.config)
        rows = [] if os.path.islink(own) else text_of(own).splitlines(keepends=True)
        place(own, "".join(row for row in rows if row.partition(" ")[0] not in ours), 0o600, owner)
        place(f"{base}.acl", self.wanted.acl, 0o640, (0, owner[1]))
        place(f"{base}.conf", self.wanted.config, 0o640, (0, owner[1]))
        place(f"{UNITS}/{self.local.unit}", self.wanted.unit, 0o644)
        if is_enabled(self.local.unit) == self.draft["is_enabled"]:
            systemctl(self.run, "daemon-reload")
        else:
            systemctl(self.run, "enable" if self.draft["is_enabled"] else "disable", self.local.unit)

    def start(self) -> None:
        """Stop it if it runs, write its files, give its data to the user of the server, and start it."""
        if self.local.written.unit:
            systemctl(self.run, "stop", self.local.unit)
        self._write()
        systemctl(self.run, "start", self.local.unit)

    def restart(self) -> None:
        """The same for an instance that answers."""
        with self.local.connect() as redis:
            # a log of writes that has a command under its former name can't be loaded
            is_renamed = redis.access.renamed != renamed(self.wanted.config)
            if _idle(redis)["aof_enabled"] == "1" and is_renamed and redis.access.renamed.get("BGREWRITEAOF") != "":
                redis.call("BGREWRITEAOF")
                _idle(redis)
        self.start()

    def reload(self, tested: Answers | None) -> None:
        """Set what it takes while it runs. Files come last: ``appendonly yes`` without a log would start it empty."""
        with self.local.connect() as redis:
            needed = verdict(self.wanted, tested, self.local.answers(redis))
            if needed.loads_users:
                place(f"{self.local.base}.acl", self.wanted.acl, 0o640, (0, os.stat(self.local.runtime).st_gid))
            if needed.settings:
                keys = {*text_of(f"{self.local.runtime}/set").split(), *needed.settings}
                place(f"{self.local.runtime}/set", "\n".join(sorted(keys)), 0o600)
                # in one command: a certificate and its key have to change together
                redis.call("CONFIG", "SET", *(word for pair in needed.settings.items() for word in pair))
            if "tls-cert-file" in needed.settings:
                place(f"{self.local.runtime}/certificate", "", 0o600)
            if "appendonly" in needed.settings:
                _idle(redis)
            if needed.loads_users:
                redis.call("ACL", "LOAD")
        if not needed.is_replaced:
            self._write()

    def reset(self) -> None:
        """Rename its data folder, and start it empty and with a new identity."""
        self.run(["systemctl", "stop", self.local.unit])
        folder = last(self.wanted.config, "dir")
        os.rename(folder, f"{folder}.copy-{time.strftime('%Y%m%dT%H%M%S')}")
        self.start()


def retire(run: Run, local: Local) -> None:
    """Stop it for good and remove its configuration. Its data stays."""
    systemctl(run, "stop", local.unit)
    systemctl(run, "disable", local.unit)
    for path in (f"{local.base}.conf", f"{local.base}.acl", f"{UNITS}/{local.unit}"):
        with contextlib.suppress(FileNotFoundError):
            os.unlink(path)


def _idle(redis: Client) -> dict[str, Any]:
    """Wait until it writes neither a snapshot nor a new log; return INFO."""

    def read() -> dict[str, Any]:
        told = parse_fields(redis.call("INFO", "persistence"))
        jobs = ("loading", "rdb_bgsave_in_progress", "aof_rewrite_in_progress", "aof_rewrite_scheduled")
        return {**told, "problems": [job for job in jobs if told[job] == "1"]}

    found = until_healthy(read, SAVING_SECONDS, 0.1)
    if found["problems"]:
        raise Refused(f"it still writes its data after {SAVING_SECONDS} s")
    return found


def save(local: Local, folder: str) -> str:
    """Let it write a snapshot; return the file. With a ``folder`` a copy is kept there."""
    with local.connect() as redis:
        _idle(redis)
        redis.call("BGSAVE")
        if _idle(redis)["rdb_last_bgsave_status"] != "ok":
            raise Refused(f"the snapshot failed. See 'journalctl -u {local.unit}'")
    snapshot = f"{last(local.started.config, 'dir')}/{last(local.started.config, 'dbfilename', 'dump.rdb')}"
    if folder:
        _keep(local, snapshot, folder)
    return snapshot


def _keep(local: Local, snapshot: str, folder: str) -> None:
    """Make of a snapshot a folder that the instance can start from, with its place in the cluster."""
    os.makedirs(folder, exist_ok=True)
    os.chmod(folder, 0o755)
    own = f"{folder}/{local.port}"
    os.mkdir(own, 0o700)
    # a server with a log of writes reads only that, and takes a snapshot as the beginning of one
    log = last(local.written.config, "appendfilename", "appendonly.aof")
    name = log if last(local.written.config, "appendonly") == "yes" else os.path.basename(snapshot)
    shutil.copyfile(snapshot, f"{own}/{name}", follow_symlinks=False)
    with contextlib.suppress(FileNotFoundError):
        shutil.copyfile(f"{os.path.dirname(snapshot)}/nodes.conf", f"{own}/nodes.conf", follow_symlinks=False)
