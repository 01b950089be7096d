# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the nodes of this machine for the check-up and for adopt. Changes nothing."""

from __future__ import annotations

import contextlib
import glob
import grp
import os
import re
import stat
import time
from collections.abc import Callable, Mapping
from dataclasses import replace
from functools import partial
from typing import TypedDict
from urllib.parse import quote

from ....catalogue.facts import Member
from ....checkup.grouping import limit_keys
from ....host import systemd
from ....host.accounts import run_as
from ....host.certificates import WARNING_DAYS
from ....host.claims import check_plain_paths, check_writable_directories
from ....host.files import read_text
from ....host.inspection import Node as Host
from ....host.inspection import resolve_name
from ....host.mounts import is_in_memory
from ....host.process import HostError, read_arguments
from ....host.process_table import describe_stopped_unit
from ....pipeline.errors import ValidationError
from .. import by_hand, disk, keystore
from ..api import ApiError, Client, Unreachable
from ..exposure import list_exposures
from ..found import Server, find_servers
from ..local import LOCAL_NODE, ROLE_MARK, Node, attach_server, read_version
from ..members import format_transport
from ..parser import parse_config, parse_settings
from ..schema import to_list
from ..settings import SEED_HOSTS, TLS, get_first_setting, get_roles, get_transport_port
from ..snapshots import choose_snapshot
from ..state import NO_VIEW, read_view
from ..types import Settings, View
from ..yaml_reader import YamlError, read_entries

#: Only these settings leave the node. Others may be secret.
_JUDGED = re.compile(
    r"cluster\.(name|initial_\w+|routing\..*)|discovery\.(type|seed_\w+|zen\..*)|gateway\..*|path\..*"
    r"|node\.(name|roles|master|data|ingest)|.*\.allow_unsafe_democertificates"
)


class Backup(TypedDict):
    """A snapshot repository."""

    name: str
    #: of its newest complete snapshot; -1 without one
    age_days: float
    #: its directory, if that is on the file system of the data
    beside_data: str
    error: str


class Details(TypedDict):
    """One node. From ``nodes`` on, it is what the node says of the whole cluster."""

    file: str
    #: those of ``_JUDGED``, as the next start would read them, and their lines
    settings: Settings
    lines: dict[str, int]
    #: ADDRESS:PORT of its own transport, and of its seed hosts
    transports: list[str]
    seeds: list[str]
    can_swap: bool
    in_memory: list[str]
    view: View
    #: name -> roles, as they run
    nodes: dict[str, list[str]]
    #: rows of _cat/shards and _cat/allocation
    shards: list[dict[str, str]]
    disks: list[dict[str, str]]
    backups: list[Backup]
    expiring: list[str]
    deprecations: list[str]
    #: each of these keys that could not be read -> why
    unread: dict[str, str]


class Export(TypedDict):
    """What adopt needs of one node. Contains secrets."""

    text: str
    #: the settings of its command line
    options: dict[str, str]
    home: str
    config_dir: str
    java_home: str
    heap: str
    #: the variables that the server and its file read
    environment: dict[str, str]
    user: str
    group: str
    unit: dict[str, str]
    password: str


def read_members(host: Host) -> list[Member[Details]]:
    """Return the nodes that run, and stopped ones that have data."""
    members = []
    for server in find_servers(host):
        node = attach_server(Node(host.run), server)
        read = partial(_read_member, host, server, node)
        if member := host.examine(server.process or describe_stopped_unit(server.unit, server.account), read):
            members.append((server, member))
    for server, member in members:
        if sum(other.counts_for(server) for other, _member in members) == 1:
            member.instance = ""
    return [member for _server, member in members]


def _list_keys(host: Host, server: Server, details: Details) -> list[str]:
    """A user's process joins the nodes of another account only if these have a member at one of its ports."""
    view = details["view"]
    # Nodes that look for each other belong together, also if they have formed two clusters.
    claims = [view["cluster_uuid"], *details["seeds"], *view["transports"].values()]
    claims = [key for key in claims if key and not _is_loopback(key)]
    members = view["transports"].values() if server.is_proven else host.list_endpoints(server.pid)
    return [
        *limit_keys(claims, server.account.name, is_proven=server.is_proven),
        *(f"member {re.sub(r'[][]', '', address)}" for address in members if not _is_loopback(address)),
    ]


