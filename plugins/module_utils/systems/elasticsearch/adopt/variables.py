# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Works out the variables with which the role runs an Elasticsearch cluster that exists. Pure."""

from __future__ import annotations

import json
import posixpath
import re
from collections.abc import Iterator, Mapping

from ....host.secret_lines import is_plain_value, may_be_secret_option
from ....pipeline.errors import ValidationError, group_by_message, raise_errors
from ....pipeline.operations.adoption import Adoption
from ....pipeline.types import Value
from ..config.heap import OPTION
from ..config.parser import parse_config, parse_settings
from ..config.schema import MANAGED, REMOVED, parse_version, to_list
from ..config.service import PACKAGE_HOME
from ..config.settings import (
    SECURITY,
    SEED_HOSTS,
    TRANSPORT_HOSTS,
    TRANSPORT_PORTS,
    format_settings,
    get_first_setting,
    get_http_port,
    get_roles,
    get_transport_port,
)
from ..read.export import Export
from ..types import ElasticsearchFacts, NodeState, Settings

#: The role's template writes these from variables, with the same meaning.
_DECLARED = (
    *"cluster.name node.name node.roles node.master node.data node.ingest path.data path.logs path.repo".split(),
    *("network.host", "network.publish_host", "http.port", "bootstrap.memory_lock", *TRANSPORT_PORTS, *SEED_HOSTS),
)
#: These have no effect on a cluster that exists, from version 7 on.
_DROPPED = ("cluster.initial_master_nodes", "discovery.zen.minimum_master_nodes")
_SECRET = r"[\w.-]*(?:password|passphrase|secret|token|_key|[Aa]uthorization)"  # noqa: S105 - a pattern
_VARIABLE = re.compile(r"\$\{(\w+)(?::[^}]*)?\}")


def adopt_cluster(cluster: ElasticsearchFacts, exports: Mapping[str, Export]) -> Adoption:
    """Return the variables, and a template for each node whose settings they cannot say. Raises ValidationError."""
    nodes = {member.host: member.runtime for member in cluster.members if member.runtime}
    raise_errors(group_by_message({host: list(_check_node(cluster, node)) for host, node in nodes.items()}))
    adoption = Adoption("elasticsearch")
    adoption.variables.update(
        elasticsearch_members=cluster.hosts, elasticsearch_memory_percent=100, elasticsearch_sysctl={}
    )
    adoption.variables["elasticsearch_replace_config"] = True
    adoption.corrected.append("initial-masters-set")
    adoption.comments = {
        "elasticsearch_replace_config": "Keep this line. With it, the role and uninstall spare your account and files",
        "elasticsearch_memory_percent": "The heap stays as it was. Without this line, it may take half of the memory",
        "elasticsearch_sysctl": "The kernel settings stay as they are. Without this line, the role makes its own",
        "elasticsearch_enabled": "As it was: after a boot, you start Elasticsearch by hand",
    }
    variables = {}
    notes = {}
    for host, node in nodes.items():
        export = exports[host]
        written = {**parse_settings(export["text"]), **export["options"]}
        settings = _complete_settings(host, node, export, written)
        secrets = _select_secret_variables(export, settings)
        public = {name: value for name, value in export["environment"].items() if name not in secrets}
        variables[host] = {
            **_declare_service(adoption, node, {**export, "environment": public}, settings),
            **_declare_settings(host, node, settings),
            **_declare_rest(adoption, host, export, settings, secrets),
        }
        notes[host] = list(_list_notes(node, export, written))
    for name in variables[cluster.hosts[0]]:
        adoption.set_by_host(f"elasticsearch_{name}", {host: values[name] for host, values in variables.items()})
    if password := max(export["password"] for export in exports.values()):
        adoption.variables["elasticsearch_password"] = adoption.add_secret("password", password)
    adoption.notes += group_by_message(notes)
    adoption.notes.append(
        "Plugins, the keystore, cluster settings, templates, repositories and users are not declared, and stay"
    )
    return adoption


