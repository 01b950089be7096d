# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds the smaller sections of the CIB: fence levels, alerts, ACLs and tags. All raise ValidationError."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Optional
from xml.etree.ElementTree import Element

from .....pipeline.errors import ValidationError
from .checks import (
    convert_pairs,
    convert_parameters,
    enumerate_paths,
    require_id,
    require_known,
    require_node,
    require_one_of,
)
from .elements import append_children, get_id, make_element, make_id, make_set
from .resources import make_named_element
from .types import AclRole, Alert, Configuration


def build_fence_levels(configuration: Configuration, devices: Collection[str], nodes: Collection[str]) -> list[Element]:
    """Return the fence levels. They may refer to ``devices`` and ``nodes``."""
    levels = []
    for path, entry in enumerate_paths("pacemaker_fence_levels", configuration.get("fence_levels")):
        node = entry.get("node")
        pattern = entry.get("pattern")
        attribute = entry.get("attribute")
        require_one_of(path, node=node, pattern=pattern, attribute=attribute)
        if not 1 <= entry["level"] <= 9:
            raise ValidationError(f"{path}.level: must be 1 to 9, not {entry['level']}")
        name, value = (attribute["name"], attribute["value"]) if attribute else (None, None)
        level = make_element(
            "fencing-level",
            index=entry["level"],
            target=None if node is None else require_node(f"{path}.node", node, nodes),
            target_pattern=pattern,
            target_attribute=name,
            target_value=value,
            id=make_id("fl", node, pattern, name, value, entry["level"]),
            devices=",".join(
                require_known(f"{path}.devices", "device", device, devices) for device in entry["devices"]
            ),
        )
        levels.append(level)
    return levels


def build_alerts(configuration: Configuration, secrets: Mapping[str, Mapping[str, str]]) -> list[Element]:
    """Return the alerts with their recipients. ``secrets``: alert -> its secret options."""
    alerts = []
    for path, entry in enumerate_paths("pacemaker_alerts", configuration.get("alerts")):
        name = entry["name"]
        alert = make_named_element("alert", path, entry)
        alert.set("path", entry["path"])
        options = {**convert_parameters(f"{path}.options", entry.get("options"), name), **secrets.get(name, {})}
        append_children(
            alert,
            make_set("instance_attributes", name, options),
            make_set("meta_attributes", name, convert_pairs(f"{path}.meta", entry.get("meta"))),
            _build_alert_filter(path, entry),
            *_build_recipients(path, entry),
        )
        alerts.append(alert)
    return alerts


def _build_alert_filter(path: str, alert: Alert) -> Optional[Element]:
    """Return the element ``select``, which limits the events of an alert, or None if there is no limit."""
    events = alert.get("select")
    attributes = alert.get("attributes")
    if attributes is not None and events is None:
        events = ["attributes"]
    if attributes is not None and "attributes" not in (events or ()):
        raise ValidationError(f"{path}.attributes: has no effect. Add 'attributes' to {path}.select")
    if not events:
        return None
    select = Element("select")
    for event in events:
        selector = Element(f"select_{event}")
        if event == "attributes":
            for name in attributes or ():
                selector.append(make_element("attribute", id=make_id(alert["name"], "select", name), name=name))
        select.append(selector)
    return select


def _build_recipients(alert_path: str, alert: Alert) -> list[Element]:
    recipients = []
    for index, (path, entry) in enumerate(enumerate_paths(f"{alert_path}.recipients", alert.get("recipients"))):
        name = require_id(f"{path}.name", entry.get("name") or make_id(alert["name"], "recipient", index or None))
        options = convert_parameters(f"{path}.options", entry.get("options"), alert["name"])
        recipient = append_children(
            make_element("recipient", id=name, description=entry.get("description"), value=entry["value"]),
            make_set("instance_attributes", name, options),
            make_set("meta_attributes", name, convert_pairs(f"{path}.meta", entry.get("meta"))),
        )
        recipients.append(recipient)
    return recipients


def build_acls(configuration: Configuration, existing_roles: Collection[str]) -> list[Element]:
    """Return the ACL roles, then the users and groups. These may also have ``existing_roles``."""
    acls = [_build_acl_role(*entry) for entry in enumerate_paths("pacemaker_acl_roles", configuration.get("acl_roles"))]
    roles = [*map(get_id, acls), *existing_roles]
    for tag, variable, subjects in (
        ("acl_target", "pacemaker_acl_users", configuration.get("acl_users")),
        ("acl_group", "pacemaker_acl_groups", configuration.get("acl_groups")),
    ):
        for path, entry in enumerate_paths(variable, subjects):
            subject = make_element(tag, id=entry["name"])
            for role in entry["roles"]:
                subject.append(make_element("role", id=require_known(f"{path}.roles", "role", role, roles)))
            acls.append(subject)
    return acls


def _build_acl_role(role_path: str, entry: AclRole) -> Element:
    role = make_named_element("acl_role", role_path, entry)
    for index, (path, permission) in enumerate(enumerate_paths(f"{role_path}.permissions", entry.get("permissions"))):
        scope = {key: permission.get(key) for key in ("xpath", "reference", "object_type")}
        require_one_of(path, **scope)
        element = make_element(
            "acl_permission",
            id=make_id(entry["name"], permission["kind"], index or None),
            kind=permission["kind"],
            **scope,
            attribute=permission.get("attribute"),
            description=permission.get("description"),
        )
        role.append(element)
    return role


def build_tags(configuration: Configuration, taggable: Collection[str]) -> list[Element]:
    """Return the tags. ``taggable``: the names of all resources and constraints."""
    tags = []
    for path, entry in enumerate_paths("pacemaker_tags", configuration.get("tags")):
        tag = make_element("tag", id=require_id(f"{path}.name", entry["name"]))
        for name in entry["members"]:
            tag.append(make_element("obj_ref", id=require_known(f"{path}.members", "member", name, taggable)))
        tags.append(tag)
    return tags
