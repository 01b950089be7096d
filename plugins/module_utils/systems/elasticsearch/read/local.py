# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The node of this machine, found by its unit and its own files."""

from __future__ import annotations

import contextlib
import glob
import os
import re
import shlex
import socket
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property

from ....host import systemd
from ....host.accounts import ROOT, Account, acting_as, build_command_as, find_account
from ....host.files import read_text
from ....host.inspection import Inspector
from ....host.listeners import Listener, is_listening_at, read_tcp_listeners
from ....host.paths import open_regular_file
from ....host.peers import is_local_address
from ....pipeline.errors import ValidationError
from ..config.addresses import ANY_ADDRESS
from ..config.parser import parse_settings
from ..config.schema import to_list
from ..config.service import EXTRACTED_CA, PACKAGE_CONFIG, PACKAGE_HOME, ROLE_MARK, Service
from ..config.settings import HTTP_CA, HTTP_HOSTS, HTTP_STORES, HTTP_TLS, get_first_setting, get_http_port
from ..types import Settings
from .api import ApiError, Client, Credentials, Unreachable, Untrusted
from .found import Server, find_servers
from .identity import read_identities
from .previous import read_previous

#: where the auto-configuration of the server puts that CA
_AUTO_CONFIGURED_CA = "certs/http_ca.crt"
#: the API that describes the local node; it also answers without a master
LOCAL_NODE = "/_nodes/_local/os"
_PROPERTIES = (
    "LoadState ActiveState MainPID UID GID User Group NRestarts UnitFileState FragmentPath Environment "
    "ExecMainStartTimestamp"
)
_CAUSE = re.compile(r"Exception|Error|ERROR|check failure|Unrecognized|Failed (at|to)|not discovered")
_NOISE = re.compile(
    r"\s|uncaught exception|unsupported ciphers|Error: (A fatal|Could not create)"
    r"|.*(JVM arguments|did not exit normally)"
)


