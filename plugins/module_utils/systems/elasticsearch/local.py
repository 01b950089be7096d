# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The node of this machine, found by its unit and its own files."""

from __future__ import annotations

import glob
import os
import re
import shlex
from collections.abc import Callable
from dataclasses import dataclass
from functools import cached_property

from ...host import systemd
from ...host.files import read_text
from ...pipeline.errors import ValidationError
from .api import Client, Credentials, Unreachable, Untrusted
from .schema import to_list
from .settings import HTTP_CA, HTTP_HOSTS, HTTP_TLS, get_first, get_http_port, parse_simple_yaml
from .types import Settings

USER = "elasticsearch"
UNIT = "elasticsearch.service"
UNIT_FILE = f"/etc/systemd/system/{UNIT}"
#: where the vendor's packages have the program and the data
PACKAGE_HOME, PACKAGE_DATA = "/usr/share/elasticsearch", "/var/lib/elasticsearch"
#: the role's own directory: downloads, the next files of the node, its former ones
WORK = "/var/lib/steadfast-elasticsearch"
#: exists once the node has been in a cluster. It only ever prevents that another one is formed
JOINED = f"{WORK}/joined"
#: arguments for the starts of one run
ARGUMENTS = "/run/elasticsearch-forming.env"
_CAUSE = re.compile(r"Exception|Error|ERROR|check failure|Unrecognized|Failed (at|to)|not discovered")
_NOISE = re.compile(r"\s|uncaught exception|Error: (A fatal|Could not create)|.*(JVM arguments|did not exit normally)")


@dataclass
class Node:
    """What is read is kept: ``dataclasses.replace(node)`` reads again. ``run``: as ``AnsibleModule.run_command``."""

    run: Callable[..., tuple[int, str, str]]
    user: str = ""
    password: str = ""
    unit_name: str = UNIT

    def run_checked(self, *command: str, **options: str | None) -> str:
        """Run a command and return its output. Raises ValidationError with its error."""
        code, out, error = self.run(list(command), **options)
        if code:
            raise ValidationError(f"'{' '.join(command)}' failed: {find_cause(error or out)}")
        return out

    @cached_property
    def unit(self) -> systemd.Unit:
        """Properties of the unit."""
        names = "ActiveState MainPID UID NRestarts UnitFileState Environment ExecMainStartTimestamp".split()
        return systemd.read_unit(self.run, self.unit_name, *names)

    def variable(self, name: str, default: str = "") -> str:
        """Return a variable of the unit's environment."""
        return dict(word.split("=", 1) for word in shlex.split(self.unit.get("Environment", ""))).get(name, default)

    @property
    def home(self) -> str:
        """The directory of the program."""
        return self.variable("ES_HOME", PACKAGE_HOME)

    @property
    def config_dir(self) -> str:
        """The directory of the configuration."""
        return self.variable("ES_PATH_CONF", "/etc/elasticsearch")

    @cached_property
    def settings(self) -> Settings:
        """What elasticsearch.yml says."""
        return parse_simple_yaml(read_text(f"{self.config_dir}/elasticsearch.yml"))

    @property
    def data_dirs(self) -> list[str]:
        """The data directories that the node has now."""
        return to_list(self.settings.get("path.data") or f"{self.home}/data")

    @property
    def port(self) -> int:
        """The port for HTTP."""
        return get_http_port(self.settings)

    @cached_property
    def client(self) -> Client:
        """The client of this node. Raises Unreachable, ApiError."""
        if self.unit.get("UID") not in read_listeners(self.port):
            raise Unreachable(f"Elasticsearch does not listen on port {self.port}")
        host = to_list(get_first(self.settings, HTTP_HOSTS, "_local_"))[0]
        host = "localhost" if host.startswith("_") or host in ("0.0.0.0", "::") else host
        is_tls = self.settings.get(HTTP_TLS) == "true"
        authorities = to_list(self.settings.get(HTTP_CA))
        ca_file = os.path.join(self.config_dir, authorities[0]) if authorities else ""
        client = Client(host, self.port, Credentials(is_tls, ca_file, self.user, self.password))
        try:
            client.call("GET", "/")
        except Untrusted as error:
            # The port is the node's own, so go on: an expired certificate must not prevent its own renewal.
            client.certificate_error = str(error)
        return client

    def log(self, since: float) -> str:
        """Return the lines of the node's log that say why it fails. ``since``: seconds since 1970."""
        command = ["journalctl", f"--unit={self.unit_name}", f"--since=@{since:.6f}", "--lines=2000", "--output=cat"]
        return find_cause(self.run(command)[1])


def find_cause(log: str) -> str:
    """Return the last errors in the output of Java, without stack traces; or its last lines."""
    lines = [re.sub(r"^(\[[^]]*\] ?)+", "", line) for line in log.splitlines() if line.strip()]
    errors = [line for line in lines if _CAUSE.search(line) and not _NOISE.match(line)]
    texts = [re.sub(r"^(Caused by: |([\w$]+\.)+\w+Exception: (?=[^/]))+", "", line)[:400] for line in errors or lines]
    return " | ".join(list(dict.fromkeys(texts))[-3:]) or "(empty)"


def read_listeners(port: int) -> set[str]:
    """Return the ids of the users that listen on a TCP port."""
    rows = [line.split() for table in ("tcp", "tcp6") for line in read_text(f"/proc/net/{table}").splitlines()]
    return {row[7] for row in rows if row[3] == "0A" and row[1].endswith(f":{port:04X}")}


def read_version(home: str) -> str:
    """Return the version of the program in a directory; empty without one."""
    jars = glob.glob(f"{home}/lib/elasticsearch-[0-9]*.jar")
    return jars[0].rpartition("-")[2].removesuffix(".jar") if jars else ""
