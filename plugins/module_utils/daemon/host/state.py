# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""State files that survive a restart: uuid, generation, peers and services.

The formats are those of Linux-HA heartbeat 3.0.6, so that either program can take over the other's files:
``hb_uuid`` is 16 raw bytes; ``hb_generation`` is a decimal number right-aligned in 15 columns, and a newline.
A node must never come back with a smaller generation than its peers remember: they would drop all its messages.
"""

from __future__ import annotations

import contextlib
import hashlib
import os
import time
from dataclasses import asdict, dataclass
from typing import Any

from ...parsing.text import encode_text
from ...programs.stored import NewerFormatError, format_stored, parse_stored
from ..config.model import Service
from ..protocol.persistent_state import PersistentState

#: A file with a larger number is damaged: on the wire there is room for 16 hexadecimal digits.
_MAX_GENERATION = 1 << 62
#: In the state directory: see :class:`~..protocol.persistent_state.PersistentState`.
MEMORY = "memory.json"
#: In the runtime directory, which a reboot empties: the services that the daemon has started and not stopped.
SERVICES = "services.json"
_FORMATS = {MEMORY: 1, SERVICES: 1}


def load_or_create_uuid(directory: str, source: str, node_name: str, random_uuid: bytes) -> tuple[bytes, str | None]:
    """Return the node's uuid (16 bytes), and an error message if its file cannot be read or written.

    ``source`` is the value of ``uuidfrom``: with ``nodename``, the uuid is derived from the name. ``random_uuid`` is
    used at the first start.
    """
    from_name = hashlib.md5(encode_text(node_name), usedforsecurity=False).digest()
    if source == "nodename":
        return from_name, None
    path = os.path.join(directory, "hb_uuid")
    try:
        with open(path, "rb") as stream:
            stored = stream.read()
        if len(stored) == 16 and any(stored):
            return stored, None
    except FileNotFoundError:
        pass
    except OSError as error:
        return from_name, f"cannot read {path} ({error.strerror}): a uuid made from the node name is used"
    try:
        _write_atomically(path, random_uuid, 0o644)
    except OSError as error:
        return from_name, f"cannot write {path} ({error.strerror}): a uuid made from the node name is used"
    return random_uuid, None


def advance_generation(directory: str, method: str, wall_s: int, fallback_step: int = 1) -> tuple[int, str | None]:
    """Save and return the generation of this start, and an error message if it could not be saved.

    The generation is ``max(saved + 1, now)``, so it also rises if the file was lost. Peers cannot distinguish two
    starts with the same generation. So pass a random ``fallback_step``, and after an error wait a second before you
    use the result.
    """
    if method == "time":
        return wall_s, None
    path = os.path.join(directory, "hb_generation")
    saved = 0
    try:
        with open(path, "rb") as stream:
            stored = int(stream.read(64).split()[0])
            saved = stored if stored < _MAX_GENERATION else 0
    except (FileNotFoundError, ValueError, IndexError):
        pass  # first start, or a damaged file: the clock is used
    except OSError as error:
        return wall_s, f"cannot read {path} ({error.strerror}): the generation is taken from the clock"
    generation = max(saved + 1, wall_s)
    try:
        _write_atomically(path, b"%15d\n" % generation, 0o644)
    except OSError as error:
        message = f"cannot write {path} ({error.strerror}): the next start relies on the clock"
        return max(saved + fallback_step, wall_s), message
    return generation, None


def load_memory(directory: str, initdead_ms: int) -> PersistentState:
    """Load the state that an earlier daemon has saved. It is empty if the file is missing, damaged or newer.

    A peer that starts alone takes no group for ``initdead_ms``. If the file is older, a peer that is saved as
    stopped may be active again.
    """
    try:
        saved = _read_saved(directory, MEMORY)
        is_recent = -1 <= time.time() - os.path.getmtime(os.path.join(directory, MEMORY)) < initdead_ms / 1000
        return PersistentState(
            macs={str(peer): frozenset(map(str, macs)) for peer, macs in saved["macs"].items()},
            sources={str(peer): frozenset(map(str, ips)) for peer, ips in saved["sources"].items()},
            unstopped=frozenset(map(str, saved["unstopped"])),
            stopped=frozenset(map(str, saved["stopped"])),
            doubted=frozenset(map(str, saved["doubted" if is_recent else "stopped"])),
            pause_count=max(0, int(saved["pause_count"])),
            is_drained=saved.get("is_drained") is True,
        )
    except (OSError, ValueError, AttributeError, TypeError, KeyError, OverflowError):
        return PersistentState()


def save_memory(directory: str, memory: PersistentState) -> None:
    """Save the state for the next daemon. Errors are ignored: it then knows its peers only when it hears them."""
    text = format_stored(asdict(memory), _FORMATS[MEMORY], sort_keys=True)
    with contextlib.suppress(OSError):
        _write_atomically(os.path.join(directory, MEMORY), text.encode())


@dataclass(frozen=True)
class SavedServices:
    """The services that a daemon has started and not stopped, and the addresses of their groups."""

    services: tuple[Service, ...] = ()
    addresses: tuple[str, ...] = ()


def load_services(directory: str) -> SavedServices:
    """Return the services that an earlier daemon has left running since the last boot; empty if unknown."""
    try:
        saved = _read_saved(directory, SERVICES)
        # Without a format number, the file is a list.
        rows, addresses = saved if isinstance(saved, list) else (saved["services"], saved["addresses"])
        services = tuple(Service(str(name), tuple(map(str, arguments)), str(text)) for name, arguments, text in rows)
        return SavedServices(services, tuple(map(str, addresses)))
    except (OSError, ValueError, TypeError, KeyError):
        return SavedServices()


def save_services(directory: str, saved: SavedServices) -> None:
    """Save the started services for the next daemon.

    Errors are ignored: it then knows only the services of groups whose addresses are here.
    """
    path = os.path.join(directory, SERVICES)
    with contextlib.suppress(OSError):
        # The arguments of a service may have a password.
        descriptor = os.open(f"{path}.new", os.O_WRONLY | os.O_CREAT | os.O_TRUNC | os.O_CLOEXEC, 0o600)
        with open(descriptor, "w", encoding="utf-8") as stream:
            rows = [(item.name, item.arguments, item.text) for item in saved.services]
            stream.write(format_stored({"services": rows, "addresses": saved.addresses}, _FORMATS[SERVICES]))
        os.replace(f"{path}.new", path)


def list_newer_files(state_directory: str, runtime_directory: str) -> list[str]:
    """Return the paths of the saved files that a newer version has written. The daemon starts without them."""
    paths = []
    for directory, name in ((state_directory, MEMORY), (runtime_directory, SERVICES)):
        try:
            _read_saved(directory, name)
        except NewerFormatError:
            paths.append(os.path.join(directory, name))
        except (OSError, ValueError):
            continue
    return paths


def _read_saved(directory: str, name: str) -> Any:
    """Return the content of MEMORY or SERVICES. Raises OSError and ValueError."""
    path = os.path.join(directory, name)
    with open(path, "rb") as stream:
        return parse_stored(stream.read(), path, _FORMATS[name])


def _write_atomically(path: str, data: bytes, mode: int = 0o600) -> None:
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
    directory_fd = os.open(os.path.dirname(path), os.O_RDONLY | os.O_DIRECTORY | os.O_CLOEXEC)
    try:
        os.fsync(directory_fd)
    finally:
        os.close(directory_fd)


def make_directories(paths: list[str]) -> None:
    """Create missing directories, readable for all. The control socket has its own permissions."""
    for path in paths:
        os.makedirs(path, mode=0o755, exist_ok=True)
