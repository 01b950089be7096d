# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step values: what the templates need from other hosts, from the node, and from the controller."""

from __future__ import annotations

import os
from typing import NamedTuple, Optional

from ....host.files import hash_file
from ....host.git import is_ignored_by_git
from ....pipeline.errors import ErrorMessage, ValidationError, group_by_message, raise_errors
from ....pipeline.variables.controller import check_lasting, check_readable, check_writable
from ..types import ClusterNode, ElasticsearchCluster, Params, State, Values
from . import certificate, protection
from .addresses import (
    ANY_ADDRESS,
    format_transport,
    is_data_node,
    is_master_eligible,
    list_bind_addresses,
    resolve_address,
)
from .checksum import check_checksum
from .declared import VARIABLES
from .heap import MIB, compute_heap_bytes
from .params import check_installation
from .schema import to_list
from .settings import BASIC_ROLES, get_roles, has_default_roles
from .uids import choose_uids

#: Variables that are about the whole cluster. The rules compare the settings of elasticsearch.yml.
SHARED_VARIABLES = ("ca_dir", "leaving")


class _Shared(NamedTuple):
    """What is the same for all hosts."""

    members: list[ClusterNode]
    absent: list[ClusterNode]
    #: see ``protection``
    reference: Optional[State]
    source: str
    uids: dict[str, Optional[int]]


def compute_values(cluster: ElasticsearchCluster) -> dict[str, Values]:
    """Return the values of each host. Raises ValidationError."""
    if not cluster.request.verb:
        raise_errors(group_by_message({host: check_installation(node.params) for host, node in cluster.nodes.items()}))
    members = [
        _describe_present_member(cluster, host) if host in cluster.nodes else _describe_absent_member(cluster, host)
        for host in cluster.members
    ]
    absent = [member for member in members if member["host"] not in cluster.nodes]
    source = protection.find_source(cluster)
    uids = choose_uids({host: state["accounts"] for host, state in cluster.states.items()})
    shared = _Shared(
        members=members,
        absent=absent,
        reference=protection.find_reference(cluster.states),
        source=source,
        uids={host: uid for host, uid in uids.items() if host not in cluster.shared_params["leaving"]},
    )
    values = {}
    errors = {}
    for host in cluster.nodes:
        try:
            values[host] = _compute_host_values(cluster, host, shared)
        except ValidationError as error:
            errors[host] = error.messages
    raise_errors(_check_shared_variables(cluster) + group_by_message(errors) + _check_local_files(cluster))
    if not cluster.request.verb and any(entry["renewal"] for entry in values.values()):
        is_ca_new = not any(entry["cas"] for entry in values.values())
        check_can_sign(cluster.shared_params["ca_dir"], must_last=is_ca_new)
    return values


def _choose_roles(cluster: ElasticsearchCluster, host: str) -> Optional[list[str]]:
    """Return the roles to write into the file of a node, or None for the default of the server.

    Without the variable, a node keeps its roles. A new one brings no other roles into a cluster that runs.
    """
    if (roles := cluster.nodes[host].params["node_roles"]) is not None:
        return roles
    existing = {
        name: state["settings"]
        for name, state in cluster.states.items()
        if state["settings"] and (state["joined"] or state["data"])
    }
    if host in existing:
        return None if has_default_roles(existing[host]) else get_roles(existing[host])
    if existing and not any(map(has_default_roles, existing.values())):
        return list(BASIC_ROLES)
    return None


def list_roles(cluster: ElasticsearchCluster, host: str) -> list[str]:
    """Return the roles of a member that is in this run; of the server's default, the basic ones."""
    roles = _choose_roles(cluster, host)
    return list(BASIC_ROLES) if roles is None else roles


def _describe_present_member(cluster: ElasticsearchCluster, host: str) -> ClusterNode:
    """Return name, roles, transport address and zone of a member that is in this run."""
    node = cluster.nodes[host]
    params = node.params
    address = resolve_address(host, "transport_address", params["transport_address"], node.state)
    return {
        "host": host,
        "name": params["node_name"],
        "roles": list_roles(cluster, host),
        "transport": format_transport(address, params["transport_port"]),
        "zone": params["zone"],
    }


def _describe_absent_member(cluster: ElasticsearchCluster, host: str) -> ClusterNode:
    """Return name, roles, transport address and zone of a member that is down, from the inventory."""
    variables = cluster.inventory.get(host, {})
    shared = cluster.shared_params
    address = str(variables.get("transport_address") or variables.get("address") or "_")
    if address.startswith("_") or address in ANY_ADDRESS:
        raise ValidationError(
            f"{host} is absent, so its address cannot be read. Set its elasticsearch_address to that address"
        )
    roles = variables.get("node_roles", shared["node_roles"])
    return {
        "host": host,
        "name": str(variables.get("node_name", host)),
        "roles": to_list(BASIC_ROLES if roles is None else roles),
        "transport": format_transport(address, int(variables.get("transport_port", shared["transport_port"]))),
        "zone": str(variables.get("zone", "")),
    }


