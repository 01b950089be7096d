# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the cluster members of this node by their processes and units, whoever has set them up."""

from __future__ import annotations

import contextlib
import glob
import itertools
import os
import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Optional

from ....host import systemd
from ....host.accounts import ROOT, Account, acting_as, find_unit_account
from ....host.files import read_text
from ....host.inspection import Inspector
from ....host.peers import is_unit_process
from ....host.process import Run
from ....host.process_table import Process, describe_stopped_unit
from ....host.process_unit import describe_process
from ....pipeline.rendered_files import format_mark
from ....trust.files import describe_unsafe_files
from ..config.directives import START_OPTIONS
from ..config.instance import InstanceFiles
from ..config.parser import Config, parse_config
from ..config.replies import NodeLine, parse_fields
from ..types import Layout
from .config_reader import ConfigReader
from .local import LocalInstance, read_saved_nodes, read_settings
from .resp import Client, CommandError, Credentials, Unreachable

PROGRAMS = ("redis-server", "valkey-server")
#: The server overwrites its command line. If no unit names its file, these places are searched.
_CONFIG_PLACES = [
    f"{parent}/*{name}*{below}.conf"
    for parent in ("/etc", "/usr/local", "/usr/local/etc", "/opt", "/srv", "/data")
    for name in ("redis", "valkey")
    for below in ("", "/*", "/*/*", "/*/*/*")
]
_LOGIN_DIRECTIVE = re.compile(r"(tls-)?port|requirepass|master(auth|user)|user|aclfile|tls-(cert|key)-file")


class FoundInstance(LocalInstance):
    """A member with any layout. It is asked at ``address`` by TCP. ``pid`` is 0 if it is stopped."""

    def __init__(
        self, config: Config, port: int, unit: str, pid: int = 0, address: str = "", *, account: Account = ROOT
    ) -> None:
        self.port = port
        self.unit = unit
        self.pid = pid
        self.address = address
        self.config = config
        self.config_path = config.path
        self.written = InstanceFiles(config)
        self.started = self.written
        #: the other members on this node
        self.neighbours: Sequence[FoundInstance] = ()
        self.account = account
        self.is_proven = bool(unit) or account.uid == 0
        #: its process if it runs, and the ADDRESS:PORT at which the kernel shows it
        self.running: Optional[Process] = None
        self.endpoints: Collection[str] = ()
        self.is_foreign = not any(format_mark("redis_cluster") in read_text(path) for path in self.config_files)

    @property
    def config_files(self) -> list[str]:
        """Its redis.conf, and the files that this includes."""
        return list(dict.fromkeys(line.path for line in self.config.directives if line.path))

    def describe_root_risk(self) -> str:
        """Return how another user would become root if this running instance were started again, or ''."""
        modules = [
            self.config.resolve(path) for line in self.config.find_all("loadmodule") for path in line.arguments[:1]
        ]
        return (
            ""
            if self.account.uid or not self.pid
            else describe_unsafe_files([self.program, *self.config_files, *modules])
        )

    def read_acl(self, path: str) -> str:
        """Return the text of an ACL file; '' if its account cannot read it."""
        with contextlib.suppress(OSError), acting_as(self.account):
            return read_text(self.config.resolve(path))
        return ""

    @property
    def shares_dir(self) -> bool:
        """Whether another member has its files in the same directory, or below it."""
        return any(Path(other.config.get("dir")).is_relative_to(self.config.get("dir")) for other in self.neighbours)

    @property
    def has_own_file(self) -> bool:
        """Whether its redis.conf makes just this member, and no other one reads it."""
        file = Config("", tuple(line for line in self.config.directives if line.path))
        is_shared = any(line.path == self.config_path for other in self.neighbours for line in other.config.directives)
        return _get_port(file) == self.port and file.get("cluster-enabled") == "yes" and not is_shared

    @property
    def program(self) -> str:
        """The server that runs. Raises OSError."""
        # On Debian, redis-server is a link to redis-check-rdb, which acts by the name that it was called with.
        directory, name = os.path.split(os.readlink(f"/proc/{self.pid}/exe"))
        return f"{directory}/{'valkey' if name.startswith('valkey') else 'redis'}-server"

    @property
    def drop_in(self) -> str:
        """The file that keeps its unit from starting after the role has taken it over."""
        return f"{systemd.ADMIN_DIR}/{self.unit}.d/steadfast-replaced.conf"

    @property
    def client_files(self) -> dict[str, str]:
        """The files with which a client on this node reaches the cluster. See ``read_client_file``."""
        files = {name: path for name, path in super().client_files.items() if name != "password_file"}
        with self.connect() as client:
            for line in filter(None, map(self.config.find, ("masterauth", "requirepass"))):
                if line.path and line.value == client.credentials.password:
                    files["password_file"] = f"{line.path}#{line.name}"
        return files

    def read_unit_text(self, run: Run) -> str:
        """Return the text of its unit with all drop-ins; '' if it has none."""
        return run(["systemctl", "cat", self.unit])[1] if self.unit else ""

    def starts_at_boot(self, run: Run) -> bool:
        """Return whether it has a unit that starts at boot."""
        return bool(self.unit) and systemd.starts_at_boot(run, self.unit)

    def is_stopped_by_hand(self, _run: Run) -> bool:
        """Return False: only the role tells its own stops from those of an operator."""
        return False

    def read_nodes(self) -> tuple[NodeLine, ...]:
        """Return the members that it has saved."""
        with acting_as(self.account):
            return read_saved_nodes(*os.path.split(self.nodes_path))

    def connect(self) -> Client:
        """Log in with the first password of its files that is accepted. Raises CommandError, Unreachable."""
        if not self.pid:
            raise Unreachable(f"{self.unit} does not run", is_refused=True)
        config = self.config
        credentials = Credentials(
            uses_tls=config.get("tls-port") == str(self.port),
            cert_file=config.resolve(config.get("tls-cert-file")),
            key_file=config.resolve(config.get("tls-key-file")),
            # The socket belongs to this process.
            verifies_certificate=False,
            renamed=config.renamed_commands,
            account=self.account,
            server_uids=[self.account.uid],
        )
        for user, password in self.list_logins():
            with contextlib.suppress(CommandError), contextlib.ExitStack() as stack:
                login = replace(credentials, username=user, password=password)
                client = stack.enter_context(Client(self.address, self.port, login))
                client.call("INFO", "server")
                stack.pop_all()
                client.credentials = replace(login, verifies_certificate=True)
                return client
        raise CommandError(
            f"no password in {config.path} is accepted"
            if config.path
            else "its redis.conf was not found, and it needs a login"
        )

    def list_logins(self) -> list[tuple[str, str]]:
        """Return each user with a password that the files have in clear text."""
        config = self.config
        logins = [
            ("default", config.get("requirepass")),
            (config.get("masteruser", "default"), config.get("masterauth")),
        ]
        acl = parse_config(self.read_acl(config.get("aclfile")))
        for line in (*config.find_all("user"), *acl.find_all("user")):
            logins += [(line.arguments[0], rule[1:]) for rule in line.arguments if rule.startswith(">")]
        return list(dict.fromkeys([*logins, ("default", "")]))


