# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""One instance on this node, found by its unit. It is asked on its Unix socket, with the password in its own files."""

from __future__ import annotations

import glob
import os
import re
from collections.abc import Sequence

from ...common.files import text_of
from ..parse import parse_fields
from ..resp import Access, Client, CommandError, Unreachable
from .compare import Answers, Files
from .config import RUNTIME, last, renamed

UNITS = "/etc/systemd/system"


def ports() -> list[int]:
    """Return the ports of all instances of this node."""
    paths = glob.glob(f"{UNITS}/steadfast-redis@[0-9]*.service") + glob.glob(f"{RUNTIME}/[0-9]*")
    return sorted({int(re.findall(r"\d+", path)[-1]) for path in paths})


def is_enabled(unit: str) -> bool:
    """Tell whether a unit starts at boot."""
    return os.path.lexists(f"{UNITS}/multi-user.target.wants/{unit}")


def _changed_at(paths: Sequence[str]) -> float:
    """The last change of any of these files, or of a link to it. Not mtime, which a copy may keep."""
    return max(
        (look(path).st_ctime for path in paths if os.path.exists(path) for look in (os.stat, os.lstat)), default=0
    )


def answers(redis: Client) -> Answers:
    """Ask a server about itself. Raises CommandError, Unreachable."""
    disabled = [command for command, name in redis.access.renamed.items() if not name]
    values = [] if "CONFIG" in disabled else redis.call("CONFIG", "GET", "*")
    acl = [] if "ACL" in disabled else redis.call("ACL", "LIST")
    return Answers(parse_fields(redis.call("INFO")), dict(zip(values[::2], values[1::2])), acl)


class Local:
    """``written``: its files, empty for a new instance. ``started``: these files at its last start."""

    def __init__(self, port: int, passwords: Sequence[str] = ()) -> None:
        self.port, self.unit, self.runtime = port, f"steadfast-redis@{port}.service", f"{RUNTIME}/{port}"
        # Earlier versions of the role had one unit file for all instances.
        unit = text_of(f"{UNITS}/{self.unit}") or text_of(f"{UNITS}/steadfast-redis@.service")
        self.base = "".join(re.findall(r"--include (\S+)/%i.conf", unit)) + f"/{port}"
        self.written = Files(text_of(f"{self.base}.conf"), text_of(f"{self.base}.acl"), unit)
        self.started = Files(*(text_of(f"{self.runtime}/known.{kind}") for kind in ("conf", "acl", "service")))
        own = [last(files.config, "masterauth") for files in (self.written, self.started)]
        self.passwords = list(passwords) or [*own, text_of(f"{os.path.dirname(self.base)}/password").rstrip("\n")]

    def connect(self) -> Client:
        """Log in with the first password that is accepted. Raises CommandError, Unreachable."""
        for password in self.passwords:
            try:
                access = Access(password=password, renamed=renamed(self.started.config))
                return Client(path=f"{self.runtime}/socket", access=access)
            except CommandError as error:
                if error.code != "WRONGPASS":
                    raise
        raise CommandError("it accepts neither redis_cluster_password nor one of redis_cluster_former_passwords")

    def ask(self) -> Answers | None:
        """Return what it says, None if it does not run. Raises CommandError, Unreachable."""
        try:
            with self.connect() as redis:
                return self.answers(redis)
        except Unreachable as error:
            if error.is_refused:
                return None
            raise

    def answers(self, redis: Client) -> Answers:
        """The same on an open connection."""
        found = answers(redis)
        found.started, found.set_since = self.started, text_of(f"{self.runtime}/set").split()
        loaded = _changed_at([f"{self.runtime}/known.conf", f"{self.runtime}/certificate"])
        found.is_renewed = _changed_at(re.findall(r'(?m)^tls-\S+-file "?([^"\n]+)', self.written.config)) > loaded
        return found
