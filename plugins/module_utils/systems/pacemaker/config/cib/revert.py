# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Takes pushes out of a CIB again, object by object. What was later changed outside of the run stays.

An object is a property, an attribute of a node, a resource without its members, or an entry such as a constraint.
"""

from __future__ import annotations

import copy
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import NamedTuple, Optional
from xml.etree.ElementTree import Element

from .elements import find_dependencies, get_id
from .schema import RESOURCE_TAGS, is_secret

#: tag and id
_Key = tuple[str, str]
_ROOT: _Key = ("configuration", "")
_RESOURCES: _Key = ("resources", "")
#: The children of these are objects, and so are the pairs in such a set.
_SET_OWNERS = ("crm_config", "rsc_defaults", "op_defaults", "node")
#: The schema wants these sections, even if they are empty.
_NEEDED_SECTIONS = ("crm_config", "nodes", "resources", "constraints")


class Push(NamedTuple):
    """The CIB before and after one push, without marks."""

    before: Element
    after: Element


class Reversal(NamedTuple):
    """The CIB after the way back. Each list has names of objects."""

    cib: Element
    #: They stay, because they or something that needs them was changed outside of the run.
    foreign: list[str]
    #: They keep a new secret.
    with_new_secrets: list[str]


@dataclass(frozen=True)
class _Object:
    parent: _Key
    #: equal for equal content, in any order of the attributes
    content: str
    #: without the objects in it
    element: Element = field(compare=False)


#: in the order of the CIB
_Objects = dict[_Key, _Object]


def list_added(live: Element, pushes: Sequence[Push]) -> list[str]:
    """Return the primitives and bundles that ``revert_pushes`` would remove."""
    remaining = _split(revert_pushes(live, pushes).cib)
    return [name for tag, name in _split(live) if tag in ("primitive", "bundle") and (tag, name) not in remaining]


def revert_pushes(
    live: Element, pushes: Sequence[Push], staying: Collection[str] = (), failed: Collection[str] = ()
) -> Reversal:
    """Return a CIB without marks as it would be without these pushes.

    The resources in ``staying`` are not removed. A replaced secret may be revoked by now, so it only returns for the
    resources in ``failed``.
    """
    present = _split(live)
    objects = dict(present)
    former: dict[_Key, Optional[_Object]] = {}
    for push in reversed(pushes):
        before = _split(push.before)
        after = _split(push.after)
        former.update({key: before.get(key) for key in {*before, *after} if before.get(key) != after.get(key)})
        objects = _revert_push(objects, before, after)
    for key, entry in present.items():
        if key[0] in RESOURCE_TAGS and key[1] in staying:
            objects.setdefault(key, entry)
    _keep_needed(objects, present)
    _drop_incomplete(objects, {name for push in pushes for _tag, name in _split(push.before)})
    differing = [key for key in sorted(former) if objects.get(key) != former[key] and key[1] not in staying]
    foreign = [
        _get_name(key, objects.get(key) or former[key])
        for key in differing
        if key[1] and not _holds(key, objects, staying)
    ]
    for key in differing + [key for key in objects if key[1] in staying]:
        # What the run has added must not hold up a group that was there before.
        is_added = key in objects and key in former and former[key] is None
        if is_added and key[0] == "primitive" and former.get(objects[key].parent, objects[key]) is not None:
            objects[key] = replace(objects[key], parent=_RESOURCES)
    with_new_secrets = [
        key[1] for key in list(objects) if key[1] not in failed and _keep_secrets(objects, present, key)
    ]
    cib = copy.deepcopy(live)
    for configuration in cib.findall("configuration"):
        configuration[:] = [
            section for section in _join(objects, _ROOT) if len(section) or section.tag in _NEEDED_SECTIONS
        ]
    return Reversal(cib, foreign, with_new_secrets)


def is_same_configuration(first: Element, second: Element) -> bool:
    """Return whether two CIBs have the same objects, and the same order in each group."""
    return _split(first) == _split(second) and _list_members(first) == _list_members(second)


def _list_members(cib: Element) -> dict[str, list[str]]:
    groups = cib.findall("configuration/resources//group")
    return {get_id(group): list(map(get_id, group.findall("primitive"))) for group in groups}


def _revert_push(objects: _Objects, before: _Objects, after: _Objects) -> _Objects:
    result = dict(objects)
    for key in {*before, *after}:
        if objects.get(key) != after.get(key):
            continue
        if key in before:
            result[key] = before[key]
        else:
            del result[key]
    order = list(dict.fromkeys([*before, *objects]))
    for parent in {entry.parent for entry in objects.values()}:
        siblings = [key for key, entry in objects.items() if entry.parent == parent and after.get(key) == entry]
        if siblings != [key for key in after if key in siblings]:
            # They were sorted outside of the run.
            places = iter(siblings)
            order = [next(places) if key in siblings else key for key in order]
    return {key: result[key] for key in order if key in result}


def _list_references(entry: _Object) -> set[str]:
    references = {get_id(child) for child in entry.element if child.tag in ("obj_ref", "role")}
    return references | find_dependencies(entry.element) | {entry.element.get("template", "")} - {""}


def _keep_needed(objects: _Objects, present: _Objects) -> None:
    """Add the present objects without which one that stays would be invalid."""
    pending = list(objects.values())
    while pending:
        entry = pending.pop()
        references = _list_references(entry)
        known = {name for _tag, name in objects}
        for key in present.keys() - objects.keys():
            if key == entry.parent or key[1] in references - known:
                objects[key] = present[key]
                pending.append(present[key])


def _drop_incomplete(objects: _Objects, former_names: Collection[str]) -> None:
    """Remove each object that needs one which was removed outside of the run."""
    while True:
        missing = set(former_names) - {name for _tag, name in objects}
        incomplete = [
            key
            for key, entry in objects.items()
            if entry.parent not in (_ROOT, *objects) or _list_references(entry) & missing
        ]
        if not incomplete:
            return
        for key in incomplete:
            del objects[key]


def _holds(key: _Key, objects: _Objects, names: Collection[str]) -> bool:
    """Return whether an object contains one of these resources."""
    children = [child for child, entry in objects.items() if entry.parent == key]
    return any(child[1] in names or _holds(child, objects, names) for child in children)


def _keep_secrets(objects: _Objects, present: _Objects, key: _Key) -> bool:
    """Give an object that goes back the secrets that it has now. Return whether one of them is new."""
    if key not in present or objects[key] == present[key]:
        return False
    path = "instance_attributes/nvpair[@value]"
    values = {pair.get("name"): pair.attrib["value"] for pair in present[key].element.findall(path)}
    element = copy.deepcopy(objects[key].element)
    replaced = [
        pair
        for pair in element.findall(path)
        if is_secret(pair.get("name", "")) and values.get(pair.get("name"), pair.get("value")) != pair.get("value")
    ]
    for pair in replaced:
        pair.set("value", values[pair.get("name")])
    objects[key] = replace(objects[key], element=element)
    return bool(replaced)


def _get_name(key: _Key, entry: Optional[_Object]) -> str:
    return entry.element.get("name", key[1]) if entry and key[0] == "nvpair" else key[1]


def _split(cib: Element) -> _Objects:
    sections = cib.findall("configuration/*")
    return dict(pair for section in sections for pair in _list_objects(section, _ROOT))


def _list_objects(element: Element, parent: _Key) -> Iterator[tuple[_Key, _Object]]:
    key = (element.tag, get_id(element) or element.get("id-ref", ""))
    own = Element(element.tag, element.attrib)
    inner = [
        child
        for child in element
        if parent == _ROOT
        or element.tag in _SET_OWNERS
        or child.tag in RESOURCE_TAGS
        or (parent[0] in _SET_OWNERS and child.tag == "nvpair" and get_id(child))
    ]
    own.extend(child for child in element if child not in inner)
    yield key, _Object(parent, _format_content(own), own)
    for child in inner:
        yield from _list_objects(child, key)


def _format_content(element: Element) -> str:
    return f"{element.tag}{sorted(element.items())}({''.join(map(_format_content, element))})"


def _join(objects: _Objects, parent: _Key) -> Iterator[Element]:
    for key, entry in objects.items():
        if entry.parent == parent:
            element = copy.deepcopy(entry.element)
            element.extend(list(_join(objects, key)))
            yield element