def _read_member(host: Host, server: Server, node: Node) -> Member[Details] | None:
    if not (server.pid or disk.read_identities(node.data_dirs)):
        return None
    text = node.read_file(node.config_file)
    port = get_transport_port(node.settings)
    # The options that the role gives are for one start.
    settings = parse_settings(text) if systemd.REVISION in server.environment else node.settings
    lines, errors = _locate_settings(node.config_file, text)
    seeds = [_split_seed(seed, port) for seed in to_list(get_first_setting(settings, SEED_HOSTS)) if "${" not in seed]
    details = Details(
        file=node.config_file,
        settings={name: value for name, value in settings.items() if _JUDGED.fullmatch(name)},
        lines=lines,
        transports=[format_transport(entry["address"], port) for own in host.interfaces.values() for entry in own],
        seeds=[format_transport(address, number) for name, number in seeds for address in resolve_name(name)],
        can_swap=_can_swap(server.pid),
        in_memory=list(filter(is_in_memory, node.data_dirs)),
        view=NO_VIEW,
        nodes={},
        shards=[],
        disks=[],
        backups=[],
        expiring=[],
        deprecations=[],
        unread={},
    )
    if server.pid:
        _ask_node(_log_in(host, server, node), details)
    view = details["view"]
    cluster_name = str(settings.get("cluster.name", server.product))
    place = f"{node.config_file}:{next((lines[name] for name in SEED_HOSTS if name in lines), 1)}"
    peers = {_split_seed(address, port)[0]: "GET _cat/nodes" for address in view["transports"].values()}
    peers.update({name: place for name, _port in seeds})
    return Member(
        details,
        keys=_list_keys(host, server, details),
        instance=str(node.port),
        cluster_name=view["cluster_name"] or cluster_name,
        role="elected master" if view["master"] and view["master"] == view["name"] else _describe_roles(settings),
        is_serving=bool(view["master"]),
        pid=server.pid,
        units=[server.unit] if server.unit else [],
        version=read_version(server.home),
        peers={name: where for name, where in peers.items() if not _is_loopback(name)},
        ports=[f"tcp/{port}"],
        exposures=list_exposures(settings, read_version(server.home)),
        files=[
            node.config_file,
            f"{node.config_dir}/jvm.options",
            *glob.glob(f"{node.config_dir}/jvm.options.d/*.options"),
        ],
        shared={
            "cluster.name": host.digest(cluster_name),
            TLS: host.digest(str(settings.get(TLS, "false"))),
            "the list of plugins": host.digest(
                str(sorted(map(os.path.basename, glob.glob(f"{server.home}/plugins/*"))))
            ),
        },
        certificates=[
            os.path.join(node.config_dir, path)
            for name, value in settings.items()
            if name.endswith((".ssl.certificate", ".ssl.certificate_authorities", ".pemcert_filepath"))
            for path in to_list(value)
            if node.can_read(os.path.join(node.config_dir, path))
        ],
        config_errors=errors,
        not_checked=[f"its API cannot be read: {view['error']}"] if view["error"] else [],
    )


def _describe_roles(settings: Settings) -> str:
    return "master-eligible" if "master" in get_roles(settings) else ", ".join(get_roles(settings)) or "coordinating"


def _is_loopback(address: str) -> bool:
    return address.startswith(("127.", "::1", "[::1]", "localhost"))


def _split_seed(seed: str, default_port: int) -> tuple[str, int]:
    match = re.fullmatch(r"(\[.*\]|[^:]*):(\d+)(?:-\d+)?", seed)
    return (match[1].strip("[]"), int(match[2])) if match else (seed.strip("[]"), default_port)


