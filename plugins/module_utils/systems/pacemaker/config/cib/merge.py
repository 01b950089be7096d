# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Merges the desired configuration into a copy of the live CIB.

In every scope, secrets and the switches of operators stay unless they are declared: target-role, is-managed and
maintenance of a resource, maintenance-mode of the cluster, attributes of nodes, and the constraints of a move.
So do bans and bundles that were made by hand.
An undeclared entry of a list, such as a constraint, is removed if the scope requires it, if it is in ``absent``,
or if it depends on a removed object.
"""

from __future__ import annotations

import copy
import enum
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Optional
from xml.etree.ElementTree import Element

from .....pipeline.errors import ValidationError
from .compose import DesiredCib, DesiredPairs, is_default, is_platform_default
from .describe import PAIR_SECTIONS, Change, describe_element, describe_objects, get_object_id, list_changes
from .elements import (
    append_children,
    ensure_section,
    find_dependencies,
    find_members,
    find_resources,
    find_secret_names,
    find_secret_owners,
    get_id,
    has_rule,
    has_section,
    is_move_constraint,
    list_bundled_ids,
    make_element,
    make_id,
    make_set,
    read_pairs,
)
from .fencing import DELAY_ID_PREFIX
from .reuse_ids import is_equivalent, reuse_ids
from .schema import READ_ONLY_PROPERTIES, RESOURCE_TAGS, SWITCHED_META, SWITCHED_PROPERTIES
from .template_objects import check_ids

#: section -> tag and id of a new set in it, and the names that stay in every scope
_PAIR_SETS = {
    "crm_config": ("cluster_property_set", "cib-bootstrap-options", READ_ONLY_PROPERTIES | SWITCHED_PROPERTIES),
    "rsc_defaults": ("meta_attributes", "rsc_defaults-meta_attributes", SWITCHED_META),
    "op_defaults": ("meta_attributes", "op_defaults-meta_attributes", frozenset(("enabled",))),
}


class Scope(enum.Enum):
    """The treatment of objects in the live CIB that are not declared."""

    #: they are removed
    FULL = "full"
    #: they stay
    ADDITIVE = "additive"
    #: the change is refused, also if a declared object differs
    REFUSE_ON_DRIFT = "refuse_on_drift"


@dataclass(frozen=True)
class MergeResult:
    """The CIB as it should be, and how it differs from the live one."""

    cib: Element
    #: objects of the live CIB that are not declared, such as 'resource old-vip'
    undeclared: tuple[str, ...]
    #: the undeclared objects that stay
    left_alone: tuple[str, ...]
    differences: tuple[Change, ...]
    #: declared resource or alert -> its secrets that stay although they are not declared
    kept_secrets: Mapping[str, tuple[str, ...]]

    @property
    def changes(self) -> tuple[str, ...]:
        """One message for each changed object."""
        return tuple(change.message for change in self.differences)


def merge_cib(live: Element, desired: DesiredCib, scope: Scope) -> MergeResult:
    """Return the CIB as it should be. ``live`` is not changed. Raises ValidationError if the scope forbids it."""
    merged = _build_merged_cib(live, desired, Keep.NOTHING)
    live_objects = describe_objects(live)
    declared_objects = describe_objects(merged)
    undeclared = tuple(
        label for label in live_objects if label not in declared_objects and get_object_id(label) not in desired.absent
    )
    merged = _build_merged_cib(live, desired, Keep.ALL if scope is Scope.ADDITIVE else Keep.PROTECTED)
    check_ids(desired.template, live, merged)
    merged_objects = describe_objects(merged)
    if scope is Scope.REFUSE_ON_DRIFT:
        _refuse_drift(live, merged, [label for label in undeclared if label not in merged_objects], desired)
    left_alone = tuple(label for label in undeclared if label in merged_objects)
    changes = list_changes(live_objects, merged_objects, desired.secrets)
    return MergeResult(merged, undeclared, left_alone, tuple(changes), _find_undeclared_secrets(merged, desired))


def _refuse_drift(live: Element, merged: Element, undeclared: Collection[str], desired: DesiredCib) -> None:
    """Raise ValidationError if the live CIB has undeclared objects, or declared ones with other settings."""
    # a default that has a new value is not drift
    defaults = {
        f"{label} {pair.get('name')}"
        for section, label in PAIR_SECTIONS.items()
        for pair in live.findall(f"configuration/{section}/*/nvpair")
        if is_default(pair)
    }
    live_objects, declared = (describe_objects(_drop_default_delays(cib)) for cib in (live, merged))
    compared = {label: settings for label, settings in live_objects.items() if label not in defaults}
    drift = [f"{label} is not declared" for label in undeclared]
    drift += [
        change.message for change in list_changes(compared, declared, desired.secrets) if change.verb == "changes"
    ]
    if drift:
        raise ValidationError(
            f"the cluster differs from the variables, and pacemaker_scope is refuse_on_drift: {'; '.join(drift)}. "
            "Update the variables, or choose another scope"
        )


def _drop_default_delays(cib: Element) -> Element:
    """Return a copy of a CIB without the fence delays that the role has added."""
    result = copy.deepcopy(cib)
    for parameters in result.iter("instance_attributes"):
        parameters[:] = [pair for pair in parameters if not get_id(pair).startswith(DELAY_ID_PREFIX)]
    return result


def _find_undeclared_secrets(merged: Element, desired: DesiredCib) -> dict[str, tuple[str, ...]]:
    """Return declared resource or alert -> its secret parameters that stay in the CIB without being declared."""
    secrets = find_secret_names(merged)
    primitives = [primitive for resource in desired.resources for primitive in resource.iter("primitive")]
    names_by_owner = {}
    for owner in (*primitives, *desired.alerts):
        declared = read_pairs(owner, "instance_attributes")
        names = tuple(name for name in secrets.get(get_id(owner), ()) if name not in declared)
        if names:
            names_by_owner[get_id(owner)] = names
    return names_by_owner


def _build_merged_cib(live: Element, desired: DesiredCib, keep: Keep) -> Element:
    """Return a copy of the live CIB with the declared content. ``keep`` selects the undeclared objects that stay."""
    cib = copy.deepcopy(live)
    keep_undeclared = keep is Keep.ALL
    _merge_pairs(cib, "crm_config", desired.properties, desired.absent, keep_undeclared)
    _merge_pairs(cib, "rsc_defaults", desired.resource_defaults, desired.absent, keep_undeclared)
    _merge_pairs(cib, "op_defaults", desired.operation_defaults, desired.absent, keep_undeclared)
    for node in ensure_section(cib, "nodes"):
        name = node.get("uname", "")
        _merge_node_pairs(node, "instance_attributes", desired.node_attributes.get(name, {}))
        _merge_node_pairs(node, "utilization", desired.node_utilization.get(name, {}))
    _merge_resources(cib, desired, keep)
    merge_sections(live, cib, desired, keep)
    _remove_secrets(cib, desired.removed_secrets)
    return cib


def _merge_pairs(
    cib: Element, section_name: str, desired: DesiredPairs, absent: Collection[str], keep_undeclared: bool
) -> None:
    """Set the declared cluster properties, resource defaults or operation defaults in a CIB, in place."""
    set_tag, new_set_id, protected = _PAIR_SETS[section_name]
    own_ids = set(map(get_id, desired.sets))
    others = [
        entry for entry in cib.findall(f"configuration/{section_name}/*") if get_id(entry) not in {*own_ids, *absent}
    ]
    plain_sets = [entry for entry in others if not has_rule(entry)]
    values = desired.resolve(pair for entry in plain_sets for pair in entry.findall("nvpair"))
    if not has_section(cib, section_name) and not values and not desired.sets:
        return
    section = ensure_section(cib, section_name)
    _merge_sets(section, desired.sets, others if keep_undeclared else plain_sets)
    missing = dict(values)
    for attribute_set in plain_sets:
        for pair in list(attribute_set):
            name = pair.get("name", "")
            if name in missing:
                value = missing.pop(name)
                if not is_equivalent(name, pair.get("value", ""), value):
                    pair.set("value", value)
                    if name not in desired.declared:
                        pair.set("id", desired.make_pair_id(get_id(attribute_set), name))
            # a second pair with a name that we set, or an undeclared one
            elif name in {*values, *desired.names_in_sets} or not (
                keep_undeclared or name in {*protected, *desired.defaults} or _is_automatic(pair)
            ):
                attribute_set.remove(pair)
                if not len(attribute_set):
                    section.remove(attribute_set)
    if not missing:
        return
    target = next((entry for entry in plain_sets if entry.tag == set_tag and entry in list(section)), None)
    if target is None:
        target = make_element(set_tag, id=new_set_id)
        section.append(target)
    for name, value in missing.items():
        target.append(make_element("nvpair", id=desired.make_pair_id(get_id(target), name), name=name, value=value))


def _merge_sets(section: Element, declared: Sequence[Element], retained: Collection[Element]) -> None:
    """Leave only the declared and the retained sets in a section. Each keeps its place."""
    pending = list(declared)
    entries = []
    for entry in section:
        match = next((other for other in pending if get_id(other) == get_id(entry)), None)
        if match is not None:
            pending.remove(match)
            entries.append(reuse_ids(entry, match))
        elif entry in retained:
            entries.append(entry)
    section[:] = entries + pending


def _is_automatic(pair: Element) -> bool:
    """Return whether the platform has set a pair, or the agent of a database, which notes its primary there."""
    return is_platform_default(pair) or pair.get("name", "").endswith("_REPL_INFO")


def _merge_node_pairs(node: Element, tag: str, values: Mapping[str, str]) -> None:
    """Set attributes or capacities of a node, in place.

    Undeclared pairs always stay, because agents and operators keep their state there.
    """
    attribute_set = node.find(tag)
    if attribute_set is None:
        append_children(node, make_set(tag, f"nodes-{get_id(node)}", values))
        return
    missing = dict(values)
    for pair in attribute_set:
        if pair.get("name") in missing:
            pair.set("value", missing.pop(pair.attrib["name"]))
    for name, value in missing.items():
        attribute_set.append(make_element("nvpair", id=make_id(get_id(attribute_set), name), name=name, value=value))


@dataclass
class _ResourceMerger:
    #: all live resources by id
    live: Mapping[str, Element]
    #: ids of the undeclared resources that stay
    retained_ids: Collection[str]
    #: declared top-level resources that have no place in the merged CIB yet
    pending: dict[str, Element]

    def merge_live(self, resource: Element) -> Optional[Element]:
        """Return what takes the place of a live resource, or None."""
        name = get_id(resource)
        if name in self.pending:
            return self.merge_declared(self.pending.pop(name))
        if name not in self.retained_ids:
            return None
        members = find_members(resource)
        result = append_children(_copy_without_members(resource), *map(self.merge_live, members))
        # a group or clone that has lost all members is removed
        return result if find_members(result) or not members else None

    def merge_declared(self, desired: Element) -> Element:
        """Return a declared resource. Undeclared members of a group stay behind the declared ones."""
        live = self.live.get(get_id(desired))
        result = reuse_ids(None if live is None else _copy_without_members(live), _copy_without_members(desired))
        result.extend(map(self.merge_declared, find_members(desired)))
        if live is not None:
            for member in find_members(live):
                if get_id(member) not in self.retained_ids:
                    continue
                if desired.tag != "group":
                    raise ValidationError(
                        f"{desired.tag} {get_id(desired)}: contains {get_id(member)}, which is not declared. "
                        "Declare it, or add it to pacemaker_absent"
                    )
                result.append(copy.deepcopy(member))
        return result


def _merge_resources(cib: Element, desired: DesiredCib, keep: Keep) -> None:
    """Replace the resources of a CIB by the declared ones, and the undeclared ones that stay."""
    live = {get_id(resource): resource for resource in find_resources(cib)}
    declared = {get_id(element) for top in desired.resources for element in top.iter() if element.tag in RESOURCE_TAGS}
    candidates = {Keep.ALL: set(live), Keep.PROTECTED: list_bundled_ids(cib), Keep.NOTHING: set[str]()}[keep]
    retained_ids = candidates - declared - desired.absent
    merger = _ResourceMerger(live, retained_ids, {get_id(resource): resource for resource in desired.resources})
    section = ensure_section(cib, "resources")
    in_place = [resource for resource in map(merger.merge_live, section) if resource is not None]
    section[:] = in_place + [merger.merge_declared(resource) for resource in merger.pending.values()]


def _copy_without_members(resource: Element) -> Element:
    result = copy.deepcopy(resource)
    for member in find_members(result):
        result.remove(member)
    return result


def _remove_secrets(cib: Element, secrets: Collection[tuple[str, str]]) -> None:
    for owner in find_secret_owners(cib):
        for attribute_set in owner.findall("instance_attributes"):
            for pair in attribute_set.findall("nvpair"):
                if (get_id(owner), pair.get("name")) in secrets:
                    attribute_set.remove(pair)
            if not len(attribute_set):
                owner.remove(attribute_set)


#: entries that are lists of references -> the tag of a reference
_REFERENCE_TAGS = {"tag": "obj_ref", "acl_target": "role", "acl_group": "role"}
#: the attributes that identify an entry, whatever its id
_KEY_ATTRIBUTES = {
    "rsc_location": ("rsc", "rsc-pattern", "node", "role"),
    "rsc_colocation": ("rsc", "with-rsc", "rsc-role", "with-rsc-role", "node-attribute"),
    "rsc_order": ("first", "then", "first-action", "then-action"),
    "fencing-level": ("target", "target-pattern", "target-attribute", "target-value", "index"),
}


class Keep(enum.Enum):
    """Which undeclared objects stay, beside the constraints of a move."""

    NOTHING = enum.auto()
    #: bans that were made by hand, and such bundles with their constraints
    PROTECTED = enum.auto()
    ALL = enum.auto()


def _is_manual_ban(entry: Element) -> bool:
    """Return whether a constraint is a ban that an operator has made.

    A ban with the id that the role would choose comes from an earlier run of the role.
    """
    own_id = make_id("location", entry.get("rsc", ""), entry.get("node", ""), entry.get("role"))
    return entry.tag == "rsc_location" and entry.get("score") == "-INFINITY" and get_id(entry) != own_id


@dataclass(frozen=True)
class _UndeclaredPolicy:
    keep: Keep
    bundled: Collection[str]
    absent: Collection[str]
    #: ids that the live CIB has, and the merged one has not
    removed: frozenset[str]

    def with_removed(self, ids: Iterable[str]) -> _UndeclaredPolicy:
        """Return a copy of this policy that also treats these ids as removed from the CIB."""
        return replace(self, removed=self.removed.union(ids))

    def _is_retained(self, entry: Element) -> bool:
        """Return whether an undeclared constraint, fence level, alert, ACL or tag stays in the CIB."""
        concerns_bundle = entry.tag.startswith("rsc_") and not find_dependencies(entry).isdisjoint(self.bundled)
        if self.keep is Keep.PROTECTED and (concerns_bundle or _is_manual_ban(entry)):
            return True
        return self.keep is Keep.ALL or is_move_constraint(entry)

    def apply(self, entry: Element) -> Optional[Element]:
        """Return what stays of an undeclared entry, or None if it is removed."""
        if get_id(entry) in self.absent or not self._is_retained(entry):
            return None
        if entry.tag not in _REFERENCE_TAGS:
            return None if self.removed & find_dependencies(entry) else entry
        remainder = copy.deepcopy(entry)
        for reference in remainder.findall(_REFERENCE_TAGS[entry.tag]):
            if get_id(reference) in self.removed:
                remainder.remove(reference)
        return remainder if len(remainder) or not len(entry) else None


def merge_sections(live: Element, merged: Element, desired: DesiredCib, keep: Keep) -> None:
    """Merge constraints, fence levels, alerts, ACLs and tags into ``merged``, whose resources are merged already."""
    removed_resources = frozenset(map(get_id, find_resources(live))) - set(map(get_id, find_resources(merged)))
    policy = _UndeclaredPolicy(keep, list_bundled_ids(merged), desired.absent, removed_resources)
    # tags and ACL roles come first, because other entries refer to them
    policy = policy.with_removed(_merge_section(merged, "tags", desired.tags, policy))
    acl_policy = policy.with_removed(_merge_section(merged, "acls", desired.acls, policy, ("acl_role",)))
    _merge_section(merged, "acls", desired.acls, acl_policy, ("acl_target", "acl_group"))
    policy = policy.with_removed(_merge_section(merged, "constraints", desired.constraints, policy))
    # again, because a tag may also refer to a constraint
    _merge_section(merged, "tags", desired.tags, policy)
    _merge_section(merged, "fencing-topology", desired.fence_levels, policy)
    _merge_section(merged, "alerts", desired.alerts, policy)


def _merge_section(
    cib: Element, name: str, desired: Iterable[Element], policy: _UndeclaredPolicy, only_tags: Collection[str] = ()
) -> set[str]:
    """Replace live entries by their declared counterparts, in place. Return the ids that were removed."""
    unmatched = [entry for entry in desired if not only_tags or entry.tag in only_tags]
    if not has_section(cib, name) and not unmatched:
        return set()
    section = ensure_section(cib, name)
    ids_before = set(map(get_id, section))
    entries: list[Optional[Element]] = []
    for live_entry in section:
        # an entry that has its id in the CIB does not take over another one
        candidates = [entry for entry in unmatched if get_id(entry) not in ids_before - {get_id(live_entry)}]
        match = next((entry for entry in candidates if _is_counterpart(live_entry, entry)), None)
        if only_tags and live_entry.tag not in only_tags:
            entries.append(live_entry)
        elif match is None:
            entries.append(policy.apply(live_entry))
        else:
            unmatched.remove(match)
            entries.append(reuse_ids(live_entry, match))
    section[:] = [entry for entry in entries if entry is not None] + unmatched
    return ids_before - set(map(get_id, section))


def _is_counterpart(live: Element, desired: Element) -> bool:
    """Return whether a live and a declared CIB element are the same object, by id or by what they refer to."""
    if live.tag != desired.tag or is_move_constraint(live):
        return False
    if get_id(live) == get_id(desired):
        return True
    if live.tag not in _KEY_ATTRIBUTES:
        return False
    # 'pcs constraint location RESOURCE avoids NODE' replaces a preference for that node by a ban
    if live.tag == "rsc_location" and live.get("score") == "-INFINITY" != desired.get("score"):
        return False
    if len(live) or len(desired):
        return describe_element(live) == describe_element(desired)
    return all(live.get(name, "") == desired.get(name, "") for name in _KEY_ATTRIBUTES[live.tag])
