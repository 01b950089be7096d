# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a twin keeps between two commands, and who may use it."""

from __future__ import annotations

import contextlib
import fcntl
import os
import subprocess
import sys
import time
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, field
from pathlib import Path

from ...module_utils.drill.report.types import Revision
from ...module_utils.host.deletion import remove_tree
from ...module_utils.programs.stored import format_stored, parse_stored
from ..lab import Lab, lifecycle
from ..lab.errors import LabError, log_progress
from ..lab.identity import COLLECTION, Identity, find_checkout_root
from ..lab.state import write_private
from .clients import Client
from .controller import POWER_FILE
from .repository import Repository, copy_repository
from .sandbox import Sandbox, hand_over
from .survey import Stack

PREFIX = "rehearsal-"
_FORMAT = 1
#: Longer than the planning of the clients takes.
_WAIT_SECONDS = 120
_POLL_SECONDS = 0.1


@dataclass(frozen=True)
class KeptTwin:
    """The record of a twin. It has secrets."""

    repository: Repository
    created_ns: int
    #: host -> its node in the lab
    nodes: Mapping[str, str]
    #: host -> its ``ansible_host``
    targets: Mapping[str, str]
    #: the node whose network the sandbox gets
    controller: str
    #: name -> address, in place of DNS
    names: Mapping[str, str]
    differences: Sequence[str]
    #: the private key that logs in, and the content of ``POWER_FILE``
    key: str = field(repr=False)
    power: str = field(repr=False)
    #: All that follows is of the last files that have changed the twin.
    revision: Revision
    left_out: Sequence[str]
    secrets: Sequence[str] = field(repr=False)
    clients: Sequence[Client] = field(repr=False)

    def connect(self, sandbox: Sandbox, lab: Lab) -> None:
        """Let the next commands of a sandbox reach this twin."""
        sandbox.network_pid = lab.state.nodes[self.controller].pid
        sandbox.write_hosts(self.names)
        sandbox.write_file(POWER_FILE, self.power)


def _get_directory(identity: Identity) -> Path:
    """It goes with the lab."""
    return identity.directory / "kept"


def get_files(identity: Identity) -> Path:
    """Return the copy of the last files that have changed the twin."""
    return _get_directory(identity) / "files"


def save_twin(identity: Identity, twin: KeptTwin, copy: Path | None = None) -> None:
    """Write the record. With ``copy``, also keep these files."""
    _get_directory(identity).mkdir(mode=0o700, exist_ok=True)
    if copy:
        # A client may still run on the last files.
        former = get_files(identity).with_name("former-files")
        remove_tree(str(former))
        if get_files(identity).exists():
            get_files(identity).rename(former)
        copy_repository(copy, get_files(identity))
        hand_over(get_files(identity))
    paths = {key: str(path) if path else None for key, path in asdict(twin.repository).items()}
    write_private(_get_directory(identity) / "twin.json", format_stored({**asdict(twin), "repository": paths}, _FORMAT))


def load_twin(identity: Identity) -> KeptTwin | None:
    """Return the record, or None if the twin was not kept. Raises LabError, and OSError for a newer format."""
    path = _get_directory(identity) / "twin.json"
    if not path.exists():
        return None
    try:
        data = parse_stored(path.read_bytes(), str(path), _FORMAT)
        paths = data["repository"]
        playbook = Path(paths["playbook"]) if paths["playbook"] else None
        data["repository"] = Repository(Path(paths["root"]), Path(paths["inventory"]), playbook)
        data["clients"] = [Client(**{**entry, "stack": Stack(**entry["stack"])}) for entry in data["clients"]]
        return KeptTwin(**data)
    except (ValueError, KeyError, TypeError):
        raise LabError(f"{path} is damaged. Remove the twin: {format_command('remove', identity.lab)}") from None


def list_twins() -> list[Identity]:
    """Return each twin of which anything is left. That includes those of rehearsals that run, or were killed."""
    return [identity for identity in lifecycle.list_labs(find_checkout_root()) if identity.lab.startswith(PREFIX)]


