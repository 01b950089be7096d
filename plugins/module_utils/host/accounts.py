# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets root read and run with the rights of another account."""

from __future__ import annotations

import codecs
import contextlib
import os
import pwd
import threading
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from typing import Union

from ..trust.commands import PATH
from .process import Run

#: the kernel's overflow id, which owns no files
_NO_GROUP = 65534
#: Neither useradd nor systemd gives these out: see systemd.io/UIDS-GIDS.
_UNUSED_IDS = range(60706, 61184)
#: All threads of a process share its ids.
_SWITCHING = threading.RLock()


@dataclass(frozen=True)
class Account:
    """The ids by which the kernel grants access."""

    uid: int
    gid: int
    groups: tuple[int, ...] = ()

    @property
    def name(self) -> str:
        """The name of the user, or its number if it has none."""
        try:
            return pwd.getpwuid(self.uid).pw_name
        except KeyError:
            return str(self.uid)


ROOT = Account(0, 0)


def find_account(user: Union[str, int]) -> Account:
    """Return a user with its groups. Raises KeyError for an unknown name; an unknown number has no groups."""
    try:
        entry = pwd.getpwnam(user) if isinstance(user, str) else pwd.getpwuid(user)
    except KeyError:
        if isinstance(user, str):
            raise
        return Account(user, _NO_GROUP)
    return Account(entry.pw_uid, entry.pw_gid, tuple(os.getgrouplist(entry.pw_name, entry.pw_gid)))


def has_account(lookup: Callable[[str], object], name: str) -> bool:
    """Return whether ``pwd.getpwnam`` or ``grp.getgrnam`` knows a name."""
    try:
        return bool(lookup(name))
    except KeyError:
        return False


def find_unused_account() -> Account:
    """Return ids that no user has, for a program that needs no rights. The user "nobody" is shared by many."""
    uid = next(uid for uid in _UNUSED_IDS if Account(uid, uid).name == str(uid))
    return Account(uid, _NO_GROUP)


def find_unit_account(user: str) -> Account:
    """Return the account for ``User=`` of a unit. One that does not exist controls no file, so that is root."""
    try:
        return find_account(int(user) if user.isdecimal() else user)
    except KeyError:
        return ROOT


@contextlib.contextmanager
def acting_as(account: Account) -> Iterator[None]:
    """Open files with the rights of an account. Blocks can be nested. Without root, nothing changes.

    The real user stays root, so that the account cannot stop this process. A program would inherit that: start none
    inside the block, except by ``run_as``. For the same reason, ``os.access`` needs ``effective_ids=True``.
    """
    if os.getuid() != 0 or account.uid == os.geteuid() == 0:
        yield
        return
    for encoding in ("ascii", "cp437", "idna"):
        codecs.lookup(encoding)  # Python loads these late, perhaps from a directory that only root can read.
    with _SWITCHING:
        before = Account(os.geteuid(), os.getegid(), tuple(os.getgroups()))
        try:
            _switch_to(account)
            yield
        finally:
            _switch_to(before)


def _switch_to(account: Account) -> None:
    os.seteuid(0)
    os.setgroups(account.groups)
    os.setegid(account.gid)
    os.seteuid(account.uid)


def build_command_as(account: Account, command: Sequence[str]) -> list[str]:
    """Return a command that runs ``command`` in / as an account, without root's environment and terminal.

    With the terminal, the program could type commands into root's session (TIOCSTI in ioctl_tty(2)).
    """
    if os.getuid() != 0 or account.uid == 0:
        return list(command)
    groups = f"--groups={','.join(map(str, account.groups))}" if account.groups else "--clear-groups"
    ids = [f"--reuid={account.uid}", f"--regid={account.gid}", groups, "--no-new-privs", "--pdeathsig=KILL"]
    environment = ["env", "--ignore-environment", "--chdir=/", f"PATH={PATH}", "LC_ALL=C"]
    return [*environment, "setsid", "--wait", "setpriv", *ids, "--", *command]


def run_as(run: Run, account: Account) -> Run:
    """Return a ``Run`` whose commands have the rights of an account. It also works inside ``acting_as``."""

    def run_command(command: Sequence[str]) -> tuple[int, str, str]:
        with acting_as(ROOT):
            return run(build_command_as(account, command))

    return run_command
