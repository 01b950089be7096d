# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filters for the templates and the firewall openings of the roles tomcat and mod_jk.

Ansible loads all filter files of the collection in each task. So each filter imports its code when it is called.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from ..module_utils.pipeline.types import Variables
    from ..module_utils.systems.tomcat.config.catalina.types import Attributes, InstanceEntry
    from ..module_utils.systems.tomcat.types import Params
    from ..plugin_utils.steps.results import HostResult

_XML_ESCAPES = str.maketrans(
    {"&": "&amp;", "<": "&lt;", ">": "&gt;", '"': "&quot;", "\n": "&#10;", "\r": "&#13;", "\t": "&#9;"}
)


def tomcat_attributes(options: Attributes, /, **defaults: object) -> str:
    """Return XML attributes, escaped. ``options`` replace ``defaults``. A null in ``options`` keeps the default."""
    attributes = {**defaults, **{name: value for name, value in options.items() if value is not None}}
    texts = {name: str(value).lower() if isinstance(value, bool) else str(value) for name, value in attributes.items()}
    return " ".join(f'{name}="{text.translate(_XML_ESCAPES)}"' for name, text in texts.items())


def tomcat_class(name: str) -> str:
    """Return the full class name of a valve or an interceptor, or '' for a class that Tomcat no longer needs."""
    from ..module_utils.systems.tomcat.config.catalina.schema import expand_class

    return expand_class(name)


def tomcat_send_flags(value: object) -> int:
    """Return channelSendOptions as a number, from a number or from a list of flags."""
    from ..module_utils.systems.tomcat.config.catalina.schema import parse_send_options

    return parse_send_options(value)


def tomcat_ports(entries: Sequence[InstanceEntry], first_ports: Attributes, step: int, kind: str) -> list[int]:
    """Return the ports of one kind that the instances of a host have."""
    from ..module_utils.systems.tomcat.config.catalina.instances import compute_ports

    return [compute_ports(position, first_ports, int(step), entry)[kind] for position, entry in enumerate(entries)]


def tomcat_balancer_addresses(names: Sequence[str], hostvars: Mapping[str, Mapping[str, Sequence[str]]]) -> list[str]:
    """Return the ``mod_jk_addresses`` of each balancer, or its name, which the firewall resolves."""
    declared = [(hostvars.get(name) or {}).get("mod_jk_addresses") or [name] for name in names]
    return [str(source) for entry in declared for source in (entry.split(",") if isinstance(entry, str) else entry)]


def tomcat_discovery(results: Sequence[HostResult], params: Params | None) -> dict[str, bool | list[str]]:
    """Return how tomcat_info has to read a cluster that the roles have not built; empty if the variables count."""
    # A host whose variables are invalid has no params and no state.
    states: list[Variables] = [result.get("state", {}) for result in results]
    has_members = not params or params["tomcats"] or params["balancers"]
    if has_members and not all(state.get("is_discovered") for state in states):
        return {}
    paths = {path for state in states for instance in state.get("instances", {}).values() for path in instance["paths"]}
    return {"discovers": True, "paths": sorted(paths)}


def mod_jk_directives(options: Attributes, worker_type: str) -> dict[str, str]:
    """Return the directives of a variable in the spelling of mod_jk, without those that the role computes."""
    from ..module_utils.systems.tomcat.config.mod_jk.params import select_plain_directives

    return select_plain_directives(options, worker_type)


def mod_jk_endpoint(address: str, port: int) -> str:
    """Return ``ADDRESS:PORT`` for Apache, with an IPv6 address in brackets."""
    from ..module_utils.systems.tomcat.config.ports import format_endpoint

    return format_endpoint(address, port)


class FilterModule:
    """The filters of this file."""

    def filters(self) -> dict[str, Callable[..., object]]:
        """Return each filter by its name."""
        return {
            "mod_jk_directives": mod_jk_directives,
            "mod_jk_endpoint": mod_jk_endpoint,
            "tomcat_attributes": tomcat_attributes,
            "tomcat_balancer_addresses": tomcat_balancer_addresses,
            "tomcat_class": tomcat_class,
            "tomcat_discovery": tomcat_discovery,
            "tomcat_ports": tomcat_ports,
            "tomcat_send_flags": tomcat_send_flags,
        }
