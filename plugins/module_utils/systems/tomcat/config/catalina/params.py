# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the variables of a Tomcat host."""

from __future__ import annotations

import os
import re
from collections.abc import Callable, Iterator, Mapping, Sequence

from ansible.module_utils.parsing.convert_bool import boolean

from .....pipeline.errors import ErrorMessage, ValidationError, check_unique, raise_errors
from .....pipeline.types import Variables
from . import applications, encryption, java_options, schema, war
from .types import (
    OWN_FILES,
    Application,
    Attributes,
    ClassEntry,
    Distribution,
    HostSettings,
    Opening,
    Source,
    TomcatParams,
)

#: Environment variables that the role sets -> what to use instead.
_MANAGED_ENVIRONMENT: Mapping[str, str] = {
    "CATALINA_HOME": ", and use tomcat_archive, tomcat_version or tomcat_home",
    "CATALINA_BASE": ", and use tomcat_base_dir",
    "CATALINA_OPTS": ", and use tomcat_java_options",
    "STEADFAST_REVISION": "",
}
#: A setting of the unit -> the directories that it hides from Tomcat.
_HIDDEN_DIRS = {"ProtectHome": r"/(home|root|run/user)(/|$)", "PrivateTmp": r"(/var)?/tmp(/|$)"}


def parse_tomcat_params(variables: Variables, read_node_file: Callable[[str], bytes]) -> tuple[TomcatParams, list[str]]:
    """Return the params and the warnings of a Tomcat host. Raises ValidationError."""
    raise_errors(_check_java_options(variables))
    for entry in (variables, *variables["instances"]):
        _check_environment(entry.get("environment") or {})
    _check_server(variables)
    raise_errors(_check_writable_dirs(variables["writable_dirs"], variables["unit_extra"]))
    if variables["cluster_enabled"]:
        _check_cluster(variables)
    archive: Source = variables["archive"].copy()
    distribution: Distribution = variables["__tomcat_distribution"]
    if not (archive or distribution["home_prefix"] or (variables["home"] and variables["former_units"])):
        raise ValidationError(
            ErrorMessage(
                "tomcat_archive is not set, but only Debian and Ubuntu have packages of Tomcat that this role can use. "
                "Set tomcat_archive",
                "missing",
            )
        )
    home = f"{distribution['home_prefix']}{variables['version']}"
    api: war.Api = "jakarta" if variables["version"] > 9 else "javax"
    if archive:
        if archive.get("file"):
            archive["file"] = applications.check_local_file("tomcat_archive", archive["file"], archive["checksum"])[0]
        # Each archive has its own directory, so that a way back finds the former Tomcat.
        name = os.path.basename(archive.get("url") or archive["file"]).removesuffix(".tar.gz")
        home = f"{variables['install_dir']}/{name}-{archive['checksum'].rpartition(':')[2][:12]}"
        api = ""
    home = variables["home"] or home
    entries = applications.replace_files(variables["applications"], variables["application_files"])
    parsed = [applications.parse_application(entry, variables["application_dir"], api) for entry in entries]
    key_file = f"{variables['config_dir']}/{encryption.KEY_FILE}"
    stored_key = ""
    if variables["cluster_enabled"] and variables["instances"]:
        server_xml = f"{variables['base_dir']}/{variables['instances'][0]['name']}/conf/server.xml"
        stored_key = encryption.read_stored_key(key_file, server_xml, read_node_file)
    params = TomcatParams(
        settings=parse_settings(variables, [application for application, _archive in parsed]),
        user=variables["user"],
        home=home,
        skeleton=variables["skeleton_dir"] or f"{home}/{'conf' if archive else 'skel/conf'}",
        links={entry["name"]: _parse_links(entry.get("links") or {}) for entry in variables["instances"]},
        homes={entry["name"]: entry.get("home") or home for entry in variables["instances"]},
        base_dir=variables["base_dir"],
        application_dir=variables["application_dir"],
        secret_file=f"{variables['config_dir']}/ajp-secret",
        key_file=key_file,
        stored_key=stored_key,
        encryption_enabled=variables["encryption_enabled"],
        packages=variables["packages"],
        distribution=distribution,
        archive=archive,
        archives={application["name"]: stored for application, stored in parsed},
        ajp_address=str(variables["ajp_options"].get("address") or ""),
        writable_dirs=variables["writable_dirs"],
        has_farm=bool(variables["farm"]),
        firewall_check_enabled=variables["firewall_check_enabled"],
        open_ports=_list_open_ports(variables["firewall_openings"]) if variables.get("node_manage_firewall") else None,
        fixed_variables={f"tomcat_{name}": variables[name] for name in ("service_name", "unit_dir", "user")},
    )
    return params, [warning for entry in entries for warning in applications.find_ignored_attributes(entry)]


def parse_settings(variables: Variables, inspected_applications: Sequence[Application] = ()) -> HostSettings:
    """Return what other hosts need of a Tomcat host. Any variable may be missing: a host that is down has no defaults.

    ``inspected_applications`` are the applications whose archives were read.
    """
    inventory_applications = [
        Application(
            name=str(entry["name"]),
            pages=applications.list_pages(str(entry["name"]), _to_list(entry.get("pages", ["/"]))),
            is_distributable=None,
            needs=None,
        )
        for entry in variables.get("applications", [])
    ]
    return HostSettings(
        instances=variables.get("instances", [{"name": "main"}]),
        ports=variables.get("ports") or {},
        port_step=int(variables.get("port_step") or 100),
        address=variables.get("address") or "",
        cluster_address=variables.get("cluster_address") or "",
        cluster_enabled=boolean(variables.get("cluster_enabled", True), strict=False),
        packet_size=str((variables.get("ajp_options") or {}).get("packetSize") or ""),
        applications=list(inspected_applications) or inventory_applications,
        connection_host=variables.get("connection_host") or "",
    )


