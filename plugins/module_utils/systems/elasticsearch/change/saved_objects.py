# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes the declared objects so that they can be taken back, and takes them back.

No password is ever taken back. So a new user stays, and a removed or disabled one does not return.
"""

from __future__ import annotations

import json
from collections.abc import Sequence
from typing import Any, Optional, TypedDict

from ....checkpoint import store
from ..read.api import Client
from ..types import ApiObject
from . import saved
from .objects import SERVER_KEYS, apply_objects, diff_object, find_object, get_path, normalize_body
from .security import get_user_path, normalize_user


class SavedObject(TypedDict):
    """An object that a run writes. A body of None means that it does not exist."""

    kind: str
    name: str
    former: Optional[dict[str, Any]]
    #: each body that the run may have given it
    written: list[Optional[dict[str, Any]]]


def write_objects(client: Client, rows: Sequence[ApiObject], checkpoint: str) -> list[str]:
    """Save and write the objects that differ, except for passwords and removed users. Return the differences."""
    entries = _read_entries(checkpoint)
    for row in rows if checkpoint else ():
        kind, name = row["kind"], row["name"]
        if not apply_objects(client, [row], is_check=True, revokes=False):
            continue
        former = _read_object(client, kind, name)
        if former is None and kind == "user":
            continue
        entry = next((entry for entry in entries if (entry["kind"], entry["name"]) == (kind, name)), None)
        if entry is None:
            entry = SavedObject(kind=kind, name=name, former=former, written=[])
            entries.append(entry)
        entry["written"].append(_normalize(kind, row["body"]) if row["body"] else None)
    if entries:
        store.save_entry(checkpoint, saved.OBJECTS, json.dumps(entries).encode(), replaces=True)
    return apply_objects(client, rows, is_check=False, revokes=False)


def restore_objects(client: Client, checkpoint: str) -> list[str]:
    """Take back the objects that are as the run has left them, the last one first. Return why others stay."""
    stays = []
    for entry in reversed(_read_entries(checkpoint)):
        kind, name, former = entry["kind"], entry["name"], entry["former"]
        present = _read_object(client, kind, name)
        if _is_same(present, former) or (kind == "user" and present is None):
            continue
        if not any(_is_same(present, body) for body in entry["written"]):
            stays.append(f"the {kind.replace('_', ' ')} {name}, because it was later changed outside of the run")
            continue
        if kind == "user" and present and not present["enabled"]:
            stays.append(f"the user {name}, because its login is disabled")
            continue
        path = get_user_path(name) if kind == "user" else get_path(kind, name)
        client.call("DELETE" if former is None else "PUT", path, former, extra_timeout_s=60)
    return stays


def _read_entries(checkpoint: str) -> list[SavedObject]:
    content = store.read_entry(checkpoint, saved.OBJECTS) if checkpoint else None
    entries: list[SavedObject] = json.loads(content) if content else []
    return entries


def _read_object(client: Client, kind: str, name: str) -> Optional[dict[str, Any]]:
    """Return an object in a form that the API takes."""
    if kind == "user":
        user = client.get(get_user_path(name)).get(name)
        return _normalize(kind, user) if user else None
    body = find_object(kind, name, client.get(get_path(kind, name)))
    return _leave_out_server_keys(body) if isinstance(body, dict) else None


def _normalize(kind: str, body: Any) -> dict[str, Any]:
    return _leave_out_server_keys(normalize_user(body) if kind == "user" else normalize_body(kind, body))


def _leave_out_server_keys(body: Any) -> dict[str, Any]:
    return {key: value for key, value in body.items() if key not in SERVER_KEYS}


def _is_same(first: Optional[dict[str, Any]], second: Optional[dict[str, Any]]) -> bool:
    return first is second if first is None or second is None else not diff_object(first, second)
