# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the files of an instance with a private Tomcat, which has no applications and no peers.

``catalina.sh configtest`` is not enough: it starts no valve and no cluster, and ignores the options of Java.
"""

from __future__ import annotations

import contextlib
import os
import re
import tempfile
from dataclasses import dataclass
from typing import Optional
from xml.etree import ElementTree

from .....host.accounts import Account
from .....host.deletion import remove_tree
from .....host.files import read_text, write_atomically
from .....host.ownership import give_tree, set_owner
from .....pipeline.rendered_files import format_location, locate_error
from ...config.catalina.parser import parse_environment, parse_xml
from ...config.catalina.types import CONTEXTS, InstanceConfig
from ..daemon import try_start
from ..sockets import find_free_port

#: What Tomcat or Java log when they fail, or go on without a setting.
_ERROR = re.compile(r"(?i:failed to set|did not find a matching|No rules found)|^(SEVERE|Caused by|java\.\S+:)")
#: Tomcats without protection against replay go on without this setting of server.xml, and do not need it.
_OPTIONAL = re.compile(r"Channel/Interceptor.*replayWindow")
#: A value that could not be set. It may be a secret.
_VALUE = re.compile(r"(property [\['][^\]']*[\]']) to [\['].*[\]'](?= did not find|$)")
#: Options of Java that would take ports, files or memory of the live instance.
_LIVE_ONLY = re.compile(r"-(D\S*jmxremote|javaagent|agent|Xrunjdwp|Xlog|XX:\+AlwaysPreTouch|XX:StartFlight)\S*")
#: The first line of a stack trace, or of its cause.
_EXCEPTION = re.compile(r"^\s*(?:Caused by: )?((?:[a-z]\w*\.)+\w+Exception)\b", re.MULTILINE)
_FILE_EXCEPTIONS = (
    "java.io.FileNotFoundException",
    *(f"java.nio.file.{name}Exception" for name in ("AccessDenied", "NoSuchFile", "NotDirectory", "FileSystem")),
)
_READY = "Server startup in"
#: The user's logging.properties may send the messages elsewhere, and the test reads them from the console.
_LOGGING = """handlers = java.util.logging.ConsoleHandler
java.util.logging.SimpleFormatter.format = %4$s [%3$s] %5$s%6$s%n
"""


@dataclass(frozen=True)
class StartFailure:
    """Why a private Tomcat did not start cleanly."""

    message: str
    #: the classes of all Java exceptions in its log
    exceptions: frozenset[str]

    @property
    def is_about_files(self) -> bool:
        """Whether a file or a directory was missing, or closed to the user."""
        return not self.exceptions.isdisjoint(_FILE_EXCEPTIONS)


def isolate_server(text: str, free_port: int) -> str:
    """Return a server.xml that can run beside the live instance: it takes none of its ports, and joins no cluster."""
    root = parse_xml(text).root
    root.set("port", "-1")
    root.attrib.pop("portOffset", None)
    for connector in root.iter("Connector"):
        connector.set("port", "0")
    for cluster in root.iter("Cluster"):
        # Start receiver and sender, but no membership.
        cluster.set("channelStartOptions", "3")
    for receiver in root.iter("Receiver"):
        receiver.attrib.update(port=str(free_port), autoBind="20", address="127.0.0.1")
    for parent in list(root.iter()):
        for child in list(parent):
            # A static member would be contacted, and a context would start an application.
            if child.tag in ("Membership", "Deployer", "Context") or "StaticMembership" in child.get("className", ""):
                parent.remove(child)
    for host in root.iter("Host"):
        host.set("appBase", "webapps")
        host.attrib.pop("xmlBase", None)
    return ElementTree.tostring(root, encoding="unicode")


def summarize_log(log: str, has_ended: bool) -> str:
    """Return the first errors of a log and their causes. If Tomcat ``has_ended`` without one, return its last lines."""
    lines = [_VALUE.sub(r"\1", line.strip())[:300] for line in log.splitlines() if line.strip()]
    errors = list(dict.fromkeys(line for line in lines if _ERROR.search(line) and not _OPTIONAL.search(line)))
    causes = [line for line in errors[2:] if line.startswith("Caused by")][:2] or errors[2:][-1:]
    if errors or not has_ended:
        return " | ".join(errors[:2] + causes)
    return " | ".join(lines[-3:]) or "no output"


def try_instance(instance: InstanceConfig, home: str, account: Account) -> Optional[StartFailure]:
    """Start a private Tomcat with the files of an instance. Return None if it starts without an error."""
    with tempfile.TemporaryDirectory(prefix="steadfast-tomcat-") as directory, contextlib.ExitStack() as cleanup:
        base = f"{directory}/base"
        os.mkdir(base, 0o700)
        cleanup.callback(remove_tree, base)
        os.makedirs(f"{base}/{CONTEXTS}")
        for path in instance["links"]:
            os.makedirs(os.path.dirname(f"{base}/{path}"), exist_ok=True)
        server_xml = isolate_server(instance["server_xml"]["text"], find_free_port())
        for name, text in (("server.xml", server_xml), ("logging.properties", _LOGGING)):
            with open(f"{base}/conf/{name}", "w", encoding="utf-8") as file:
                file.write(text)
        # A server.xml may name files that the operator has put beside it, such as a key store.
        live_files = os.listdir(f"{instance['base']}/conf") if os.path.isdir(f"{instance['base']}/conf") else []
        links = {path: f"{instance['base']}/{path}" for path in ("lib", *(f"conf/{name}" for name in live_files))}
        for path, target in {**links, **instance["links"]}.items():
            if not os.path.lexists(f"{base}/{path}"):
                os.symlink(target, f"{base}/{path}")
        environment = {"PATH": os.environ["PATH"]}
        for name, assignment in parse_environment(instance["environment"]["text"]).items():
            environment[name] = _LIVE_ONLY.sub("", assignment.value)
        options = environment.get("CATALINA_OPTS", "") + " -Duser.language=en -XX:TieredStopAtLevel=1"
        environment.update(CATALINA_BASE=base, CATALINA_TMPDIR=base, CATALINA_OPTS=options)
        # Last, because root must not work in a directory of that account. The log stays outside.
        write_atomically(f"{directory}/log", b"", 0o600)
        give_tree(base, account.uid, account.gid)
        set_owner(directory, mode=0o711)
        command = [f"{home}/bin/catalina.sh", "run"]
        is_up = try_start(command, f"{directory}/log", _READY, environment, account=account, directory=base)
        log = read_text(f"{directory}/log").partition(_READY)[0].replace(f"{base}/", "")
    summary = summarize_log(log, has_ended=not is_up)
    files = [instance["server_xml"], instance["environment"]]
    location = locate_error(files, summary) or " or ".join(map(format_location, files))
    message = f"{location}: Tomcat does not accept its configuration: {summary}"
    return StartFailure(message, frozenset(_EXCEPTION.findall(log))) if summary else None
