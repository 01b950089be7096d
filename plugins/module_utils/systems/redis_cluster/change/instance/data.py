# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds out which keys an instance has, also a stopped one, and prepares its files for a start."""

from __future__ import annotations

import functools
import glob
import os
import re
import time
from collections.abc import Collection, Sequence

from .....host.copies import copy_file
from .....host.deletion import remove_file
from .....host.files import read_text, replacing_file, write_atomically
from .....host.paths import make_directories, open_parent
from .....parsing.text import encode_text
from ...config.keys import format_keys
from ...config.parser import Config, quote_word
from ...config.replies import NodeLine, parse_fields, parse_nodes
from ...config.slots import format_ranges
from ...programs.guard import CLEAN_STOP, RECORD, has_lost_writes
from ...read.aof import write_readable_parts
from ...read.keys import scan_keys
from ...read.local import read_saved_nodes
from ...read.resp import Client, CommandError
from ...types import InstanceData, Preparation
from ..transfer import TransferError
from .compare import STORAGE
from .snapshot import LoadError, serve_files

#: An empty file beside a snapshot for a rollback, until a run starts from it. Newer data is not that snapshot.
ROLLBACK_MARK = "rollback-snapshot"
MISSING_SNAPSHOT = "its snapshot for the rollback is missing or empty"
#: The directives that decide what a server loads.
_LOAD_DIRECTIVES = "appendonly dbfilename appendfilename appenddirname aof-load-truncated loadmodule".split()
#: From the log of a server that ends at damaged files. Source: src/aof.c and src/rdb.c.
_DAMAGE = re.compile(
    r"Bad file format|Unexpected end of file|Unknown command|Wrong (signature|RDB checksum)|Short read|Internal error "
    r"in RDB|RDB (ERROR|CRC)|Error reading the RDB|Invalid AOF manifest|AOF MANIFEST FILE ERROR|doesn't exist|"
    r"truncated file is not the last|RDB has duplicated key|Unknown RDB|Can't handle RDB format"
)


def read_running_data(client: Client) -> InstanceData:
    """Return the shard, uptime and key checksums of a running member. Raises CommandError, Unreachable."""
    info = parse_fields(client.call("INFO"))
    data = describe_member(parse_nodes(client.call("CLUSTER", "NODES")))
    data["is_stopped"] = False
    data["uptime"] = int(info["uptime_in_seconds"])
    data["age"] = int(info.get("master_link_down_since_seconds", -1))
    if "master_host" in info:
        data["master_address"] = f"{info['master_host']}:{info['master_port']}"
    if "db0" in info and info.get("master_link_status") != "up":
        data["keys"] = _read_key_checksums(client)
    return data


def read_stopped_data(binary: str, user: str, config: Config) -> InstanceData:
    """Return the shard and key checksums of a stopped member, and any damage in its files.

    A temporary server loads a copy of the files. Raises OSError if nodes.conf is not a regular file.
    """
    data_dir = config.get("dir")
    data = describe_member(read_saved_nodes(data_dir))
    if is_nodes_conf_damaged(read_text(f"{data_dir}/nodes.conf")):
        data = {**describe_member(()), "has_damaged_nodes_conf": True}
    data["has_lost_writes"] = has_lost_writes(data_dir)
    paths = _list_data_files(config)
    mark = f"{data_dir}/{ROLLBACK_MARK}"
    if os.path.exists(mark) and not any(map(os.path.getsize, paths)):
        return {**data, "is_damaged": True, "error": MISSING_SNAPSHOT}
    if not paths:
        return data
    lines = [line for name in _LOAD_DIRECTIVES for line in config.find_all(name)]
    # An AOF has the commands under their new names. Those that count the keys are not in it.
    lines += [line for line in config.find_all("rename-command") if line.arguments[0].upper() not in ("SCAN", "DBSIZE")]
    text = "".join(f"{line.name} {' '.join(map(quote_word, line.arguments))}\n" for line in lines)
    try:
        last_write = max(map(os.path.getmtime, paths))
        data["age"] = max(0, int(time.time() - last_write))
        with serve_files(binary, user, lambda directory: _copy_files(data_dir, paths, directory), text) as client:
            data["keys"] = _read_key_checksums(client)
        data["is_rollback_snapshot"] = os.path.exists(mark) and last_write <= os.path.getmtime(mark)
    except (TransferError, CommandError, OSError) as error:
        damage = _find_damage(error)
        data["is_damaged"] = bool(damage)
        data["error"] = damage or str(error)
    if data["is_damaged"] and config.get("appendonly") == "yes":
        for has_base in (True, False):
            write_aof = functools.partial(_write_repaired_aof, config, has_base=has_base)
            try:
                with serve_files(binary, user, write_aof, text) as client:
                    return {**data, "readable_keys": _read_key_checksums(client), "has_readable_base": has_base}
            except (TransferError, CommandError, OSError) as error:
                if not _find_damage(error):  # Its keys are unknown, so its files must not be set aside.
                    return {**data, "is_damaged": False, "error": f"{data['error']}; {error}"}
    return data


def _find_damage(error: Exception) -> str:
    """Return the damage that the server names, or ''. Its advice is left out: redis-check-aof cuts the AOF off."""
    damage = _DAMAGE.search(error.log) if isinstance(error, LoadError) else None
    return damage.group() if damage else ""


