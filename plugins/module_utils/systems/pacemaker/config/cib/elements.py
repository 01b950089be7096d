# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds and reads XML elements of the CIB. Ids follow those of pcs, so that both tools find each other's work."""

from __future__ import annotations

import ipaddress
import os
import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Optional
from xml.etree.ElementTree import Element, SubElement, tostring

from .schema import RESOURCE_TAGS, SET_TAGS, is_secret

ID_PATTERN = re.compile(r"[A-Za-z_][A-Za-z0-9_.-]*")
#: Starts the id of the constraint with which we move a resource. Those of crm_resource start with ``cli-``.
MOVE_ID_PREFIX = "steadfast-move-"
#: starts the ids of the link monitors, and of their constraints
LINK_ID_PREFIX = "steadfast-link-"
#: the same for health checks and cloud addresses; see ``group_agents``
CHECK_ID_PREFIX = "steadfast-check-"
CLOUD_ID_PREFIX = "steadfast-cloud-"
#: These resources run on every node, and have no clients.
MONITOR_ID_PREFIXES = (LINK_ID_PREFIX, CHECK_ID_PREFIX)
#: the fence device that only waits; see ``link_fencing``
LINK_FENCE_DEVICE = f"{LINK_ID_PREFIX}fence"
#: starts the id of the meta attributes of a bundle that comes from the user's template
OWN_BUNDLE_ID_PREFIX = "steadfast-bundle-"
#: These agents watch or report. They have no clients.
_WATCHERS = ("ping", "pingd", "ethmonitor", "ClusterMon", "MailTo", "SysInfo", "HealthCPU", "HealthSMART")
_UNIT_SUFFIXES = (".service", ".socket", ".mount", ".timer", ".path")


def to_xml_value(value: object) -> str:
    """Return a value as the text of an XML attribute."""
    return str(value).lower() if isinstance(value, bool) else str(value)


def make_id(*parts: object) -> str:
    """Join the parts that are set into a valid id."""
    joined = "-".join(to_xml_value(part) for part in parts if part not in (None, ""))
    text = re.sub(r"[^A-Za-z0-9_.-]+", "-", joined)
    return text if ID_PATTERN.fullmatch(text) else f"id-{text}"


def make_element(tag: str, /, **attributes: object) -> Element:
    """Return a new element. Attributes that are None are left out, and ``_`` in a name becomes ``-``."""
    return Element(
        tag, {name.replace("_", "-"): to_xml_value(value) for name, value in attributes.items() if value is not None}
    )


def make_set(tag: str, owner_id: str, pairs: Mapping[str, str]) -> Optional[Element]:
    """Return a set of name-value pairs, or None if there are no pairs."""
    if not pairs:
        return None
    attribute_set = Element(tag, id=f"{owner_id}-{tag}")
    for name, value in pairs.items():
        SubElement(attribute_set, "nvpair", id=make_id(owner_id, tag, name), name=name, value=value)
    return attribute_set


def make_empty_cib() -> Element:
    """Return the CIB of a cluster that has not started yet."""
    cib = Element("cib", admin_epoch="0", epoch="0", num_updates="0", crm_feature_set="3.16.1")
    cib.set("validate-with", "pacemaker-3.7")
    for name in ("crm_config", "nodes", "resources", "constraints"):
        ensure_section(cib, name)
    SubElement(cib, "status")
    return cib


def append_children(parent: Element, *children: Optional[Element]) -> Element:
    """Append the children that are not None, and return the parent."""
    parent.extend(child for child in children if child is not None)
    return parent


def to_text(element: Element) -> str:
    """Return the XML of an element, without a declaration."""
    return tostring(element, encoding="unicode")


def get_id(element: Element) -> str:
    """Return the id of an element."""
    return element.get("id", "")


def has_section(cib: Element, name: str) -> bool:
    """Return whether the configuration of a CIB has a section."""
    return cib.find(f"configuration/{name}") is not None


