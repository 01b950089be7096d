# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for the parsed files of all nodes. They hold for the templates of the role, and for those of a user."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Optional

from ...pipeline.errors import find_duplicates, group_by_message
from ...pipeline.templates import RenderedFile, format_location
from ...pipeline.types import Findings
from . import heap
from .local import Service
from .members import format_transport, is_data_node, is_master_eligible, resolve_address
from .params import check_directory
from .schema import check_roles, parse_version, to_list
from .settings import (
    READ_ON_NODE,
    SECURITY,
    SEED_HOSTS,
    TLS,
    TRANSPORT_HOSTS,
    TRANSPORT_PORTS,
    get_first_setting,
    get_http_port,
    get_roles,
    get_transport_port,
)
from .types import Config, ElasticsearchCluster, Member, Params, Settings, State
from .upgrade import check_old_indices, check_upgrade_path

RESTART_ALL = (
    "To restart all nodes at once, with an interruption, run once with -e elasticsearch_allow_unsafe_change=true"
)
_REQUIRED = ("cluster.name", "node.name", "path.data", "path.logs")
#: The plan depends on these, so it has to know their values.
_LITERAL = (*_REQUIRED, *READ_ON_NODE, *TRANSPORT_HOSTS, "path.repo", "discovery.type", SECURITY)
_SAME_HOST = "cluster.routing.allocation.same_shard.host"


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


def list_members(cluster: ElasticsearchCluster) -> list[Member]:
    """Return all members as their rendered files describe them, and absent ones as the inventory does."""
    members = {member["host"]: member for member in next(iter(cluster.values.values()))["absent_members"]}
    for host, config in cluster.configs.items():
        settings = config["settings"]
        word = to_list(get_first_setting(settings, TRANSPORT_HOSTS, "_local_"))[0]
        address = resolve_address(host, "transport_address", word, cluster.states[host])
        members[host] = {
            "host": host,
            "name": str(settings["node.name"]),
            "roles": get_roles(settings),
            "transport": format_transport(address, get_transport_port(settings)),
            "zone": str(settings.get("node.attr.zone", "")),
        }
    return [members[host] for host in cluster.members]


def check_configs(cluster: ElasticsearchCluster) -> Findings:
    """Apply all rules to the files of all hosts."""
    members = list_members(cluster)
    shared = cluster.shared_params
    errors = {}
    warnings = {}
    for host, config in cluster.configs.items():
        params = cluster.params[host]
        discovery = check_discovery(config, members)
        recovery = check_recovery(config, [member for member in members if member["host"] not in shared["leaving"]])
        errors[host] = [
            *check_node(config),
            *check_unit(config),
            *check_firewall(config, params["open_ports"]),
            *check_shared_settings(config, shared["host"], cluster.configs[shared["host"]]),
            *check_unique_member(config, host, members),
            *discovery.errors,
            *recovery.errors,
            *check_running_node(config, params, cluster.states[host]),
        ]
        warnings[host] = [*discovery.warnings, *recovery.warnings, *list_unchecked_settings(config)]
    separates_hosts = all(config["settings"].get(_SAME_HOST) == "true" for config in cluster.configs.values())
    return Findings(
        group_by_message(errors) + check_majority(members, shared["leaving"]),
        group_by_message(warnings) + list_layout_warnings(members, separates_hosts),
    )


def locate_setting(config: Config, *names: str) -> str:
    """Return the file, and the line of the first of these settings that it has."""
    return format_location(config["yml"], next((config["lines"][name] for name in names if name in config["lines"]), 0))


def check_node(config: Config) -> list[str]:
    """Return the errors that one elasticsearch.yml has on its own."""
    settings = config["settings"]
    version = parse_version(config["version"])
    errors = [
        f"{locate_setting(config, name)}: {name} belongs to an index, not to a node. Put it into an index template"
        for name in settings
        if name.startswith("index.")
    ]
    if "cluster.initial_master_nodes" in settings:
        errors.append(
            f"{locate_setting(config, 'cluster.initial_master_nodes')}: remove cluster.initial_master_nodes. "
            "With it, a node "
            "with an empty disk can form a second cluster. The role passes it to the first start only"
        )
    if settings.get("discovery.type") == "single-node":
        errors.append(
            f"{locate_setting(config, 'discovery.type')}: remove discovery.type. Such a node never joins the others"
        )
    if "node.roles" in settings:
        errors += [
            f"{locate_setting(config, 'node.roles')}: {error}" for error in check_roles(get_roles(settings), version)
        ]
    if get_http_port(settings) == get_transport_port(settings):
        errors.append(
            f"{locate_setting(config, 'http.port')}: HTTP and transport use the same port. Change one of them"
        )
    if is_secured(config) and settings.get(TLS) != "true":
        errors.append(
            f"{locate_setting(config, SECURITY)}: security is on (the default from version 8), and needs TLS "
            "between nodes. "
            f"Set {TLS}: true, or {SECURITY}: false"
        )
    if is_secured(config) and not config["password"]:
        errors.append(f"{locate_setting(config, SECURITY)}: security is on, so the role needs elasticsearch_password")
    return errors + [
        f"{locate_setting(config, name)}: {name} has to be in {config['config_dir']}: the server reads it nowhere else"
        for name, value in settings.items()
        if re.fullmatch(r"xpack\.security\.\w+\.ssl\.(key|certificate|certificate_authorities|\w+store\.path)", name)
        for path in to_list(value)
        if path.startswith("/") and not path.startswith(f"{config['config_dir']}/")
    ]


