# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads a rendered file as its program does, and returns the texts that the program gets.

What a program would replace, such as ``%h`` or ``${HOME}``, becomes ``REPLACED``. Where the collection has a parser
that is tested against the real program, that is used.
"""

from __future__ import annotations

import re
import shlex
import subprocess
from collections.abc import Callable, Iterator
from xml.etree import ElementTree

import yaml
from module_utils.systems.keepalived.config import parser as keepalived
from module_utils.systems.redis_cluster.config.parser import split_words

REPLACED = "<replaced>"


def list_lines(text: str) -> list[str]:
    """Return the lines that are not empty, and no comments."""
    return [line.strip(" \t") for line in text.split("\n") if line.strip()[:1] not in ("", "#")]


def list_strings(value: object) -> Iterator[str]:
    """Yield each string in plain data."""
    if isinstance(value, dict):
        value = list(value.values())
    if isinstance(value, list):
        yield from (text for entry in value for text in list_strings(entry))
    elif isinstance(value, str):
        yield value


def read_unit(text: str) -> Iterator[str]:
    """See systemd.syntax(7), and "Command lines" in systemd.service(5)."""
    for line in list_lines(text.replace("\\\n", " ")):
        key, _equals, value = line.partition("=")
        value = re.sub("%(.)", lambda match: "%" if match[1] == "%" else REPLACED, value)
        if key.startswith("Exec"):
            value = re.sub(r"\$(\$|\{\w+\}|\w+)", lambda match: "$" if match[1] == "$" else REPLACED, value)
        has_words = re.fullmatch(r"Exec\w+|Environment|\w+Paths|\w+MountsFor|\w+Directory|Wants|After|PartOf", key)
        yield from shlex.split(value) if has_words else [value]


def parse_environment(text: str) -> dict[str, str]:
    """See EnvironmentFile= in systemd.exec(5)."""
    variables = {}
    for line in list_lines(text):
        name, _equals, value = line.partition("=")
        if quoted := re.fullmatch(r'"((?:\\.|[^"\\])*)"', value):
            variables[name] = re.sub(r'\\(["\\$`])', r"\1", quoted[1])
        elif quoted := re.fullmatch(r"'([^']*)'", value):
            variables[name] = quoted[1]
        else:
            variables[name] = REPLACED if value.startswith(("'", '"')) else re.sub(r"\\(.?)", r"\1", value)
    return variables


def read_environment(text: str) -> Iterator[str]:
    """A shell evaluates the options of Java."""
    for name, value in parse_environment(text).items():
        if name == "CATALINA_OPTS":
            script = """eval "set -- $1"; printf '%s\\0' "$@" """
            shell = ["/bin/sh", "-c", script, "sh", value]
            yield from subprocess.check_output(shell, env={"PATH": "", "HOME": REPLACED}).decode().split("\0")
        else:
            yield value


def read_xml(text: str) -> Iterator[str]:
    """Tomcat replaces only properties that are set, or that have a default."""
    for element in ElementTree.fromstring(text.encode()).iter():
        yield from element.attrib.values()


def read_elasticsearch(text: str) -> Iterator[str]:
    """Each ``${`` is replaced, or stops the start."""
    for value in list_strings(yaml.safe_load(text)):
        # Java's strings are in UTF-16.
        yield value.encode("utf-16", "surrogatepass").decode("utf-16").replace("${", REPLACED)


def read_redis(text: str) -> Iterator[str]:
    """Also for the ACL file."""
    return (word for line in list_lines(text) for word in split_words(line))


def read_keepalived(text: str) -> Iterator[str]:
    """A command is returned as its arguments."""
    document = keepalived.parse_config(text, "/etc/keepalived/keepalived.conf")
    assert not document.unreadable
    for statement in keepalived.walk_statements(document.statements):
        is_command = re.fullmatch(keepalived.SCRIPT_KEYWORD, statement.keyword)
        yield from keepalived.split_command(statement.value) if is_command else statement.words


def read_corosync(text: str) -> Iterator[str]:
    """See coroparse.c: a ``{`` anywhere opens a section, and a value loses a colon at its end."""
    return (line.partition(":")[2].strip().rstrip(":") for line in list_lines(text) if "{" not in line)


def read_until_comment(text: str) -> Iterator[str]:
    """A ``#`` begins a comment anywhere."""
    return (line.partition("#")[0].strip() for line in list_lines(text))


def read_ha_cf(text: str) -> Iterator[str]:
    """Blanks and commas separate words, except in a command."""
    for line in read_until_comment(text):
        has_command = re.match("respawn|failfast|stonith_host|health_check|cloud_address", line)
        yield from [line] if has_command else re.split("[ \t,]", line)


def read_workers(text: str) -> Iterator[str]:
    """See jk_map.c."""
    return (re.sub(r"\$\(.*\)", REPLACED, line) for line in read_until_comment(text))


def read_apache(text: str) -> Iterator[str]:
    """See ap_getword_conf and ap_resolve_env."""
    for line in list_lines(re.sub(r"\$\{\w+\}", REPLACED, text.replace("\\\n", ""))):
        for double, single, plain in re.findall(r""""((?:\\.|[^"\\])*)"|'((?:\\.|[^'\\])*)'|(\S+)""", line):
            yield re.sub(r'\\([\\"])', r"\1", double or single or plain)


def read_java(text: str) -> Iterator[str]:
    """The compiler resolves Unicode escapes first."""
    yield re.sub(r"\\u([0-9a-f]{4})", lambda match: chr(int(match[1], 16)), text)


def read_words(text: str) -> Iterator[str]:
    """For shell scripts and tmpfiles.d."""
    return (word for line in list_lines(text) for word in shlex.split(line))


#: the name of a template, as a regular expression -> the reader of its file
READERS: dict[str, Callable[[str], Iterator[str]]] = {
    r".*\.(service|path)|steadfast\.conf|.*\.service\.conf|boot-delay\.conf|start-guard\.conf": read_unit,
    r"environment|pacemaker|sbd": read_environment,
    r".*\.xml": read_xml,
    r"elasticsearch\.yml": read_elasticsearch,
    r"redis\.conf|users\.acl": read_redis,
    r"keepalived\.conf": read_keepalived,
    r"corosync\.conf": read_corosync,
    r"ha\.cf": read_ha_cf,
    r"haresources|uriworkermap\.properties": read_until_comment,
    r"workers\.properties": read_workers,
    r"jk\.(conf|load)|site\.conf": read_apache,
    r"hbctl|steadfast-check\.conf|tmpfiles\.conf": read_words,
    r"authkeys|sysctl\.conf|steadfast\.options|logging\.properties": lambda text: iter(list_lines(text)),
    r".*\.jspf?": read_java,
}


def read_file(template: str, text: str) -> list[str]:
    """Return the texts in the file of a template. A new kind of file needs an entry in ``READERS``."""
    [reader] = [reader for pattern, reader in READERS.items() if re.fullmatch(rf"({pattern})\.j2", template)]
    return list(reader(text))
