# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""One instance on this node. It is found by its unit, and asked on its Unix socket."""

from __future__ import annotations

import contextlib
import glob
import os
import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import BinaryIO, Optional

from ....host.accounts import Account, acting_as, find_account, find_unit_account
from ....host.files import read_text
from ....host.paths import open_regular_file
from ....host.process import Run
from ....host.process_unit import ProcessUnit
from ....host.systemd import describe_manual_stop
from ..config.acl import parse_acl
from ..config.directives import START_OPTIONS
from ..config.hold import omit_hold
from ..config.instance import InstanceFiles, RunningInstance, ServerSettings
from ..config.replies import NodeLine, parse_fields, parse_nodes
from ..config.unit import BOOT_MARKS, parse_service
from ..types import InstanceConfig, Layout
from .config_reader import ConfigReader
from .resp import Client, CommandError, Credentials, Unreachable


def create_reader(instance: InstanceConfig) -> ConfigReader:
    """Return the reader for what the rendered files of an instance include."""
    return ConfigReader(_find_service_account(instance["unit"]["content"], instance["port"]), is_from_root=True)


def _find_service_account(unit_text: str, port: int) -> Account:
    return find_unit_account(parse_service(unit_text, port).find("User").value)


def list_ports(layout: Layout) -> list[int]:
    """Return the ports of all instances of this node."""
    paths = glob.glob(f"{layout['unit_dir']}/{layout['service_name']}@[0-9]*.service")
    paths += glob.glob(f"{layout['runtime_dir']}/[0-9]*")
    return sorted({int(re.findall(r"\d+", path)[-1]) for path in paths})


def is_unit_enabled(layout: Layout, unit: str) -> bool:
    """Return whether a unit starts at boot."""
    return bool(glob.glob(f"{layout['unit_dir']}/*.wants/{unit}"))


def read_saved_nodes(data_dir: str, name: str = "nodes.conf") -> tuple[NodeLine, ...]:
    """Return the members in the nodes.conf of an instance; none if the file is missing or damaged."""
    try:
        lines = read_text(f"{data_dir}/{name}").splitlines() if data_dir else []
        return parse_nodes("\n".join(line for line in lines if "@" in line))
    except (OSError, ValueError):
        return ()


def has_acl(client: Client, info: Mapping[str, str]) -> bool:
    """Return whether a server knows the command ACL. It came with version 6, and can be disabled."""
    return client.credentials.renamed.get("ACL") != "" and int(info["redis_version"].partition(".")[0]) >= 6


def read_settings(client: Client) -> ServerSettings:
    """Ask a server for its settings and users. Raises CommandError, Unreachable."""
    values = [] if client.credentials.renamed.get("CONFIG") == "" else client.call("CONFIG", "GET", "*")
    info = parse_fields(client.call("INFO"))
    users = client.call("ACL", "LIST") if has_acl(client, info) else []
    return ServerSettings(info, omit_hold(dict(zip(values[::2], values[1::2]))), users)


def load_rendered_files(instance: InstanceConfig) -> InstanceFiles:
    """Return the rendered files of an instance, with what they include on this node."""
    config = instance["config"]
    parsed = create_reader(instance).parse_text(config["text"], config["path"])
    return InstanceFiles(parsed, config["content"], instance["acl"]["content"], instance["unit"]["content"])


class WrongPassword(CommandError):
    """The instance answers, and accepts none of the passwords."""