def _parse_links(links: Mapping[str, str]) -> dict[str, str]:
    for path, target in links.items():
        if not re.fullmatch(r"(bin|conf|lib)/[^/.][^/]*", path) or path in OWN_FILES or not str(target).startswith("/"):
            raise ValidationError(
                ErrorMessage(
                    f"tomcat_instances: links: {path} must be a name in bin/, conf/ or lib/ that the role does not "
                    "write, with an absolute path as its target",
                    "wrong-format",
                )
            )
    return {path: str(target) for path, target in links.items()}


def _list_open_ports(openings: Sequence[Opening]) -> list[str]:
    ports = [opening.get("port", "") for opening in openings]
    return [str(port) for entry in ports for port in (entry if isinstance(entry, list) else [entry])]


def _to_list(value: Sequence[str]) -> Sequence[str]:
    return value.split(",") if isinstance(value, str) else value


def _check_environment(environment: Attributes) -> None:
    for name in environment:
        if name in _MANAGED_ENVIRONMENT:
            raise ValidationError(
                ErrorMessage(
                    f"tomcat_environment: {name} is set by the role. Remove it here{_MANAGED_ENVIRONMENT[name]}",
                    "conflict",
                )
            )
        if not re.fullmatch(r"[A-Za-z_][A-Za-z0-9_]*", name):
            raise ValidationError(
                ErrorMessage(f"tomcat_environment: invalid name {name!r}. Use letters, digits and _", "bad-character")
            )


def _check_java_options(variables: Variables) -> Iterator[str]:
    for index, entry in enumerate(variables["instances"]):
        own_environment = entry.get("environment") or {}
        environment = {**variables["environment"], **own_environment}
        place = f"tomcat_instances[{index}]." if entry.get("java_options") else "tomcat_"
        options = entry.get("java_options") or variables["java_options"]
        yield from java_options.check_options(f"{place}java_options", options, environment)
        place = f"tomcat_instances[{index}]." if "JAVA_OPTS" in own_environment else "tomcat_"
        options = str(environment.get("JAVA_OPTS", ""))
        yield from java_options.check_options(f"{place}environment.JAVA_OPTS", options, environment)


def _check_server(variables: Variables) -> None:
    schema.check_attributes("tomcat_http_options", variables["http_options"], schema.HTTP)
    schema.check_attributes("tomcat_ajp_options", variables["ajp_options"], schema.AJP)
    schema.check_attributes("tomcat_executor", variables["executor"], schema.EXECUTOR)
    if (required := variables["ajp_options"].get("secretRequired")) is not None:
        try:
            boolean(required)
        except TypeError:
            raise ValidationError(
                ErrorMessage(
                    f"tomcat_ajp_options: secretRequired must be true or false, not {required!r}", "wrong-type"
                )
            ) from None
    realm_class = variables["realm"].get("class") or ""
    if any(variables["realm"].values()) and "." not in realm_class:
        schema.check_name("tomcat_realm: class", realm_class, schema.REALMS)
    for name in ("engine_valves", "valves"):
        for valve in variables[name]:
            if "." not in valve["class"]:
                schema.check_name(f"tomcat_{name}", valve["class"], schema.VALVES)


def _check_writable_dirs(paths: Sequence[str], unit_extra: str) -> Iterator[str]:
    for path in paths:
        if not re.fullmatch(r"(/[\w.@+ -]+)+/?", path) or not {".", ".."}.isdisjoint(path.split("/")):
            yield (ErrorMessage(f"tomcat_writable_dirs: invalid path {path!r}. Write a full path", "wrong-format"))
        for setting, pattern in _HIDDEN_DIRS.items():
            if re.match(pattern, path) and setting not in unit_extra:
                yield (
                    ErrorMessage(
                        f"tomcat_writable_dirs: the unit hides {path} from Tomcat. Use another directory, "
                        f"or add {setting}=no to tomcat_unit_extra",
                        "unsupported",
                    )
                )


def _check_cluster(variables: Variables) -> None:
    schema.parse_send_options(variables["send_options"])
    known_attributes = {
        "manager_options": schema.BACKUP if variables["manager"] == "backup" else schema.DELTA,
        "membership_options": schema.MULTICAST if variables["membership"] == "multicast" else schema.STATIC,
        "receiver_options": schema.RECEIVER,
        "sender_options": schema.TRANSPORT,
        "farm": schema.FARM,
    }
    for name, known in known_attributes.items():
        schema.check_attributes(f"tomcat_{name}", variables[name], known)
    _check_interceptors(
        [ClassEntry(class_name=entry["class"], options=entry["options"]) for entry in variables["interceptors"]]
    )


def _check_interceptors(entries: Sequence[ClassEntry]) -> None:
    short_names = {full_name: name for name, (full_name, _attributes) in schema.INTERCEPTORS.items()}
    names = []
    for entry in entries:
        full_name = schema.expand_class(entry["class_name"])
        name = short_names.get(full_name, full_name)
        # Tomcat itself checks the attributes of a class that is not its own.
        if name and "." not in name:
            schema.check_name("tomcat_interceptors", name, schema.INTERCEPTORS)
            schema.check_attributes(f"tomcat_interceptors: {name}", entry["options"], schema.INTERCEPTORS[name][1])
        names.append(name)
    raise_errors(check_unique("tomcat_interceptors", filter(None, names)))
