# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""For instances that were set up by hand in one directory. Its files may have the keys of any of them."""

from __future__ import annotations

import os
from typing import BinaryIO

from .....host.accounts import acting_as
from .....host.copies import rename_path
from .....host.files import replacing_file
from .....host.paths import make_directories, open_parent
from .....host.process import HostError, poll
from ...config.directives import START_OPTIONS
from ...config.parser import quote_word
from ...config.replies import parse_fields
from ...read.former import list_new_paths, resolve_config_path
from ...read.found import FoundInstance

_SILENCE_SECONDS = 60


def download_snapshot(former: FoundInstance, file: BinaryIO) -> None:
    """Write the keys in its memory to a file. Raises CommandError, OSError."""
    with former.connect() as client:
        client.set_timeout(_SILENCE_SECONDS)
        client.download_snapshot(file)


def fill_dir(former: FoundInstance, directory: str) -> None:
    """Give a new directory the keys of a replica. Its master has later writes. Raises HostError, CommandError."""
    with former.connect() as client:
        status = poll(
            lambda: parse_fields(client.call("INFO", "replication")).get("master_link_status"),
            lambda status: status != "down",
            _SILENCE_SECONDS,
            0.2,
        )
    if status != "up":
        raise HostError("its data can move only while it follows a master. Let its replica take over, and run again")
    # A server with appendonly reads only its AOF, and accepts a snapshot as the start of one.
    name = "appendfilename" if former.config.get("appendonly") == "yes" else "dbfilename"
    path = f"{directory}/{os.path.basename(former.config.get(name, START_OPTIONS[name]))}"
    with acting_as(former.account):
        make_directories(directory, 0o750)
        with replacing_file(path, 0o600) as file:
            download_snapshot(former, file)


def switch_dir(former: FoundInstance, moved: FoundInstance) -> None:
    """Let a stopped instance use its new directory, also after an uninstall. Raises OSError."""
    lines = [f"{name} {quote_word(path)}\n" for name, path in list_new_paths(former).items()]
    if former.has_own_file:
        with open(_open_for_appending(former), "a", encoding="utf-8") as file:
            file.writelines(["\n# Added by steadfast.ha: the data of this instance is here now.\n", *lines])
    with acting_as(former.account):
        rename_path(former.nodes_path, moved.nodes_path)


def _open_for_appending(former: FoundInstance) -> int:
    """Return a descriptor of its redis.conf. That may be root's, so the rights of the account are not enough."""
    path = resolve_config_path(former)
    flags = os.O_WRONLY | os.O_APPEND | os.O_NONBLOCK
    if os.path.islink(path) and former.account.uid:
        with acting_as(former.account):
            return os.open(path, flags)
    with open_parent(path) as (parent, name):
        return os.open(name, flags | os.O_NOFOLLOW, dir_fd=parent)
