# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the Tomcats of this node, and their applications."""

from __future__ import annotations

import contextlib
import functools
import glob
import html
import os
import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Optional

from ....host import systemd
from ....host.accounts import ROOT, Account, acting_as, find_unit_account
from ....host.files import read_optional_bytes, read_text
from ....host.inspection import Inspector
from ....host.peers import is_unit_process
from ....host.process import HostError
from ....host.process_table import Process
from ....host.process_unit import ProcessUnit, describe_process
from ....parsing.budget import Budget
from ....parsing.text import TextError, find_line, show_undecoded
from ....parsing.xml_text import remove_comments
from ..config.catalina import parser
from ..config.catalina.edit import set_receiver_port
from ..config.catalina.types import Needs
from ..config.catalina.war import Content, add_context_needs, inspect_archive, parse_needs, to_context_path
from .units import InstanceUnit

_OF_TOMCAT = ("manager", "host-manager", "docs", "examples", ".steadfast")
#: the default of autoBind: so many ports a receiver tries
_RECEIVER_PORTS = 100


@dataclass(frozen=True)
class FoundApplication:
    """An application that Tomcat deploys."""

    name: str
    #: its archive and its directory; one of them may be ''
    archive: str
    directory: str
    #: the file with its <Context>, which may be server.xml; or ''
    context_file: str

    @property
    def has_sessions(self) -> bool:
        """Whether it is more than static files, and not one of Tomcat's own."""
        has_code = self.archive or os.path.isdir(f"{self.directory}/WEB-INF") or glob.glob(f"{self.directory}/*.jsp")
        is_welcome_page = os.path.exists(f"{self.directory}/tomcat.css") and all(
            'session="false"' in read_text(path) for path in glob.glob(f"{self.directory}/*.jsp")
        )
        return bool(has_code) and self.name not in _OF_TOMCAT and not is_welcome_page

    @property
    def descriptor(self) -> str:
        """Its web.xml, or else the archive with it."""
        return f"{self.directory}/WEB-INF/web.xml" if self.directory else self.archive

    @cached_property
    def is_distributable(self) -> bool:
        """Whether its web.xml has <distributable/>. An archive that cannot be read is not said to lack it."""
        if self.directory:
            return "<distributable" in _read_tags(self.descriptor)
        return self._content.is_distributable or bool(self._content.errors)

    @cached_property
    def needs(self) -> Optional[Needs]:
        """What it expects of Tomcat and mod_jk; None if its files are not understood."""
        context_file = self.context_file or (self.directory and f"{self.directory}/META-INF/context.xml")
        try:
            if self.directory:
                needs: Optional[Needs] = parse_needs(parser.parse_xml(parser.read_xml(self.descriptor)).root)
            else:
                needs = self._content.needs
            context = parser.read_xml(context_file) if context_file else ""
            return add_context_needs(needs, parser.parse_xml(context).root) if needs and context else needs
        except (parser.ParseError, OSError):
            return None

    @cached_property
    def _content(self) -> Content:
        return inspect_archive(self.archive, is_thorough=False)


