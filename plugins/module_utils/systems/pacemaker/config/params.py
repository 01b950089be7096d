# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step params: checks the variables of one host."""

from __future__ import annotations

import base64
import dataclasses
import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Union

from ....node.state_types import Opening
from ....pipeline.errors import ErrorMessage, raise_errors, suggest
from ....pipeline.inventory.members import check_members
from ....pipeline.operations.vip_verbs import select_node_secrets
from ....pipeline.types import HostInput, select_keys
from ..types import Declared, Params, VariableParams
from .cib.elements import complete_unit_name, normalize_address, to_xml_value
from .cib.group_agents import check_group_agents
from .cib.link_monitors import list_containers, list_vips
from .cib.schema import is_unmanaged, parse_boolean
from .cib.types import Clone, Configuration, Group, Pairs, Primitive, WebServer
from .former_files import check_former_files
from .keys import KEY_KINDS, check_key_variables
from .layout import DEFAULT_LAYOUT, Layout, get_key_path
from .units import list_declared_units

#: what ``ha_secrets`` can name
_SECRETS = ("key", "password", "certificate")
#: the default of ``pacemaker_cib_template``
_EMPTY_TEMPLATE = "cib.xml.j2"
#: the variables whose values become lines of corosync.conf
_COROSYNC_VARIABLES = (
    "cluster_name",
    "node_name",
    "addresses",
    "links",
    "totem",
    "quorum",
    "qdevice",
    "corosync_logging",
)


def parse_params(host_input: HostInput) -> Params:
    """Return the params of one host, with the key that its node has now. Raises ValidationError."""
    variables = dict(host_input.variables)
    # a member that was down may still be listed as absent when it is removed
    variables["absent_members"] = [
        name for name in variables["absent_members"] if name not in variables["removed_members"]
    ]
    variables["authkey"] = "".join((variables["authkey"] or "").split())
    variables["hacluster_password"] = variables["hacluster_password"] or ""
    variables["services"] = {**DEFAULT_LAYOUT["services"], **variables["services"]}
    variables["distribution"] = variables["__pacemaker_distribution"]
    variables["environment_file"] = variables["environment_file"] or variables["distribution"]["environment_file"]
    params = select_keys(VariableParams, variables)
    configuration = select_keys(Configuration, variables)
    if variables["maintenance"]:
        # without probes, Pacemaker assumes that its resources are stopped, and starts them when the maintenance ends
        switches = {"maintenance-mode": True, "enable-startup-probes": False}
        configuration["properties"] = {**configuration["properties"], **switches}

    errors = check_members("pacemaker", dataclasses.replace(host_input, variables=variables))
    errors += [*_check_member_lists(params), *_check_secrets(params), *_check_transport(params)]
    errors += check_key_variables(params)
    for name in _COROSYNC_VARIABLES:
        errors += _check_blanks(f"pacemaker_{name}", variables[name])
    if params["qdevice"] and not params["qdevice"].get("host"):
        errors.append(
            ErrorMessage(
                "pacemaker_qdevice.host: is missing. Set it to the address of the host that runs qnetd", "missing"
            )
        )
    maintenance_mode = configuration["properties"].get("maintenance-mode")
    if maintenance_mode is not None and parse_boolean(to_xml_value(maintenance_mode)) is None:
        errors.append(
            ErrorMessage(
                f"pacemaker_properties.maintenance-mode: must be true or false, not {maintenance_mode!r}", "wrong-type"
            )
        )
    if configuration["fence_delay"] < 0:
        errors.append(
            ErrorMessage(
                f"pacemaker_fence_delay: must be 0 or more seconds, not {configuration['fence_delay']}", "out-of-range"
            )
        )
    errors += check_group_agents(configuration)
    errors += _check_node_services(configuration, variables.get("node_services") or {})
    raise_errors(errors)

    layout = select_keys(Layout, variables)
    request = host_input.request
    if request.verb == "uninstall":
        raise_errors(check_former_files(layout, host_input.read_node_file))
    opens_ports = variables.get("node_manage_firewall") or variables.get("opens_ports_for_first_start")
    return {
        **params,
        "layout": layout,
        "configuration": configuration,
        "current_authkey": base64.b64encode(host_input.read_node_file(get_key_path(layout))).decode(),
        "current_keys": {path: base64.b64encode(host_input.read_node_file(path)).decode() for path in KEY_KINDS},
        "rotates": list(select_node_secrets(request, _SECRETS)) if request.verb == "rotate" else [],
        "open_ports": _list_open_ports(variables["firewall_openings"]) if opens_ports else None,
        "tolerates": _list_tolerated_findings(configuration),
        "expected_resources": _list_expected_resources(configuration),
        "declared": Declared(
            locations=configuration["locations"],
            unmanaged=_list_unmanaged(configuration),
            has_template=variables["cib_template"] != _EMPTY_TEMPLATE,
        ),
    }


