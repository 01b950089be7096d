# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads each kind of file that users give us from the disk, as the product does, and returns what it means.

As a program: ``file_formats.py FORMAT PATH`` prints that, or the refusal with the exit code 3.
"""

from __future__ import annotations

import sys
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import Any

from module_utils.daemon.config import authkeys, ha_cf, haresources, load
from module_utils.daemon.config.diagnostics import Diagnostic, Severity
from module_utils.host import includes, unit_commands
from module_utils.host.accounts import ROOT
from module_utils.host.files import read_optional_bytes, read_text
from module_utils.host.process import HostError
from module_utils.parsing.text import TextError, check_utf8
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.rendered_files import RenderedFile
from module_utils.systems.elasticsearch.config import parser as elasticsearch
from module_utils.systems.keepalived.config import parser as keepalived
from module_utils.systems.keepalived.config.preprocessor import read_matching_files
from module_utils.systems.pacemaker.config import daemons
from module_utils.systems.pacemaker.config.cib.template import parse_template
from module_utils.systems.pacemaker.config.corosync import parser as corosync
from module_utils.systems.redis_cluster.config.acl import parse_acl
from module_utils.systems.redis_cluster.config.unit import parse_service
from module_utils.systems.redis_cluster.read.config_reader import ConfigReader
from module_utils.systems.tomcat.config.catalina import parser as catalina
from module_utils.systems.tomcat.config.lines import read_lines
from module_utils.systems.tomcat.config.mod_jk import apache_parser, workers_parser
from module_utils.systems.tomcat.read.apache import read_with_includes

from plugins.plugin_utils.lab.errors import LabError
from plugins.plugin_utils.rehearsal.settings import read_settings

REFUSED = 3


class RefusedError(Exception):
    """The message of the product."""


def _refuse(messages: Iterable[object]) -> None:
    for message in messages:
        raise RefusedError(str(message))


def _as_rendered(path: str) -> RenderedFile:
    return RenderedFile(path=path, template="mine.j2", text=read_text(path), content="")


def _read_for_daemon(path: str, parse: Callable[..., Any]) -> Any:
    file = load.read_file(path)
    if isinstance(file, Diagnostic):
        raise RefusedError(str(file))
    parsed = parse(file.text, file=path)
    _refuse(entry for entry in parsed.diagnostics if entry.severity is Severity.ERROR)
    return parsed


def _read_keepalived(path: str) -> object:
    def describe(statement: keepalived.Statement) -> object:
        return statement.words, list(map(describe, statement.block))

    document = keepalived.parse_config(read_text(path), path, "lb1", read_matching_files)
    _refuse(document.unreadable)
    return list(map(describe, document.statements))


def _read_apache(path: str) -> object:
    file = apache_parser.parse_apache(read_with_includes(path, {"ServerRoot": str(Path(path).parent)}), {})
    _refuse(file.errors)
    scopes = {"": file.main, **{f"{host.address}:{host.port} {host.names}": host.scope for host in file.virtual_hosts}}
    return {name: [(entry.name, entry.arguments) for entry in scope.directives] for name, scope in scopes.items()}


def _read_workers(path: str) -> object:
    file = workers_parser.parse_workers(read_lines(path))
    _refuse(file.errors)
    return file.listed, {name: worker.directives for name, worker in file.workers.items()}


def _read_redis(path: str) -> object:
    config = ConfigReader(ROOT, is_from_root=True).parse_file(path)
    _refuse(f"{error.path}:{error.line}: {error.message}" for error in config.errors)
    return {name: [line.arguments for line in config.find_all(name)] for name in config.names}, config.renamed_commands


def _read_acl(path: str) -> object:
    acl = parse_acl(read_text(path), path)
    _refuse(f"{error.path}:{error.line}: {error.message}" for error in acl.errors)
    return [(user.name, user.is_on, sorted(user.password_hashes)) for user in acl.users]


def _read_elasticsearch(path: str) -> object:
    settings = elasticsearch.parse_settings(read_text(path))
    check_utf8(read_text(path))
    assert elasticsearch.parse_config(_as_rendered(path))[0] == settings
    return settings


def _list_elements(root: Any) -> object:
    return [(element.tag, element.attrib) for element in root.iter()]


def _read_unit(path: str) -> object:
    text = read_text(path)
    return unit_commands.parse_unit(text), [(entry.name, entry.value) for entry in parse_service(text, 7000).settings]


_READERS: dict[str, Callable[[str], object]] = {
    "ha.cf": lambda path: _read_for_daemon(path, ha_cf.parse_ha_cf).settings,
    "haresources": lambda path: (
        _read_for_daemon(path, lambda text, file: haresources.parse_haresources(text, (), file=file)).groups
    ),
    "authkeys": lambda path: [
        (key.id, key.method, key.secret) for key in _read_for_daemon(path, authkeys.parse_authkeys).keyring.keys
    ],
    "keepalived.conf": _read_keepalived,
    "corosync.conf": lambda path: corosync.parse_config(read_text(path)).keys,
    "cib.xml": lambda path: _list_elements(parse_template(_as_rendered(path)).cib),
    "sysconfig": lambda path: daemons.parse_environment(read_text(path)),
    "redis.conf": _read_redis,
    "users.acl": _read_acl,
    "elasticsearch.yml": _read_elasticsearch,
    "jvm.options": lambda path: list(elasticsearch.parse_jvm_options(_as_rendered(path)).values()),
    "server.xml": lambda path: _list_elements(catalina.parse_xml(catalina.read_xml(path)).root),
    "catalina.properties": lambda path: catalina.parse_properties(read_optional_bytes(path)),
    "environment": lambda path: {
        name: assignment.value for name, assignment in catalina.parse_environment(read_text(path)).items()
    },
    "apache.conf": _read_apache,
    "files of a web server": lambda path: len(list(includes.list_config_paths(path, str(Path(path).parent)))),
    "workers.properties": _read_workers,
    "unit": _read_unit,
    "rehearsal.yml": lambda path: read_settings(Path(path)),
}
FORMATS = tuple(_READERS)


def read_file(name: str, path: Path) -> object:
    """Return the meaning of a file of the format ``name``, without line numbers. Raises RefusedError."""
    try:
        return _READERS[name](str(path))
    except (TextError, corosync.ParseError, catalina.ParseError) as error:
        raise RefusedError(f"{path}:{error.line}: {error}") from None
    except (HostError, LabError, OSError, ValidationError) as error:
        raise RefusedError(str(error)) from None


if __name__ == "__main__":
    try:
        sys.stdout.write(f"{read_file(sys.argv[1], Path(sys.argv[2]))!a}\n")
    except RefusedError as refusal:
        sys.stderr.write(f"{refusal}\n")
        sys.exit(REFUSED)