@dataclass(frozen=True)
class FoundTomcat:
    """A Tomcat. ``server`` and all that follows from it raise ParseError."""

    #: CATALINA_BASE and CATALINA_HOME
    base: str
    home: str
    #: '' if it was started by hand
    unit: str
    pid: int
    #: of Java; they may have secrets
    options: Sequence[str]
    #: the TCP ports that it has opened
    ports: Sequence[int] = ()
    #: Its files are read only inside ``acting_as(account)``.
    account: Account = ROOT
    #: see ``Inspector.is_started_by_root``
    is_started_by_root: bool = True

    @property
    def subject(self) -> Process:
        """What ``Inspector.examine`` takes."""
        return Process(self.pid, 0, "java", [], self.unit, is_in_container=False, account=self.account)

    @cached_property
    def process(self) -> ProcessUnit:
        """The unit that it can get, if it has none."""
        return describe_process(self.base.strip("/").replace("/", "-"), self.pid)

    @property
    def name(self) -> str:
        """Its name as an instance: that of the unit that it has or can get; see ``format_unit``."""
        return self.unit or self.process["unit"]

    @property
    def server_file(self) -> str:
        """The path of server.xml."""
        return os.path.realpath(f"{self.base}/conf/server.xml")

    @cached_property
    def properties(self) -> dict[str, str]:
        """Java's system properties."""
        in_file = parser.parse_properties(read_optional_bytes(f"{self.base}/conf/catalina.properties"))
        given = [option[2:].partition("=")[::2] for option in self.options if option.startswith("-D")]
        return {**dict(given), **in_file, "catalina.base": self.base, "catalina.home": self.home}

    @cached_property
    def server_xml(self) -> str:
        """The text of server.xml. A receiver whose port was in use has the one that it has taken instead."""
        text = parser.read_xml(f"{self.base}/conf/server.xml")
        server = parser.parse_server(self._expand(text))
        if not server.receiver or server.receiver.port in self.ports:
            return text
        others = set(self.ports) - {listener.port for listener, _line in server.listeners}
        taken = [port for port in others if 0 < port - server.receiver.port < _RECEIVER_PORTS]
        return set_receiver_port(text, min(taken)) if taken else text

    @cached_property
    def server(self) -> parser.Server:
        """Its server.xml, with the values of all properties that are known."""
        text = self._expand(self.server_xml)
        # Up to version 9, Tomcat also takes the route from a property.
        if "jvmRoute" in self.properties and "jvmRoute" not in remove_comments(text):
            text = text.replace("<Engine", f'<Engine jvmRoute="{self.properties["jvmRoute"]}"')
        return parser.parse_server(text)

    def _expand(self, text: str) -> str:
        budget = Budget()

        def replace_property(match: re.Match[str]) -> str:
            try:
                return budget.add_expansion(html.escape(show_undecoded(self.properties[match[1]])))
            except KeyError:
                return match[0]
            except TextError as error:
                raise parser.ParseError(str(error), find_line(text, match.start())) from None

        return re.sub(r"\$\{([\w.-]+)(:-(?:[^$}]|\$(?!\{))*)?\}", replace_property, text)

    def locate(self, line: int) -> str:
        """Return ``FILE:LINE`` in server.xml."""
        return f"{self.server_file}:{line}"

    @property
    def paths(self) -> list[str]:
        """The context paths of the applications that can have sessions."""
        return [to_context_path(application.name) for application in self.applications if application.has_sessions]

    @cached_property
    def applications(self) -> list[FoundApplication]:
        """The applications of all its hosts."""
        applications = []
        for host in self.server.document.root.iter("Host"):
            app_base = os.path.join(self.base, host.get("appBase", "webapps"))
            sources = {os.path.basename(path).removesuffix(".war"): ("", "") for path in glob.glob(f"{app_base}/*")}
            for path in glob.glob(os.path.join(self.base, host.get("xmlBase", f"conf/*/{host.get('name')}"), "*.xml")):
                with contextlib.suppress(parser.ParseError):  # Tomcat does not deploy it either.
                    context = parser.parse_xml(self._expand(parser.read_xml(path))).root
                    sources[os.path.basename(path).removesuffix(".xml")] = (context.get("docBase", ""), path)
            for context in host.findall("Context"):
                name = context.get("path", "").strip("/").replace("/", "#") or "ROOT"
                sources[name] = (context.get("docBase", ""), self.server_file)
            for name, (doc_base, context_file) in sorted(sources.items()):
                path = os.path.join(app_base, doc_base or name)
                archive = f"{path.removesuffix('.war')}.war"
                archive = archive if os.path.isfile(archive) else ""
                directory = path if os.path.isdir(path) else ""
                if archive or directory:
                    applications.append(FoundApplication(name, archive, directory, context_file))
        return applications


def find_tomcats(node: Inspector) -> list[FoundTomcat]:
    """Return the Tomcats with AJP or a cluster that run, and the stopped ones whose unit has "tomcat" in its name."""
    tomcats: dict[str, FoundTomcat] = {}
    processes = node.find_processes("java", "jsvc", argument="-Dcatalina.base=")
    for process in processes:
        tomcat = node.examine(process, functools.partial(_inspect_process, node, process, processes))
        # shutdown.sh has the same base, and so has a second start that has found the ports in use.
        if tomcat and _rank(tomcat) > _rank(tomcats.setdefault(tomcat.base, tomcat)):
            tomcats[tomcat.base] = tomcat
    has_running = any(tomcat.is_started_by_root for tomcat in tomcats.values())
    for tomcat in _find_stopped(node, has_running=has_running):
        tomcats.setdefault(tomcat.base, tomcat)
    return [
        tomcat
        for tomcat in sorted(tomcats.values(), key=lambda tomcat: (not tomcat.is_started_by_root, tomcat.name))
        if node.examine(tomcat.subject, functools.partial(_is_member, tomcat))
    ]