def _index_meta(configuration: Configuration) -> dict[str, list[Pairs]]:
    """Return each declared primitive and fence device -> its meta attributes, and those of its group and clone."""
    servers = configuration["web_servers"]
    entries: list[Union[Primitive, Group, Clone, WebServer]] = [
        *configuration["resources"],
        *configuration["fence_devices"],
        *configuration["groups"],
        *configuration["clones"],
        *servers,
    ]
    meta = {entry["name"]: entry.get("meta") or {} for entry in entries}
    names = [entry["name"] for entry in (*configuration["resources"], *configuration["fence_devices"])]
    names += [f"{server['name']}-{part}" for server in servers for part in ("vip", "server")]
    return {name: [meta.get(owner, {}) for owner in list_containers(configuration, name)] for name in names}


def _list_expected_resources(configuration: Configuration) -> dict[str, str]:
    """Return each declared resource that should run -> its VIP, or ''."""
    addresses = {name: normalize_address(vip["address"]) for name, vip in list_vips(configuration)}
    return {
        name: addresses.get(name, "")
        for name, sets in _index_meta(configuration).items()
        if all(str(meta.get("target-role")).lower() != "stopped" for meta in sets)
    }


def _list_unmanaged(configuration: Configuration) -> list[str]:
    defaults = configuration["resource_defaults"]
    return [name for name, sets in _index_meta(configuration).items() if any(map(is_unmanaged, [*sets, defaults]))]


def _check_node_services(configuration: Configuration, modes: Mapping[str, str]) -> Iterator[str]:
    """Yield an error for each unit that both ``node_services`` and Pacemaker would start."""
    units = list_declared_units(configuration)
    for name, mode in modes.items():
        if mode == "started" and complete_unit_name(name) in map(complete_unit_name, units):
            yield ErrorMessage(
                f"node_services.{name}: would start it on every node, but Pacemaker starts it. Remove the entry",
                "conflict",
            )


def _check_member_lists(params: VariableParams) -> Iterator[str]:
    for name in params["reset_members"]:
        if name not in params["members"]:
            yield ErrorMessage(
                f"pacemaker_reset_members: unknown member {suggest(name, params['members'])}", "unknown-value"
            )
    for name in params["removed_members"]:
        if name in params["members"]:
            yield ErrorMessage(
                f"pacemaker_removed_members: {name} is still a member. Remove it from the group, or from this list",
                "conflict",
            )


def _check_secrets(params: VariableParams) -> Iterator[str]:
    """Yield an error if the corosync key is invalid."""
    if params["authkey"] and not _is_valid_authkey(params["authkey"]):
        yield ErrorMessage(
            "pacemaker_authkey: must be 128 to 4096 bytes in base64, as from 'openssl rand -base64 256'", "wrong-format"
        )


def _is_valid_authkey(text: str) -> bool:
    try:
        return 128 <= len(base64.b64decode(text, validate=True)) <= 4096
    except ValueError:
        return False


def _check_transport(params: VariableParams) -> Iterator[str]:
    if params["transport"] != "knet" and (params["crypto_cipher"], params["crypto_hash"]) != ("none", "none"):
        yield (
            ErrorMessage(
                f"pacemaker_transport: {params['transport']} neither signs nor encrypts. Use knet, or set "
                "pacemaker_crypto_cipher and pacemaker_crypto_hash to 'none'. "
                "Then any host that reaches the port can join",
                "conflict",
            )
        )


def _check_blanks(variable: str, value: object) -> Iterator[str]:
    """Yield an error for each text that is empty or has outer blanks, which corosync would remove."""
    if isinstance(value, Mapping):
        for key, entry in value.items():
            yield from _check_blanks(f"{variable}.{key}", entry)
    elif isinstance(value, list):
        for index, entry in enumerate(value):
            yield from _check_blanks(f"{variable}[{index}]", entry)
    elif isinstance(value, str) and (not value or value != value.strip()):
        yield ErrorMessage(f"{variable}: must not be empty, or start or end with a blank", "bad-character")


def _list_open_ports(openings: Sequence[Opening]) -> dict[str, list[list[int]]]:
    """Return protocol -> the port ranges that the firewall opens.

    The check of the firewall's variables reports a malformed opening.
    """
    ranges: dict[str, list[list[int]]] = {}
    for opening in openings:
        for first, last in re.findall(r"(\d+)(?:[-:](\d+))?", str(opening.get("port"))):
            ranges.setdefault(opening.get("protocol", "tcp"), []).append([int(first), int(last or first)])
    return ranges


def _list_tolerated_findings(configuration: Configuration) -> list[str]:
    """Return the kinds of findings that verify only warns of: past failures, and what the properties cause."""
    properties = configuration["properties"]
    if parse_boolean(to_xml_value(properties.get("maintenance-mode"))):
        return ["failures", "maintenance", "probes"]
    return ["failures", "probes"] if "enable-startup-probes" in properties else ["failures"]
