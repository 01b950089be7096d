# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads what adopt needs of a Tomcat or an Apache on this node. The result has secrets."""

from __future__ import annotations

import contextlib
import functools
import glob
import html
import os
import re
import shlex
import zipfile
import zlib
from collections.abc import Sequence
from pathlib import Path
from typing import TypedDict
from xml.etree import ElementTree

from ....host import systemd
from ....host.accounts import acting_as
from ....host.claims import check_plain_paths
from ....host.exported_files import COMMENT_ANYWHERE, COMMENT_ON_OWN_LINE, export_text
from ....host.files import hash_file, read_blocks, read_text
from ....host.inspection import Inspector
from ....host.process import HostError, read_environment
from ....host.process_table import read_program
from ....host.process_unit import find_supervisor, format_unit
from ....host.secret_lines import is_plain_value
from ....parsing.limits import MAX_ARCHIVE_BYTES
from ....pipeline.rendered_files import format_mark
from ..config.catalina import parser
from ..config.catalina.edit import edit_tags
from ..config.catalina.types import CONTEXTS, OWN_FILES
from ..config.catalina.war import open_archive, to_context_path
from ..config.ports import to_local_address
from ..rules.cluster import TomcatMember
from . import ajp
from .apache import MAIN_FILES, FoundApache, find_apache
from .tomcats import FoundApplication, FoundTomcat, find_tomcats

#: catalina.sh or the role sets these.
_OWN_OPTIONS = re.compile(
    r"-D(catalina\.(base|home)|java\.io\.tmpdir|java\.util\.logging\.config\.file|ignore\.endorsed\.dirs|jvmRoute)=|"
    r"-Djava\.protocol\.handler\.pkgs=org\.apache\.catalina\.webresources$|-Djava\.util\.logging\.manager=org\.apache\.juli|"
    r"--add-opens=java\.(base/java\.(lang|io|util|util\.concurrent)|rmi/sun\.rmi\.transport)=ALL-UNNAMED"
)
#: systemd, a shell or catalina.sh sets these.
_OWN_ENVIRONMENT = re.compile(
    r"CATALINA_\w+|JAVA_OPTS|JDK_JAVA_OPTIONS|PATH|(OLD)?PWD|HOME|LOGNAME|USER|SHELL|SHLVL|_|INVOCATION_ID|"
    r"JOURNAL_STREAM|SYSTEMD_\w+|MEMORY_PRESSURE_\w+|(CACHE|LOGS|STATE|RUNTIME)_DIRECTORY|"
    r"(SSH|SUDO|XDG|DBUS)_\w+|(LESS|HIST|TMUX)\w*|BASH_FUNC_.*|(COLOR)?TERM|LS_COLORS|MAIL|MOTD_SHOWN|DISPLAY|STY|WINDOW"
)
#: They decide what an application can read and write.
_UNIT_SETTINGS = (
    "ProtectSystem",
    "ProtectHome",
    "PrivateTmp",
    "ReadWritePaths",
    "WorkingDirectory",
    "Group",
    "SupplementaryGroups",
    "LimitNOFILE",
)


class TomcatExport(TypedDict):
    """One Tomcat."""

    #: the unit that it has, or gets before it is stopped
    unit: str
    base: str
    home: str
    user: str
    server_xml: str
    #: the properties whose values it has in place of their names
    written_out: list[str]
    secret: str
    #: kind -> port, as in ``tomcat_ports``
    ports: dict[str, int]
    java_options: str
    environment: dict[str, str]
    unit_settings: list[str]
    #: as in ``tomcat_instances``
    links: dict[str, str]
    #: name of an application -> path and SHA-256 of its archive
    archives: dict[str, list[str]]
    #: those of them whose first page answers
    answering: list[str]
    #: name -> <Context> for each other application that server.xml does not have
    contexts: dict[str, str]
    #: for each <Host>: its appBase and xmlBase as absolute paths
    hosts: list[dict[str, str]]
    #: the position of the <Host> that is to report the members of the cluster
    cluster_host: int
    #: whether the role could deploy its applications in the same way
    is_plain: bool


class ApacheExport(TypedDict):
    """One Apache."""

    config_dir: str
    workers: dict[str, dict[str, str]]
    listed: list[str]
    mounted: list[str]
    maintain_seconds: int
    #: the file with JkWorkersFile
    conf_file: str
    #: path -> text of the files with directives of mod_jk
    files: dict[str, str]


class Export(TypedDict, total=False):
    """One member."""

    tomcat: TomcatExport
    apache: ApacheExport


