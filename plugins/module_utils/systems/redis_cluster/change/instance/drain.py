# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keeps a replica from being elected.

The switch is saved in the server's own redis.conf. So it outlasts a restart, and the files of the role stay the same.
"""

from __future__ import annotations

import contextlib
import grp
import os
import pwd

from .....host.accounts import acting_as
from .....host.files import read_text, write_atomically
from ...config.parser import parse_config
from ...read.local import LocalInstance

DIRECTIVE = "cluster-replica-no-failover"


def starts_drained(local: LocalInstance) -> bool:
    """Return whether the server's own file switches it on. The file of the role would override that."""
    return not local.written.config.get(DIRECTIVE) and parse_config(_read_own_file(local)).get(DIRECTIVE) == "yes"


def set_drained(local: LocalInstance, data_dir: str, *, is_drained: bool) -> None:
    """Set the switch for the next start, and in the server if it runs. Raises CommandError, OSError."""
    path = f"{data_dir}/redis.conf"
    # A directory with foreign entries may have another owner.
    status = os.lstat(path) if os.path.lexists(path) else os.stat(data_dir)
    lines = [line for line in _read_unless_link(path).splitlines() if line.lower().split()[:1] != [DIRECTIVE]]
    lines += [f"{DIRECTIVE} yes"] if is_drained else []
    owner = pwd.getpwuid(status.st_uid).pw_name
    group = grp.getgrgid(status.st_gid).gr_name
    write_atomically(path, "".join(f"{line}\n" for line in lines).encode(), 0o600, owner, group)
    if local.read_if_running():
        with local.connect() as client:
            client.call("CONFIG", "SET", DIRECTIVE, "yes" if is_drained else "no")


def _read_own_file(local: LocalInstance) -> str:
    data_dir = local.written.config.get("dir")
    with contextlib.suppress(OSError), acting_as(local.account):
        return _read_unless_link(f"{data_dir}/redis.conf") if data_dir else ""
    return ""


def _read_unless_link(path: str) -> str:
    """The server owns the directory, and could link to a file that only root may read."""
    return "" if os.path.islink(path) else read_text(path)
