# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The directory in which one command has its sandbox and its copies of the repository."""

from __future__ import annotations

import contextlib
import signal
import tempfile
import threading
import time
from collections.abc import Iterator
from pathlib import Path

from ...module_utils.host.deletion import remove_tree
from ..lab.errors import LabError
from . import repository
from .controller import BESIDE_PLAYBOOK
from .repository import Repository
from .sandbox import hand_over
from .settings import FILE_NAME, Settings, read_settings

SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)


@contextlib.contextmanager
def open_workspace(name: str) -> Iterator[Path]:
    """Yield a directory that only root can enter, because the copies have secrets. It goes, however the command ends.

    After that, no signal stops the command: it only has to clean up.
    """
    directory = Path(tempfile.mkdtemp(prefix=f"steadfast-{name}-", dir="/var/tmp"))
    try:
        yield directory
    finally:
        for number in SIGNALS:
            signal.signal(number, signal.SIG_IGN)
        _join_threads()
        remove_tree(str(directory))


def _join_threads() -> None:
    """Wait for the other threads. One that was just starting may still make a container."""
    for thread in threading.enumerate():
        if thread is threading.current_thread() or thread.daemon:
            continue
        # It cannot be joined before it runs. If Ctrl-C has come earlier in its start, it never will.
        for _try in range(100):
            try:
                thread.join()
                break
            except RuntimeError:
                time.sleep(0.05)


def load_settings(files: Repository) -> Settings:
    """Return the settings of a repository. Raises LabError."""
    if (files.inventory / FILE_NAME).exists():
        raise LabError(f"Ansible would read {files.inventory / FILE_NAME} as an inventory. Move it one directory up")
    settings = read_settings(files.find_settings())
    if settings.prepare and not settings.prepare.is_relative_to(files.root):
        raise LabError(f"prepare: {settings.prepare} is not in {files.root}. Move it there")
    return settings


def make_copy(files: Repository, revision: str | None, target: Path) -> Path:
    """Copy a revision, or else the present files, for the sandbox. Return ``target``. Raises LabError."""
    if revision:
        repository.copy_revision(files.root, revision, target)
    else:
        repository.copy_repository(files.root, target)
    for path in filter(None, (files.inventory, files.playbook)):
        if not (target / path.relative_to(files.root)).exists():
            advice = f"the revision {revision} has no {path}. Name a later one"
            raise LabError(advice if revision else f"{path} is gone. Put it back, or rehearse again")
    if files.playbook:
        (target / files.playbook.with_name(BESIDE_PLAYBOOK).relative_to(files.root)).touch()
    hand_over(target)
    return target
