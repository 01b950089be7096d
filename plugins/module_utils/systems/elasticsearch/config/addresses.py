# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The nodes of a cluster and their addresses."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Sequence

from ....pipeline.errors import ErrorMessage, ValidationError
from ..types import ClusterNode, Settings, State
from .schema import to_list
from .settings import SEED_HOSTS, get_first_setting, get_transport_port

ANY_ADDRESS = ("0.0.0.0", "0", "::")  # noqa: S104 - compared, not bound
#: what Java calls site-local
_SITE = [ipaddress.ip_network(item) for item in ("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "fec0::/10")]


def is_master_eligible(member: ClusterNode) -> bool:
    """Return whether a node is master-eligible."""
    return "master" in member["roles"]


def is_data_node(member: ClusterNode) -> bool:
    """Return whether a node may hold shards."""
    return any(role == "data" or role.startswith("data_") for role in member["roles"])


def format_transport(address: str, port: int) -> str:
    """Return ``address:port``, with an IPv6 address in brackets."""
    return f"[{address}]:{port}" if ":" in address else f"{address}:{port}"


def resolve_address(host: str, variable: str, host_value: str, state: State) -> str:
    """Return the address that a special value such as ``_site_``, ``_eth0:ipv6_`` or ``0.0.0.0`` means on a node.

    Of several it takes the one in use, then IPv4, then that of the default route. Raises ValidationError without one.
    """
    special = re.fullmatch(r"_(.+?)(?::ipv([46]))?_", host_value)
    if host_value and not special and host_value not in ANY_ADDRESS:
        return host_value.strip("[]")
    name, family = special.groups() if special else ("", None)
    in_use = state["settings"].get("network.publish_host" if variable == "address" else "transport.publish_host")
    in_use = in_use or state["settings"].get("network.publish_host")
    candidates = []
    for device, entries in state["interfaces"].items():
        for index, entry in enumerate(entries):
            address = ipaddress.ip_address(entry["address"])
            kinds = (
                ["local"] if address.is_loopback else ["", "site" if any(address in net for net in _SITE) else "global"]
            )
            # an address with a label of its own is a VIP
            is_own = not address.is_link_local and entry["label"] in ("", device)
            if is_own and name in (device, *kinds) and family in (None, str(address.version)):
                rank = (str(address) != in_use, address.version, device != state["default_interface"], device, index)
                candidates.append((rank, str(address)))
    if not candidates:
        interface_names = ", ".join(state["interfaces"])
        raise ValidationError(
            ErrorMessage(
                f"elasticsearch_{variable}: {host} has no address for {host_value!r}. "
                f"Its interfaces: {interface_names}",
                "unknown-value",
            )
        )
    return min(candidates)[1]


def list_bind_addresses(bind: Sequence[str], host_value: str, address: str) -> list[str]:
    """Return what the node listens on. The server refuses "all addresses" beside others."""
    wildcards = [item for item in bind if item in ANY_ADDRESS]
    return wildcards[:1] or list(dict.fromkeys(address if item == host_value else item for item in bind))


def is_loopback_name(address: str) -> bool:
    """Return whether a name or an address, with or without a port, is one that each host has for itself."""
    return address.startswith(("127.", "::1", "[::1]", "localhost"))


def split_seed(seed: str, default_port: int) -> tuple[str, int]:
    """Return host and port of a seed host; of a range, the first port."""
    match = re.fullmatch(r"(\[.*\]|[^:]*):(\d+)(?:-\d+)?", seed)
    return (match[1].strip("[]"), int(match[2])) if match else (seed.strip("[]"), default_port)


def list_seeds(settings: Settings) -> list[tuple[str, int]]:
    """Return host and port of each seed host that does not come from the environment."""
    seeds = to_list(get_first_setting(settings, SEED_HOSTS))
    return [split_seed(seed, get_transport_port(settings)) for seed in seeds if "${" not in seed]
