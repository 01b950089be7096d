# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Starts the real server for a moment with the wanted files, in a temporary directory and on spare loopback ports.

Redis has no configuration test. A start finds values that are out of range, certificates that cannot be read, modules
that do not load, and invalid ACL rules.
"""

from __future__ import annotations

import re
import socket
import tempfile
import time
from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path

from .....host.accounts import find_account
from .....parsing.text import encode_text
from .....pipeline.errors import find_nearest
from ...config.directives import LOAD_MODULE
from ...config.instance import InstanceFiles, ServerSettings
from ...config.parser import Config, Directive, FileError
from ...read.local import read_settings
from ...read.resp import Client, CommandError, Credentials, Unreachable
from .compare import OVERRIDDEN_DIRECTIVES
from .snapshot import make_server_dir, read_log, run_server

#: A start without data takes a fraction of a second.
START_SECONDS = 15.0
_ATTEMPTS = 4
_SPELLING_ADVICE = ". Check its spelling in redis_cluster_config, or in your template"


class ConfigRejected(Exception):
    """The server does not start with the files. ``error`` has its reason, and file and line if it names them."""

    def __init__(self, error: FileError) -> None:
        super().__init__(error.message)
        self.error = error


def run_test_server(binary: str, user: str, files: InstanceFiles, attempts: int = _ATTEMPTS) -> ServerSettings:
    """Return the settings that the server derives from the files. Raises ConfigRejected."""
    try:
        return _start_test_server(binary, user, files)
    except ConfigRejected as rejected:
        error = rejected.error
    # Another program has taken a port that was free a moment ago.
    if "already in use" in error.message and attempts > 1:
        return run_test_server(binary, user, files, attempts - 1)
    if error.target:
        nearest = find_nearest(error.target, _start_test_server(binary, user, InstanceFiles()).values)
        if nearest not in ("", error.target):
            error = replace(error, message=f"{error.message}; did you mean {nearest}?")
    raise ConfigRejected(error)


def _find_free_ports() -> tuple[int, int]:
    """Return two unused ports. Both are held at once, so that they differ."""
    with socket.socket() as first, socket.socket() as second:
        for probe in (first, second):
            probe.bind(("127.0.0.1", 0))
        return int(first.getsockname()[1]), int(second.getsockname()[1])


def _list_safe_directives(config: Config) -> list[Directive]:
    """Return the directives for a test start. Those of included files are among them."""
    # Below an include, Redis 7.0 keeps only the last save line. An empty include has the same effect.
    last_save = config.find("save")
    keeps_includes = last_save is not None and last_save.path == config.path
    return [
        replace(directive, arguments=("/dev/null",)) if directive.name == "include" else directive
        for directive in config.directives
        if directive.name not in OVERRIDDEN_DIRECTIVES or (directive.name == "include" and keeps_includes)
    ]


def _format_sandbox_config(config: Config, directory: str) -> str:
    """Return the configuration without the ports and files of the real instance."""
    port, bus_port = _find_free_ports()
    lines = [directive.format() for directive in _list_safe_directives(config)]
    lines += ["port 0", f"tls-port {port}"] if config.uses_tls else [f"port {port}"]
    lines += [f"cluster-port {bus_port}", "bind 127.0.0.1"]
    lines += [f"unixsocket {directory}/socket", f"aclfile {directory}/users.acl"]
    return "\n".join(lines) + "\n"


def _start_test_server(binary: str, user: str, files: InstanceFiles) -> ServerSettings:
    """Start a test server in a temporary directory, return its settings, and stop it. Raises ConfigRejected."""
    account = find_account(user)
    config = files.config
    credentials = Credentials(
        password=config.get("masterauth"), renamed=config.renamed_commands, account=account, server_uids=[account.uid]
    )
    with make_server_dir() as directory, tempfile.TemporaryFile() as log:
        Path(directory, "users.acl").write_bytes(encode_text(files.acl_text))
        with run_server(account, [binary], _format_sandbox_config(config, directory), directory, log) as process:
            deadline = time.monotonic() + START_SECONDS
            try:
                while process.poll() is None and time.monotonic() < deadline:
                    try:
                        with Client(path=f"{directory}/socket", credentials=credentials) as client:
                            return _read_test_settings(client, config)
                    except Unreachable:
                        time.sleep(0.02)
            except CommandError as error:
                raise ConfigRejected(FileError(config.path, 0, str(error))) from None
        raise ConfigRejected(_parse_log(read_log(log).replace(f"{directory}/", ""), config))


def _parse_log(log: str, config: Config) -> FileError:
    """Return the reason of a failed start, without the line that the server quotes: it may have a secret."""
    lines = [line.strip() for line in log.splitlines() if line.strip() and not line.startswith(("***", ">>>"))]
    directives = _list_safe_directives(config)
    if (match := re.search(r"at line (\d+)\n>>>", log)) and int(match[1]) <= len(directives):
        directive = directives[int(match[1]) - 1]
        if lines[-1].startswith("Bad directive"):
            error = directive.make_error(f"{directive.name}: {lines[-1]}{_SPELLING_ADVICE}")
            return replace(error, target=directive.name)
        return directive.make_error(f"{directive.name}: {lines[-1]}")
    # Redis 8 keeps an unknown directive for its modules, and quotes it later.
    unresolved = re.search(r"Unresolved Configuration.*\n.*>>> '([^\s']+)", log)
    if unresolved:
        error = config.make_error(unresolved[1].lower(), f"{unresolved[1]}: Bad directive{_SPELLING_ADVICE}")
        return replace(error, target=unresolved[1])
    if match := re.search(r"# (Module .*(?:failed|does not export).*?)\.?$", log, re.MULTILINE):
        return config.make_error("loadmodule", f"{match[1]}. {LOAD_MODULE}")
    if match := re.search(r"users\.acl:(\d+):? ?(.*?)(\. |$)", log, re.MULTILINE):
        return FileError(config.get("aclfile"), int(match[1]), re.sub(r"'[><#!][^ ]*'", "'***'", match[2]))
    return FileError(config.path, 0, " / ".join(lines[-4:]) or "it does not answer")


def _read_test_settings(client: Client, config: Config) -> ServerSettings:
    """Return the settings of the test server, with the directives that CONFIG SET cannot change."""
    settings = read_settings(client)
    replies = client.pipeline([["CONFIG", "SET", *pair] for pair in settings.values.items()])
    immutable = [name for name, reply in zip(settings.values, replies) if isinstance(reply, CommandError)]
    if settings.values.get("tls-cluster") == "yes":
        _check_certificate(client, settings.values, config)
    return replace(settings, immutable=immutable)


def _check_certificate(client: Client, values: Mapping[str, str], config: Config) -> None:
    """Raise ConfigRejected unless the TLS certificate works for both a server and a client.

    Connect as the cluster bus does: each side checks the certificate of the other.
    """
    client.call("CONFIG", "SET", "tls-auth-clients", "yes")
    cert, key = (values[f"tls-client-{kind}-file"] or values[f"tls-{kind}-file"] for kind in ("cert", "key"))
    ca_file = values["tls-ca-cert-file"]
    credentials = replace(client.credentials, uses_tls=True, ca_file=ca_file, cert_file=cert, key_file=key)
    try:
        Client("127.0.0.1", int(values["tls-port"]), credentials).close()
    except Unreachable as error:
        message = (
            f"the certificate {cert} is not accepted ({error.reason}). It must be valid now, for "
            "servers and for clients (extendedKeyUsage), and signed by a CA in redis_cluster_tls_ca_file"
        )
        raise ConfigRejected(config.make_error("tls-cert-file", message)) from None
