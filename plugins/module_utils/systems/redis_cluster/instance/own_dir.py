# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""For instances that were set up by hand in one directory. Its files may have the keys of any of them."""

from __future__ import annotations

import os
import re
import tempfile
from pathlib import Path

from ....host.process import HostError, poll
from ..parser import quote_word
from ..replies import parse_fields
from .found import START_OPTIONS, FoundInstance

_SILENCE_SECONDS = 60


def choose_dir(former: FoundInstance) -> str:
    """Return where the role has the data. It owns all files there, so a directory with other uses will not do."""
    directory = former.config.get("dir")
    has_other_uses = re.fullmatch(r"(/home)?/[^/]*", directory) or any(Path(directory).glob("*-server"))
    return os.path.join(directory, f"steadfast-{former.port}") if former.shares_dir or has_other_uses else directory


def list_new_paths(former: FoundInstance) -> dict[str, str]:
    """Return the directives with which the former files work in the chosen directory; none if it stays."""
    config, directory = former.config, choose_dir(former)
    names = ("aclfile", "logfile", "pidfile", "unixsocket", *config.tls_file_directives)
    paths = {name: config.resolve(config.get(name)) for name in names}
    paths.update({"dir": directory, "cluster-config-file": os.path.basename(former.nodes_path)})
    changed = {name: path for name, path in paths.items() if path != config.get(name)}
    return changed if "dir" in changed else {}


def download_snapshot(former: FoundInstance, path: str) -> str:
    """Write the keys in its memory to a file of its user, and return the path. Raises CommandError, OSError."""
    owner = os.stat(f"/proc/{former.pid}")
    with former.connect() as client, tempfile.NamedTemporaryFile(dir=os.path.dirname(path)) as file:
        client.set_timeout(_SILENCE_SECONDS)
        client.download_snapshot(file)
        file.flush()
        os.fsync(file.fileno())
        os.fchown(file.fileno(), owner.st_uid, owner.st_gid)
        Path(path).unlink(missing_ok=True)
        os.link(file.name, path, follow_symlinks=False)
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
    owner = os.stat(f"/proc/{former.pid}")
    os.makedirs(directory, mode=0o750, exist_ok=True)
    # A server with appendonly reads only its AOF, and accepts a snapshot as the start of one.
    name = "appendfilename" if former.config.get("appendonly") == "yes" else "dbfilename"
    download_snapshot(former, f"{directory}/{os.path.basename(former.config.get(name, START_OPTIONS[name]))}")
    os.chown(directory, owner.st_uid, owner.st_gid, follow_symlinks=False)


def switch_dir(former: FoundInstance, moved: FoundInstance) -> None:
    """Let a stopped instance use its new directory, also after an uninstall. Raises OSError."""
    lines = [f"{name} {quote_word(path)}\n" for name, path in list_new_paths(former).items()]
    if former.has_own_file:
        with open(former.config_path, "a", encoding="utf-8") as file:
            file.writelines(["\n# Added by steadfast.ha: the data of this instance is here now.\n", *lines])
    os.rename(former.nodes_path, moved.nodes_path)