def name_new_twin() -> Identity:
    """Return the names for the twin of this process. A kept twin may be of an earlier process with the same id."""
    name = f"{PREFIX}{os.getpid()}"
    while Identity(find_checkout_root(), name).directory.exists():
        name += "-2"
    return Identity(find_checkout_root(), name)


def choose_twin(name: str | None, directory: Path) -> tuple[Identity, KeptTwin]:
    """Return the kept twin with this name. Without one: that of the repository around ``directory``, or the only one.

    Raises LabError.
    """
    root = find_checkout_root()
    identities = [
        Identity(root, path.name) for path in sorted(Identity(root, PREFIX).directory.parent.glob(f"{PREFIX}*"))
    ]
    twins = [(entry, twin) for entry in identities if name in (None, entry.lab) and (twin := load_twin(entry))]
    if not twins:
        missing = f"no kept twin has the name {name}. See: {format_command('list')}"
        raise LabError(
            missing if name else f"no twin is kept. Make one: {format_command('--inventory', 'FILE', '--keep')}"
        )
    twins = [entry for entry in twins if directory.is_relative_to(entry[1].repository.root)] or twins
    if len(twins) > 1:
        names = " or ".join(f"--twin {identity.lab}" for identity, _twin in twins)
        raise LabError(f"several twins are kept. Choose one: {names}. See: {format_command('list')}")
    return twins[0]


def _get_lock_file(identity: Identity) -> Path:
    """Not in the lab's directory: the lock is held before that exists."""
    return identity.directory.with_name(".locks") / f"{identity.lab}.use"


def _try_lock(descriptor: int) -> bool:
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        return False
    return True


@contextlib.contextmanager
def _open_lock(identity: Identity) -> Iterator[int]:
    _get_lock_file(identity).parent.mkdir(parents=True, exist_ok=True)
    descriptor = os.open(_get_lock_file(identity), os.O_RDWR | os.O_CREAT, 0o600)
    try:
        yield descriptor
    finally:
        os.close(descriptor)


def is_in_use(identity: Identity) -> bool:
    """Return whether a command works with the twin."""
    with _open_lock(identity) as descriptor:
        return not _try_lock(descriptor)


@contextlib.contextmanager
def use_twin(identity: Identity) -> Iterator[int]:
    """Hold the lock of a twin, and yield its descriptor. Raises LabError if another command keeps it."""
    with _open_lock(identity) as descriptor:
        deadline = time.monotonic() + _WAIT_SECONDS
        if not _try_lock(descriptor):
            log_progress(f"waiting for the last command on {identity.lab}")
        while not _try_lock(descriptor):
            if time.monotonic() > deadline:
                raise LabError(f"another command still uses the twin {identity.lab}. Wait for it, or end it")
            time.sleep(_POLL_SECONDS)
        yield descriptor


def remove_twin(identity: Identity) -> None:
    """Remove a twin with all that it has kept. The caller holds its lock."""
    lifecycle.down(identity)
    remove_lock(identity)


def remove_lock(identity: Identity) -> None:
    """Remove the lock of a twin that is gone, or was never built."""
    _get_lock_file(identity).unlink(missing_ok=True)


def plan_clients_later(identity: Identity, twin: KeptTwin, lock: int) -> None:
    """Let another process plan the outdated clients, while the user edits. It inherits the lock."""
    if not any(client.is_outdated for client in twin.clients):
        return
    command = [sys.executable, "-B", str(COLLECTION / "rehearsal" / "start.py"), "plan-clients", identity.lab]
    with (_get_directory(identity) / "plan-clients.log").open("wb") as log:
        subprocess.run(  # noqa: S603 - the command is our own
            ["setsid", "--fork", *command],  # noqa: S607 - it is in the PATH of root
            stdin=subprocess.DEVNULL,
            stdout=log,
            stderr=log,
            pass_fds=[lock],
            check=True,
        )


def format_command(*words: str) -> str:
    """Return a command as the user can type it."""
    return " ".join([os.environ.get("STEADFAST_COMMAND", "rehearse"), *words])