@dataclass
class LocalNode:
    """The Elasticsearch node of this machine.

    Properties are cached: ``dataclasses.replace(node)`` reads again. ``run`` is ``AnsibleModule.run_command``.
    """

    run: Callable[..., tuple[int, str, str]]
    user: str = ""
    password: str = ""
    service: Service = field(default_factory=Service)
    #: what its process says, if the role has not written its unit
    server: Server | None = None
    #: the processes that look like a server and were left out, with the reason
    not_checked: Sequence[str] = ()

    def run_as(self, account: Account, command: Sequence[str], **options: str | None) -> tuple[int, str, str]:
        """Run a command with the rights of an account. Paths in it may be that account's, so $NAME stays as it is."""
        with acting_as(ROOT):
            return self.run(build_command_as(account, command), **options)

    def run_checked(self, *command: str, account: Account = ROOT, **options: str | None) -> str:
        """Run a command and return its output. Raises ValidationError with its error."""
        code, out, error = self.run_as(account, command, **options)
        if code:
            raise ValidationError(f"'{' '.join(command)}' failed: {find_cause(error or out)}")
        return out

    @cached_property
    def unit(self) -> systemd.Unit:
        """Properties of the unit."""
        unit = systemd.read_unit(self.run, self.service.unit_name, *_PROPERTIES.split())
        if self.server and not (self.server.unit and unit.get("User")) and os.path.exists(f"/proc/{self.server.pid}"):
            # It was started by hand, or by an init script.
            return {
                **unit,
                "ActiveState": "active",
                "MainPID": str(self.server.pid),
                "UID": str(self.server.account.uid),
            }
        return unit

    @property
    def account(self) -> Account:
        """Who runs the node now, or will run it."""
        if self.server and self.server.pid:
            return self.server.account
        uid = self.unit.get("UID", "")
        if not uid.isdecimal():
            return self.service.account
        account = find_account(int(uid))
        return replace(account, gid=int(self.unit["GID"])) if self.unit.get("GID", "").isdecimal() else account

    def read_file(self, path: str) -> str:
        """Return the text of a file in its directories. A process has named these itself. Raises OSError."""
        with acting_as(self.server.account if self.server and self.server.pid else ROOT):
            return read_text(path)

    @property
    def unit_text(self) -> str:
        """The file of the unit that systemd has loaded; empty without one."""
        return read_text(self.unit.get("FragmentPath") or self.service.unit_file)

    @property
    def is_masked(self) -> bool:
        """Whether the unit is masked. Then systemd does not say where the files of the node are."""
        return self.unit.get("LoadState") == "masked"

    def describe_manual_stop(self) -> str:
        """Return a warning if an operator has stopped a node that has been in a cluster. Otherwise ''."""
        is_set_up = os.path.exists(self.service.joined_file) and (self.is_masked or ROLE_MARK in self.unit_text)
        return systemd.describe_manual_stop(self.run, self.service.unit_name) if is_set_up else ""

    def stop(self) -> None:
        """Stop the node. If the run is interrupted, the next one starts it. Raises ValidationError."""
        systemd.mark_stop(self.service.unit_name)
        self.run_checked("systemctl", "stop", self.service.unit_name)

    def get_variable(self, name: str, default: str = "") -> str:
        """Return a variable of the unit's environment."""
        return dict(word.split("=", 1) for word in shlex.split(self.unit.get("Environment", ""))).get(name, default)

    @property
    def home(self) -> str:
        """The directory of the program."""
        return self.server.home if self.server else self.get_variable("ES_HOME", PACKAGE_HOME)

    @property
    def config_dir(self) -> str:
        """The directory of the configuration."""
        return self.server.config_dir if self.server else self.get_variable("ES_PATH_CONF", PACKAGE_CONFIG)

    @cached_property
    def settings(self) -> Settings:
        """The settings in the node's elasticsearch.yml."""
        return {**parse_settings(self.read_file(self.config_file)), **(self.server.options if self.server else {})}

    @property
    def config_file(self) -> str:
        """The path of elasticsearch.yml."""
        return f"{self.config_dir}/{self.server.product if self.server else 'elasticsearch'}.yml"

    @property
    def data_dirs(self) -> list[str]:
        """The data directories that the node has now."""
        return to_list(self.settings.get("path.data") or f"{self.home}/data")

    @property
    def port(self) -> int:
        """The port for HTTP."""
        return get_http_port(self.settings)

    @property
    def ca_file(self) -> str:
        """The certificate authority for HTTP, or ''."""
        if authorities := to_list(self.settings.get(HTTP_CA)):
            return os.path.join(self.config_dir, authorities[0])
        names = (EXTRACTED_CA, _AUTO_CONFIGURED_CA) if HTTP_STORES[0] in self.settings else ()
        return next(filter(os.path.exists, (f"{self.config_dir}/{name}" for name in names)), "")

    def can_read(self, path: str) -> bool:
        """Return whether a path leads to a regular file that its account may read."""
        with contextlib.suppress(OSError), acting_as(self.account), open_regular_file(path):
            return True
        return False

    @cached_property
    def sockets(self) -> list[Listener]:
        """The TCP sockets of all programs on this machine that wait for clients."""
        return read_tcp_listeners(self.run)

    def is_own_socket(self, sock: Listener) -> bool:
        """Return whether the user of the running node has opened a socket. No other one may get the password."""
        return str(sock["uid"]) == self.unit.get("UID")

    @property
    def http_sockets(self) -> list[Listener]:
        """The sockets on which the node waits for clients."""
        return [sock for sock in self.sockets if sock["port"] == self.port and self.is_own_socket(sock)]

    @cached_property
    def client(self) -> Client:
        """The client of this node. Raises Unreachable, ApiError."""
        if not self.http_sockets:
            raise Unreachable(f"Elasticsearch does not listen on port {self.port}")
        if self.password and self.server and not _is_trusted(self.server, self.service):
            raise Unreachable(f"{_describe_stranger(self.server)}. Until then, it gets no password")
        host = choose_host(to_list(get_first_setting(self.settings, HTTP_HOSTS)), self.http_sockets)
        is_tls = self.settings.get(HTTP_TLS) == "true"
        client = Client(host, self.port, Credentials(is_tls, self.ca_file, self.user, self.password, self.account))
        try:
            client.call("GET", LOCAL_NODE)
        except Untrusted as error:
            # The port is the node's own, so go on: an expired certificate must not prevent its own renewal.
            client.certificate_error = str(error)
        return client

    def read_log(self, since: float) -> str:
        """Return the lines of the node's log that say why it fails. ``since``: seconds since 1970."""
        command = [
            "journalctl",
            f"--unit={self.service.unit_name}",
            f"--since=@{since:.6f}",
            "--lines=2000",
            "--output=cat",
        ]
        return find_cause(self.run(command)[1])


def attach_server(node: LocalNode, server: Server) -> LocalNode:
    """Return the node with the unit and the paths of a server that was found."""
    name = server.unit.removesuffix(".service") or node.service.service_name
    return replace(node, server=server, service=replace(node.service, service_name=name))