def _locate_settings(path: str, text: str) -> tuple[dict[str, int], list[str]]:
    """Return the line of each setting, and why the server would not start with the file."""
    try:
        lines = {name: line for name, line, _value in read_entries(text)}
    except YamlError as error:
        return {}, [f"{path}:{error.line}: {error}"]
    try:
        parse_config({"path": path, "template": "", "text": text, "content": text})
    except ValidationError as error:
        return lines, [f"{os.path.dirname(path)}/{str(error).replace(' (rendered from )', '').partition('. ')[0]}"]
    return lines, []


def _can_swap(pid: int) -> bool:
    is_unlocked = re.search(r"VmLck:\s+0 kB", read_text(f"/proc/{pid}/status"))
    return (
        bool(is_unlocked and read_text("/proc/swaps").splitlines()[1:])
        and int(read_text("/proc/sys/vm/swappiness") or 60) > 1
    )


def _log_in(host: Host, server: Server, node: Node) -> Node:
    """Return the node; with bootstrap.password of its keystore if it asks for a login. A node has no other password."""
    try:
        node.client.call("GET", LOCAL_NODE)
    except (ApiError, Unreachable) as error:
        if isinstance(error, ApiError) and error.status == 401:
            account = server.account
            tool = keystore.build_command(account, server.home, server.config_dir, _read_java_home(server), "keystore")
            code, output, _error = run_as(host.run, account)([*tool, "show", "bootstrap.password"])
            password = "" if code else output.rstrip("\n").rpartition("\n")[2]
            host.hide(password)
            # Its account has just read this password, so it may get it.
            service = replace(node.service, service_user=account.name)
            return replace(node, user="elastic", password=password, service=service)
    return node


def _read_java_home(server: Server) -> str:
    """Return the directory of its Java, or '' for the one that comes with the program."""
    java_home = "".join(read_arguments(server.pid)[:1]).removesuffix("/bin/java")
    return "" if os.path.realpath(java_home) == os.path.realpath(f"{server.home}/jdk") else java_home


def _ask_node(node: Node, details: Details) -> None:
    try:
        view = read_view(node.client)
    except (ApiError, Unreachable) as error:
        view = {**NO_VIEW, "error": str(error)}
    judged = {name: value for name, value in view["cluster_settings"].items() if _JUDGED.fullmatch(name)}
    details["view"] = {**view, "cluster_settings": judged}
    readers: Mapping[str, Callable[[], None]] = {
        "nodes": lambda: details["nodes"].update(
            {own["name"]: own["roles"] for own in node.client.get("/_nodes/os")["nodes"].values()}
        ),
        "shards": lambda: details["shards"].extend(node.client.get("/_cat/shards?format=json&h=index,shard,node")),
        "disks": lambda: details["disks"].extend(node.client.get("/_cat/allocation?format=json&bytes=b")),
        "backups": lambda: details["backups"].extend(_read_backups(node)),
        "expiring": lambda: details["expiring"].extend(_read_expiring(node)),
        "deprecations": lambda: details["deprecations"].extend(_read_deprecations(node.client)),
    }
    if view["master"]:
        for name, read in readers.items():
            try:
                read()
            except (ApiError, Unreachable) as error:
                details["unread"][name] = str(error)


def _read_backups(node: Node) -> list[Backup]:
    backups = []
    roots = to_list(node.settings.get("path.repo"))
    for name, repository in node.client.get("/_snapshot").items():
        backup = Backup(name=name, age_days=-1, beside_data="", error="")
        try:
            if newest := choose_snapshot(node.client.get(f"/_snapshot/{quote(name)}/_all").get("snapshots", ()), ""):
                backup["age_days"] = max(0.0, time.time() - newest["start_time_in_millis"] / 1000) / 86400
        except ApiError as error:
            backup["error"] = error.kind or str(error.status)
        if repository["type"] == "fs":
            path = os.path.join(*roots[:1], repository["settings"].get("location", ""))
            with contextlib.suppress(OSError):
                backup["beside_data"] = path if os.stat(path).st_dev == os.stat(node.data_dirs[0]).st_dev else ""
        backups.append(backup)
    return backups