def list_instances(node: Inspector) -> list[FoundInstance]:
    """Return the members that run, and stopped ones that have a unit and have been in a cluster.

    Those of different accounts may have the same port.
    """
    commands = systemd.list_commands(node.run, *PROGRAMS)
    processes = [_confirm_unit(node.run, process, commands) for process in node.find_processes(*PROGRAMS)]
    units = [process.unit for process in processes]
    running: dict[tuple[int, int], FoundInstance] = {}
    for process in processes:
        # A unit that starts several cannot stop one of them.
        unit = process.unit if units.count(process.unit) == 1 else ""
        inspect = partial(_inspect_process, node, replace(process, unit=unit), commands.get(unit, ()))
        if instance := node.examine(process, inspect):
            instance.is_proven |= bool(process.unit)
            instance.running = process
            instance.endpoints = node.list_endpoints(process.pid)
            if running.setdefault((instance.port, instance.account.uid), instance) is not instance:
                node.leave_out(process, f"another process of this user has port {instance.port}, too")
    instances = list(running.values())
    for unit in commands:
        if unit not in units:
            stopped = node.examine(describe_stopped_unit(unit), partial(_inspect_unit, node.run, unit, commands[unit]))
            if stopped and not any(other.port == stopped.port and _counts_for(other, stopped) for other in instances):
                instances.append(stopped)
    for member in instances:
        member.neighbours = [other for other in instances if other is not member and _counts_for(other, member)]
        member.shares_files = any(other.data_path == member.data_path for other in member.neighbours)
    return sorted(instances, key=lambda instance: (not instance.is_proven, instance.port))


