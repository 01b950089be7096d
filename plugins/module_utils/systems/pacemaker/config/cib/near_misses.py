# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the names of options that are nearly those of Pacemaker, which would ignore them without a word."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from typing import Optional, Union

from .....catalogue.finding import Finding
from .....catalogue.rule import Gate
from .....pipeline.errors import find_nearest
from .checks import enumerate_paths
from .schema import CLONE_META, META, OPERATION_DEFAULTS, PROPERTIES, RESOURCE_TAGS
from .template import CibTemplate
from .types import Clone, Configuration, Group, Pairs, Primitive, WebServer

MISSPELT_OPTION = Gate(
    "misspelt-option",
    "A property, default or meta attribute is nearly one of Pacemaker",
    "Pacemaker ignores it",
    "new",
)
_SIMILARITY = 0.8
#: the element around a set -> the names that Pacemaker reads there
_KNOWN_NAMES = {
    **dict.fromkeys(RESOURCE_TAGS, META),
    **dict.fromkeys(("clone", "master"), CLONE_META),
    "rsc_defaults": META,
    "op_defaults": OPERATION_DEFAULTS,
    "crm_config": PROPERTIES,
}


def describe_near_miss(name: str, known: Collection[str]) -> str:
    """Return why a name seems to be a mistake. '' if it is known, or clearly the user's own."""
    if name in known:
        return ""
    word = name.lower().replace("_", "-")
    if word not in known and word in PROPERTIES | CLONE_META | OPERATION_DEFAULTS:
        return "Pacemaker reads it only in another place"
    # such as stickiness for resource-stickiness
    longer = [other for other in sorted(known) if len(word) > 6 and other.endswith(f"-{word}")]
    nearest = find_nearest(word, known, _SIMILARITY) or next(iter(longer), "")
    return nearest and f"Pacemaker's is {nearest!r}"


def find_near_misses(configuration: Configuration, template: CibTemplate) -> Iterator[Finding]:
    """Yield a finding for each such name in the variables and in the template."""
    for location, name, known in (*_list_variable_names(configuration), *_list_template_names(template)):
        if reason := describe_near_miss(name, known):
            text = f"{location}: unknown option {name!r}; {reason}"
            yield MISSPELT_OPTION.refuse("", text, "Correct it, unless it is a name of your own", subject=name)


def _list_variable_names(configuration: Configuration) -> Iterator[tuple[str, str, Collection[str]]]:
    places: list[tuple[str, Optional[Pairs], Collection[str]]] = [
        ("pacemaker_properties", configuration.get("properties"), PROPERTIES),
        ("pacemaker_default_properties", configuration.get("default_properties"), PROPERTIES),
        ("pacemaker_resource_defaults", configuration.get("resource_defaults"), META),
        ("pacemaker_default_resource_defaults", configuration.get("default_resource_defaults"), META),
        ("pacemaker_operation_defaults", configuration.get("operation_defaults"), OPERATION_DEFAULTS),
    ]
    lists: dict[str, Optional[Collection[Union[Primitive, WebServer, Group, Clone]]]] = {
        "pacemaker_resources": configuration.get("resources"),
        "pacemaker_fence_devices": configuration.get("fence_devices"),
        "pacemaker_web_servers": configuration.get("web_servers"),
        "pacemaker_groups": configuration.get("groups"),
        "pacemaker_clones": configuration.get("clones"),
    }
    for variable, entries in lists.items():
        known_meta = CLONE_META if variable == "pacemaker_clones" else META
        places += [
            (f"{path}.meta", entry.get("meta"), known_meta) for path, entry in enumerate_paths(variable, entries)
        ]
    for path, pairs, known in places:
        yield from ((path, str(name), known) for name, value in (pairs or {}).items() if value is not None)


def _list_template_names(template: CibTemplate) -> Iterator[tuple[str, str, Collection[str]]]:
    for owner in template.cib.iter():
        if owner.tag in _KNOWN_NAMES:
            set_tag = "cluster_property_set" if owner.tag == "crm_config" else "meta_attributes"
            for pair in owner.findall(f"{set_tag}/nvpair[@name]"):
                yield template.locate(pair), pair.attrib["name"], _KNOWN_NAMES[owner.tag]