def ensure_section(cib: Element, name: str) -> Element:
    """Return a section of the configuration of a CIB. A missing section is added."""
    configuration = cib.find("configuration")
    if configuration is None:
        configuration = SubElement(cib, "configuration")
    section = configuration.find(name)
    return SubElement(configuration, name) if section is None else section


def has_rule(element: Element) -> bool:
    """Return whether an element applies only under a rule."""
    return element.find("rule") is not None


def read_score(attribute_set: Element) -> float:
    """Return the score of a set of name-value pairs."""
    score = attribute_set.get("score", "0")
    return float(score) if re.fullmatch(r"[+-]?([0-9]+|INFINITY)", score) else 0


def sort_sets(attribute_sets: Iterable[Element]) -> list[Element]:
    """Return sets of name-value pairs in the order in which Pacemaker reads them: the highest score comes first."""
    return sorted(attribute_sets, key=read_score, reverse=True)


def list_section_sets(cib: Element, section: str) -> list[Element]:
    """Return the sets of cluster properties or of defaults. Of two with the same name in them, the first counts."""
    attribute_sets = cib.findall(f"configuration/{section}/*")
    # With equal scores, Pacemaker 2 takes the last set, although its manual names the first.
    if re.match(r"3\.1?\d\.", cib.get("crm_feature_set", "")):
        attribute_sets.reverse()
    return sorted(sort_sets(attribute_sets), key=lambda entry: get_id(entry) != "cib-bootstrap-options")


def read_pairs(owner: Element, tag: str) -> dict[str, str]:
    """Return the pairs of all sets with this tag in an element. Sets with a rule are left out.

    Of two pairs with one name the first counts, as in Pacemaker 3. See ``find_contested_names``.
    """
    pairs: dict[str, str] = {}
    for attribute_set in sort_sets(owner.findall(tag)):
        if not has_rule(attribute_set):
            for pair in attribute_set.findall("nvpair[@name][@value]"):
                pairs.setdefault(pair.attrib["name"], pair.attrib["value"])
    return pairs


def find_contested_names(owner: Element) -> list[str]:
    """Return the names to which two sets of an element with the same score give different values.

    Pacemaker 2 may take the last of these, and Pacemaker 3 takes the first.
    """
    values: dict[tuple[str, float, str], set[str]] = {}
    for attribute_set in owner:
        if attribute_set.tag in SET_TAGS and not has_rule(attribute_set):
            for pair in attribute_set.findall("nvpair[@name][@value]"):
                key = (attribute_set.tag, read_score(attribute_set), pair.attrib["name"])
                values.setdefault(key, set()).add(pair.attrib["value"])
    return [name for (_tag, _score, name), texts in values.items() if len(texts) > 1]


def read_agent_name(primitive: Element) -> str:
    """Return the agent of a primitive, such as ``ocf:heartbeat:IPaddr2``."""
    return ":".join(filter(None, map(primitive.get, ("class", "provider", "type"))))


def find_resources(cib: Element) -> list[Element]:
    """Return all resources of a CIB, including the members of groups and clones."""
    return [element for element in cib.findall("configuration/resources//*") if element.tag in RESOURCE_TAGS]


def find_members(resource: Element) -> list[Element]:
    """Return the resources directly inside a group or clone."""
    return [child for child in resource if child.tag in RESOURCE_TAGS]


def find_dependencies(entry: Element) -> set[str]:
    """Return the resources and tags that a constraint or a fence level refers to."""
    names = [entry.get(name, "") for name in ("rsc", "with-rsc", "first", "then")]
    names += map(get_id, entry.iter("resource_ref"))
    if entry.tag == "fencing-level":
        names += entry.get("devices", "").split(",")
    return set(filter(None, names))


def find_secret_owners(cib: Element) -> list[Element]:
    """Return the elements whose secrets ``pacemaker_secrets`` can set: primitives and alerts."""
    return [*cib.findall("configuration/resources//primitive"), *cib.findall("configuration/alerts/alert")]


