# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What must survive a restart: the node's uuid and its generation; and the lock that keeps a second daemon out.

Formats as Linux-HA heartbeat 3.0.6 has them, so that either program can take over the other's files:
``hb_uuid`` is 16 raw bytes; ``hb_generation`` is a decimal number right-aligned in 15 columns, and a newline.
A node must never come back with a smaller generation than its peers remember: they would drop all it says.
"""

from __future__ import annotations

import contextlib
import fcntl
import hashlib
import json
import os
import socket
import time
from dataclasses import asdict, dataclass

from ..config.model import Service
from ..protocol.memory import Memory

#: A file with a larger number is damaged: on the wire there is place for 16 hexadecimal digits.
_LARGEST = 1 << 62
#: In the state directory: see :class:`~..protocol.memory.Memory`.
MEMORY = "memory.json"
#: In the runtime directory, which a reboot empties: the services that the daemon has started and not stopped.
SERVICES = "services.json"


class AlreadyRunning(RuntimeError):
    """Another daemon holds the lock; the text says which."""


def node_uuid(directory: str, source: str, node_name: str, fresh: bytes) -> tuple[bytes, str | None]:
    """The node's 16 bytes and, if they cannot be kept, a sentence.

    ``source`` is ``uuidfrom``: with ``nodename`` they follow from the name. ``fresh``: random bytes for a first start.
    """
    from_name = hashlib.md5(node_name.encode(), usedforsecurity=False).digest()
    if source == "nodename":
        return from_name, None
    path = os.path.join(directory, "hb_uuid")
    try:
        with open(path, "rb") as stream:
            found = stream.read()
        if len(found) == 16 and any(found):
            return found, None
    except FileNotFoundError:
        pass
    except OSError as error:
        return from_name, f"cannot read {path} ({error.strerror}): a uuid made from the node name is used"
    try:
        _replace(path, fresh, 0o644)
    except OSError as error:
        return from_name, f"cannot write {path} ({error.strerror}): a uuid made from the node name is used"
    return fresh, None


def next_generation(directory: str, method: str, wall_s: int, leap: int = 1) -> tuple[int, str | None]:
    """The generation of this start, already saved, and, if it could not be saved, a sentence.

    ``max(saved + 1, now)``: counts on where a file is, and still rises where it was lost. Peers take two starts with
    one generation for one: where it cannot be saved, wait for a second before you use it, and give a random ``leap``.
    """
    if method == "time":
        return wall_s, None
    path = os.path.join(directory, "hb_generation")
    saved = 0
    try:
        with open(path, "rb") as stream:
            found = int(stream.read(64).split()[0])
            saved = found if found < _LARGEST else 0
    except (FileNotFoundError, ValueError, IndexError):
        pass  # first start, or a damaged file: the clock is used
    except OSError as error:
        return wall_s, f"cannot read {path} ({error.strerror}): the generation is taken from the clock"
    generation = max(saved + 1, wall_s)
    try:
        _replace(path, b"%15d\n" % generation, 0o644)
    except OSError as error:
        unsaved = f"cannot write {path} ({error.strerror}): the next start relies on the clock"
        return max(saved + leap, wall_s), unsaved
    return generation, None


def load_memory(directory: str, initdead_ms: int) -> Memory:
    """What an earlier daemon has saved; empty if the file is missing or damaged.

    A peer that starts alone takes nothing for ``initdead_ms``. A file that is older says less about it."""
    try:
        with open(os.path.join(directory, MEMORY), encoding="utf-8") as stream:
            saved = json.load(stream)
            is_recent = -1 <= time.time() - os.fstat(stream.fileno()).st_mtime < initdead_ms / 1000
        return Memory(
            macs={str(peer): frozenset(map(str, macs)) for peer, macs in saved["macs"].items()},
            sources={str(peer): frozenset(map(str, ips)) for peer, ips in saved["sources"].items()},
            unstopped=frozenset(map(str, saved["unstopped"])),
            stopped=frozenset(map(str, saved["stopped"])),
            doubted=frozenset(map(str, saved["doubted" if is_recent else "stopped"])),
            pause_count=max(0, int(saved["pause_count"])),
        )
    except (OSError, ValueError, AttributeError, TypeError, KeyError, OverflowError):
        return Memory()


def save_memory(directory: str, memory: Memory) -> None:
    """Write it. Without the file, the next daemon knows its peers only once it has heard them."""
    text = json.dumps(asdict(memory), default=sorted, sort_keys=True)
    with contextlib.suppress(OSError):
        _replace(os.path.join(directory, MEMORY), f"{text}\n".encode())


@dataclass(frozen=True)
class SavedServices:
    """The services that a daemon has started and not stopped, and the addresses of their groups."""

    services: tuple[Service, ...] = ()
    addresses: tuple[str, ...] = ()


def load_services(directory: str) -> SavedServices:
    """What an earlier daemon has left running since the last boot; empty if that is not known."""
    try:
        with open(os.path.join(directory, SERVICES), encoding="utf-8") as stream:
            rows, addresses = json.load(stream)
        services = tuple(Service(str(name), tuple(map(str, arguments)), str(text)) for name, arguments, text in rows)
        return SavedServices(services, tuple(map(str, addresses)))
    except (OSError, ValueError, TypeError):
        return SavedServices()


def save_services(directory: str, saved: SavedServices) -> None:
    """Write them. Without the file, the next daemon knows only the services of groups whose addresses are here."""
    path = os.path.join(directory, SERVICES)
    with contextlib.suppress(OSError):
        # The arguments of a service may have a password.
        descriptor = os.open(f"{path}.new", os.O_WRONLY | os.O_CREAT | os.O_TRUNC | os.O_CLOEXEC, 0o600)
        with open(descriptor, "w", encoding="utf-8") as stream:
            json.dump(([(item.name, item.arguments, item.text) for item in saved.services], saved.addresses), stream)
        os.replace(f"{path}.new", path)


def _replace(path: str, data: bytes, mode: int = 0o600) -> None:
    """Write a file so that after a crash it has either the old or the new content."""
    temporary = f"{path}.new"
    descriptor = os.open(temporary, os.O_WRONLY | os.O_CREAT | os.O_TRUNC | os.O_CLOEXEC, 0o600)
    try:
        os.fchmod(descriptor, mode)
        os.write(descriptor, data)
        os.fsync(descriptor)
    finally:
        os.close(descriptor)
    os.replace(temporary, path)
    folder = os.open(os.path.dirname(path), os.O_RDONLY | os.O_DIRECTORY | os.O_CLOEXEC)
    try:
        os.fsync(folder)
    finally:
        os.close(folder)


class Lock:
    """An advisory lock on a file that holds our pid; the kernel frees it however we end. The file may be removed by
    somebody who tidies up, or a second daemon be started with other directories. So a name that is in no folder
    (unix(7), abstract) is taken as well: one node of a name for each network namespace."""

    def __init__(self, path: str, node: str) -> None:
        """Raises AlreadyRunning, or OSError when the file cannot be had at all."""
        self._descriptor = os.open(path, os.O_RDWR | os.O_CREAT | os.O_CLOEXEC, 0o644)
        try:
            fcntl.flock(self._descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            holder = os.read(self._descriptor, 32).decode("ascii", "replace").strip()
            os.close(self._descriptor)
            raise AlreadyRunning(f"heartbeat is already running here, as process {holder or 'unknown'}") from None
        self._name = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM | socket.SOCK_CLOEXEC)
        try:
            self._name.bind(b"\0heartbeat " + hashlib.sha256(os.fsencode(node)).digest())
        except OSError:
            self.release()
            raise AlreadyRunning(
                f"heartbeat is already running here as {node}, but not with {os.path.dirname(path)}: it has another "
                "runtime directory, or somebody has removed this one. End it first"
            ) from None
        os.ftruncate(self._descriptor, 0)
        os.pwrite(self._descriptor, f"{os.getpid()}\n".encode(), 0)

    def release(self) -> None:
        """Let another daemon in."""
        self._name.close()
        os.close(self._descriptor)


def make_directories(paths: list[str]) -> None:
    """Create what is missing, readable for all (the control socket in it has its own permissions)."""
    for path in paths:
        os.makedirs(path, mode=0o755, exist_ok=True)
