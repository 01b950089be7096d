# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step render: the templates of the role elasticsearch, and the files that a node gets from them."""

from __future__ import annotations

import json
import posixpath
import re
from collections.abc import Mapping

from ....host.directories import name_children
from ....host.files import FileEntry
from ....host.systemd import add_revision
from ....pipeline.errors import ValidationError, raise_errors
from ....pipeline.render.templates import Render, Template
from ....pipeline.rendered_files import RenderedFile, format_location
from ..types import Config, ConfigValues, ElasticsearchHost, Files, JvmValues, Settings, UnitValues
from . import heap
from .addresses import resolve_address
from .entries import list_entries
from .files import describe_files, has_security
from .generated import Generation, uses_generated_ca
from .params import check_directory
from .parser import parse_config, parse_jvm_options
from .schema import parse_version, to_list
from .service import PACKAGE_HOME, Service
from .settings import (
    BASIC_ROLES,
    READ_ON_NODE,
    SECURITY,
    TRANSPORT_HOSTS,
    TRANSPORT_PORTS,
    get_first_setting,
    get_http_port,
    get_transport_port,
)

_REQUIRED = ("cluster.name", "node.name", "path.data", "path.logs")
#: The plan depends on these, so it has to know their values.
_LITERAL = (*_REQUIRED, *READ_ON_NODE, *TRANSPORT_HOSTS, "path.repo", "discovery.type", SECURITY)

CONFIG = Template(
    "elasticsearch",
    "elasticsearch.yml.j2",
    ConfigValues,
    "elasticsearch_config_template",
    former_defaults={"elasticsearch_node_roles": list(BASIC_ROLES), "elasticsearch_security_enabled": False},
)
JVM_OPTIONS = Template("elasticsearch", "steadfast.options.j2", JvmValues, "elasticsearch_jvm_options_template")
UNIT = Template("elasticsearch", "elasticsearch.service.j2", UnitValues, "elasticsearch_unit_template", is_parsed=False)
TEMPLATES = (CONFIG, JVM_OPTIONS, UNIT)
#: the first version that reads jvm.options.d
_OPTIONS_DIR_VERSION = (7, 7, 0)


def render_config(host: ElasticsearchHost, render: Render) -> Config:
    """Return the files of one node. Directories, ports and heap are those of the rendered text.

    Raises ValidationError.
    """
    params = host.params
    values = host.values
    service = Service.from_options(host.params)
    version = params["version"]
    config_dir = params["config_dir"]
    yml = render(CONFIG, values["config"], f"{config_dir}/elasticsearch.yml")
    settings, lines = parse_config(yml)
    raise_errors(check_required_settings(yml, settings, lines, params["unit_extra"]))
    data_dirs, log_dirs, repository_dirs = (
        [posixpath.normpath(path) for path in to_list(settings.get(f"path.{kind}"))]
        for kind in ("data", "logs", "repo")
    )
    options = render(JVM_OPTIONS, values["jvm"], f"{config_dir}/jvm.options.d/steadfast.options")
    reads_options_dir = parse_version(version) >= _OPTIONS_DIR_VERSION
    files = {file["path"]: file["content"] for file in ([options, yml] if reads_options_dir else [yml])}
    is_archive = params["install"] == "archive"
    unit_values: UnitValues = {
        "home": (params["home"] or f"{params['prefix']}/elasticsearch-{version}") if is_archive else PACKAGE_HOME,
        "arguments_file": service.arguments_file,
        "data_dirs": data_dirs,
        "writable_dirs": [*data_dirs, *log_dirs, *repository_dirs],
        "memory_lock": settings.get("bootstrap.memory_lock") == "true",
        "java_options": "" if reads_options_dir else _quote_options(options),
    }
    unit = render(UNIT, unit_values, service.unit_file)
    files[service.unit_file] = add_revision(unit["content"], json.dumps([files, version, params["java_packages"]]))
    suffix = "tar.gz" if is_archive else "deb" if host.state["os_family"] == "Debian" else "rpm"
    download = f"{service.download_dir}/elasticsearch-{version}.{suffix}"
    sources = {
        f"{service.download_dir}/{plugin['name']}.zip": plugin for plugin in params["plugins"] if "checksum" in plugin
    }
    if params["install"] != "repository" and not params["home"]:
        sources[download] = params["source"]
    generation = values["generation"].copy()
    generation["has_password"] = generation["has_password"] and has_security(settings, version)
    generation["has_ca"] = generation["has_ca"] and uses_generated_ca(settings, config_dir)
    entries = list_entries(str(settings.get("cluster.name")), data_dirs, log_dirs[0], repository_dirs)
    return {
        "yml": yml,
        "service_name": service.service_name,
        "service_user": service.service_user,
        "service_group": service.service_group,
        "unit_dir": service.unit_dir,
        "work_dir": service.work_dir,
        "runtime_dir": service.runtime_dir,
        "unit": unit,
        "settings": settings,
        "lines": lines,
        "planned": _describe_planned(host, yml, settings, lines),
        "files": files,
        "version": version,
        "home": unit_values["home"],
        "vendor_dir": config_dir if params["home"] else f"{unit_values['home']}/config",
        "replace_config": params["replace_config"],
        "config_dir": config_dir,
        "data_dir": data_dirs,
        "log_dir": log_dirs[0],
        "directories": unit_values["writable_dirs"],
        "directory_files": _describe_directories(service, entries, config_dir),
        "ports": [get_http_port(settings), get_transport_port(settings)],
        "heap": _parse_heap(options, host),
        "java_home": params["java_home"],
        "packages": [*params["java_packages"], *params["tool_packages"], *list_tls_packages(generation)],
        "download": download,
        "sources": sources,
        "plugins": {plugin["name"]: plugin.get("checksum", "") for plugin in params["plugins"]},
        "keystore": params["keystore"],
        "objects": params["objects"],
        "renewal": values["renewal"],
        "certificates": values["certificates"],
        "lacks_gitignore": values["lacks_gitignore"],
        "generation": generation,
        "names": values["names"],
        "new_uid": values["new_uid"],
        "uids": values["uids"],
        "repository_dirs": [path for path in repository_dirs if path not in (*data_dirs, *log_dirs)],
        "user": params["user"],
        "password": params["password"],
        "enabled": params["enabled"],
        "is_stopped_by_hand": bool(host.state["manual_stop"]),
        "is_leaving": params["host"] in params["leaving"],
        "settle_timeout": params["settle_timeout"],
    }


