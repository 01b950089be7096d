# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Renders the files of a Tomcat host."""

from __future__ import annotations

import hashlib
import os
import re
from collections.abc import Sequence
from typing import TypedDict

from .....host.files import FileEntry
from .....host.systemd import REVISION
from .....pipeline.render.templates import NoValues, Render, Template
from .instances import compute_unique_id
from .types import (
    ARCHIVES,
    CONTEXTS,
    MEMBERSHIP_CONTEXT,
    MEMBERSHIP_DIR,
    Installation,
    InstanceConfig,
    TomcatInstance,
    TomcatParams,
)
from .war import to_context_path


class TribesMember(TypedDict):
    """A member of the cluster."""

    #: Whether this is the instance that the file is for.
    is_local: bool
    #: The address at which it receives sessions.
    address: str
    #: The port on which it receives sessions.
    port: int
    #: Its ``uniqueId``.
    unique_id: str


class ServerValues(TypedDict):
    """``computed`` of server.xml."""

    #: The instance that the file is for.
    instance: TomcatInstance
    #: The AJP secret of the cluster.
    ajp_secret: str
    #: The ``encryptionKey`` for an ``EncryptInterceptor``, or an empty text if the cluster does not encrypt.
    replication_key: str
    #: The AJP packet size in bytes, on which Tomcats and balancers agree.
    packet_size: int
    #: For ``allowedRequestAttributesPattern``: the names of each ``JkEnvVar`` in ``mod_jk_sites``, or an empty text.
    attribute_pattern: str
    #: All instances of all hosts, for static membership.
    members: list[TribesMember]


class EnvironmentValues(TypedDict):
    """``computed`` of the environment file."""

    #: The instance that the file is for.
    instance: TomcatInstance
    #: ``CATALINA_HOME``: where Tomcat is installed.
    home: str
    #: ``CATALINA_BASE``: the directory of the instance.
    base: str


class ContextValues(TypedDict):
    """``computed`` of a context file."""

    #: The name of the application in ``tomcat_applications``.
    name: str
    #: The path of its archive on the node.
    archive: str


class UnitValues(TypedDict):
    """``computed`` of the unit."""

    #: ``CATALINA_HOME``: where Tomcat is installed.
    home: str


class RestartValues(TypedDict):
    """``computed`` of restart.jspf."""

    #: Whether the unit starts a Tomcat again that has ended without an error.
    is_started_again: bool
    #: The name of the host in the inventory.
    host: str
    #: The file with the names of the drained hosts.
    drained_file: str


SERVER_XML = Template("tomcat", "server.xml.j2", ServerValues, "tomcat_config_template", "xml")
CONTEXT_XML = Template("tomcat", "context.xml.j2", ContextValues, "tomcat_context_template", "xml")
ENVIRONMENT = Template("tomcat", "environment.j2", EnvironmentValues, "tomcat_environment_template")
LOGGING = Template("tomcat", "logging.properties.j2", NoValues, "tomcat_logging_template", is_parsed=False)
UNIT = Template("tomcat", "steadfast-tomcat@.service.j2", UnitValues, "tomcat_unit_template", is_parsed=False)
_MEMBERSHIP_CONTEXT = Template("tomcat", "membership-context.xml.j2", NoValues, comment_style="xml")
_MEMBERSHIP_WEB_XML = Template("tomcat", "membership-web.xml.j2", NoValues, comment_style="xml")
_MEMBERSHIP_JSP = Template("tomcat", "membership.jsp.j2", NoValues, comment_style="xml")
_COPIES_JSP = Template("tomcat", "copies.jspf.j2", NoValues, comment_style="xml")
_RESEND_JSP = Template("tomcat", "resend.jspf.j2", NoValues, comment_style="xml")
_WRITES_JSP = Template("tomcat", "writes.jspf.j2", NoValues, comment_style="xml")
_RESTART_JSP = Template("tomcat", "restart.jspf.j2", RestartValues, comment_style="xml")
#: path below CATALINA_BASE -> its template
_MEMBERSHIP: dict[str, Template[NoValues]] = {
    MEMBERSHIP_CONTEXT: _MEMBERSHIP_CONTEXT,
    f"{MEMBERSHIP_DIR}/WEB-INF/web.xml": _MEMBERSHIP_WEB_XML,
    f"{MEMBERSHIP_DIR}/WEB-INF/membership.jsp": _MEMBERSHIP_JSP,
    f"{MEMBERSHIP_DIR}/WEB-INF/copies.jspf": _COPIES_JSP,
    f"{MEMBERSHIP_DIR}/WEB-INF/resend.jspf": _RESEND_JSP,
    f"{MEMBERSHIP_DIR}/WEB-INF/writes.jspf": _WRITES_JSP,
}
TEMPLATES = (
    SERVER_XML,
    CONTEXT_XML,
    ENVIRONMENT,
    LOGGING,
    UNIT,
    _MEMBERSHIP_CONTEXT,
    _MEMBERSHIP_WEB_XML,
    _MEMBERSHIP_JSP,
    _COPIES_JSP,
    _RESEND_JSP,
    _WRITES_JSP,
    _RESTART_JSP,
)