def read_export(node: Inspector, member: TomcatMember) -> Export:
    """Return the files and secrets of a member. Raises HostError and OSError."""
    if not member.pid:
        raise HostError(f"{member.program} does not run. Start it")
    if member.program == "mod_jk" and (apache := find_apache(node)):
        if MAIN_FILES.get(apache.unit) != apache.main_file:
            raise HostError(
                "the role reloads only the Apache of the distribution, by its unit. Let 'systemctl start apache2' or "
                f"'systemctl start httpd' serve the sites of {apache.main_file} first"
            )
        with acting_as(apache.account):
            return {"apache": export_apache(apache)}
    for tomcat in find_tomcats(node):
        if tomcat.pid == member.pid:
            return {"tomcat": node.examine_or_raise(tomcat.subject, functools.partial(export_tomcat, node, tomcat))}
    raise HostError(f"{member.program} has ended meanwhile")


def export_apache(apache: FoundApache) -> ApacheExport:
    """Return the workers and the files of an Apache. Raises HostError."""
    main = apache.parsed.main
    file = apache.parsed.workers
    if main.find("jkworkerproperty") or not main.find("jkworkersfile"):
        raise HostError("all workers have to be in the JkWorkersFile. Move each JkWorkerProperty there")
    if apache.parsed.errors:
        raise HostError("; ".join(apache.parsed.errors))
    workers_text = export_text(apache.workers_file, read_text(apache.workers_file), COMMENT_ANYWHERE)
    if format_mark("mod_jk") in workers_text:
        raise HostError("the role manages this Apache already")
    paths = {directive.where.rpartition(":")[0] for directive in apache.list_directives()} - {""}
    seconds = re.findall(r"(?m)^[ \t]*worker\.maintain[ \t]*=[ \t]*(\d+)", workers_text)
    return ApacheExport(
        config_dir=os.path.dirname(apache.main_file).removesuffix("/conf"),
        workers={name: worker.directives for name, worker in file.workers.items()},
        listed=file.listed,
        mounted=sorted({mount.worker for site in apache.parsed.sites for mount in site.mounts}),
        maintain_seconds=int(seconds[-1]) if seconds else 60,
        conf_file=main.find("jkworkersfile")[-1].where.rpartition(":")[0],
        files={path: export_text(path, read_text(path), COMMENT_ON_OWN_LINE) for path in sorted(paths)},
    )


def export_tomcat(node: Inspector, tomcat: FoundTomcat) -> TomcatExport:
    """Return all that an instance needs to take the place of a Tomcat. Raises HostError and OSError."""
    if read_text(f"/proc/{tomcat.pid}/comm").strip() == "jsvc":
        raise HostError("jsvc hides the user and the Java of this Tomcat. Start it with startup.sh first")
    check_plain_paths([tomcat.home])
    try:
        with acting_as(tomcat.account):
            export = _export_files(tomcat)
    except (parser.ParseError, zipfile.BadZipFile) as error:
        raise HostError(f"a file in {tomcat.base} cannot be read: {error}") from None
    environment = {
        name: value for name, value in read_environment(tomcat.pid).items() if not _OWN_ENVIRONMENT.fullmatch(name)
    }
    environment["JAVA_HOME"] = os.path.dirname(os.path.dirname(read_program(tomcat.pid)))
    return {**export, "environment": environment, "unit_settings": _list_unit_settings(node, tomcat)}


def _export_files(tomcat: FoundTomcat) -> TomcatExport:
    server = tomcat.server
    if format_mark("tomcat") in read_text(tomcat.server_file):
        raise HostError("the role manages this Tomcat already")
    root = server.document.root
    if os.path.exists(script := f"{tomcat.home}/bin/catalina.sh") and not os.access(script, os.X_OK):
        raise HostError(f"a unit could not start this Tomcat. Run there: chmod +x {script}")
    hosts = [
        {
            "appBase": os.path.join(tomcat.base, host.get("appBase", "webapps")),
            "xmlBase": os.path.join(tomcat.base, host.get("xmlBase", f"conf/{engine.get('name')}/{host.get('name')}")),
        }
        for engine in root.iter("Engine")
        for host in engine.iter("Host")
    ]
    archives = [application for application in tomcat.applications if _is_plain_archive(application)]
    others = [
        entry for entry in tomcat.applications if entry not in archives and entry.context_file != tomcat.server_file
    ]
    # Without a base of its own, Tomcat finds lib in its home.
    directories = ("conf",) if tomcat.base == tomcat.home else ("conf", "lib")
    names = [
        os.path.relpath(path, tomcat.base)
        for directory in directories
        for path in glob.glob(f"{tomcat.base}/{directory}/*")
    ]
    links = {
        name: os.path.realpath(f"{tomcat.base}/{name}") for name in sorted(names) if not name.startswith(OWN_FILES)
    }
    if os.path.exists(f"{tomcat.home}/bin/setenv.sh"):
        # Its options are variables now, and catalina.sh would add them once more.
        links["bin/setenv.sh"] = os.devnull
    contexts = {entry.name: _format_context(entry) for entry in others}
    server_xml, written_out = _write_out_properties(tomcat)
    return TomcatExport(
        unit=tomcat.name,
        base=tomcat.base,
        home=tomcat.home,
        user=tomcat.account.name,
        server_xml=server_xml,
        written_out=written_out,
        secret=server.secret,
        ports={"http": -1, **{listener.kind: listener.port for listener, _line in reversed(server.listeners)}},
        java_options=select_java_options(tomcat.options),
        environment={},
        unit_settings=[],
        links=links,
        archives={entry.name: [entry.archive, hash_file(entry.archive)] for entry in archives},
        answering=[entry.name for entry in archives if _has_first_page(tomcat, entry)],
        contexts=contexts,
        hosts=hosts,
        cluster_host=next((index for index, host in enumerate(root.iter("Host")) if host.findall("Cluster")), 0),
        is_plain=hosts == [{"appBase": f"{tomcat.base}/webapps", "xmlBase": f"{tomcat.base}/{CONTEXTS}"}]
        and all(context.get("docBase", "").startswith("/") for context in root.iter("Context"))
        # In server.xml, the filters of such a context would count for the whole cluster.
        and not any("<Manager" in context for context in contexts.values()),
    )


