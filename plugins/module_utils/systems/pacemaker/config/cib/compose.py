# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns the CIB variables and the user's template into the XML that the CIB should have."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Optional
from xml.etree.ElementTree import Element

from .....pipeline.errors import ValidationError
from .....pipeline.rendered_files import RenderedFile
from . import fencing, sections, template_objects
from .agents import Agent
from .checks import convert_pairs, require_id, require_known, require_node
from .constraints import build_constraints
from .elements import get_id, has_rule, make_id
from .existing import ExistingObjects
from .group_agents import add_group_agents, find_unused_agents
from .link_monitors import add_link_monitors, find_unused_monitors
from .resources import AgentInputs, build_resources
from .reuse_ids import is_equivalent
from .schema import FENCING_SWITCHES, PROPERTIES, READ_ONLY_PROPERTIES, RENAMED_PROPERTIES
from .template import CibTemplate, parse_template
from .types import Configuration, Pairs, Secrets

#: stored in the CIBs of running clusters, so it must not change
_DEFAULT_ID_PREFIX = "steadfast-usual"

#: the value of ``pacemaker_without_fencing`` that disables fencing
WITHOUT_FENCING = "I accept that data may be lost"


def make_default_id(name: str, value: str) -> str:
    """Return the id of a pair that holds a default of the role.

    The id contains the value. Any tool that changes the value either keeps the id or makes a new one.
    In both cases id and value no longer agree, and the role leaves the pair alone.
    """
    return make_id(_DEFAULT_ID_PREFIX, name, value)


def is_role_default(pair: Element) -> bool:
    """Return whether a pair still holds the default that the role has set."""
    return pair.get("id") == make_default_id(pair.get("name", ""), pair.get("value", ""))


def is_platform_default(pair: Element) -> bool:
    """Return whether a pair is still the stickiness with which each CIB begins on EL. pcs changes only its value."""
    return (pair.get("id"), pair.get("value")) == ("build-resource-stickiness", "1")


def is_default(pair: Element) -> bool:
    """Return whether the role or the platform has set a pair, and not the user."""
    return is_role_default(pair) or is_platform_default(pair)


@dataclass(frozen=True)
class DesiredPairs:
    """The pairs that a section should have. Declared values win over defaults."""

    defaults: Mapping[str, str]
    declared: Mapping[str, str]
    #: whole sets, from the template
    sets: Sequence[Element] = ()

    @property
    def names_in_sets(self) -> set[str]:
        """The names that those of ``sets`` have that always apply."""
        return {pair.get("name", "") for entry in self.sets if not has_rule(entry) for pair in entry}

    def resolve(self, live_pairs: Iterable[Element]) -> dict[str, str]:
        """Return the pairs to set: the declared ones, and the defaults that no operator has overridden."""
        overridden = {pair.get("name") for pair in live_pairs if not is_default(pair)} | self.names_in_sets
        return {**{name: value for name, value in self.defaults.items() if name not in overridden}, **self.declared}

    def make_pair_id(self, set_id: str, name: str) -> str:
        """Return the id of an ``nvpair`` in the set ``set_id``."""
        return make_id(set_id, name) if name in self.declared else make_default_id(name, self.defaults[name])


@dataclass(frozen=True)
class DesiredCib:
    """The declared content of the CIB. The elements are new, with our own ids."""

    properties: DesiredPairs
    resource_defaults: DesiredPairs
    operation_defaults: DesiredPairs
    node_attributes: dict[str, dict[str, str]]
    node_utilization: dict[str, dict[str, str]]
    resources: list[Element]
    constraints: list[Element]
    fence_levels: list[Element]
    alerts: list[Element]
    acls: list[Element]
    tags: list[Element]
    #: ids of the objects to remove
    absent: frozenset[str]
    #: (resource or alert, parameter) of the secrets to set, and of those to remove
    secrets: frozenset[tuple[str, str]]
    removed_secrets: frozenset[tuple[str, str]]
    template: CibTemplate