def _rank(tomcat: FoundTomcat) -> tuple[bool, int]:
    return tomcat.is_started_by_root and bool(tomcat.ports), len(tomcat.ports)


def _is_member(tomcat: FoundTomcat) -> bool:
    with acting_as(tomcat.account):
        return bool(re.search(r"AJP/1\.3|\.ajp\.|<Cluster", _read_tags(f"{tomcat.base}/conf/server.xml")))


def _read_tags(path: str) -> str:
    """Return an XML file without its comments, for a search. A file with an error still tells what it is about."""
    try:
        return remove_comments(parser.read_xml(path))
    except parser.ParseError:
        return remove_comments(read_text(path))


def _inspect_process(node: Inspector, process: Process, processes: Sequence[Process]) -> FoundTomcat:
    """Raises HostError if the process cannot be the Tomcat that it claims to be."""
    settings = dict(argument.partition("=")[::2] for argument in process.arguments)
    base, home = (
        os.path.realpath(os.path.join(f"/proc/{process.pid}/cwd", settings.get(f"-Dcatalina.{name}", "")))
        for name in ("base", "home")
    )
    if not f"{base}{home}".isprintable():  # An adoption writes them into a unit.
        raise HostError("the names of its directories have control characters")
    is_started_by_root = node.is_started_by_root(process)
    with acting_as(process.account):
        may_work = any(os.access(path, os.W_OK, effective_ids=True) for path in (base, f"{base}/work", f"{base}/logs"))
    if not is_started_by_root and not may_work:
        raise HostError(f"it names {base} as its base, but this user cannot write there")
    ports = [entry["port"] for entry in node.listeners if process.pid in entry["pids"] and entry["protocol"] == "tcp"]
    has_unit = is_unit_process(node.run, process) and not any(
        other.unit == process.unit and other is not process and other.arguments[-1] == "start" for other in processes
    )
    unit = process.unit if has_unit else ""
    return FoundTomcat(base, home, unit, process.pid, process.arguments[1:], ports, process.account, is_started_by_root)


def _find_stopped(node: Inspector, *, has_running: bool) -> list[FoundTomcat]:
    """Return the Tomcats of units. Beside one that runs or is enabled, one that is disabled has been replaced."""
    names = [os.path.basename(path) for path in glob.glob(f"{systemd.ADMIN_DIR}/*.wants/*tomcat*.service")]
    if not names and not has_running:
        names = re.findall(r"(?m)^\S+(?<!@)\.service", node.run(["systemctl", "list-unit-files", "*tomcat*"])[1])
    tomcats = []
    for name, unit in systemd.read_units(node.run, names, "Environment", "EnvironmentFiles", "User").items():
        variables = dict(re.findall(r'(CATALINA_\w+)=([^\s"]+)', unit.get("Environment", "")))
        in_file = parser.parse_environment(read_text(unit.get("EnvironmentFiles", "").partition(" (")[0]))
        variables.update({key: assignment.value for key, assignment in in_file.items()})
        home = variables.get("CATALINA_HOME", "")
        if base := variables.get("CATALINA_BASE", home):
            options = parser.get_java_options(in_file).split()
            account = find_unit_account(unit.get("User", ""))
            tomcats.append(FoundTomcat(os.path.realpath(base), home, name, 0, options, account=account))
    return tomcats


def describe_unit(unit: InstanceUnit) -> FoundTomcat:
    """Return the Tomcat of an instance of the role."""
    environment = parser.parse_environment(read_text(f"{unit.base}/conf/environment"))
    home = environment["CATALINA_HOME"].value if "CATALINA_HOME" in environment else ""
    account = find_unit_account(unit.user)
    if os.path.isdir(unit.base):
        # The unit gives it the group of its directory, which the user need not have.
        account = replace(account, groups=(*account.groups, os.stat(unit.base).st_gid))
    options = parser.get_java_options(environment).split()
    return FoundTomcat(unit.base, home, unit.name, unit.pid, options, account=account)
