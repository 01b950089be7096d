# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describes what the clients of a node notice of a new elasticsearch.yml."""

from __future__ import annotations

from collections.abc import Sequence

from ....pipeline.errors import shorten_reasons
from ..config.schema import to_list
from ..config.settings import (
    FOR_CLIENTS,
    HTTP_TLS,
    SECURITY,
    get_first_setting,
    get_http_port,
    get_roles,
    has_default_roles,
)
from ..types import ElasticsearchNode, Settings

#: The first of these that is set decides where HTTP listens.
_HTTP_BIND = ("http.bind_host", "http.host", "network.bind_host", "network.host")
_ALL_ADDRESSES = {"0.0.0.0", "0", "::"}  # noqa: S104 - compared, not bound
#: Settings that decide which requests a node accepts, and how it answers them.
_FOR_REQUESTS = ("http.", "rest.", "action.", "search.", "script.", "reindex.", "indices.query.", "xpack.security.auth")
_FOR_PLACEMENT = ("node.attr.", "cluster.routing.")
#: Settings about the cluster and the node themselves. What clients notice of them has rules of its own.
_FOR_NODES = (
    *(f"cluster.{name}" for name in ("name", "fault_detection.", "election.", "publish.", "follower_lag.", "initial_")),
    *(f"network.{name}" for name in ("host", "bind_host", "publish_host")),
    *"discovery. indices.recovery. node. path. transport. bootstrap. logger. gateway. xpack.security.".split(),
)
_HTTP_CERTIFICATE = tuple(f"xpack.security.http.ssl.{name}" for name in ("certificate", "keystore.path"))
#: kind of an API object -> what it means for clients if one is changed or removed
_OBJECT_EFFECTS = {
    ("user ", "security role "): "these users may lose access",
    ("index template ", "component template "): "new indices get other settings",
    ("snapshot repository ", "snapshot policy "): "snapshots change",
}


def list_node_effects(node: ElasticsearchNode) -> list[str]:
    """Return what is different for clients after the restart of a node."""
    state = node.state
    config = node.config
    validation = node.validation
    effects = list_client_changes(state["settings"], config["settings"])
    major = config["version"].partition(".")[0]
    if state["version"].partition(".")[0] not in ("", major):
        effects.append(f"they have to work with the API of version {major}")
    effects += [f"indices and requests that use {name} fail" for name in validation["removed_plugins"]]
    changed = [name for name in validation["changed_settings"] if name not in FOR_CLIENTS]
    if names := [name for name in changed if name.startswith(_FOR_REQUESTS)]:
        effects.append(f"requests may get other answers ({shorten_reasons(names)})")
    if names := [name for name in changed if not name.startswith((*_FOR_REQUESTS, *_FOR_PLACEMENT, *_FOR_NODES))]:
        effects.append(f"not known: requests may fail or get slower ({shorten_reasons(names)})")
    if any(name.startswith(_FOR_PLACEMENT) for name in changed):
        effects.append("shards may move, and slow requests down")
    if state["settings"].get(HTTP_TLS) == "true" and any(name in _HTTP_CERTIFICATE for name in changed):
        effects.append("they have to trust another certificate")
    return effects


def list_revocations(differences: Sequence[str]) -> list[str]:
    """Return those of the differences of objects that end a password."""
    return [
        phrase for phrase in differences if phrase.startswith("user ") and phrase.endswith(("password)", "(remove)"))
    ]


def list_ending_endpoints(node: ElasticsearchNode) -> list[str]:
    """Return each ``ADDRESS:PORT`` at which a node may not listen after this run."""
    old, new = node.state["settings"], node.config["settings"]
    is_gone = node.config["is_leaving"] or get_http_port(old) != get_http_port(new)
    if not (is_gone or _list_ending_addresses(old, new)):
        return []
    staying = [] if is_gone else to_list(get_first_setting(new, _HTTP_BIND))
    endpoints = node.state["endpoints"]
    return [f"{entry['address']}:{entry['port']}" for entry in endpoints if entry["address"] not in staying]


def list_shutting_changes(node: ElasticsearchNode) -> list[str]:
    """Return why the present clients of a node would no longer be served."""
    old, new = node.state["settings"], node.config["settings"]
    if not list_ending_endpoints(node):
        # One address can have several names.
        old = {name: value for name, value in old.items() if name not in _HTTP_BIND}
    changes = _list_access_changes(old, new)
    if names := node.values["lost_names"]:
        changes.append(f"its certificate is no longer valid for {', '.join(names)}")
    return changes


def describe_object_effects(differences: Sequence[str]) -> str:
    """Return what clients notice of changed users, templates and repositories, given as "KIND NAME (CHANGE)"."""
    # A new template applies to clients at once. Any other new object waits until it is used.
    harmful = [phrase for phrase in differences if not phrase.endswith("(create)") or " template " in phrase]
    effects = [text for kinds, text in _OBJECT_EFFECTS.items() if any(phrase.startswith(kinds) for phrase in harmful)]
    return "; ".join(effects) or "nothing"


def _list_all_roles(settings: Settings) -> list[str]:
    further_roles = ["ml", "remote_cluster_client", "transform"] if has_default_roles(settings) else []
    return get_roles(settings) + further_roles


def _list_ending_addresses(old: Settings, new: Settings) -> list[str]:
    before, after = (to_list(get_first_setting(settings, _HTTP_BIND)) for settings in (old, new))
    return [address for address in before if address not in after] if _ALL_ADDRESSES.isdisjoint(after) else []


def _list_access_changes(old: Settings, new: Settings) -> list[str]:
    """Return why a client that stays as it is cannot connect to a node with ``new`` in place of ``old``."""
    changes = []
    if get_http_port(old) != get_http_port(new):
        changes.append(f"port {get_http_port(old)} ends, use {get_http_port(new)}")
    if ending := _list_ending_addresses(old, new):
        changes.append(f"it no longer listens on {', '.join(ending)}")
    if (old.get(HTTP_TLS) == "true") != (new.get(HTTP_TLS) == "true"):
        changes.append(f"they have to use {'https' if new.get(HTTP_TLS) == 'true' else 'http'}")
    if old.get(SECURITY) != "true" and new.get(SECURITY) == "true":
        changes.append("they need a password")
    return changes


def list_client_changes(old: Settings, new: Settings) -> list[str]:
    """Return what clients have to do differently when a node runs with ``new`` in place of ``old``."""
    changes = _list_access_changes(old, new)
    kept_roles = (*_list_all_roles(new), "master", "voting_only")
    # A node that has not been set up loses nothing.
    if old and (roles := [role for role in _list_all_roles(old) if role not in kept_roles]):
        changes.append(f"it no longer has the role {', '.join(roles)}")
    if paths := [path for path in to_list(old.get("path.repo")) if path not in to_list(new.get("path.repo"))]:
        changes.append(f"snapshots in {', '.join(paths)} fail")
    return changes