def find_secret_names(cib: Element) -> dict[str, list[str]]:
    """Return primitive or alert -> the names of its secret parameters."""
    secrets: dict[str, list[str]] = {}
    for owner in find_secret_owners(cib):
        for pair in owner.findall("instance_attributes/nvpair"):
            if is_secret(pair.get("name", "")):
                secrets.setdefault(get_id(owner), []).append(pair.attrib["name"])
    return secrets


def is_move_constraint(element: Element) -> bool:
    """Return whether a move has left this constraint: ours, or ``crm_resource --move`` or ``--ban``."""
    return element.tag == "rsc_location" and get_id(element).startswith(("cli-", MOVE_ID_PREFIX))


def list_bundled_ids(cib: Element) -> set[str]:
    """Return the ids of the bundles that were made by hand, and of the primitives in them."""
    bundles = [
        bundle
        for bundle in cib.findall("configuration/resources/bundle")
        if not any(get_id(child).startswith(OWN_BUNDLE_ID_PREFIX) for child in bundle)
    ]
    return {get_id(element) for bundle in bundles for element in (bundle, *bundle.findall("primitive"))}


def complete_unit_name(name: str) -> str:
    """Return the name of a unit with its suffix, as Pacemaker completes it."""
    return name if name.endswith(_UNIT_SUFFIXES) else f"{name}.service"


def normalize_address(text: str) -> str:
    """Return an address without its prefix, as ``ip`` prints it; '' if the text is not an address."""
    try:
        return str(ipaddress.ip_address(text.partition("/")[0]))
    except ValueError:
        return ""


@dataclass(frozen=True)
class Primitive:
    """A primitive of a CIB. ``unit``, ``address`` and ``mount_point`` are empty for other agents."""

    element: Element
    name: str
    #: empty if it comes from a template
    agent: str
    parameters: Mapping[str, str]
    #: with those of its group and clone
    meta: Mapping[str, str]
    #: its own name, then those of its group and clone
    containers: tuple[str, ...]
    is_cloned: bool

    @property
    def has_clients(self) -> bool:
        """Whether it is neither a fence device nor a monitor."""
        is_own = self.agent.startswith("stonith:") or self.name.startswith(MONITOR_ID_PREFIXES)
        return not is_own and self.agent.rpartition(":")[2] not in _WATCHERS

    @property
    def unit(self) -> str:
        """The systemd unit that this resource starts, or ''."""
        kind, _colon, name = self.agent.partition(":")
        return complete_unit_name(name) if kind in ("systemd", "service") else ""

    @property
    def address(self) -> str:
        """The address that this resource adds to an interface, or ''."""
        is_address = self.agent in ("ocf:heartbeat:IPaddr2", "ocf:heartbeat:IPaddr")
        return normalize_address(self.parameters.get("ip", "")) if is_address else ""

    @property
    def mount_point(self) -> str:
        """The directory on which this resource mounts a filesystem, or ''."""
        directory = self.parameters.get("directory") if self.agent == "ocf:heartbeat:Filesystem" else None
        return os.path.normpath(directory) if directory else ""


def list_primitives(resources: Iterable[Element], parents: tuple[Element, ...] = ()) -> list[Primitive]:
    """Return the primitives in top-level resources. Those in a bundle run in a container, and are left out."""
    primitives = []
    for resource in resources:
        path = (*parents, resource)
        if resource.tag == "primitive":
            primitive = Primitive(
                element=resource,
                name=get_id(resource),
                agent=read_agent_name(resource),
                parameters=read_pairs(resource, "instance_attributes"),
                meta={name: value for owner in path for name, value in read_pairs(owner, "meta_attributes").items()},
                containers=tuple(map(get_id, reversed(path))),
                is_cloned=path[0].tag in ("clone", "master"),
            )
            primitives.append(primitive)
        elif resource.tag != "bundle":
            primitives += list_primitives(find_members(resource), path)
    return primitives