def find_foreign(
    node: Inspector, layout: Layout, ports: Sequence[int], named_users: Collection[str]
) -> dict[int, FoundInstance]:
    """Return the members that the role did not make. It does not search if each of ``ports`` has a unit of the role."""
    of_role = [
        port for port in ports if os.path.lexists(f"{layout['unit_dir']}/{layout['service_name']}@{port}.service")
    ]
    instances = [] if ports and len(of_role) == len(ports) else _select_instances(node, named_users)
    by_port = {instance.port: instance for instance in reversed(instances)}
    return {port: by_port[port] for port in sorted(by_port) if by_port[port].is_foreign and port not in of_role}


def _select_instances(node: Inspector, named_users: Collection[str]) -> list[FoundInstance]:
    """Leave out what another user has started beside the cluster. In doubt, the operator has to name the account."""
    instances = list_instances(node)
    trusted = [instance for instance in instances if instance.is_proven or instance.account.name in named_users]
    if not trusted and len({instance.account.uid for instance in instances}) == 1:
        return instances
    uids = {instance.account.uid for instance in trusted}
    linked = {address for instance in trusted if instance.pid for address in list_linked(instance.read_nodes())}
    for instance in [instance for instance in instances if instance not in trusted]:
        if instance.account.uid in uids or linked.intersection(instance.endpoints):
            trusted.append(instance)
        elif instance.running:
            node.leave_out(
                instance.running, "it has no system unit. If it is your Redis, set redis_cluster_service_user"
            )
    return trusted


def list_linked(lines: Sequence[NodeLine]) -> list[str]:
    """Return ADDRESS:PORT of the cluster bus of each member that works."""
    return [f"{line.host}:{line.bus_port}" for line in lines if line.is_connected and not line.is_failing]


def _counts_for(other: FoundInstance, instance: FoundInstance) -> bool:
    """What a user's process says of its port and files has no effect on the instances of other accounts."""
    return other.is_proven or other.account.uid == instance.account.uid


def _confirm_unit(run: Run, process: Process, commands: Mapping[str, Sequence[str]]) -> Process:
    """Return the process without its unit, if that is one of sshd, cron or an application."""
    if any(word.endswith(PROGRAMS) for word in commands.get(process.unit, ())):
        return process
    is_for_redis = process.unit in commands or re.search("redis|valkey", process.unit)
    return process if is_for_redis and is_unit_process(run, process) else replace(process, unit="")


def _inspect_unit(run: Run, name: str, command: Sequence[str]) -> Optional[FoundInstance]:
    """Return the stopped member that a unit would start. Raises OSError."""
    unit = systemd.read_unit(run, name, "WorkingDirectory", "User")
    account = find_unit_account(unit.get("User", ""))
    config = parse_command_line(command, account)
    if config.get("cluster-enabled") != "yes":
        return None
    config = config.extend({"dir": os.path.join("/", unit.get("WorkingDirectory", "").lstrip("!-"), config.get("dir"))})
    stopped = FoundInstance(config, _get_port(config), name, account=account)
    return stopped if len(stopped.read_nodes()) > 1 and not os.path.exists(stopped.drop_in) else None


def parse_command_line(words: Sequence[str], account: Account = ROOT, *, is_from_root: bool = True) -> Config:
    """Return the configuration of ``redis-server FILE --NAME VALUE``, with included files. Options have no path.

    Raises OSError. See ``ConfigReader`` for the other arguments.
    """
    start = next((index for index, word in enumerate(words) if word.endswith(PROGRAMS)), len(words))
    first, *options = re.split(r"(?:^| )--", " ".join(words[start + 1 :]))
    path = first if first.startswith("/") else ""
    file = ConfigReader(account, is_from_root=is_from_root).parse_file(path)
    extra = ConfigReader(account, is_from_root=is_from_root).parse_text("\n".join(options), "")
    return Config(path, (*file.directives, *extra.directives), (*file.errors, *extra.errors))


def _get_port(config: Config) -> int:
    ports = (config.get("port", "6379"), config.get("tls-port"))
    return next((int(port) for port in ports if port.isdecimal() and int(port)), 0)