def compose_cib(
    configuration: Configuration,
    secrets: Secrets,
    agents: Mapping[str, Agent],
    existing: ExistingObjects,
    xml: Optional[RenderedFile] = None,
) -> DesiredCib:
    """Build the declared content of the CIB from the variables. Raises ValidationError for the first error.

    ``agents`` has the metadata of the agents that are installed. The parameters of other agents are not checked.
    ``xml`` is the rendered template.
    """
    template = parse_template(xml)
    existing = template_objects.add_names(existing, template)
    configuration = template_objects.add_single_pairs(configuration, template)
    configuration = add_group_agents(add_link_monitors(configuration, existing), existing)
    secret_values = {owner: convert_pairs(f"pacemaker_secrets.{owner}", pairs) for owner, pairs in secrets.items()}
    removed_secrets = frozenset(
        (owner, name) for owner, pairs in secrets.items() for name in pairs or () if pairs[name] is None
    )
    kept_secrets = {
        owner: [name for name in names if (owner, name) not in removed_secrets]
        for owner, names in existing.secrets.items()
    }
    inputs = AgentInputs(agents, secret_values, kept_secrets)
    template_objects.complete_objects(template, inputs)
    index = build_resources(configuration, inputs, existing.nodes, template)
    alerts = sections.build_alerts(configuration, secret_values) + template.list_objects("alerts")
    owners = [
        get_id(element) for element in (*index.by_name.values(), *alerts) if element.tag in ("primitive", "alert")
    ]
    for owner in secrets:
        require_known("pacemaker_secrets", "resource or alert", owner, owners)

    absent = frozenset(require_id("pacemaker_absent", name) for name in configuration.get("absent") or ())
    for name in sorted(absent & index.by_name.keys()):
        raise ValidationError(f"pacemaker_absent: {name} is also declared. Remove it in one place")
    resource_names = {*index.by_name, *existing.resources} - absent
    tag_names = {*(tag["name"] for tag in configuration.get("tags") or ()), *existing.tags} - absent
    constraints = build_constraints(configuration, resource_names | tag_names, index.nodes)
    constraints += template.list_objects("constraints")
    template_objects.check_references(template, resource_names | tag_names, index.nodes, absent)
    absent |= find_unused_agents(existing, index.by_name, absent)
    if "link_monitor_enabled" in configuration:
        absent |= find_unused_monitors(existing, {*index.by_name, *map(get_id, constraints)}, absent)

    devices = dict(existing.fence_devices)
    for name, resource in index.by_name.items():
        if resource.get("class") == "stonith":
            devices[name] = fencing.read_targets(resource)
    devices = {name: targets for name, targets in devices.items() if name not in absent}
    properties = _add_sets(_compose_properties(configuration, existing), template, "crm_config")
    fence_levels = sections.build_fence_levels(configuration, devices, index.nodes)
    fence_levels += template.list_objects("fencing-topology")
    if properties.declared["stonith-enabled"] == "true":
        watchdog = existing.watchdog or fencing.has_watchdog({**properties.defaults, **properties.declared})
        _require_fencing(existing.members, devices, fence_levels, watchdog)
        declared_devices = [resource for resource in index.by_name.values() if resource.get("class") == "stonith"]
        has_own_delay = (
            any(map(fencing.has_own_delay, declared_devices))
            or set(existing.delayed_devices) - index.by_name.keys() - absent
            or fencing.has_priority_delay({**properties.defaults, **existing.properties, **properties.declared})
        )
        if configuration.get("fence_delay") and len(existing.members) == 2 and not has_own_delay:
            fencing.add_default_delay(declared_devices, fence_levels, existing.members, configuration["fence_delay"])

    resource_defaults = DesiredPairs(
        convert_pairs("pacemaker_default_resource_defaults", configuration.get("default_resource_defaults")),
        convert_pairs("pacemaker_resource_defaults", configuration.get("resource_defaults")),
    )
    operation_defaults = convert_pairs("pacemaker_operation_defaults", configuration.get("operation_defaults"))
    return DesiredCib(
        properties=properties,
        resource_defaults=_add_sets(resource_defaults, template, "rsc_defaults"),
        operation_defaults=_add_sets(DesiredPairs({}, operation_defaults), template, "op_defaults"),
        node_attributes=_convert_by_node(
            "pacemaker_node_attributes", configuration.get("node_attributes"), index.nodes
        ),
        node_utilization=_convert_by_node(
            "pacemaker_node_utilization", configuration.get("node_utilization"), index.nodes
        ),
        resources=[index.by_name[name] for name in index.top_level],
        constraints=constraints,
        fence_levels=fence_levels,
        alerts=alerts,
        acls=sections.build_acls(configuration, set(existing.acl_roles) - absent) + template.list_objects("acls"),
        tags=sections.build_tags(configuration, {*resource_names, *map(get_id, constraints)})
        + template.list_objects("tags"),
        absent=absent,
        secrets=frozenset((owner, name) for owner, pairs in secret_values.items() for name in pairs),
        removed_secrets=removed_secrets,
        template=template,
    )


