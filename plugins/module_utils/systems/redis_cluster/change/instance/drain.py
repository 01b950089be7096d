# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keeps a replica from being elected.

The switch is saved in the server's own redis.conf. So it outlasts a restart, and the files of the role stay the same.
"""

from __future__ import annotations

import grp
import os
import pwd

from .....host.files import write_atomically
from .....parsing.text import encode_text, split_at_lf
from ...config.directives import NO_FAILOVER
from ...config.hold import MARK, PRIORITY, build_release
from ...read.local import LocalInstance, read_unless_link


def set_drained(local: LocalInstance, data_dir: str, *, is_drained: bool) -> None:
    """Set the switch for the next start, and in the server if it runs. Raises CommandError, OSError."""
    path = f"{data_dir}/redis.conf"
    # A directory with foreign entries may have another owner.
    status = os.lstat(path) if os.path.lexists(path) else os.stat(data_dir)
    lines = [line for line in split_at_lf(read_unless_link(path)) if line.lower().split()[:1] != [NO_FAILOVER]]
    # CONFIG REWRITE may have saved the mark of a hold. With it, the watcher would end the drain.
    lines = [line for line in lines if line != f"{PRIORITY} {MARK}"]
    if is_drained:
        lines.append(f"{NO_FAILOVER} yes")
    owner = pwd.getpwuid(status.st_uid).pw_name
    group = grp.getgrgid(status.st_gid).gr_name
    write_atomically(path, encode_text("".join(f"{line}\n" for line in lines)), 0o600, owner, group)
    if local.read_if_running():
        with local.connect() as client:
            if client.call("CONFIG", "GET", PRIORITY) != [PRIORITY, MARK]:
                client.call("CONFIG", "SET", NO_FAILOVER, "yes" if is_drained else "no")
            elif is_drained:
                client.call(*build_release(local.started.config, is_drained=True))