def list_tls_packages(generation: Generation) -> list[str]:
    """Return the packages with which a node makes its certificate. All distributions have this name."""
    return ["openssl"] if generation["has_ca"] else []


def _describe_planned(
    host: ElasticsearchHost, yml: RenderedFile, settings: Settings, lines: Mapping[str, int]
) -> Files:
    """Raises ValidationError if the node has no address for its transport."""
    params = host.params
    places = {"": format_location(yml), **{name: format_location(yml, line) for name, line in lines.items()}}
    word = to_list(get_first_setting(settings, TRANSPORT_HOSTS, "_local_"))[0]
    return {
        **describe_files(settings, places, params["version"], host.state["cluster_settings"]),
        "address": resolve_address(params["host"], "transport_address", word, host.state),
        "absent": [member for member in host.values["absent_members"] if member["host"] not in params["leaving"]],
        "plugins": sorted(plugin["name"] for plugin in params["plugins"]),
    }


def _describe_directories(service: Service, entries: dict[str, list[str]], config_dir: str) -> list[FileEntry]:
    return [
        FileEntry(
            path=[path],
            state="directory",
            owner=service.service_user,
            group=service.service_group,
            mode="0750",
            entries=[*names, *name_children(path, [*entries, config_dir])],
        )
        for path, names in entries.items()
    ]


def list_secrets(host: ElasticsearchHost) -> list[str]:
    """Return the passwords of all users, and the values of the keystore."""
    users = [entry["body"] for entry in host.params["objects"] if entry["kind"] == "user"]
    return [
        host.params["password"],
        host.params["former_password"],
        *host.params["keystore"].values(),
        *(user.get("password", "") for user in users),
    ]


def _parse_heap(file: RenderedFile, host: ElasticsearchHost) -> int:
    """Return the heap in bytes. Raises ValidationError unless the file sets one size that fits the machine."""
    size = ""
    memory = host.state["memory"]
    heap_bytes = 0
    for number, option in parse_jvm_options(file).items():
        # The start script splits a line at its blanks.
        words = [word for word in option.split() if heap.OPTION.match(word)]
        if not words:
            continue
        try:
            size = heap.split_heap(size, words)[0]
            if any(word.lower().endswith("b") for word in words):
                raise ValidationError("Java does not accept a 'b' after a size. Write, for example, 512m or 4g")
            # The computed heap may be the smallest one, although the machine has less than twice that.
            is_computed = size == f"{host.values['jvm']['heap_mib']}m"
            heap_bytes = (
                host.values["jvm"]["heap_mib"] * heap.MIB
                if is_computed
                else heap.compute_heap_bytes(size, host.params["memory_percent"], memory["bytes"], memory["source"])
            )
        except ValidationError as error:
            raise ValidationError(f"{format_location(file, number)}: {error}") from None
    if not re.search(r"(?m)^(-.*\s)?(-Xmx|-XX:MaxHeapSize=)", file["text"]):
        raise ValidationError(f"{format_location(file)}: the heap is not set. Add -Xms and -Xmx with the same size")
    return heap_bytes


def _quote_options(file: RenderedFile) -> str:
    """Return the options as the value of ES_JAVA_OPTS in a unit. Raises ValidationError if one does not fit there."""
    options = parse_jvm_options(file)
    raise_errors(
        f"{format_location(file, number)}: before version 7.7, options are given in ES_JAVA_OPTS. Remove the blanks "
        "and the Java version from this option"
        for number, option in options.items()
        if re.match(r"[0-9]+(-[0-9]*)?:", option) or re.search(r"\s", option)
    )
    return " ".join(options.values()).replace("\\", "\\\\").replace('"', '\\"').replace("%", "%%")


def check_required_settings(
    file: RenderedFile, settings: Settings, lines: Mapping[str, int], unit_extra: str
) -> list[str]:
    """Return the errors in the settings that the role relies on: names, paths and ports."""
    errors = [f"{format_location(file)}: {name} is not set. Add it" for name in _REQUIRED if not settings.get(name)]
    for name, value in settings.items():
        messages = []
        if name in _LITERAL and "${" in str(value):
            messages.append("a ${...} cannot be checked, and the plan depends on this setting. Write the value itself")
        elif name in ("path.data", "path.logs", "path.repo"):
            messages += [error for path in to_list(value) for error in check_directory(path, unit_extra)]
        elif name in ("http.port", *TRANSPORT_PORTS) and not (str(value).isdigit() and 0 < int(str(value)) < 65536):
            messages.append("must be one port between 1 and 65535")
        errors += [f"{format_location(file, lines[name])}: {name}: {message}" for message in messages]
    return errors
