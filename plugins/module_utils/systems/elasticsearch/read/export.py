# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the files, the account and the options of a running node, for adopt."""

from __future__ import annotations

import grp
import os
import re
import stat
from dataclasses import replace
from functools import partial
from typing import TypedDict

from ....host import systemd
from ....host.accounts import run_as
from ....host.claims import check_plain_paths, check_writable_directories
from ....host.exported_files import COMMENT_ON_OWN_LINE, export_text
from ....host.files import read_text
from ....host.inspection import Inspector
from ....host.process import HostError, read_arguments
from ..config.parser import parse_settings
from ..config.schema import to_list
from ..config.service import ROLE_MARK
from ..config.yaml_reader import normalize_text
from ..types import ElasticsearchMember, Settings
from . import by_hand
from .api import ApiError, Unreachable
from .found import Server, find_servers
from .local import LOCAL_NODE, LocalNode, attach_server
from .vendor_tools import build_command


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


def log_in(host: Inspector, server: Server, node: LocalNode) -> LocalNode:
    """Return the node; with bootstrap.password of its keystore if it asks for a login. A node has no other password."""
    try:
        node.client.call("GET", LOCAL_NODE)
    except (ApiError, Unreachable) as error:
        if isinstance(error, ApiError) and error.status == 401:
            account = server.account
            tool = build_command(account, server.home, server.config_dir, _read_java_home(server), "keystore")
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


def read_export(host: Inspector, member: ElasticsearchMember) -> Export:
    """Return the files, the account and the options of a running node. Raises HostError, OSError."""
    server = next((server for server in find_servers(host) if server.pid and server.pid == member.pid), None)
    if server is None or server.process is None or server.product != "elasticsearch":
        raise HostError("the role takes over only Elasticsearch, and only while all nodes run")
    return host.examine_or_raise(server.process, partial(_read_export, host, server, member))


def _read_export(host: Inspector, server: Server, member: ElasticsearchMember) -> Export:
    node = log_in(host, server, attach_server(LocalNode(host.run), server))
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
        if re.search(r"(?m)^[ \t]*(ExecStart|Type)\s*=", read_text(path)):
            raise HostError(f"{path} would override how the role's unit starts it. Move that into the unit itself")
    text = export_text(node.config_file, normalize_text(node.read_file(node.config_file)), COMMENT_ON_OWN_LINE)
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
        password=node.password if member.runtime and not member.runtime["error"] else "",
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