def check_unit(config: Config) -> list[str]:
    """Return an error for each line that the role needs and the unit lacks, and for one that sets the heap.

    The role finds the node by its unit, and passes the arguments of the first start through it.
    """
    unit = config["unit"]
    lines = {number: line for number, line in enumerate(unit["text"].splitlines(), 1) if not re.match(r"\s*[#;]", line)}
    words = re.split(r"[\s\"']+|(?<=Environment)=", " ".join(lines.values()))
    needed = (
        f"ES_HOME={config['home']}",
        f"ES_PATH_CONF={config['config_dir']}",
        f"EnvironmentFile=-{Service.from_options(config).arguments_file}",
        f"User={config['service_user']}",
        "$ELASTICSEARCH_FORMING",
    )
    errors = [
        f"{format_location(unit)}: {word} is missing. Copy its line from the role's template"
        for word in needed
        if word not in words
    ]
    # Before version 7.7 there is no jvm.options.d, so the JVM options are in the unit.
    has_options_file = any(path.endswith(".options") for path in config["files"])
    return errors + [
        f"{format_location(unit, number)}: this overrides the heap. Remove it, and set elasticsearch_heap"
        for number, line in lines.items()
        if has_options_file and heap.OPTION.search(line)
    ]


def check_firewall(config: Config, open_ports: Optional[Sequence[str]]) -> list[str]:
    """Return an error if the role node manages the firewall, and does not open the HTTP or the transport port."""
    if open_ports is None:
        return []
    return [
        f"{locate_setting(config, f'{kind}.port')}: the firewall does not open port {port}. "
        f"Set elasticsearch_{kind}_port to {port}"
        for kind, port in zip(("http", "transport"), config["ports"])
        if not is_port_open(port, open_ports)
    ]


def is_port_open(port: int, open_ports: Sequence[str]) -> bool:
    """Return whether a port is among ports and ranges such as ``9200-9299``."""
    ranges = [[int(number) for number in entry.split("-") if number.isdigit()] for entry in open_ports]
    return any(numbers and numbers[0] <= port <= numbers[-1] for numbers in ranges)


def check_shared_settings(config: Config, first_host: str, first: Config) -> list[str]:
    """Return an error if cluster name, security or TLS differ from the first host. Such nodes cannot join."""
    pairs = {
        "cluster.name": (config["settings"]["cluster.name"], first["settings"]["cluster.name"]),
        SECURITY: (is_secured(config), is_secured(first)),
        TLS: (config["settings"].get(TLS) == "true", first["settings"].get(TLS) == "true"),
    }
    return [
        f"{locate_setting(config, name)}: {name} is {own}, but {other} on {first_host}. "
        "Use one value for the whole group"
        for name, (own, other) in pairs.items()
        if own != other
    ]


def check_unique_member(config: Config, host: str, members: Sequence[Member]) -> list[str]:
    """Return an error if another node has the same name, or the same transport address."""
    own = next(member for member in members if member["host"] == host)
    errors = []
    for other in members:
        if other is own:
            continue
        hosts = " and ".join(sorted((host, other["host"])))
        if other["name"] == own["name"]:
            errors.append(
                f"{locate_setting(config, 'node.name')}: {hosts} both have {own['name']} as node.name. Rename one"
            )
        if other["transport"] == own["transport"]:
            errors.append(
                f"{locate_setting(config, *TRANSPORT_HOSTS)}: {hosts} both have {own['transport']} as their transport "
                "address. Give each node an address that the others can reach"
            )
    return errors


def check_discovery(config: Config, members: Sequence[Member]) -> Findings:
    """Check that the seed hosts list all master-eligible nodes."""
    settings = config["settings"]
    place = locate_setting(config, *SEED_HOSTS)
    eligible = [member for member in members if is_master_eligible(member)]
    port = get_transport_port(settings)
    seeds = [
        seed if re.search(r":[0-9]+$", seed) else f"{seed}:{port}"
        for seed in to_list(get_first_setting(settings, SEED_HOSTS))
    ]
    peers = [member["transport"] for member in eligible if member["name"] != settings["node.name"]]
    missing = ", ".join(peer for peer in peers if peer not in seeds)
    if not missing:
        return Findings()
    has_names = any(not re.fullmatch(r"([0-9.]+|\[.*\]):[0-9]+", seed) for seed in seeds)
    if has_names or "discovery.seed_providers" in settings:
        return Findings([], [f"{place}: not checked whether the seed hosts lead to {missing}: names are not resolved"])
    return Findings([f"{place}: the seed hosts lack the master-eligible node {missing}. Add it"])


