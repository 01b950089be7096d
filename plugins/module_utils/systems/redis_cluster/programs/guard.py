# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The start guard: the unit of a cluster member runs this file before each start, and after each stop.

    guard.py start|stop DATA_DIR CONFIG_FILE

A replica replaces its data with that of whatever answers at its master's address. A run compares both sides before
a start; systemd cannot. So the guard refuses the starts that are known to do harm, and keeps a copy before all others.
After an unclean end, a master first lets a replica take over.
The role copies this file to the nodes. So it imports only the standard library.
"""

from __future__ import annotations

import contextlib
import errno
import json
import os
import re
import shutil
import socket
import stat
import subprocess
import sys
import time
from collections.abc import Callable, Sequence
from dataclasses import asdict, dataclass, field
from pathlib import Path

RECORD = "guard.json"
FORMAT = 1
#: An empty file that is there from a clean stop until the next start. To delete it needs no free space.
CLEAN_STOP = "stopped-cleanly"
COPIES = "before-start"
MAX_COPIES = 2
#: This multiple of a copy's size should be free: one for the copy, two for the next snapshot and AOF.
FREE_SPACE_FACTOR = 3
MAX_FILE_BYTES = 2**22
ADVICE = "Run the playbook redis_cluster_fix, which compares its keys with its shard first"


@dataclass
class Record:
    """What the guard saw at the last start or stop."""

    #: the name of the data directory, which is the port
    directory: str = ""
    #: the address that the instance announces, if the node had it
    address: str = ""
    #: name -> bytes, for the files of the AOF
    aof_sizes: dict[str, int] = field(default_factory=dict)
    format: int = FORMAT


def find_refusal(data_dir: str) -> str:
    """Return why an instance must not start without a comparison of keys, or ''."""
    record = _read_record(Path(data_dir))
    directory = Path(data_dir).name
    if record.format > FORMAT:
        return f"a newer version of steadfast.ha has written its {RECORD}, so this guard cannot judge its data"
    if record.directory not in ("", directory):
        return f"its data is that of the instance {record.directory}, and a replica would copy the wrong keys"
    if record.address and not _has_address(record.address):
        return f"this node no longer has the address {record.address}, and a replica may copy the wrong keys"
    if has_lost_writes(data_dir) and _may_have_replicas(Path(data_dir)):
        return "its AOF is gone or has become shorter, and its replica would copy that"
    return ""


def has_lost_writes(data_dir: str) -> bool:
    """Return whether the AOF is gone, cut off, or older than at the last start or stop. A rewrite raises its number."""
    before = _read_record(Path(data_dir)).aof_sizes
    now = _read_aof_sizes(Path(data_dir))
    is_cut = any(now[name] < size for name, size in before.items() if name in now)
    return is_cut or _find_last_number(list(now)) < _find_last_number(list(before))


def write_record(data_dir: Path, config_file: Path) -> None:
    """Write down what the next start is compared with. Raises OSError."""
    address, appendonly = (_read_setting(config_file, name) for name in ("cluster-announce-ip", "appendonly"))
    record = Record(
        directory=data_dir.name,
        address=address if address and _has_address(address) else "",
        aof_sizes=_read_aof_sizes(data_dir) if appendonly.lower() == "yes" else {},
    )
    # The server creates its first AOF after the guard has run.
    if appendonly.lower() == "yes" and not record.aof_sizes:
        record.aof_sizes = {"expected.1.incr.aof": 0}
    temporary = data_dir / f"{RECORD}.new"
    with temporary.open("w", encoding="utf-8") as file:
        json.dump(asdict(record), file)
        file.flush()
        os.fsync(file.fileno())
    temporary.replace(data_dir / RECORD)


def link_data_files(data_dir: Path) -> None:
    """Keep the data files as hard links. The server appends to a file or replaces it, so that is a copy.

    Raises OSError.
    """
    manifests = list(data_dir.glob("*/*.manifest"))
    files = [*data_dir.glob("*.rdb"), *(path for manifest in manifests for path in manifest.parent.iterdir())]
    files = [path for path in files if not path.name.startswith("temp-")]
    copies = sorted((data_dir / COPIES).glob("*"))
    # A unit that keeps failing must not push the older copy out.
    if not files or (copies and all(_is_same_file(path, copies[-1] / path.relative_to(data_dir)) for path in files)):
        return
    # The number orders the copies. The clock may be wrong at boot.
    number = int(copies[-1].name.partition("-")[0]) + 1 if copies else 1
    copy = data_dir / COPIES / f"{number:06}-{time.strftime('%Y%m%dT%H%M%S')}"
    # Only a complete copy may push an older one out.
    temporary = data_dir / f"{COPIES}.new"
    _remove_copy(temporary)
    for path in files:
        link = temporary / path.relative_to(data_dir)
        link.parent.mkdir(parents=True, exist_ok=True)
        os.link(path, link)
    copy.parent.mkdir(exist_ok=True)
    temporary.rename(copy)
    for old_copy in copies[: 1 - MAX_COPIES]:
        _remove_copy(old_copy)
    if shutil.disk_usage(data_dir).free < FREE_SPACE_FACTOR * sum(path.stat().st_size for path in files):
        sys.stderr.write(f"There is little free space. Delete the copies in {copy.parent} if no key is missing.\n")


def keep_copy(data_dir: Path) -> bool:
    """Link the data files. Return False if the start has to wait for free space. systemd tries it again."""
    try:
        link_data_files(data_dir)
    except (OSError, ValueError) as error:
        sys.stderr.write(f"No copy of the data in {data_dir} was made: {error}\n")
        is_full = isinstance(error, OSError) and error.errno in (errno.ENOSPC, errno.EDQUOT)
        # Nothing replaces the data of a master without replicas.
        return not (is_full and (_may_have_replicas(data_dir) or _is_replica(data_dir)))
    return True


def run_handover(data_dir: Path, config_file: Path) -> bool:
    """Wait until no replica has newer data than this master. Return False if that could not be found out."""
    program = Path(__file__).with_name("handover.pyz")
    return not subprocess.call([sys.executable, "-IS", program, "crashed", config_file, data_dir])  # noqa: S603 - our own program


def note_stop(data_dir: Path, config_file: Path) -> None:
    """Record the stop. systemd sets EXIT_CODE and EXIT_STATUS if the server has run. Raises OSError."""
    if (os.environ.get("EXIT_CODE"), os.environ.get("EXIT_STATUS")) == ("exited", "0"):
        (data_dir / CLEAN_STOP).touch()
    write_record(data_dir, config_file)


def note_start(data_dir: Path, config_file: Path) -> None:
    """Record the start, so that a power loss cannot look like a clean stop. Raises OSError."""
    (data_dir / CLEAN_STOP).unlink(missing_ok=True)
    descriptor = os.open(data_dir, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)
    write_record(data_dir, config_file)


def prepare_start(data_dir: Path, config_file: Path, hand_over: Callable[[Path, Path], bool]) -> str:
    """Do what has to come before a start. Return why it is refused, or ''. systemd then tries it again."""
    is_suspect = not (data_dir / CLEAN_STOP).exists() and (data_dir / "nodes.conf").exists()
    if is_suspect and _may_have_replicas(data_dir) and not hand_over(data_dir, config_file):
        return "it has crashed, and its replicas could not be asked for newer data. Run the playbook redis_cluster"
    if not keep_copy(data_dir):
        return "the disk is full. Free some space; the instance then starts"
    return ""


def main(arguments: Sequence[str], hand_over: Callable[[Path, Path], bool] = run_handover) -> int:
    """Return the exit code. A full disk prevents the start only while not even hard links fit."""
    event, directory, config_file = arguments
    data_dir = Path(directory)
    is_start = event == "start"
    if refusal := find_refusal(directory):
        refusal += f". {ADVICE}"
    elif is_start:
        refusal = prepare_start(data_dir, Path(config_file), hand_over)
    if refusal:
        if is_start:
            sys.stderr.write(f"The start is refused: {refusal}.\n")
        return int(is_start)
    try:
        (note_start if is_start else note_stop)(data_dir, Path(config_file))
    except (OSError, ValueError) as error:
        sys.stderr.write(f"The data in {data_dir} is not guarded: {error}\n")
    return 0


def _read_setting(config_file: Path, name: str) -> str:
    config = config_file.read_text(encoding="utf-8", errors="replace")
    return str(["", *re.findall(rf"(?im)^\s*{name}\s+[\"']?([^\s\"']+)", config)][-1])


def _remove_copy(copy: Path) -> None:
    """Delete what ``link_data_files`` has made: files, and one level of directories. Raises OSError."""
    if not copy.exists():
        return
    directories = [*(path for path in copy.iterdir() if path.is_dir()), copy]
    # is_mount does not see a bind mount.
    has_mount = b" " + bytes(copy.resolve()) in Path("/proc/self/mounts").read_bytes()
    if has_mount or any(path.is_symlink() or path.is_mount() for path in directories):
        raise OSError(f"{copy} has a link or a mount point. Remove that")
    for directory in directories:
        for path in directory.iterdir():
            path.unlink()
        directory.rmdir()


def _read_small_file(path: Path) -> str:
    """A run reads these files as root, and the server can replace them with a link or a pipe. Raises OSError."""
    with open(os.open(path, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK), "rb") as file:
        if not stat.S_ISREG(os.fstat(file.fileno()).st_mode):
            raise OSError(f"{path} is not a regular file")
        return file.read(MAX_FILE_BYTES).decode(errors="replace")


def _read_record(data_dir: Path) -> Record:
    """Return the record; of a newer one only its format. Versions 2.0.0 and 3.0.0 wrote no format number."""
    try:
        content = json.loads(_read_small_file(data_dir / RECORD))
        if content.get("format", FORMAT) > FORMAT:
            return Record(format=content["format"])
        record = Record(**content)
        sizes = {name: int(size) for name, size in record.aof_sizes.items()}
    except (OSError, ValueError, TypeError, AttributeError, OverflowError, RecursionError):
        return Record()
    return Record(str(record.directory), str(record.address), sizes)


def _read_aof_sizes(data_dir: Path) -> dict[str, int]:
    sizes = {}
    for manifest in data_dir.glob("*/*.manifest"):
        for path in manifest.parent.glob("*.incr.aof"):
            with contextlib.suppress(FileNotFoundError):
                sizes[path.name] = path.stat().st_size
    return sizes


def _find_last_number(names: Sequence[str]) -> int:
    return max((int(number) for name in names for number in re.findall(r"\.(\d+)\.incr\.aof$", name)), default=0)


def _may_have_replicas(data_dir: Path) -> bool:
    """Without a nodes.conf, the role of the instance is not known."""
    try:
        nodes = _read_small_file(data_dir / "nodes.conf")
    except OSError:
        return True
    myself = re.search(r"(?m)^(\w+) \S+ myself,", nodes)
    return myself is None or re.search(rf"slave\S* {myself[1]} ", nodes) is not None


def _is_replica(data_dir: Path) -> bool:
    return b" myself,slave" in (data_dir / "nodes.conf").read_bytes()


def _has_address(address: str) -> bool:
    try:
        with socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET) as probe:
            probe.bind((address, 0))
    except OSError:
        return False
    return True


def _is_same_file(first: Path, second: Path) -> bool:
    return second.exists() and first.samefile(second)


if __name__ == "__main__":
    raise SystemExit(main(sys.argv[1:]))