def locate_node(node: LocalNode, config_dir: str = "") -> LocalNode:
    """Return the node. If the role has not written its unit, with what its process says.

    With ``config_dir``, no other unit counts, and a server without one must have that directory and the role's user.
    """
    if ROLE_MARK in node.unit_text or node.is_masked:
        return node
    service = node.service
    host = Inspector(node.run)
    # The operator has named this unit.
    servers = [
        replace(server, is_proven=True) if server.unit == service.unit_name else server for server in find_servers(host)
    ]
    strangers = _list_strangers(node, servers)
    node = replace(node, not_checked=[*host.not_checked.values(), *map(_describe_stranger, strangers)])
    servers = [server for server in servers if server not in strangers and systemd.REVISION not in server.environment]
    chosen = [server for server in servers if server.unit == service.unit_name]
    # The stopped unit of a package may be left beside the node that runs.
    if not any(server.pid for server in chosen) and service.service_name == Service.service_name:
        others = [server for server in servers if server.product == "elasticsearch"]
        if config_dir:
            wanted = ("", config_dir, service.service_user)
            others = [server for server in others if (server.unit, server.config_dir, server.account.name) == wanted]
        chosen = [server for server in others if server.pid and not server.unit] or chosen or others
    is_stopped = not any(server.pid for server in chosen)
    if is_stopped and not service.check_directories() and (previous := read_previous(service)):
        # The role has stopped it, and no unit says where it is.
        chosen = [Server(service.unit_name, previous["home"], previous["config_dir"])]
    if not config_dir:
        # Of several nodes, any that runs can say how the cluster is.
        chosen = [server for server in chosen if server.pid][:1] or chosen
    return attach_server(node, chosen[0]) if len(chosen) == 1 else node


def _is_trusted(server: Server, service: Service) -> bool:
    """Return whether a server may get the operator's password."""
    return server.is_proven or server.account.name == service.service_user


def _list_strangers(node: LocalNode, servers: Sequence[Server]) -> list[Server]:
    """Return the processes that must not be taken for the node: all of other users, if there is any doubt."""
    trusted = [server for server in servers if _is_trusted(server, node.service)]
    others = [server for server in servers if server not in trusted]
    has_node = others and any(
        server.pid or read_identities(attach_server(node, server).data_dirs) for server in trusted
    )
    if not has_node and len({server.account.uid for server in others}) == 1:
        return []
    return [server for server in others if server.account.uid not in {entry.account.uid for entry in trusted}]


def _describe_stranger(server: Server) -> str:
    return (
        f"process {server.pid} of the user {server.account.name} has no system unit for Elasticsearch. "
        "If it is your node, set elasticsearch_service_user to that user"
    )


def choose_login(node: LocalNode, former_password: str | None) -> LocalNode:
    """Return the node with the former password, if there is one and the server refuses the present one."""
    if not former_password:
        return node
    try:
        node.client.call("GET", LOCAL_NODE)
    except ApiError as error:
        if error.status == 401:
            return replace(node, password=former_password)
    except Unreachable:
        pass  # The state reports it.
    return node


def choose_host(configured_hosts: Sequence[str], sockets: Sequence[Listener]) -> str:
    """Return a name or address at which this machine reaches one of these sockets.

    A host from the file comes first, because the certificate is made for it. But the file may have ``_site_``,
    a variable, or the address of a router with NAT.
    """
    for host in (*(host.strip("[]") for host in configured_hosts), "localhost"):
        address = "" if host.startswith("_") or "${" in host or host in ANY_ADDRESS else _resolve_own_address(host)
        if address and any(is_listening_at(sock, address) for sock in sockets):
            return host
    addresses = [
        {"*": "127.0.0.1", "0.0.0.0": "127.0.0.1", "::": "::1"}.get(sock["address"], sock["address"])  # noqa: S104 - compared, not bound
        for sock in sockets
    ]
    # IPv4 first, and a link-local address last: it needs the name of an interface.
    return min(addresses, key=lambda address: (address.startswith("fe80:"), ":" in address))


def _resolve_own_address(host: str) -> str:
    """Return the first address of a host that is an address of this machine, or ''."""
    with contextlib.suppress(OSError, UnicodeError):
        addresses = [str(entry[4][0]) for entry in socket.getaddrinfo(host, 0, type=socket.SOCK_DGRAM)]
        return next(filter(is_local_address, addresses), "")
    return ""


def find_cause(log: str) -> str:
    """Return the last errors in the output of Java, without stack traces; or its last lines."""
    # The server prints an exception right after its message, without a blank.
    log = re.sub(r"(?<=\w)(?=(java|org)\.[\w.$]+(Exception|Error)\b)", "\n", log)
    lines = [re.sub(r"^(\[[^]]*\] ?)+", "", line) for line in log.splitlines() if line.strip()]
    errors = [line for line in lines if _CAUSE.search(line) and not _NOISE.match(line)]
    texts = [re.sub(r"^(Caused by: |([\w$]+\.)+\w+Exception: (?=[^/]))+", "", line)[:400] for line in errors or lines]
    return " | ".join(list(dict.fromkeys(texts))[-3:]) or "(empty)"


def read_version(home: str) -> str:
    """Return the version of the program in a directory; empty without one."""
    jars = glob.glob(f"{home}/lib/elasticsearch-[0-9]*.jar")
    return jars[0].rpartition("-")[2].removesuffix(".jar") if jars else ""
