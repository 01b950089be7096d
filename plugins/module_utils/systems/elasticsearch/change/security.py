# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares and writes the roles and users of a secured cluster.

The server keeps only the hash of a password, so a password is tested by a login.
"""

from __future__ import annotations

import contextlib
import copy
import fnmatch
import json
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any
from urllib.parse import quote

from ..config.declared import (
    BUILT_IN_USERS,
    FEWER_RIGHTS,
    User,
)
from ..read.api import ApiError, Client


def _to_sorted_list(value: Any) -> list[str]:
    return sorted(str(row) for row in ([value] if isinstance(value, str) else value or []))


def _normalize_index_privileges(entry: Mapping[str, Any]) -> dict[str, Any]:
    """Return the index privileges of a security role with sorted lists and the server's defaults."""
    lists = {key: _to_sorted_list(entry.get(key)) for key in ("names", "privileges")}
    normalized = {"allow_restricted_indices": False, **entry, **lists}
    # The server returns a query as text.
    if isinstance(entry.get("query"), str):
        with contextlib.suppress(ValueError):
            normalized["query"] = json.loads(entry["query"])
    return normalized


def _sort_index_privileges(entries: Iterable[Any]) -> Sequence[object]:
    return sorted(map(_normalize_index_privileges, entries), key=lambda entry: json.dumps(entry, sort_keys=True))


def normalize_role(body: Mapping[str, Any]) -> dict[str, Any]:
    """Return a role without the keys that only the server sets, and with its defaults."""
    role = {key: value for key, value in body.items() if value and key not in ("indices", "transient_metadata")}
    for key in ("cluster", "run_as"):
        role[key] = _to_sorted_list(body.get(key))
    # "index" is the older word for it
    entries = body.get("indices") or body.get("index") or []
    role.pop("index", None)
    role["indices"] = _sort_index_privileges(entries)
    if "remote_indices" in role:
        role["remote_indices"] = _sort_index_privileges(role["remote_indices"])
    role.setdefault("applications", [])
    role.setdefault("metadata", {})
    return role


def has_fewer_rights(before: Mapping[str, Any], after: Mapping[str, Any]) -> bool:
    """Return whether a role may lose a right. Both are normalized. Only ``all`` counts as including other rights."""

    def is_granted(privileges: Sequence[str], granted: Sequence[str]) -> bool:
        return "all" in granted or set(privileges) <= set(granted)

    def list_granted(pattern: str, former: Mapping[str, Any]) -> list[str]:
        return [
            privilege
            for entry in after["indices"]
            if any(fnmatch.fnmatchcase(pattern, name) for name in entry["names"])
            and all(entry.get(limit) in (None, former.get(limit)) for limit in ("query", "field_security"))
            and entry["allow_restricted_indices"] >= former["allow_restricted_indices"]
            for privilege in entry["privileges"]
        ]

    keeps_indices = all(
        is_granted(entry["privileges"], list_granted(pattern, entry))
        for entry in before["indices"]
        for pattern in entry["names"]
    )
    keeps_others = all(
        entry in after.get(key, ())
        for key in ("run_as", "applications", "remote_indices")
        for entry in before.get(key, ())
    )
    return not (keeps_indices and keeps_others and is_granted(before["cluster"], after["cluster"]))


def _loses_rights(before: User, after: User) -> bool:
    keeps_roles = "superuser" in after["roles"] or set(before["roles"]) <= set(after["roles"])
    return before["enabled"] and not (after["enabled"] and keeps_roles)


def normalize_user(body: User) -> User:
    """Return a user with its defaults, and without the password."""
    return {
        "roles": _to_sorted_list(body.get("roles")),
        "full_name": body.get("full_name") or "",
        "email": body.get("email") or "",
        "metadata": body.get("metadata") or {},
        "enabled": bool(body.get("enabled", True)),
    }


def get_user_path(name: str) -> str:
    """Return the path of a user in the API."""
    return f"/_security/user/{quote(name, safe='')}"


def apply_user(client: Client, name: str, body: User, is_check: bool, *, revokes: bool = True) -> list[str]:
    """Bring a user to what is declared, and return the keys that differed. An empty body removes the user.

    Unless it ``revokes``, a user that exists stays, and keeps its password.
    """
    path = get_user_path(name)
    current_user = client.get(path).get(name)
    if not body:
        if not revokes:
            return []
        if current_user and not is_check:
            client.call("DELETE", path)
        return ["remove"] if current_user else []
    desired_user = {} if name in BUILT_IN_USERS else dict(normalize_user(body))
    keys = (
        [key for key in desired_user if desired_user[key] != dict(normalize_user(current_user))[key]]
        if current_user
        else ["create"]
    )
    if current_user and desired_user and _loses_rights(normalize_user(current_user), normalize_user(body)):
        keys.insert(0, FEWER_RIGHTS)
    if current_user and not revokes:
        if keys and not is_check:
            client.call("PUT", path, desired_user)
        return keys
    # a disabled user cannot log in to test the password
    if current_user and current_user.get("enabled", True) and not _can_log_in(client, name, body["password"]):
        keys.append("password")
    if keys and not is_check:
        client.call(
            "PUT", path if desired_user else f"{path}/_password", {**desired_user, "password": body["password"]}
        )
    return keys


def _can_log_in(client: Client, name: str, password: str) -> bool:
    user_client = copy.copy(client)
    user_client.credentials = replace(client.credentials, user=name, password=password)
    try:
        user_client.call("GET", "/_security/_authenticate")
    except ApiError as error:
        if error.status == 401:
            return False
        raise
    return True
