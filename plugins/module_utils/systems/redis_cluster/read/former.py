# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads an instance that was set up by hand, and finds what keeps the role from taking it over."""

from __future__ import annotations

import os
import re
from collections.abc import Collection, Iterator
from pathlib import Path

from ....host.accounts import acting_as
from ....host.process import Run
from ....host.process_unit import find_supervisor
from ....trust.files import describe_unsafe_files, find_unsafe_part
from ..config.directives import START_OPTIONS
from ..config.hosts import UNKNOWN_START
from ..config.instance import ServerSettings
from .found import FoundInstance
from .from_files import complete_settings
from .local import read_settings

#: With another value, the instance would not find its data or its peers.
FIXED = ("appendonly", "dbfilename", "appendfilename", "appenddirname", "cluster-enabled", "tls-cluster")
NEEDS_REPLICA = "it needs a dir for it alone, and a master would lose writes on the way. Give each master a replica"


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


def resolve_config_path(former: FoundInstance) -> str:
    """Return its redis.conf behind the links that only root can set."""
    path = former.config_path
    while os.path.islink(path) and os.path.exists(path) and not find_unsafe_part(os.path.dirname(path)):
        path = os.path.join(os.path.dirname(path), os.readlink(path))
    return path


def read_former_settings(former: FoundInstance) -> tuple[ServerSettings, str]:
    """Return the settings and the password of a running instance. Raises CommandError, OSError."""
    with former.connect() as client:
        settings = read_settings(client)
        config = former.config
    acl_text = "" if settings.users else former.read_acl(config.get("aclfile"))
    return complete_settings(settings, config, acl_text), client.credentials.password


def find_obstacles(run: Run, former: FoundInstance, settings: ServerSettings) -> Iterator[str]:
    """Yield why the role cannot take a running instance over, whatever the variables are."""
    config = former.config
    values = settings.values
    yield from find_unsafe_paths(former)
    if not (former.unit or former.process):
        yield UNKNOWN_START
    if former.process and (supervisor := find_supervisor(run, former.pid)):
        yield f"{supervisor} would react to its stop. Start it by hand, or with a systemd unit of its own"
    for name, default in START_OPTIONS.items():
        if name in FIXED and values.get(name, config.get(name, default)) != config.get(name, default):
            yield f"{name} differs from its file, which would load old data. Correct the file"
    if config.uses_tls and (values.get("port") != "0" or not values.get("tls-ca-cert-file")):
        yield "with TLS, the role needs tls-ca-cert-file and port 0. Set them when all clients and members use TLS"
    if values.get("cluster-port", "0") not in ("0", str(former.port + 10000)):
        yield f"the role needs cluster-port {former.port + 10000}. Restart it with that"
    if len({os.stat(path).st_dev for path in (former.nodes_path, config.get("dir")) if os.path.exists(path)}) > 1:
        yield f"{former.nodes_path} is on another file system than its dir. Move it to {config.get('dir')}"
    in_the_way = list(list_renames(former))
    if paths := list_new_paths(former):
        # The last directive is the dir that the reader has added.
        has_options = any(line.name in paths and not line.path for line in config.directives[:-1])
        if former.unit and (has_options or not former.has_own_file):
            yield "it needs a dir for it alone. Move the options of its unit into a redis.conf of its own"
        if settings.info.get("role") == "master" and settings.info["connected_slaves"] == "0":
            yield NEEDS_REPLICA
        in_the_way = [path for path in in_the_way if path == f"{config.path}.former"]
        in_the_way.append(f"{paths['dir']}/{config.get('appenddirname', START_OPTIONS['appenddirname'])}")
        in_the_way += filter(os.path.islink, [paths["dir"]])
    yield from (f"{path} is in the way. Move it away" for path in in_the_way if os.path.lexists(path))


def find_unsafe_paths(former: FoundInstance) -> Iterator[str]:
    """Yield how a user would gain rights by the adoption. The server itself has named these paths."""
    directory = former.config.get("dir")
    # The role's unit reads a redis.conf in that directory.
    if former.account.uid == 0 and (reason := former.describe_root_risk() or describe_unsafe_files([directory])):
        yield f"it runs as root, but {reason}. Change its owner or mode"
    with acting_as(former.account):
        paths = dict.fromkeys([directory, os.path.dirname(former.nodes_path)])
        closed = [path for path in paths if not os.access(path, os.W_OK, effective_ids=True)]
    yield from (f"the user {former.account.name} may not write to {path}. Correct its owner" for path in closed)


def list_unit_settings(paths: Collection[str]) -> list[str]:
    """Return the lines without which the role's unit would hide one of these paths from the server."""
    hidden = {"ProtectHome=false": ("/home/", "/root/"), "PrivateTmp=false": ("/tmp/", "/var/tmp/")}  # noqa: S108 - only compared
    return [line for line, parents in hidden.items() if any(f"{path}/".startswith(parents) for path in paths)]


def list_renames(former: FoundInstance) -> dict[str, str]:
    """Return new path -> present path. In the data directory, the role relies on the names of two files."""
    directory = former.config.get("dir")
    renames = {
        f"{directory}/redis.conf.former": f"{directory}/redis.conf",
        f"{directory}/nodes.conf": former.nodes_path,
    }
    if former.process and former.has_own_file:
        # No drop-in keeps a script from starting it a second time.
        path = resolve_config_path(former)
        renames[f"{path}.former"] = path
    return {new: old for new, old in renames.items() if new != old and os.path.lexists(old)}
