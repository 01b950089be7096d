# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares and writes the named objects of a cluster: templates, repositories, policies, roles and users.

The server returns settings as strings, adds ``index.`` and fills in defaults. So both sides are normalized first.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Optional, TypedDict, Union, cast

from ..config.declared import FEWER_RIGHTS, User
from ..read.api import Client
from ..types import ApiObject
from .security import apply_user, has_fewer_rights, normalize_role


@dataclass(frozen=True)
class Kind:
    """How the API handles one kind of object.

    ``list_key``: the key of the list in a response, or empty for a mapping by name. ``inner``: the key of the body.
    """

    path: str
    list_key: str
    inner: str
    form: Callable[[Any], object] = dict


class _Alias(TypedDict, total=False):
    routing: Optional[str]
    index_routing: Optional[str]
    search_routing: Optional[str]


class _Template(TypedDict, total=False):
    mappings: Any
    lifecycle: dict[str, Union[str, bool]]
    aliases: dict[str, _Alias]


class _TemplateBody(TypedDict, total=False):
    template: _Template


def _normalize_template(body: _TemplateBody) -> object:
    """Return a template as the server returns it."""
    template = (body.get("template") or _Template()).copy()
    if list(template.get("mappings") or ()) == ["_doc"]:
        template["mappings"] = template["mappings"]["_doc"]
    if template.get("lifecycle") is not None:
        template["lifecycle"] = {"enabled": True, **template["lifecycle"]}
    aliases = template.get("aliases") or {}
    template["aliases"] = {name: _normalize_alias(alias or {}) for name, alias in aliases.items()}
    return {**body, "template": {key: value for key, value in template.items() if value}}


def _normalize_alias(alias: _Alias) -> _Alias:
    if "routing" not in alias:
        return alias
    return {"index_routing": alias["routing"], "search_routing": alias["routing"], **alias, "routing": None}


def _normalize_repository(body: Mapping[str, str]) -> object:
    """Return a repository without the option of the request that the server does not keep."""
    return {key: value for key, value in body.items() if key != "verify"}


KINDS: Mapping[str, Kind] = {
    "component_template": Kind(
        "/_component_template", "component_templates", "component_template", _normalize_template
    ),
    "index_template": Kind("/_index_template", "index_templates", "index_template", _normalize_template),
    "snapshot_repository": Kind("/_snapshot", "", "", _normalize_repository),
    "snapshot_policy": Kind("/_slm/policy", "", "policy"),
    "security_role": Kind("/_security/role", "", "", normalize_role),
}
#: the defaults of a data stream
DATA_STREAM_DEFAULTS = {"data_stream.hidden": ["false"], "data_stream.allow_custom_routing": ["false"]}
#: keys that only the server sets
SERVER_KEYS = frozenset({"uuid", "created_date", "created_date_millis", "modified_date", "modified_date_millis"})


def get_path(kind: str, name: str) -> str:
    """Return the path of an object in the API."""
    return f"{KINDS[kind].path}/{name}"


def normalize_body(kind: str, body: Mapping[str, Any]) -> object:
    """Return the body of a template, policy or role in the form in which it is compared."""
    return KINDS[kind].form(body)


def find_object(kind: str, name: str, response: Mapping[str, Any]) -> object:
    """Return the normalized object from the response to a GET, or None if it does not exist."""
    rules = KINDS[kind]
    if rules.list_key:
        entry = next((row for row in response.get(rules.list_key) or [] if row.get("name") == name), None)
    else:
        entry = response.get(name)
    if entry is None:
        return None
    return rules.form((entry.get(rules.inner) or {}) if rules.inner else entry)


def _to_text(value: object) -> str:
    """Return a JSON value as text for a comparison. Booleans are in lower case, as the server returns them."""
    if isinstance(value, Mapping):
        return str(sorted(_flatten_body(value).items()))
    return str(value).lower() if isinstance(value, bool) else str(value)


def _flatten(value: object, prefix: str, flat: dict[str, list[str]]) -> None:
    """Add a nested JSON value to ``flat``, as dotted name -> list of texts."""
    if isinstance(value, Mapping):
        if not value and prefix:
            # An empty mapping has a meaning, such as a data stream.
            flat[prefix] = []
        for key, child in value.items():
            _flatten(child, f"{prefix}.{key}" if prefix else str(key), flat)
    elif isinstance(value, (list, tuple)):
        if value:
            flat[prefix] = [_to_text(row) for row in value]
    elif value is not None:
        flat[prefix] = [_to_text(value)]


def _add_index_prefix(key: str) -> str:
    """Return the name of a template setting with the prefix ``index.``, which the server adds, too."""
    prefix = "template.settings."
    if key.startswith(prefix) and not key.startswith(f"{prefix}index."):
        return f"{prefix}index.{key[len(prefix) :]}"
    return key


def _flatten_body(body: object) -> dict[str, list[str]]:
    """Return dotted key -> values. Two bodies that mean the same give equal results."""
    flat: dict[str, list[str]] = {}
    _flatten(body, "", flat)
    normalized = {_add_index_prefix(key): words for key, words in flat.items() if key not in SERVER_KEYS}
    if any(key.split(".", maxsplit=1)[0] == "data_stream" for key in normalized):
        normalized.pop("data_stream", None)
        normalized = {**DATA_STREAM_DEFAULTS, **normalized}
    return normalized


def diff_object(desired_body: object, current_body: object) -> dict[str, tuple[str, str]]:
    """Return dotted key -> present and wanted value, for each key that differs. A missing value is ''."""
    before = _flatten_body(current_body or {})
    after = _flatten_body(desired_body)
    keys = [key for key in sorted(before.keys() | after.keys()) if before.get(key) != after.get(key)]
    return {key: (", ".join(before.get(key, [])), ", ".join(after.get(key, []))) for key in keys}


def apply_objects(client: Client, rows: Sequence[ApiObject], is_check: bool, *, revokes: bool = True) -> list[str]:
    """Write the templates, repositories, policies, roles and users that differ.

    Return a description of each change, without values. For ``revokes``, see ``apply_user``.
    """
    differences = []
    for kind, name, body in ((row["kind"], row["name"], row["body"]) for row in rows):
        if kind == "user":
            keys = apply_user(client, name, cast(User, body), is_check, revokes=revokes)
        else:
            current_body = find_object(kind, name, client.get(get_path(kind, name)))
            if current_body is None:
                keys = ["create"] if body else []
            else:
                keys = list(diff_object(normalize_body(kind, body), current_body)) if body else ["remove"]
            is_changed_role = kind == "security_role" and keys and body and current_body
            if is_changed_role and has_fewer_rights(cast(Mapping[str, Any], current_body), normalize_role(body)):
                keys.insert(0, FEWER_RIGHTS)
            if keys and not is_check:
                client.call("PUT" if body else "DELETE", get_path(kind, name), body or None, extra_timeout_s=60)
        differences += [f"{kind.replace('_', ' ')} {name} ({', '.join(keys)})"] if keys else []
    return differences
