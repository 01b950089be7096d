# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a command as an ordinary account that exists only for this command. Needs root.

    as_operator.py UID DIRECTORY [PATH ...] -- COMMAND ...

The account has its home and its /var/tmp in DIRECTORY. It reaches DIRECTORY and each PATH, also below a home that
is closed to others. It cannot gain privileges. The mounts for this are in a new namespace, so the host stays as it is.
"""

from __future__ import annotations

import ctypes
import os
import stat
import subprocess
import sys
from pathlib import Path

ACCOUNT = "steadfast-operator"
HOME = Path("/home") / ACCOUNT
_CLONE_NEWNS = 0x20000


def enter_mount_namespace() -> None:
    """Hide the following mounts from the host. Raises OSError."""
    # Python has os.unshare only since 3.12.
    if ctypes.CDLL(None, use_errno=True).unshare(_CLONE_NEWNS):
        raise OSError(ctypes.get_errno(), "no new mount namespace")
    subprocess.run(["mount", "--make-rslave", "/"], check=True)


def cover_directory(directory: Path) -> None:
    """Put an empty directory that all can enter in its place."""
    subprocess.run(["mount", "--types=tmpfs", "--options=mode=0755", "tmpfs", directory], check=True)


def bind_directory(descriptor: int, target: Path) -> None:
    """Show an open directory at ``target``. Its own path may be covered by now."""
    target.mkdir(parents=True, exist_ok=True)
    command = ["mount", "--no-canonicalize", "--bind", f"/proc/self/fd/{descriptor}", str(target)]
    subprocess.run(command, check=True, pass_fds=[descriptor])


def add_first_line(path: Path, line: str) -> None:
    """Show a copy of a file that begins with one more line."""
    copy = HOME.with_name(f".{path.name}")
    copy.write_bytes(f"{line}\n".encode() + path.read_bytes())
    subprocess.run(["mount", "--bind", copy, path], check=True)


def main() -> None:
    """Become the command."""
    end = sys.argv.index("--")
    uid = sys.argv[1]
    paths = [Path(path) for path in sys.argv[2:end]]
    directory = paths[0]
    os.umask(0o022)
    enter_mount_namespace()
    descriptors = {path: os.open(path, os.O_PATH) for path in sorted(paths)}
    home = os.open(directory / "home", os.O_PATH)
    bind_directory(os.open(directory / "var-tmp", os.O_PATH), Path("/var/tmp"))
    cover_directory(HOME.parent)
    bind_directory(home, HOME)
    for path, descriptor in descriptors.items():
        for parent in reversed(path.parents):
            if parent.exists() and not parent.stat().st_mode & stat.S_IXOTH:
                cover_directory(parent)
        if not path.exists() or not os.path.samestat(path.stat(), os.fstat(descriptor)):
            bind_directory(descriptor, path)
    add_first_line(Path("/etc/passwd"), f"{ACCOUNT}:x:{uid}:{uid}::{HOME}:/bin/sh")
    add_first_line(Path("/etc/group"), f"{ACCOUNT}:x:{uid}:")
    os.chdir(directory)
    options = [f"--reuid={uid}", f"--regid={uid}", "--clear-groups", "--inh-caps=-all", "--no-new-privs", "--reset-env"]
    os.execvp("setpriv", ["setpriv", *options, *sys.argv[end:]])


if __name__ == "__main__":
    main()