def _inspect_process(node: Inspector, process: Process, command: Sequence[str]) -> Optional[FoundInstance]:
    """Return the member, or None for a server that is not in cluster mode. ``command`` is that of its unit."""
    sockets = [entry for entry in node.listeners if process.pid in entry["pids"] and entry["protocol"] == "tcp"]
    ports = {entry["port"] for entry in sockets}
    directory = os.readlink(f"/proc/{process.pid}/cwd")
    if len(ports) < 2:  # It has no bus.
        return None

    def describe(config: Config) -> FoundInstance:
        port = _get_port(config) if _get_port(config) in ports else min(ports)
        wildcards = {"*": "127.0.0.1", "0.0.0.0": "127.0.0.1", "::": "::1"}  # noqa: S104 - compared, not bound
        addresses = [wildcards.get(entry["address"], entry["address"]) for entry in sockets if entry["port"] == port]
        address = min(addresses, key=lambda address: address not in wildcards.values())
        return FoundInstance(
            config.extend({"dir": directory}), port, process.unit, process.pid, address, account=process.account
        )

    words = command or (process.arguments if process.unit else ())
    instance = describe(parse_command_line(words, process.account, is_from_root=bool(command)))
    if not instance.config_path:
        configs = (config for config in _search_configs(process.account, directory) if _get_port(config) in ports)
        for candidate in itertools.chain([instance], map(describe, configs)):
            with contextlib.suppress(CommandError, Unreachable), candidate.connect() as client:
                path = parse_fields(client.call("INFO", "server"))["config_file"]
                instance = describe(_read_config(process.account, path)) if path else candidate
                break
    is_member = "[cluster]" in " ".join(process.arguments) or instance.config.get("cluster-enabled") == "yes"
    if is_member and not instance.unit:
        with contextlib.suppress(CommandError, Unreachable):
            return _add_process(instance)
    return instance if is_member else None


def _add_process(instance: FoundInstance) -> FoundInstance:
    """Return a member that was started by hand, with the command that repeats that if it can be worked out."""
    with instance.connect() as client:
        settings = read_settings(client)
    config = instance.config
    directory = Path(instance.config.get("dir"))
    options = {
        name: settings.values[name]
        for name, default in START_OPTIONS.items()
        if settings.values.get(name, "") not in ("", config.get(name, default))
    }
    if "cluster-config-file" not in settings.values and not instance.has_own_file:
        # Before version 7 the server does not tell it, but keeps that file open.
        files = [link.resolve() for link in Path(f"/proc/{instance.pid}/fd").iterdir()]
        options.update(("cluster-config-file", str(file)) for file in files if file.suffix == ".conf")
    if not instance.has_own_file:
        instance = FoundInstance(
            config.extend(options), instance.port, "", instance.pid, instance.address, account=instance.account
        )
    # The server follows each line with dir at once, so a relative one has to exist from where it starts.
    steps = [line.value for line in config.find_all("dir") if line.path]
    starts = [parent for parent in (directory, *directory.parents) if parent.joinpath(*steps).is_dir()]
    is_known = config.path == settings.info["config_file"] and instance.read_nodes()
    # Options that the server does not tell may name other data files.
    is_complete = instance.has_own_file or "appendfilename" in settings.values
    can_run = os.access(instance.program, os.X_OK) and not instance.describe_root_risk()
    if starts and is_known and is_complete and can_run and not config.errors:
        command = ["/usr/bin/env", f"--chdir={starts[0]}", instance.program, *filter(None, [config.path])]
        command += format_options({**options, "dir": str(directory)})
        forks = config.extend(options).get("daemonize") == "yes"
        instance.process = describe_process(f"redis-{instance.port}", instance.pid, command, forks=forks)
    return instance


def format_options(settings: Mapping[str, str]) -> list[str]:
    """Return directives as words of a command line."""
    return [word for name, value in settings.items() for word in (f"--{name}", value)]


def _search_configs(account: Account, directory: str) -> Iterator[Config]:
    """Yield the files that may be those of a server. Of a third user's file, only the login counts."""
    near = [f"{glob.escape(directory)}/{place}*.conf" for place in ("", "[0-9]*/", "../", "../conf/", "../etc/")]
    owners = {}
    for path in (path for pattern in (*near, *_CONFIG_PLACES) for path in sorted(glob.glob(pattern))):
        with contextlib.suppress(OSError):
            owners[path] = {os.lstat(path).st_uid, os.stat(path).st_uid} - {0, account.uid}
    for path in sorted(owners, key=lambda path: bool(owners[path])):
        try:
            config = _read_config(account, path)
        except OSError:
            continue
        if owners[path]:
            logins = (line for line in config.directives if _LOGIN_DIRECTIVE.fullmatch(line.name))
            config = Config("", tuple(replace(line, path="") for line in logins))
        yield config


def _read_config(account: Account, path: str) -> Config:
    """Read only what the process may read itself: any user can start one with this name, and wait for a password."""
    return ConfigReader(account, is_from_root=False).parse_file(path) if os.path.lexists(path) else Config()