class LocalInstance:
    """One instance of this node, with its files and its Unix socket.

    ``written`` has the files on disk, which are empty for a new instance. ``started`` has them as of its last start.
    Without ``passwords``, it logs in with those in its own files.
    """

    #: whether it was set up without the role
    is_foreign = False
    #: whether root or a system unit runs it. Any user can start a process that looks like an instance.
    is_proven = True
    #: see ``InstanceState``
    process: Optional[ProcessUnit] = None
    shares_files = False
    #: its process, if it was found by that
    pid = 0

    def __init__(self, layout: Layout, port: int, passwords: Sequence[str] = ()) -> None:
        self.layout = layout
        self.port = port
        self.unit = f"{layout['service_name']}@{port}.service"
        self.unit_path = f"{layout['unit_dir']}/{self.unit}"
        self.runtime_dir = f"{layout['runtime_dir']}/{port}"

        unit_text = read_text(self.unit_path)
        self.config_path = parse_service(unit_text, port).config_path
        #: who runs it, and so controls its replies, its data directory and its runtime directory
        self.account = _find_service_account(unit_text, port)
        reader = ConfigReader(self.account, is_from_root=True)
        config_text = reader.read_text(self.config_path)
        config = reader.parse_text(config_text, self.config_path)
        self.config = config
        self.written = InstanceFiles(config, config_text, reader.read_text(config.get("aclfile")), unit_text)

        # Until its restart, it may run as another user than its unit has now.
        with contextlib.suppress(FileNotFoundError):
            status = os.stat(self.runtime_dir)
            self.account = replace(find_account(status.st_uid), gid=status.st_gid)
        config_text, acl_text, unit_text = (
            read_text(f"{self.runtime_dir}/known.{kind}") for kind in ("conf", "acl", "service")
        )
        if config_text != self.written.config_text:
            config = ConfigReader(self.account, is_from_root=False).parse_text(config_text, self.config_path)
        self.started = InstanceFiles(config, config_text, acl_text, unit_text)
        self._passwords = list(passwords) or [
            self.written.config.get("masterauth"),
            self.started.config.get("masterauth"),
            read_text(f"{os.path.dirname(self.config_path)}/password").rstrip("\n") if self.config_path else "",
        ]

    @property
    def watch_unit(self) -> str:
        """The unit of its watcher, if it has one."""
        return self.unit.replace("@", "-watch@")

    @property
    def nodes_path(self) -> str:
        """The file in which it keeps its id, and what it knows of the cluster."""
        return os.path.normpath(
            os.path.join(self.config.get("dir"), self.config.get("cluster-config-file", "nodes.conf"))
        )

    @property
    def data_path(self) -> str:
        """The snapshot that a start loads, or the common part of the names of its AOF."""
        names = ("appenddirname", "appendfilename") if self.config.get("appendonly") == "yes" else ("dbfilename",)
        return os.path.join(self.config.get("dir"), *(self.config.get(name, START_OPTIONS[name]) for name in names))

    @property
    def is_enabled(self) -> bool:
        """Whether it starts at boot."""
        return is_unit_enabled(self.layout, self.unit)

    def read_unit_text(self, _run: Run) -> str:
        """Return the text of its unit."""
        return self.written.unit_text

    def read_acl(self, _path: str) -> str:
        """Return the text of its ACL file."""
        return self.written.acl_text

    def starts_at_boot(self, _run: Run) -> bool:
        """Return whether its unit starts at boot."""
        return self.is_enabled

    def is_stopped_by_hand(self, run: Run) -> bool:
        """Return whether the role has set its unit up, and an operator has stopped or masked it."""
        return os.path.lexists(self.unit_path) and bool(describe_manual_stop(run, self.unit))

    def needs_boot_change(self, is_wanted: bool) -> bool:
        """Return whether the run enables or disables its unit. It does so once for each change of the variable."""
        return self.is_enabled != is_wanted and not self.written.unit_text.endswith(BOOT_MARKS[is_wanted])

    @property
    def client_files(self) -> dict[str, str]:
        """The files with which a client on this node reaches the cluster."""
        config = self.started.config
        names = {"ca_file": "tls-ca-cert-file", "cert_file": "tls-cert-file", "key_file": "tls-key-file"}
        uses_tls = config.get("tls-cluster") == "yes"
        needs_certificate = config.get("tls-auth-clients", "yes") == "yes"
        paths = {
            name: config.resolve(config.get(key))
            for name, key in names.items()
            if uses_tls and (needs_certificate or name == "ca_file")
        }
        paths = {name: path for name, path in paths.items() if self.can_read(path)}
        password_file = f"{os.path.dirname(self.config_path)}/password"
        return {**paths, "password_file": password_file} if os.path.exists(password_file) else paths

    def open_file(self, path: str) -> BinaryIO:
        """Open a file that its replies or its own files name. Raises OSError."""
        with acting_as(self.account):
            return open_regular_file(path)

    def can_read(self, path: str) -> bool:
        """Return whether a path leads to a regular file that its account may read."""
        with contextlib.suppress(OSError), self.open_file(path):
            return True
        return False

    def read_nodes(self) -> tuple[NodeLine, ...]:
        """Return the members that it has saved."""
        return read_saved_nodes(self.written.config.get("dir") or self.started.config.get("dir"))

    def connect(self) -> Client:
        """Log in with the first password that is accepted. Raises CommandError, Unreachable."""
        is_open = parse_acl(self.started.acl_text).accepts("default", "")
        for password in [""] if is_open else self._passwords:
            credentials = Credentials(
                password=password,
                renamed=self.started.config.renamed_commands,
                account=self.account,
                server_uids=[self.account.uid],
            )
            try:
                return Client(path=f"{self.runtime_dir}/socket", credentials=credentials)
            except CommandError as error:
                if error.code != "WRONGPASS":
                    raise
        raise WrongPassword(
            "the instance accepts neither redis_cluster_password nor one of redis_cluster_former_passwords. "
            "Correct the variable. To change the password, run steadfast.ha.redis_cluster_rotate, "
            "or add the present one to that list"
        )

    def read_if_running(self) -> Optional[RunningInstance]:
        """Return the settings in use, or None if the instance is stopped. Raises CommandError, Unreachable."""
        try:
            with self.connect() as client:
                return self.read_running_state(client)
        except Unreachable as error:
            if error.is_refused:
                return None
            raise

    def read_running_state(self, client: Client) -> RunningInstance:
        """Return the settings in use, and which files have changed since the start.

        Raises CommandError, Unreachable.
        """
        started_at = _read_change_time([f"{self.runtime_dir}/known.conf"])
        certificate_loaded_at = max(started_at, _read_change_time([f"{self.runtime_dir}/certificate"]))
        tls_files = [self.written.config.get(name) for name in self.written.config.tls_file_directives]
        included = {directive.path for directive in self.started.config.directives} - {self.config_path}
        return RunningInstance(
            settings=read_settings(client),
            started=self.started,
            set_since_start=read_text(f"{self.runtime_dir}/set").split(),
            has_new_certificate=_read_change_time(tls_files) > certificate_loaded_at,
            has_new_include=_read_change_time(included) > started_at,
        )

    def read_peer_credentials(self) -> Credentials:
        """Return the credentials with which it reaches the other members. Raises CommandError, Unreachable."""
        with self.connect() as client:
            values = read_settings(client).values
        config = self.started.config
        names = ("tls-ca-cert-file", "tls-cert-file", "tls-key-file")
        uses_tls = values.get("tls-cluster", config.get("tls-cluster"))
        ca_file, cert_file, key_file = (config.resolve(values.get(name, config.get(name))) for name in names)
        return replace(
            client.credentials, uses_tls=uses_tls == "yes", ca_file=ca_file, cert_file=cert_file, key_file=key_file
        )


def _read_change_time(paths: Iterable[str]) -> float:
    """Return the last change of these files, or of a link to them. It is ctime, because a copy may keep its mtime."""
    existing = [path for path in paths if os.path.exists(path)]
    return max((read(path).st_ctime for path in existing for read in (os.stat, os.lstat)), default=0)


def read_unless_link(path: str) -> str:
    """Return a file in the directory of a server, which could link to a file that only root may read."""
    return "" if os.path.islink(path) else read_text(path)