def _add_sets(pairs: DesiredPairs, template: CibTemplate, section: str) -> DesiredPairs:
    """Return the pairs of the variables together with the template's sets. Raises ValidationError."""
    result = replace(pairs, sets=template_objects.list_own_sets(template, section))
    template_objects.check_precedence(template, section, pairs.declared, pairs.defaults.keys() - result.names_in_sets)
    return result


def _compose_properties(configuration: Configuration, existing: ExistingObjects) -> DesiredPairs:
    """Return the declared and the default cluster properties, with stonith-enabled. Raises ValidationError."""
    consent = configuration.get("without_fencing") or ""
    if consent not in ("", WITHOUT_FENCING):
        raise ValidationError(f"pacemaker_without_fencing: must be exactly {WITHOUT_FENCING!r}, not {consent!r}")
    declared = _convert_properties("pacemaker_properties", configuration.get("properties"))
    defaults = _convert_properties("pacemaker_default_properties", configuration.get("default_properties"))
    declared["stonith-enabled"] = "false" if consent else "true"
    return DesiredPairs(defaults, _add_other_names(declared, existing.properties))


def _add_other_names(declared: Mapping[str, str], present: Collection[str]) -> dict[str, str]:
    """Return properties that mean the same to each version of Pacemaker. Raises ValidationError."""
    result = dict(declared)
    for old, new in RENAMED_PROPERTIES.items():
        if new in declared and not is_equivalent(old, result.setdefault(old, declared[new]), declared[new]):
            raise ValidationError(f"pacemaker_properties: {old} and {new} are the same option. Remove one of them")
        if old in declared and new in present:
            result.setdefault(new, declared[old])
    return result


def _convert_properties(variable: str, properties: Optional[Pairs]) -> dict[str, str]:
    for name in properties or ():
        if name in FENCING_SWITCHES:
            raise ValidationError(
                f"{variable}.{name}: is set by the role. Remove it. To disable fencing, see pacemaker_without_fencing"
            )
        # Pacemaker's schema refuses these, so they cannot be names of the user's.
        if (correct := str(name).replace("_", "-")) != name and correct in {*PROPERTIES, *FENCING_SWITCHES}:
            raise ValidationError(f"{variable}: unknown option {name!r}; Pacemaker's is {correct!r}")
        if name in READ_ONLY_PROPERTIES:
            raise ValidationError(f"{variable}.{name}: is set by the cluster. Remove it")
    return convert_pairs(variable, properties)


def _require_fencing(
    members: Collection[str], devices: fencing.DeviceTargets, levels: list[Element], watchdog: bool
) -> None:
    """Raise ValidationError unless a fence device covers each member."""
    if not devices:
        raise ValidationError(
            "pacemaker_fence_devices: is empty. Without fencing, a failed node blocks the cluster or damages data. "
            f"Declare a device, or set pacemaker_without_fencing to {WITHOUT_FENCING!r}"
        )
    unfenced = fencing.find_unfenced_nodes(members, devices, levels, watchdog=watchdog)
    if unfenced:
        raise ValidationError(
            f"pacemaker_fence_devices: none of {', '.join(devices)} fences {', '.join(unfenced)}, so the cluster would "
            "block if such a node fails. Add each to nodes or ports of a device. If it has pacemaker_fence_levels, "
            "add it to all devices of one level"
        )


def _convert_by_node(
    variable: str, by_node: Optional[dict[str, Pairs]], nodes: Collection[str]
) -> dict[str, dict[str, str]]:
    """Return node -> its attributes as XML text. Raises ValidationError for an unknown node."""
    return {
        require_node(variable, str(node), nodes): convert_pairs(f"{variable}.{node}", pairs)
        for node, pairs in (by_node or {}).items()
    }