def _read_expiring(node: Node) -> list[str]:
    """Return the certificates in PKCS#12 files that expire soon. A common rule judges PEM files."""
    if not any(name.endswith(".ssl.keystore.path") for name in node.settings):
        return []
    limit = time.strftime("%Y-%m-%d", time.gmtime(time.time() + WARNING_DAYS * 86400))
    rows = node.client.call("GET", "/_ssl/certificates")
    return [
        f"{row['subject_dn']} in {row['path']} ends on {row['expiry'][:10]}"
        for row in rows
        if row["format"] != "PEM" and row["expiry"] < limit
    ]


def _read_deprecations(client: Client) -> list[str]:
    parts = client.call("GET", "/_migration/deprecations").values()
    lists = [own for part in parts for own in (part.values() if isinstance(part, dict) else [part])]
    return sorted({row["message"] for rows in lists for row in rows if row["level"] == "critical"})


def read_export(host: Host, member: Member[Details]) -> Export:
    """Return the files, the account and the options of a running node. Raises HostError, OSError."""
    server = next((server for server in find_servers(host) if server.pid and server.pid == member.pid), None)
    if server is None or server.process is None or server.product != "elasticsearch":
        raise HostError("the role takes over only Elasticsearch, and only while all nodes run")
    return host.examine_or_raise(server.process, partial(_read_export, host, server, member))


def _read_export(host: Host, server: Server, member: Member[Details]) -> Export:
    node = _log_in(host, server, attach_server(Node(host.run), server))
    if ROLE_MARK in node.unit_text:
        raise HostError("the role elasticsearch manages this node already")
    if error := by_hand.check_restart(node):
        raise HostError(error)
    limits = read_text(f"/proc/{server.pid}/limits").replace("unlimited", "infinity")
    unit = {
        **systemd.read_unit(host.run, node.service.unit_name, "MemoryMax", "DropInPaths"),
        "LimitNOFILE": re.findall(r"Max open files +(\w+)", limits)[0],
        "LimitNPROC": re.findall(r"Max processes +(\w+)", limits)[0],
        "UnitFileState": "enabled" if not server.unit or systemd.starts_at_boot(host.run, server.unit) else "disabled",
    }
    for path in unit["DropInPaths"].split():
        if re.search(r"(?m)^\s*(ExecStart|Type)\s*=", read_text(path)):
            raise HostError(f"{path} would override how the role's unit starts it. Move that into the unit itself")
    text = node.read_file(node.config_file)
    java_home = _read_java_home(server)
    check_plain_paths(filter(None, [server.home, server.config_dir, java_home]))
    _check_directories(server, {**parse_settings(text), **server.options})
    names = (
        "ES_JAVA_OPTS",
        "ES_KEYSTORE_PASSPHRASE_FILE",
        "TZ",
        *re.findall(r"(?m)^[^#\n]*?\$\{(\w+)", text.replace("}", "}\n")),
    )
    return Export(
        text=text,
        options=dict(server.options),
        home=server.home,
        config_dir=server.config_dir,
        java_home=java_home,
        heap=["", *(word[4:] for word in read_arguments(server.pid) if word.startswith("-Xmx"))][-1],
        environment={name: server.environment[name] for name in names if server.environment.get(name)},
        user=server.account.name,
        group=grp.getgrgid(server.account.gid).gr_name,
        unit=unit,
        password="" if member.details["view"]["error"] else node.password,
    )


def _check_directories(server: Server, settings: Settings) -> None:
    """The role gives these directories to the account that has named them. Raises HostError, OSError."""
    named = [settings.get("path.data", "data"), settings.get("path.logs", "logs"), settings.get("path.repo")]
    paths = [os.path.join(server.home, path) for value in named for path in to_list(value)]
    check_plain_paths(paths)
    # Root may have made the configuration for this account, without letting it write there.
    is_given = server.is_proven or os.stat(server.config_dir).st_gid == server.account.gid
    if not is_given or os.stat(server.config_dir).st_mode & stat.S_IWOTH:
        paths.append(server.config_dir)
    check_writable_directories(paths, server.account)