def _check_node(cluster: ElasticsearchFacts, node: NodeState) -> Iterator[str]:
    parse_version(node["version"])
    names = [other["name"] for other in cluster.runtimes.values()]
    if node["instance"]:
        yield "it has several nodes, and the role manages one on each host. Move the others to hosts of their own"
    if node["is_login_refused"]:
        return
    if all(names) and sorted(names) != node["members"]:
        yield f"adopt needs all nodes of one cluster. It has {node['members']}, and the hosts have {names}"
    elif node["error"]:
        yield node["error"]


def _complete_settings(host: str, node: NodeState, export: Export, written: Settings) -> Settings:
    """Return the settings, with the values that the role has to know written out."""
    settings = {name: value for name, value in written.items() if name not in _DROPPED}
    settings["cluster.name"] = node["cluster_name"] or settings.get("cluster.name", "elasticsearch")
    settings["node.name"] = node["name"] or settings.get("node.name", host)
    for kind in ("data", "logs"):
        paths = [posixpath.join(export["home"], path) for path in to_list(settings.get(f"path.{kind}", kind))]
        settings[f"path.{kind}"] = paths if paths[1:] else paths[0]
    return settings


def _select_secret_variables(export: Export, settings: Settings) -> dict[str, str]:
    """Return what goes into elasticsearch.yml, because each local user can read the environment of a unit."""
    used = set(_VARIABLE.findall(str(list(settings.values()))))
    declared = _VARIABLE.findall(str([settings.get(name) for name in _DECLARED]))
    return {
        name: value
        for name, value in export["environment"].items()
        if name in used and name not in declared and not is_plain_value(value)
    }


def _expand_variables(settings: Settings, variables: Mapping[str, str]) -> Settings:
    """Return the settings that have one of these variables, with its value in its place."""

    def expand(text: str) -> str:
        return _VARIABLE.sub(lambda match: variables.get(match[1], match[0]), text)

    expanded: Settings = {}
    for name, value in settings.items():
        if not variables.keys().isdisjoint(_VARIABLE.findall(str(value))):
            expanded[name] = expand(value) if isinstance(value, str) else list(map(expand, value))
    return expanded


def _declare_service(adoption: Adoption, node: NodeState, export: Export, settings: Settings) -> dict[str, Value]:
    unit = export["unit"]
    environment = dict(export["environment"])
    is_package = export["home"] == PACKAGE_HOME
    options = [word for word in environment.pop("ES_JAVA_OPTS", "").split() if not OPTION.match(word)]
    extra = [f"Environment={json.dumps(f'{name}={value}')}".replace("%", "%%") for name, value in environment.items()]
    extra += [f"MemoryMax={unit['MemoryMax']}"] if unit["MemoryMax"] != "infinity" else []
    paths = [
        export["home"],
        export["config_dir"],
        export["java_home"],
        *(path for kind in ("data", "logs", "repo") for path in to_list(settings.get(f"path.{kind}"))),
    ]
    extra += ["ProtectHome=false"] if any(path.startswith("/home/") for path in paths) else []
    return {
        "version": node["version"],
        "install": "repository" if is_package else "archive",
        "home": "" if is_package else export["home"],
        "config_dir": export["config_dir"],
        "java_home": export["java_home"],
        "heap": export["heap"],
        "jvm_options": [
            adoption.add_secret("option", word) if may_be_secret_option(word) else word for word in options
        ],
        "service_name": node["unit"].removesuffix(".service") or "elasticsearch",
        "service_user": export["user"],
        "service_group": export["group"],
        "enabled": unit["UnitFileState"] == "enabled",
        "limit_nofile": int(unit["LimitNOFILE"].replace("infinity", "1048576")),
        "limit_nproc": int(unit["LimitNPROC"].replace("infinity", "1048576")),
        "unit_extra": adoption.add_secret("unit", "\n".join(extra)) if environment else "\n".join(extra),
    }