def _write_repaired_aof(config: Config, directory: str, *, has_base: bool) -> None:
    """Write the readable parts of a damaged AOF into ``directory``.

    It is a single file, as in Redis 6. The server moves it into the directory of the AOF.
    """
    paths = _list_data_files(config)
    owner = os.stat(directory)
    with replacing_file(_get_single_file_aof_path(config, directory), 0o600, owner.st_uid, owner.st_gid) as file:
        write_readable_parts(paths, file, has_base=has_base)


def _get_single_file_aof_path(config: Config, directory: str) -> str:
    """Return the path of an append-only file in the one-file layout of Redis 6."""
    return f"{directory}/{os.path.basename(config.get('appendfilename', STORAGE['appendfilename'][0]))}"


def is_nodes_conf_damaged(text: str) -> bool:
    """Return whether the server would refuse to start with this nodes.conf. It accepts an empty file."""
    try:
        lines = parse_nodes("\n".join(line for line in text.splitlines() if not line.startswith("vars ")))
    except ValueError:
        return True
    return bool(text) and not any(line.is_myself for line in lines)


def make_new_dir(directory: str) -> None:
    """Create a directory for a copy of the data. Raises OSError, also if it exists."""
    make_directories(os.path.dirname(directory))
    with open_parent(directory) as (parent, name):
        os.mkdir(name, 0o700, dir_fd=parent)


def back_up_data_files(config: Config, directory: str) -> None:
    """Copy the data and the nodes.conf of a stopped instance into a new directory. Raises OSError."""
    make_new_dir(directory)
    data_dir = config.get("dir")
    _copy_files(data_dir, [*_list_data_files(config), *glob.glob(f"{data_dir}/nodes.conf")], directory)


def prepare_files(config: Config, preparations: Collection[Preparation]) -> None:
    """Remove or repair the data and nodes.conf of a stopped instance. Back them up first. Raises OSError."""
    directory = config.get("dir")
    # After a crash, the guard lets a newer replica take over, also in a run. It must not overrule a repair, and it has
    # not seen the stop of a server that is adopted or rolled back.
    is_repair = bool(preparations) or has_lost_writes(directory)
    is_guarded = os.path.lexists(f"{directory}/{RECORD}")
    if os.path.isdir(directory) and (is_repair or not is_guarded):
        write_atomically(f"{directory}/{CLEAN_STOP}", b"")
    # The run has compared its keys.
    for name in (RECORD, ROLLBACK_MARK):
        remove_file(f"{directory}/{name}")
    nodes_conf = f"{config.get('dir')}/nodes.conf"
    if "remove_data" in preparations:
        for path in _list_data_files(config):
            remove_file(path)
    if "repair_aof" in preparations or "repair_aof_without_base" in preparations:
        _write_repaired_aof(config, config.get("dir"), has_base="repair_aof" in preparations)
        for path in set(_list_data_files(config)) - {_get_single_file_aof_path(config, config.get("dir"))}:
            remove_file(path)
    if "remove_nodes_conf" in preparations:
        remove_file(nodes_conf)
    elif "remove_master_address" in preparations:
        master = describe_member(read_saved_nodes(config.get("dir")))["master_id"]
        # As the server writes it when another instance answers at an address.
        text = re.sub(rf"(?m)^({master}) [^,\s]+(\S*) (\S+)", r"\1 :0@0\2 \3,noaddr", read_text(nodes_conf))
        owner = os.stat(config.get("dir"))
        write_atomically(nodes_conf, encode_text(text), 0o600, owner.st_uid, owner.st_gid)


def _read_key_checksums(client: Client) -> str:
    """Return the checksums of all Redis keys of an instance, by hash slot."""
    return format_keys(key for keys in scan_keys(client) for key in keys)


def describe_member(lines: Sequence[NodeLine]) -> InstanceData:
    """Return node id, master and slots of an instance from CLUSTER NODES. No lines give a new, empty instance."""
    myself = next((line for line in lines if line.is_myself), None)
    master = next((line for line in lines if myself and line.id == myself.master), myself)
    return InstanceData(
        id=myself.id if myself else "",
        master_id=myself.master if myself else "",
        master_address=master.address if master and master is not myself else "",
        shard_ids=[line.id for line in lines if master and master.id in (line.id, line.master) and not line.is_myself],
        ranges=format_ranges(master.slots) if master else "",
        epoch=master.epoch if master else 0,
        keys="",
        is_stopped=True,
        uptime=0,
        age=-1,
        error="",
        is_damaged=False,
        has_damaged_nodes_conf=False,
        readable_keys="",
        has_readable_base=False,
        has_lost_writes=False,
        is_rollback_snapshot=False,
    )


def _list_data_files(config: Config) -> list[str]:
    snapshot, aof, aof_dir = (
        f"{config.get('dir')}/{os.path.basename(config.get(name, STORAGE[name][0]))}"
        for name in ("dbfilename", "appendfilename", "appenddirname")
    )
    # The directory belongs to the user of the server, and root reads it. So links are not followed.
    paths = [snapshot, aof, *([] if os.path.islink(aof_dir) else glob.glob(f"{glob.escape(aof_dir)}/*"))]
    return [path for path in paths if os.path.isfile(path) and not os.path.islink(path)]


def _copy_files(data_dir: str, paths: Sequence[str], directory: str) -> None:
    for path in paths:
        target = os.path.join(directory, os.path.relpath(path, data_dir))
        make_directories(os.path.dirname(target))
        copy_file(path, target)
