# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Exports a live CIB as variables of the role, to adopt a cluster that was built by hand.

Declaring the export changes nothing but what ``not_expressible`` lists. Secrets are named, and stay in the cluster.
"""

from __future__ import annotations

import contextlib
from collections.abc import Collection, Iterator, Mapping
from typing import Optional
from xml.etree.ElementTree import Element

from .....host.secret_lines import mask_after_keywords
from .....pipeline.errors import ValidationError
from .compose import WITHOUT_FENCING, compose_cib, is_platform_default
from .describe import get_object_id
from .elements import (
    find_contested_names,
    find_dependencies,
    find_members,
    get_id,
    has_rule,
    is_move_constraint,
    list_section_sets,
    read_agent_name,
    read_pairs,
)
from .existing import drop_ignored_properties, find_existing_objects
from .export_constraints import export_colocation, export_location, export_order, read_role
from .merge import Scope, merge_cib
from .near_misses import describe_near_miss
from .schema import (
    CLONE_META,
    FENCING_SWITCHES,
    META,
    OPERATION_DEFAULTS,
    PROPERTIES,
    READ_ONLY_PROPERTIES,
    RESOURCE_TAGS,
    SWITCHED_META,
    SWITCHED_PROPERTIES,
    is_secret,
    parse_boolean,
)
from .types import (
    AclRole,
    AclSubject,
    Alert,
    Clone,
    Configuration,
    FenceDevice,
    FenceLevel,
    Group,
    Operation,
    Pairs,
    Permission,
    Primitive,
    Recipient,
    Resource,
)


class Export:
    """The configuration of a CIB as variables, and what they leave out."""

    def __init__(self, cib: Element, *, is_exact: bool = False) -> None:
        """With ``is_exact``, an object is also left out if a run would change it, or if a value has a secret in it."""
        self._is_exact = is_exact
        #: why the role would refuse the variables as a whole, or ''
        self.refusal = ""
        self.configuration: Configuration = {}
        #: one message for each thing that the variables cannot express
        self.not_expressible: list[str] = []
        #: those of them that a run would add to the CIB
        self.additions: list[str] = []
        #: the ids of the objects that they are about
        self._reported: set[str] = set()
        #: resource or alert -> the parameters that belong into pacemaker_secrets
        self.secrets: dict[str, list[str]] = {}
        self.warnings: list[str] = []
        self._cib = cib
        self._existing = find_existing_objects(cib)
        self._left_out: set[str] = set()
        self._exportable = _find_exportable_names(cib, ())
        self._export_properties()
        for resource in cib.findall("configuration/resources/*"):
            with self._leave_out_if_refused("resource", resource):
                self._export_resource(resource)
        self._export_tags(self._export_constraints())
        self._export_fence_levels()
        for alert in cib.findall("configuration/alerts/alert"):
            with self._leave_out_if_refused("alert", alert):
                self.configuration["alerts"] = [self._export_alert(alert)]
        self._export_acls()
        self._export_nodes()
        self._report_remaining_differences()

    def to_variables(self) -> dict[str, object]:
        """Return the variables by their full names, without options that are empty."""
        variables = {f"pacemaker_{key}": _drop_empty(value) for key, value in self.configuration.items() if value}
        # the role's defaults must not apply to a cluster that runs without them
        variables.update(pacemaker_default_properties={}, pacemaker_default_resource_defaults={})
        return {**variables, "pacemaker_fence_delay": 0}

    @contextlib.contextmanager
    def _leave_out_if_refused(self, kind: str, element: Element) -> Iterator[None]:
        """Let the block export one object into an empty configuration, and add that only if the role accepts it."""
        whole = self.configuration
        self.configuration = {}
        yield
        part = self.configuration
        self.configuration = whole
        if reason := self._find_objection(part, element):
            self._report(get_id(element), f"{kind} {get_id(element)}, because {reason}")
            self._left_out.update(map(get_id, element.iter()))
            self._exportable = _find_exportable_names(self._cib, self._left_out)
            self.secrets = {owner: names for owner, names in self.secrets.items() if owner not in self._left_out}
            return
        for key, entries in part.items():
            whole.setdefault(key, []).extend(entries)  # type: ignore[misc]  # each key of a part has a list

    def _find_objection(self, part: Configuration, element: Element) -> str:
        if names := [name for owner in element.iter() for name in find_contested_names(owner)]:
            return f"two sets with the same score give {names[0]} different values. Remove one of them"
        if self._is_exact and mask_after_keywords(repr(part)) != repr(part):
            return "a value seems to be confidential"
        try:
            desired = compose_cib({**part, "without_fencing": WITHOUT_FENCING}, {}, {}, self._existing)
            changes = merge_cib(self._cib, desired, Scope.ADDITIVE).differences if self._is_exact else ()
        except ValidationError as error:
            return f"it would be refused: {error}"
        # A part has no fence devices, so it was composed without fencing.
        others = [change for change in changes if get_object_id(change.label) not in FENCING_SWITCHES]
        return "; ".join(f"a run {change.message}" for change in others)

    def _report(self, object_id: str, message: str) -> None:
        self._reported.add(object_id)
        self.not_expressible.append(message)

    def _report_remaining_differences(self) -> None:
        """Report what would change in the CIB if the exported variables were applied to it."""
        try:
            # A fence device that is left out still fences.
            desired = compose_cib(self.configuration, {}, {}, self._existing)
            changes = merge_cib(self._cib, desired, Scope.FULL).differences
        except ValidationError as error:
            self.refusal = str(error)
            self.not_expressible.append(f"everything, because the variables would be refused: {error}")
            return
        for change in changes:
            if change.verb == "adds":
                self.additions.append(change.message)
                self.not_expressible.append(change.message)
            elif change.verb == "changes":
                self.not_expressible.append(f"in {change.label}{change.details}")
            elif not change.label.endswith(tuple(f" {name}" for name in self._reported)):
                self.not_expressible.append(change.label)

    def _export_properties(self) -> None:
        properties = drop_ignored_properties(self._read_section("crm_config"))
        if parse_boolean(properties.pop("fencing-enabled", properties.pop("stonith-enabled", None))) is False:
            self.configuration["without_fencing"] = WITHOUT_FENCING
            self.warnings.append(
                f"Fencing is disabled in this cluster, so the export sets pacemaker_without_fencing: "
                f"{WITHOUT_FENCING}. "
                "If you do not accept that, declare fence devices instead."
            )
        # Agents keep their state in other properties.
        chosen = PROPERTIES - READ_ONLY_PROPERTIES - SWITCHED_PROPERTIES
        self.configuration["properties"] = {name: value for name, value in properties.items() if name in chosen}
        self.configuration["resource_defaults"] = _select_meta(self._read_section("rsc_defaults"), META)
        self.configuration["operation_defaults"] = _select_meta(self._read_section("op_defaults"), OPERATION_DEFAULTS)

    def _read_section(self, section: str) -> dict[str, str]:
        """Return the name-value pairs of a CIB section. A set with a rule is reported as not expressible."""
        values: dict[str, str] = {}
        for attribute_set in list_section_sets(self._cib, section):
            if has_rule(attribute_set):
                self._report(get_id(attribute_set), f"set {get_id(attribute_set)} of {section}, which has a rule")
                continue
            for pair in attribute_set.findall("nvpair"):
                if not is_platform_default(pair):
                    values.setdefault(pair.get("name", ""), pair.get("value", ""))
        return values

    def _read_parameters(self, owner: Element, label: Optional[str] = None) -> Pairs:
        """Return parameters without secrets. With a label, pacemaker_secrets cannot set the secrets of this owner."""
        parameters = read_pairs(owner, "instance_attributes")
        for name in filter(is_secret, parameters):
            if label is None:
                self.secrets.setdefault(get_id(owner), []).append(name)
            else:
                self._report(name, f"the secret {name} of {label}, which stays in the cluster")
        return {name: value for name, value in parameters.items() if not is_secret(name)}

    def _export_resource(self, element: Element) -> None:
        name = get_id(element)
        description = element.get("description")
        members = find_members(element)
        if element.tag == "primitive":
            self._export_primitive(element)
        elif element.tag not in ("group", "clone"):
            self._report(name, f"resource {name} ({element.tag})")
        elif name not in self._exportable:
            self._report(name, f"{element.tag} {name}, because of one of its members")
        else:
            names = list(map(get_id, members))
            meta = _read_meta(element)
            if element.tag == "group":
                group = Group(name=name, description=description, members=names, meta=meta)
                self.configuration.setdefault("groups", []).append(group)
            else:
                clone = Clone(name=name, description=description, resource=names[0] if names else "", meta=meta)
                self.configuration.setdefault("clones", []).append(clone)
            for member in members:
                self._export_resource(member)

    def _export_primitive(self, element: Element) -> None:
        name = get_id(element)
        if element.get("template"):
            self._report(name, f"resource {name}, which has the template {element.get('template')}")
            return
        for attribute_set in filter(has_rule, element):
            self._report(get_id(attribute_set), f"set {get_id(attribute_set)} of resource {name}, which has a rule")
        parameters = self._read_parameters(element)
        primitive = Primitive(
            name=name,
            description=element.get("description"),
            agent=read_agent_name(element).removeprefix("stonith:"),
            parameters=parameters,
            meta=_read_meta(element),
            operations=[self._export_operation(operation, name) for operation in element.findall("operations/op")],
            recommended_operations=False,
        )
        if element.get("class") != "stonith":
            utilization: Pairs = dict(read_pairs(element, "utilization"))
            resource = Resource(**primitive, utilization=utilization, vip=None, service=None, filesystem=None)
            self.configuration.setdefault("resources", []).append(resource)
            return
        targets = str(parameters.get("pcmk_host_list", "")).split(" ")
        # pcmk_host_list may name a former node, which the option nodes would refuse
        has_known_targets = set(targets) <= set(self._existing.nodes)
        if has_known_targets:
            del parameters["pcmk_host_list"]
        device = FenceDevice(**primitive, nodes=targets if has_known_targets else None, ports=None)
        self.configuration.setdefault("fence_devices", []).append(device)

    def _export_operation(self, element: Element, resource: str) -> Operation:
        return Operation(
            action=element.get("name", ""),
            interval=element.get("interval") or "0s",
            timeout=element.get("timeout"),
            role=read_role(element),
            on_fail=element.get("on-fail"),
            start_delay=element.get("start-delay"),
            enabled=parse_boolean(element.get("enabled")),
            parameters=self._read_parameters(element, f"operation {element.get('name')} of resource {resource}"),
        )

    def _export_constraints(self) -> set[str]:
        """Add the constraints of the CIB to the variables, and return the ids of the exported ones."""
        exported = set()
        for element in self._cib.findall("configuration/constraints/*"):
            if is_move_constraint(element):
                continue
            with self._leave_out_if_refused("constraint", element):
                if find_dependencies(element) <= self._exportable and self._export_constraint(element):
                    exported.add(get_id(element))
                else:
                    self._report(get_id(element), f"constraint {get_id(element)} ({element.tag})")
        return exported - self._left_out

    def _export_constraint(self, element: Element) -> bool:
        """Add one constraint to the variables. Return False if they cannot express it."""
        if element.tag == "rsc_location" and (location := export_location(element)):
            self.configuration.setdefault("locations", []).append(location)
        elif element.tag == "rsc_colocation" and (colocation := export_colocation(element)):
            self.configuration.setdefault("colocations", []).append(colocation)
        elif element.tag == "rsc_order" and (order := export_order(element)):
            self.configuration.setdefault("orders", []).append(order)
        else:
            return False
        return True

    def _export_tags(self, constraints: set[str]) -> None:
        self.configuration["tags"] = [
            {"name": get_id(tag), "members": list(map(get_id, tag))}
            for tag in self._cib.findall("configuration/tags/tag")
            if set(map(get_id, tag)) <= self._exportable | constraints
        ]

    def _export_fence_levels(self) -> None:
        for element in self._cib.findall("configuration/fencing-topology/fencing-level"):
            if not find_dependencies(element) <= self._exportable:
                continue
            attribute = element.get("target-attribute")
            level = FenceLevel(
                node=element.get("target"),
                pattern=element.get("target-pattern"),
                attribute={"name": attribute, "value": element.get("target-value", "")} if attribute else None,
                level=int(element.get("index", "0")),
                devices=element.get("devices", "").split(","),
            )
            with self._leave_out_if_refused("fencing level", element):
                self.configuration["fence_levels"] = [level]

    def _export_alert(self, element: Element) -> Alert:
        name = get_id(element)
        recipients = [
            Recipient(
                name=get_id(recipient),
                description=recipient.get("description"),
                value=recipient.get("value", ""),
                options=self._read_parameters(recipient, f"recipient {recipient.get('value')} of alert {name}"),
                meta=dict(read_pairs(recipient, "meta_attributes")),
            )
            for recipient in element.findall("recipient")
        ]
        return Alert(
            name=name,
            description=element.get("description"),
            path=element.get("path", ""),
            select=[selector.tag.removeprefix("select_") for selector in element.findall("select/*")] or None,
            attributes=[attribute.get("name", "") for attribute in element.findall("select/*/attribute")] or None,
            options=self._read_parameters(element),
            meta=dict(read_pairs(element, "meta_attributes")),
            recipients=recipients,
        )

    def _export_acls(self) -> None:
        def export_subjects(tag: str) -> list[AclSubject]:
            """Return the ACL users or groups of the CIB, each with its roles."""
            elements = self._cib.findall(f"configuration/acls/{tag}")
            return [{"name": get_id(entry), "roles": list(map(get_id, entry.findall("role")))} for entry in elements]

        self.configuration["acl_roles"] = list(map(_export_acl_role, self._cib.findall("configuration/acls/acl_role")))
        self.configuration["acl_users"] = export_subjects("acl_target")
        self.configuration["acl_groups"] = export_subjects("acl_group")

    def _export_nodes(self) -> None:
        for node in self._cib.findall("configuration/nodes/node"):
            name = node.get("uname", "")
            attributes = self._read_parameters(node, f"node {name}")
            for switch in ("standby", "maintenance"):
                attributes.pop(switch, None)
            if attributes:
                self.configuration.setdefault("node_attributes", {})[name] = attributes
            utilization: Pairs = dict(read_pairs(node, "utilization"))
            if utilization:
                self.configuration.setdefault("node_utilization", {})[name] = utilization


def _export_acl_role(element: Element) -> AclRole:
    permissions = [
        Permission(
            kind=permission.get("kind", ""),
            xpath=permission.get("xpath"),
            reference=permission.get("reference"),
            object_type=permission.get("object-type"),
            attribute=permission.get("attribute"),
            description=permission.get("description"),
        )
        for permission in element.findall("acl_permission")
    ]
    return AclRole(name=get_id(element), description=element.get("description"), permissions=permissions)


def _select_meta(values: Mapping[str, str], known: Collection[str]) -> Pairs:
    """Return the pairs without the switches of operators, secrets, and the names that a run would refuse."""
    return {
        name: value
        for name, value in values.items()
        if not (name in SWITCHED_META or is_secret(name) or describe_near_miss(name, known))
    }


def _read_meta(resource: Element) -> Pairs:
    known = CLONE_META if resource.tag == "clone" else META
    return _select_meta(read_pairs(resource, "meta_attributes"), known)


def _is_exportable(resource: Element) -> bool:
    is_supported = resource.tag in ("primitive", "group", "clone") and not resource.get("template")
    return is_supported and all(map(_is_exportable, find_members(resource)))


def _find_exportable_names(cib: Element, left_out: Collection[str]) -> set[str]:
    """Return the resources and tags that the variables can express."""
    resources = filter(_is_exportable, cib.findall("configuration/resources/*"))
    names = {get_id(element) for resource in resources for element in resource.iter() if element.tag in RESOURCE_TAGS}
    names.difference_update(left_out)
    taggable = names | set(map(get_id, cib.findall("configuration/constraints/*")))
    return names | {get_id(tag) for tag in cib.findall("configuration/tags/tag") if set(map(get_id, tag)) <= taggable}


def _drop_empty(value: object) -> object:
    """Remove options that are None or an empty dictionary, and lists that have a default, at every depth."""
    if isinstance(value, list):
        return list(map(_drop_empty, value))
    if not isinstance(value, dict):
        return value
    return {
        key: _drop_empty(entry)
        for key, entry in value.items()
        if entry not in (None, {}) and (entry != [] or key not in ("operations", "recipients", "permissions"))
    }