def _declare_settings(host: str, node: NodeState, settings: Settings) -> dict[str, Value]:
    name = str(settings["node.name"])
    if not name.isprintable() or "\\" in name:
        raise ValidationError(f"{host}: the node name {name!a} cannot be written into a unit. Choose another")
    roles = get_roles(settings)
    if "node.roles" not in settings and node["slow"]:
        # Then it has all roles of its version.
        roles = node["slow"]["roles"].get(name, roles)
    address = node["transports"].get(name, "").rpartition(":")[0].strip("[]")
    return {
        "cluster_name": settings["cluster.name"],
        "node_name": name,
        "node_roles": roles,
        "address": address or to_list(get_first_setting(settings, TRANSPORT_HOSTS, "_local_"))[0],
        "bind": to_list(settings.get("network.host", "_local_")),
        "http_port": get_http_port(settings),
        "transport_port": get_transport_port(settings),
        "data_dir": settings["path.data"],
        "log_dir": settings["path.logs"],
        "repository_paths": to_list(settings.get("path.repo")),
        "memory_lock_enabled": settings.get("bootstrap.memory_lock") == "true",
    }


def _needs_template(settings: Settings) -> list[str]:
    """Return the settings that variables cannot say in the same way."""
    return [
        name
        for name, value in settings.items()
        if name not in (*_DECLARED, *_DROPPED) and (name, value) != (SECURITY, "false")
        if name in (*MANAGED, *REMOVED)
        or name.startswith("xpack.security.")
        or re.fullmatch(_SECRET, name)
        or "@" in str(value)
    ]


def _declare_rest(
    adoption: Adoption, host: str, export: Export, settings: Settings, secrets: Mapping[str, str]
) -> dict[str, Value]:
    hidden = _expand_variables(settings, secrets)
    settings = {**settings, **hidden}
    if not hidden and not _needs_template(settings):
        return {
            "config": {name: value for name, value in settings.items() if name not in _DECLARED},
            "config_template": "elasticsearch.yml.j2",
        }
    text = re.sub(rf"(?m)^(?={'|'.join(_DROPPED)})", "#", export["text"].rstrip("\n") + "\n")
    text += format_settings({name: value for name, value in settings.items() if name not in parse_settings(text)})
    # Comments and layout are kept, unless a value has to be written in another way.
    text = text if _parse_strictly(text) == settings else format_settings(settings)
    names = "|".join([_SECRET, *map(re.escape, hidden)])
    secret_value = rf"(?m)(?:{names})[\"']?[ \t]*:[ \t]+(\S.*)$"
    return {
        "config": {},
        "config_template": adoption.add_template(f"{host}-elasticsearch.yml", text, secret_value),
    }


def _parse_strictly(text: str) -> Settings:
    try:
        return parse_config({"path": "", "template": "", "text": text, "content": text})[0]
    except ValidationError:
        return {}


def _list_notes(node: NodeState, export: Export, written: Settings) -> Iterator[str]:
    former = node["unit"] or "the start by hand"
    yield f"the role's unit replaces {former}. User, Java, heap and limits stay. See --check --diff"
    if not node["unit"]:
        yield f"it runs as {export['user']}. Any user can start an Elasticsearch: make sure that this one is yours"
        yield "it will start at boot. If rc.local or cron starts it now, remove that line"
        yield "after a start with -d, only the heap is known of ES_JAVA_OPTS. Add the rest to elasticsearch_jvm_options"
    yield from (f"{path} stays in force" for path in export["unit"]["DropInPaths"].split())
    yield from (f"{name} is left out: a cluster that exists does not need it" for name in _DROPPED if name in written)
    if names := _needs_template(written):
        yield f"its elasticsearch.yml became a template, because of {', '.join(names)}. Change its settings there"
    else:
        yield "the seed hosts will be all master-eligible members"
        yield "the role adds TCP keepalive between the nodes (transport.tcp.keep_*), unless you have set it"
    if node["error"]:
        yield "the password of the user elastic is not on the node. Set elasticsearch_password before the first run"
