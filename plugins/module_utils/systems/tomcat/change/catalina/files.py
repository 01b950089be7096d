# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the files of an instance on this node with the rendered ones."""

from __future__ import annotations

import glob
import os
import zipfile
from collections.abc import Sequence
from xml.etree import ElementTree

from .....host.files import read_text
from .....host.systemd import REVISION, find_staleness
from .....pipeline.rendered_files import RenderedFile, add_header, format_mark
from ...config.catalina import encryption, parser, war
from ...config.catalina.types import CONTEXTS, MEMBERSHIP_CONTEXT, UPGRADED, InstanceConfig, TomcatConfig
from ...config.file_set import File, FileSet
from ...read.units import InstanceUnit
from ..sockets import list_open_files


def collect_files(config: TomcatConfig, name: str) -> FileSet:
    """Return the files of an instance. Context files of applications that it no longer has are removed."""
    instance = config["instances"][name]
    group = config["user"]
    base = instance["base"]
    files = {path: File() for path in (*glob.glob(f"{base}/{CONTEXTS}/*.xml"), f"{base}/{MEMBERSHIP_CONTEXT}")}
    for file in (instance["server_xml"], instance["logging"], *instance["membership_files"]):
        files[file["path"]] = File(file["content"], 0o640, group)
    for application, file in instance["contexts"].items():
        content = _add_archive_context(file, config["installation"]["archives"][application]["deployed"])
        files[file["path"]] = File(content, 0o640, group, is_hidden=True)
    files[instance["environment"]["path"]] = File(instance["environment"]["content"], 0o640, group, is_hidden=True)
    files.update({f"{base}/{path}": File(target=target) for path, target in instance["links"].items()})
    files[config["unit"]["path"]] = File(config["unit"]["content"])
    files[config["secret_file"]] = File(config["secret"] + "\n", 0o600, is_hidden=True)
    files[config["key_file"]] = File(is_hidden=True)
    if config["replication_key"]:
        files[config["key_file"]] = File(encryption.format_key_file(config["replication_key"]), 0o600, is_hidden=True)
    return FileSet(files)


def _add_archive_context(file: RenderedFile, archive: str) -> str:
    """Return the text of a context file, merged with the context.xml of the application's archive.

    Tomcat ignores the META-INF/context.xml of an archive that has a context file. So both are merged.
    """
    archive_context = war.inspect_archive(archive, is_thorough=False).context
    if archive_context is None:
        return file["content"]
    root = war.merge_contexts(parser.parse_xml(file["text"]).root, archive_context)
    ElementTree.indent(root)
    return add_header(ElementTree.tostring(root, encoding="unicode") + "\n", [format_mark("tomcat")], "xml")


def list_restart_reasons(
    config: TomcatConfig, name: str, differing: Sequence[str], unit: InstanceUnit | None
) -> list[str]:
    """Return why an instance has to start or restart; empty if it has not."""
    if not (unit and unit.pid):
        return ["it does not run"]
    instance = config["instances"][name]
    unit_file = config["unit"]
    files = [os.path.basename(path) for path in differing]
    # The environment file has the checksum, so it differs whenever another file does.
    reasons = [f"{file} differs" for file in files if file != "environment" or len(files) == 1]
    if not reasons and find_staleness(
        unit.pid, unit_file["path"], unit_file["content"], unit.started_at, instance["revision"]
    ):
        reasons.append("it was started from an earlier configuration")
    homes = (f"{instance['home']}/", "/usr/")
    if any(path.endswith(".jar (deleted)") and path.startswith(homes) for path in list_open_files(unit.pid)):
        reasons.append(UPGRADED)
    return reasons


def read_message_format(home: str) -> str:
    """Return how the Tomcat that is installed in ``home`` encrypts its messages, or '' if that is not known.

    Since 10.1.56, each message has its time in front. Neither kind reads the other.
    """
    try:
        with war.open_archive(f"{home}/lib/catalina-tribes.jar") as jar:
            code = jar.read("org/apache/catalina/tribes/group/interceptors/EncryptInterceptor.class")
    except (OSError, KeyError, zipfile.BadZipFile):
        return ""
    return "with-times" if b"ReplayWindow" in code else "without-times"


def has_same_environment(instance: InstanceConfig) -> bool:
    """Return whether the environment file on the node is the rendered one, except for the checksum."""
    file = instance["environment"]
    return read_text(file["path"]).rpartition(REVISION)[0] == file["content"].rpartition(REVISION)[0]


def has_only_lost_peers(instance: InstanceConfig) -> bool:
    """Return whether the only change of server.xml and environment is that all static peers have left."""
    try:
        present = parser.parse_xml(parser.read_xml(instance["server_xml"]["path"])).root
        rendered = parser.parse_xml(instance["server_xml"]["text"]).root
    except parser.ParseError:
        return False
    without_peers = [(element.tag, element.attrib) for element in present.iter() if element.tag != "Member"]
    is_same = without_peers == [(element.tag, element.attrib) for element in rendered.iter()]
    return is_same and present.find(".//Member") is not None and has_same_environment(instance)