def _write_out_properties(tomcat: FoundTomcat) -> tuple[str, list[str]]:
    """Return server.xml with the ports and addresses of catalina.properties, which the role does not read."""
    text = tomcat.server_xml
    names = set()

    def write_out(match: re.Match[str]) -> str:
        name = match[2]
        value = tomcat.properties.get(match[2], "")
        if (
            not value
            or "/" in value
            or f"-D{name}={value}" in tomcat.options
            or not (match[1] or is_plain_value(value))
        ):
            return match[0]
        names.add(name)
        return f"{match[1] or ''}{html.escape(value)}"

    pattern = re.compile(r"""((?:address|host|bind)=["'])?\$\{([\w.-]+)(?::-[^}]*)?\}""")
    for element in "Server Connector Cluster Receiver Membership Member LocalMember Transport Interceptor".split():
        text = edit_tags(text, element, lambda tag: pattern.sub(write_out, tag))
    return text, sorted(names)


def _list_unit_settings(node: Inspector, tomcat: FoundTomcat) -> list[str]:
    """Return the lines with which the role's unit lets a Tomcat read and write what it can now. Raises HostError."""
    if tomcat.unit:
        unit = systemd.read_unit(node.run, tomcat.unit, *_UNIT_SETTINGS)
        lines = [f"{name}={unit[name].lstrip('!')}" for name in _UNIT_SETTINGS if unit.get(name)]
    elif supervisor := find_supervisor(node.run, tomcat.pid):
        raise HostError(f"{supervisor} would react to a stop of this Tomcat. Start it with a systemd unit of its own")
    else:
        lines = ["ProtectSystem=no", "ProtectHome=no", "PrivateTmp=no"]
        lines += [
            line for line in format_unit(tomcat.process, "").splitlines() if line.startswith((*_UNIT_SETTINGS, "UMask"))
        ]
    return lines if tomcat.account.uid else [*lines, "CapabilityBoundingSet=CAP_DAC_OVERRIDE CAP_NET_BIND_SERVICE"]


def select_java_options(arguments: Sequence[str]) -> str:
    """Return the operator's options in the command line of a Tomcat. Of two sizes of the heap, Java takes the last."""
    options = {
        option[:4] if option.startswith(("-Xms", "-Xmx")) else option: option
        for option in shlex.split(re.sub(r"(--add-\w+) ", r"\1=", shlex.join(arguments)))
        if option.startswith("-") and option not in ("-classpath", "-cp") and not _OWN_OPTIONS.match(option)
    }
    return shlex.join(options.values())


def _is_plain_archive(application: FoundApplication) -> bool:
    """Return whether an application is just its archive. No file was added or changed where it is unpacked."""
    if not application.archive or application.context_file:
        return False
    with open_archive(application.archive) as archive:
        checksums = {entry.filename: entry.CRC for entry in archive.infolist()}
    files = [path for path in Path(application.directory).rglob("*") if path.is_file()] if application.directory else []
    return all(
        (name := str(path.relative_to(application.directory))) in checksums
        and checksums[name] == _compute_crc(str(path))
        for path in files
        if path.name != "war-tracker"
    )


def _compute_crc(path: str) -> int:
    checksum = 0
    for block in read_blocks(path, MAX_ARCHIVE_BYTES):
        checksum = zlib.crc32(block, checksum)
    return checksum


def _has_first_page(tomcat: FoundTomcat, application: FoundApplication) -> bool:
    server = tomcat.server
    with contextlib.suppress(ajp.AjpError):
        path = f"{to_context_path(application.name)}/"
        return (
            ajp.get_status(to_local_address(server.address), server.port, path, server.secret, uid=tomcat.account.uid)
            < 400
        )
    return False


def _format_context(application: FoundApplication) -> str:
    """Return the element with which an application runs from where it is."""
    text = parser.read_xml(application.context_file or f"{application.directory}/META-INF/context.xml")
    context = parser.parse_xml(text or "<Context/>").root
    context.attrib.update(path=to_context_path(application.name), docBase=application.directory or application.archive)
    return ElementTree.tostring(context, encoding="unicode")
