# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The templates, repositories, policies, roles and users that the variables declare."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TypedDict

from ....pipeline.errors import ErrorMessage, raise_errors, suggest
from ....pipeline.types import Variables
from ..types import ApiObject
from .schema import to_list

#: built-in users; only their password can be set
BUILT_IN_USERS = frozenset(
    "elastic kibana kibana_system logstash_system beats_system apm_system remote_monitoring_user".split()
)
#: characters of a password, as the server wants it
MIN_PASSWORD_LENGTH = 6
USER_KEYS = frozenset({"password", "roles", "full_name", "email", "metadata", "enabled"})

#: in place of the differences, if the cluster cannot be asked
UNKNOWN_OBJECTS = "templates, repositories, roles and users that differ"
#: the first of the differences of a user or a role that loses a right
FEWER_RIGHTS = "fewer rights"

#: variable of the role -> kind
VARIABLES = {
    "component_templates": "component_template",
    "index_templates": "index_template",
    "snapshot_repositories": "snapshot_repository",
    "snapshot_policies": "snapshot_policy",
    "security_roles": "security_role",
    "users": "user",
}


def list_objects(variables: Variables) -> list[ApiObject]:
    """Return the declared templates, repositories, policies, roles and users in the order in which to write them.

    Each comes after those that it may refer to. Those to remove come last, in reverse order. Raises ValidationError.
    """
    raise_errors(
        ErrorMessage(
            f"elasticsearch_{variable}.{name}: must be a dictionary, as in the API. An empty one removes it",
            "wrong-type",
        )
        for variable in VARIABLES
        for name, body in (variables.get(variable) or {}).items()
        if body and not isinstance(body, dict)
    )
    rows: list[ApiObject] = [
        {"kind": kind, "name": str(name), "body": dict(body or {})}
        for variable, kind in VARIABLES.items()
        for name, body in sorted((variables.get(variable) or {}).items())
    ]
    return [row for row in rows if row["body"]] + [row for row in reversed(rows) if not row["body"]]


class User(TypedDict, total=False):
    """A user, as ``elasticsearch_users`` and the API have it."""

    password: str
    roles: list[str]
    full_name: str
    email: str
    #: free JSON
    metadata: object
    enabled: bool


def check_users(users: Mapping[str, User], role_user: str) -> list[str]:
    """Return the errors in elasticsearch_users. None shows a password. The role logs in as ``role_user``."""
    errors: list[str] = []
    for name, entry in users.items():
        user_label = f"elasticsearch_users: {name}"
        if name == role_user:
            errors.append(
                ErrorMessage(
                    f"{user_label} is elasticsearch_user. Its password is elasticsearch_password. "
                    "Remove it from elasticsearch_users",
                    "conflict",
                )
            )
        elif not _is_mapping(entry):
            errors.append(
                ErrorMessage(
                    f"{user_label} has to be a mapping with password and roles, or {{}} to remove the user",
                    "wrong-type",
                )
            )
        elif not entry and name in BUILT_IN_USERS:
            errors.append(ErrorMessage(f"{user_label} is built in and cannot be removed", "unsupported"))
        elif entry:
            errors += _check_user(user_label, str(name), entry)
    return errors


def _check_user(user_label: str, name: str, entry: User) -> list[str]:
    errors: list[str] = [
        ErrorMessage(f"{user_label}: unknown key {suggest(key, sorted(USER_KEYS))}", "unknown-key")
        for key in entry
        if key not in USER_KEYS
    ]
    password: object = entry.get("password")
    if not isinstance(password, str) or len(password) < MIN_PASSWORD_LENGTH:
        errors.append(
            ErrorMessage(
                f"{user_label} needs a password of {MIN_PASSWORD_LENGTH} characters at least, in quotes", "missing"
            )
        )
    if name in BUILT_IN_USERS and set(entry) - {"password"}:
        errors.append(ErrorMessage(f"{user_label} is built in: only the password can be set", "unsupported"))
    elif name not in BUILT_IN_USERS and not _is_list(entry.get("roles")):
        errors.append(ErrorMessage(f"{user_label} needs roles, a list of names", "missing"))
    return errors


def _is_mapping(value: object) -> bool:
    return isinstance(value, Mapping)


def _is_list(value: object) -> bool:
    return isinstance(value, Sequence) and not isinstance(value, str)


def list_unreplicated_patterns(objects: Sequence[ApiObject]) -> list[str]:
    """Return the patterns of the index templates that ask for no replica, by themselves or by their components."""
    components = {entry["name"]: entry["body"] for entry in objects if entry["kind"] == "component_template"}
    patterns = []
    for body in (entry["body"] for entry in objects if entry["kind"] == "index_template"):
        replicas = None
        for part in (*(components.get(name, {}) for name in to_list(body.get("composed_of"))), body):
            settings = (part.get("template") or {}).get("settings") or {}
            settings = {**settings, **(settings.get("index") or {})}
            replicas = settings.get("index.number_of_replicas", settings.get("number_of_replicas", replicas))
        if str(replicas) == "0":
            patterns += to_list(body.get("index_patterns"))
    return patterns