def _compute_host_values(cluster: ElasticsearchCluster, host: str, shared: _Shared) -> Values:
    """Return the addresses, seed hosts, heap and certificates of one host. Raises ValidationError."""
    node = cluster.nodes[host]
    params = node.params
    state = node.state
    members = shared.members
    ca_dir = params["ca_dir"]
    memory = state["memory"]
    raise_errors(check_foreign(params, state))
    if not params["version"]:
        raise ValidationError(
            ErrorMessage("elasticsearch_version is not set. Set it to an exact version, such as 9.5.3", "missing")
        )
    address = resolve_address(host, "address", params["address"], state)
    transport_address = resolve_address(host, "transport_address", params["transport_address"], state)
    bind = list_bind_addresses(params["bind"], params["address"], address)
    heap = compute_heap_bytes(params["heap"], params["memory_percent"], memory["bytes"], memory["source"])
    names = [host, params["node_name"], address, transport_address, "localhost", "127.0.0.1"]
    names += params["certificate_names"]
    files = {"ca.crt": "ca.crt", "node.key": f"{host}.key", "node.crt": f"{host}.crt"} if ca_dir else {}
    raise_errors(check_readable("elasticsearch_ca_dir", [f"{ca_dir}/{file}" for file in files.values()]))
    renewal = certificate.list_renewal_reasons(ca_dir, host, names) if ca_dir else []
    generation = protection.plan_generation(params, shared.reference, shared.source, cluster.nodes[shared.source].state)
    machines = [member["transport"].rpartition(":")[0] for member in members if is_data_node(member)]
    return {
        "config": {
            "node_roles": _choose_roles(cluster, host),
            "address": address,
            "transport_address": transport_address,
            "bind": bind,
            "transport_bind": list_bind_addresses([transport_address, *bind], "", ""),
            # Sorted, so that the order of the inventory changes no file.
            "seed_hosts": sorted(member["transport"] for member in members if is_master_eligible(member)),
            "zones": sorted({member["zone"] for member in members} - {""}),
            # On a single machine, the setting would leave every shard without a replica.
            "separates_hosts": 1 < len(set(machines)) < len(machines),
            "data_dirs": params["data_dir"],
            "security_enabled": protection.choose_security(params, shared.reference),
            "own_tls": protection.list_own_tls(params, generation),
        },
        "jvm": {"heap_mib": heap // MIB, "options": params["jvm_options"]},
        "absent_members": shared.absent,
        "lacks_gitignore": host == cluster.shared_params["host"] and _lacks_gitignore(ca_dir),
        "generation": generation,
        "new_uid": shared.uids.get(host) if state["accounts"]["uid"] is None else None,
        "uids": shared.uids,
        "names": names,
        "renewal": renewal,
        "lost_names": certificate.list_lost_names(ca_dir, host, names) if renewal else [],
        "cas": certificate.read_certificates(f"{ca_dir}/ca.crt") if ca_dir else [],
        "next_ca": "".join(certificate.read_certificates(f"{ca_dir}/{certificate.NEXT_DIR}/ca.crt")) if ca_dir else "",
        "certificates": [
            {
                "dest": f"{params['config_dir']}/certs/{name}",
                "file": f"{ca_dir}/{file}",
                "sum": hash_file(f"{ca_dir}/{file}"),
            }
            for name, file in files.items()
        ],
    }


def _lacks_gitignore(directory: str) -> bool:
    """Return whether git would add the keys of a CA. A directory that is read-only or temporary stays as it is."""
    variable = "elasticsearch_ca_dir"
    if not os.path.isdir(directory) or check_writable(variable, directory) or check_lasting(variable, directory):
        return False
    return not is_ignored_by_git(directory, certificate.KEY_FILES)


def _check_shared_variables(cluster: ElasticsearchCluster) -> list[str]:
    first = cluster.shared_params
    errors = []
    for host, node in cluster.nodes.items():
        keys = [key for key in SHARED_VARIABLES if node.params.get(key) != first.get(key)]
        keys += [
            variable
            for variable, kind in VARIABLES.items()
            if [entry for entry in node.params["objects"] if entry["kind"] == kind]
            != [entry for entry in first["objects"] if entry["kind"] == kind]
        ]
        errors += [
            f"elasticsearch_{key} differs between {first['host']} and {host}. Set it once, for the whole group"
            for key in keys
        ]
    return errors


def _check_local_files(cluster: ElasticsearchCluster) -> list[str]:
    """Return an error for each source file on the controller that is missing or has a wrong checksum.

    The step plan searches for a relative path. The node checks every file again.
    """
    sources = [
        node.params["source"]
        for node in cluster.nodes.values()
        if node.params["install"] != "repository" and not node.params["home"]
    ]
    sources += [plugin for node in cluster.nodes.values() for plugin in node.params["plugins"]]
    files = {(source["file"], source["checksum"]) for source in sources if os.path.isabs(source.get("file", ""))}
    unreadable = check_readable("elasticsearch_source or elasticsearch_plugins", sorted(dict(files)))
    return unreadable or [error for path, checksum in sorted(files) for error in check_checksum(path, checksum, path)]


def check_foreign(params: Params, state: State) -> list[str]:
    """Return an error for a node that the role did not make, unless the run may take it over."""
    if not state["is_foreign"] or (params["replace_config"] and state["service_name"] == params["service_name"]):
        return [state["restart_error"]] if state["restart_error"] else []
    return [
        "an Elasticsearch cluster runs here that this role did not make. To take it over, run steadfast.ha.adopt. It "
        "writes the variables, with elasticsearch_service_name and elasticsearch_replace_config=true"
    ]


def check_can_sign(directory: str, *, must_last: bool) -> None:
    """Raise ValidationError unless this user can make certificates in the directory of the CA.

    ``must_last``: whether the run writes something there that a later run cannot make again.
    """
    variable = "elasticsearch_ca_dir"
    raise_errors(check_lasting(variable, directory) if must_last else [])
    raise_errors(check_writable(variable, directory) + check_readable(variable, [f"{directory}/ca.key"]))
