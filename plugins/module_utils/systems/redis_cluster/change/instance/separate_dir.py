# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""For instances that were set up by hand in one directory. Its files may have the keys of any of them."""

from __future__ import annotations

import os
import re
from pathlib import Path
from typing import BinaryIO

from .....host.accounts import acting_as
from .....host.copies import rename_path
from .....host.files import replacing_file
from .....host.paths import make_directories, open_parent
from .....host.process import HostError, poll
from .....host.trust import find_unsafe_part
from ...config.parser import quote_word
from ...config.replies import parse_fields
from ...read.found import START_OPTIONS, FoundInstance

_SILENCE_SECONDS = 60


def choose_dir(former: FoundInstance) -> str:
    """Return where the role has the data. It owns all files there, so a directory with other uses will not do."""
    directory = former.config.get("dir")
    has_other_uses = re.fullmatch(r"(/home)?/[^/]*", directory) or any(Path(directory).glob("*-server"))
    # A process can choose any directory as its dir, and must not become the owner that way.
    is_of_other_user = os.stat(directory).st_uid != former.account.uid
    if former.shares_dir or has_other_uses or is_of_other_user:
        return os.path.join(directory, f"steadfast-{former.port}")
    return directory


def list_new_paths(former: FoundInstance) -> dict[str, str]:
    """Return the directives with which the former files work in the chosen directory; none if it stays."""
    config = former.config
    directory = choose_dir(former)
    names = ("aclfile", "logfile", "pidfile", "unixsocket", *config.tls_file_directives)
    paths = {name: config.resolve(config.get(name)) for name in names}
    paths.update({"dir": directory, "cluster-config-file": os.path.basename(former.nodes_path)})
    changed = {name: path for name, path in paths.items() if path != config.get(name)}
    return changed if "dir" in changed else {}


def download_snapshot(former: FoundInstance, file: BinaryIO) -> None:
    """Write the keys in its memory to a file. Raises CommandError, OSError."""
    with former.connect() as client:
        client.set_timeout(_SILENCE_SECONDS)
        client.download_snapshot(file)


def resolve_config_path(former: FoundInstance) -> str:
    """Return its redis.conf behind the links that only root can set."""
    path = former.config_path
    while os.path.islink(path) and os.path.exists(path) and not find_unsafe_part(os.path.dirname(path)):
        path = os.path.join(os.path.dirname(path), os.readlink(path))
    return path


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