def list_members(instance: TomcatInstance, instances: Sequence[TomcatInstance]) -> list[TribesMember]:
    """Return the members of the cluster, as ``instance`` sees them."""
    return [
        TribesMember(
            is_local=member["id"] == instance["id"],
            address=member["cluster_address"],
            port=member["ports"]["cluster"],
            unique_id=compute_unique_id(member["route"]),
        )
        for member in instances
    ]


def is_started_again(unit_text: str) -> bool:
    """Return whether systemd starts a Tomcat with this unit again after it has ended without an error."""
    settings = re.findall(r"(?m)^[ \t]*Restart[ \t]*=[ \t]*(\S*)", unit_text)
    return settings[-1:] in (["always"], ["on-success"])


def render_instance(
    params: TomcatParams, values: ServerValues, unit_text: str, drained_file: str, render: Render
) -> InstanceConfig:
    """Return the files of one instance. Raises ValidationError."""
    instance = values["instance"]
    base = f"{params['base_dir']}/{instance['name']}"
    home = params["homes"][instance["name"]]
    server_xml = render(SERVER_XML, values, f"{base}/conf/server.xml")
    logging = render(LOGGING, NoValues(), f"{base}/conf/logging.properties")
    environment_values = EnvironmentValues(instance=instance, home=home, base=base)
    environment = render(ENVIRONMENT, environment_values, f"{base}/conf/environment")
    # Of several versions of an application, new users get the last one in this order.
    names = sorted(instance["applications"])
    contexts = {
        name: render(
            CONTEXT_XML,
            ContextValues(name=name, archive=params["archives"][name]["deployed"]),
            f"{base}/{CONTEXTS}/{name}.xml",
        )
        for name in names
    }
    membership_files = []
    if params["settings"]["cluster_enabled"]:
        membership_files = [render(template, NoValues(), f"{base}/{path}") for path, template in _MEMBERSHIP.items()]
        restart_values = RestartValues(
            is_started_again=is_started_again(unit_text), host=instance["host"], drained_file=drained_file
        )
        membership_files.append(render(_RESTART_JSP, restart_values, f"{base}/{MEMBERSHIP_DIR}/WEB-INF/restart.jspf"))
    files = (server_xml, logging, environment, *contexts.values(), *membership_files)
    texts = [(file["path"], file["text"]) for file in files]
    revision = hashlib.sha256(repr((texts, unit_text)).encode()).hexdigest()[:16]
    # All instances share the unit, so each has its checksum in its own environment file.
    environment["content"] += f'{REVISION}="{revision}"\n'
    pages = {application["name"]: application["pages"] for application in params["settings"]["applications"]}
    return InstanceConfig(
        base=base,
        home=home,
        server_xml=server_xml,
        environment=environment,
        logging=logging,
        contexts=contexts,
        membership_files=membership_files,
        links={
            **{f"conf/{name}": f"{params['skeleton']}/{name}" for name in ("web.xml", "catalina.properties")},
            **params["links"][instance["name"]],
        },
        revision=revision,
        pages={to_context_path(name): pages[name] for name in names},
    )


def describe_installation(params: TomcatParams, bases: Sequence[str]) -> Installation:
    """Return what has to be on the node for the instances in these directories."""
    home = params["home"]
    is_packaged = not params["archive"]
    distribution = params["distribution"]
    converter = distribution["converter"] if is_packaged else f"{home}/bin/migrate.sh"
    needs_converter = is_packaged and any(entry["deployed"] != entry["path"] for entry in params["archives"].values())
    return Installation(
        home=home,
        programs=[f"{home}/bin/catalina.sh", f"{params['skeleton']}/web.xml"]
        + ([converter] if needs_converter else []),
        packages=params["packages"] + (distribution["converter_packages"] if needs_converter else []),
        archive_file=params["archive"].get("file", ""),
        converter=converter,
        directories=_list_directories(params, bases),
        archives=params["archives"],
    )


def _list_directories(params: TomcatParams, bases: Sequence[str]) -> list[FileEntry]:
    """Return the directories of a Tomcat host with owner and mode. An instance cannot write its configuration."""
    user = params["user"]
    readable = [
        "",
        "/conf",
        "/conf/Catalina",
        f"/{CONTEXTS}",
        "/lib",
        f"/{MEMBERSHIP_DIR}",
        f"/{MEMBERSHIP_DIR}/WEB-INF",
    ]
    readable += ["/watch"] if params["has_farm"] else []
    read_only = [base + name for base in bases for name in readable]
    writable = [f"{base}/{name}" for base in bases for name in ("logs", "temp", "webapps", "work")]
    secret_dir, secret_name = os.path.split(params["secret_file"])
    key_name = os.path.basename(params["key_file"])
    instances = [os.path.basename(base) for base in bases]
    return [
        FileEntry(path=[secret_dir], state="directory", mode="0700", entries=[secret_name, key_name]),
        FileEntry(path=[params["application_dir"]], state="directory", group=user, mode="0750", entries=[ARCHIVES]),
        FileEntry(path=[params["base_dir"]], state="directory", group=user, mode="0750", entries=instances),
        # The plan refuses the directory of an instance that others have filled.
        FileEntry(path=read_only, state="directory", group=user, mode="0750", entries=["*"]),
        FileEntry(path=writable, state="directory", owner=user, group=user, mode="0750", entries=["*"]),
    ]