def list_recovery_limits(settings: Settings, members: Sequence[Member]) -> list[tuple[str, int, int]]:
    """Return name, value and the number of such nodes, for each gateway.recover_after_* that spares no node."""
    counts = {
        "gateway.recover_after_nodes": sum(is_data_node(member) or is_master_eligible(member) for member in members),
        "gateway.recover_after_data_nodes": sum(map(is_data_node, members)),
        "gateway.recover_after_master_nodes": sum(map(is_master_eligible, members)),
    }
    limits = [
        (name, int(value), count) for name, count in counts.items() if (value := str(settings.get(name))).isdigit()
    ]
    return [(name, needed, count) for name, needed, count in limits if needed > count or needed == count > 1]


def check_recovery(config: Config, members: Sequence[Member]) -> Findings:
    """Check that gateway.recover_after_* does not ask for more nodes than the cluster has.

    After all nodes were down, the cluster opens its indices only when it has so many. Source: "Local gateway".
    """
    errors = []
    warnings = []
    for name, needed, count in list_recovery_limits(config["settings"], members):
        recovery_setting = f"{locate_setting(config, name)}: {name} is {needed}, and the cluster has {count} such nodes"
        if needed > count:
            errors.append(f"{recovery_setting}. After a power cut, it would never serve again. Lower this setting")
        else:
            warnings.append(f"{recovery_setting}. After a power cut, it serves only when all are back")
    return Findings(errors, warnings)


def check_majority(members: Sequence[Member], leaving: Sequence[str]) -> list[str]:
    """Return an error if too few master-eligible nodes would stay."""
    if any(is_master_eligible(member) and member["host"] not in leaving for member in members):
        return []
    return ["node.roles (elasticsearch_node_roles): the cluster needs a node with the role 'master' that stays"]


def check_foreign(params: Params, state: State) -> list[str]:
    """Return an error for a node that the role did not make, unless the run may take it over."""
    if not state["is_foreign"] or (params["replace_config"] and state["service_name"] == params["service_name"]):
        return [state["restart_error"]] if state["restart_error"] else []
    return [
        "an Elasticsearch cluster runs here that this role did not make. To take it over, run steadfast.ha.adopt. It "
        "writes the variables, with elasticsearch_service_name and elasticsearch_replace_config=true"
    ]


def check_running_node(config: Config, params: Params, state: State) -> list[str]:
    """Return the errors of a change to an existing node: upgrade path, foreign files, settings that split it off."""
    settings = config["settings"]
    present = state["settings"]
    errors = check_upgrade_path(config["version"], state["version"]) if state["master"] else []
    errors += [] if errors else check_old_indices(config["version"], state["index_versions"])
    errors += check_foreign(params, state)
    port = str(get_transport_port(settings))
    pairs = {
        "cluster.name": (state["cluster_name"], settings["cluster.name"]),
        TLS: (present.get(TLS, "false"), settings.get(TLS, "false")),
        "transport.port": (present.get("transport.port", port), port),
    }
    return errors + [
        f"{locate_setting(config, name)}: {name} changes from {old} to {new}. "
        "A changed node could not join the others. " + RESTART_ALL
        for name, (old, new) in pairs.items()
        if old != new and len(state["members"]) > 1 and not params["allow_unsafe_change"]
    ]


def list_unchecked_settings(config: Config) -> list[str]:
    """Return a warning for each setting whose value the server takes from its environment."""
    names = [name for name, value in config["settings"].items() if "${" in f"{name}{value}"]
    return [f"{locate_setting(config, name)}: {name} is not checked, because it contains ${{...}}" for name in names]


def list_layout_warnings(members: Sequence[Member], separates_hosts: bool) -> list[str]:
    """Return warnings about the number of master-eligible nodes, shared machines, and zones."""
    count = sum(map(is_master_eligible, members))
    warnings = []
    if count == 2:
        warnings.append(
            "With 2 master-eligible nodes, the loss of one stops the cluster. Add a third; it may be voting_only"
        )
    elif count > 2 and count % 2 == 0:
        warnings.append(f"{count} master-eligible nodes tolerate no more failures than {count - 1}. Use an odd number")
    addresses = [member["transport"].rpartition(":")[0] for member in members if is_data_node(member)]
    advice = f"Set {_SAME_HOST}: true" if len(set(addresses)) > 1 else "Add a data node on another machine"
    warnings += [
        f"Several data nodes have the address {address}, so one machine can have all copies of a shard. {advice}"
        for address in find_duplicates(addresses)
        if not separates_hosts
    ]
    zones = {member["zone"] for member in members if is_data_node(member)}
    if len(zones) > 1 and "" in zones:
        warnings.append("Some data nodes have no zone. Set elasticsearch_zone on all of them")
    return warnings


def is_secured(config: Config) -> bool:
    """Return whether the node has users. From version 8 on, that is the default."""
    default = "true" if parse_version(config["version"]) >= (8, 0, 0) else "false"
    return config["settings"].get(SECURITY, default) == "true"
