# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides whether a cluster has security, and which secrets its nodes generate. Pure."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from typing import Optional

from ....pipeline.errors import ErrorMessage, raise_errors
from ..types import ElasticsearchCluster, Params, State
from .files import has_security
from .generated import BOOTSTRAP_PASSWORD, FIRST_USER, TLS_FILES, Generation, locate_copy
from .settings import SECURITY, TLS

OPEN_WARNING = (
    "this cluster has no login and no TLS, and stays so. To close it, set elasticsearch_security_enabled: true, and "
    "run with -e ha_accept=split-during-change. All nodes then restart at once, and clients need https and the "
    "password. To keep it open without this warning, set the variable to false"
)


def _is_secured(state: State) -> bool:
    if not state["settings"]:
        # Its file is gone. It has answered a request without TLS.
        return state["secrets"]["is_password_used"]
    if state["is_foreign"]:
        return has_security(state["settings"], state["version"])
    # The role allows no security without TLS. After an interrupted upgrade, the file may be older than the version.
    return state["settings"].get(SECURITY, state["settings"].get(TLS)) == "true"


def find_reference(states: Mapping[str, State]) -> Optional[State]:
    """Return a node that shows how the cluster is, also if it is stopped. None for a new cluster.

    A machine that comes from another cluster must not decide. So the largest running cluster wins, then the majority.
    """
    existing = [
        state
        for state in states.values()
        if state["master"] or (state["settings"] and (state["joined"] or state["data"]))
    ]
    votes = Counter(map(_is_secured, existing))
    return max(
        existing, key=lambda state: (len(state["members"]), votes[_is_secured(state)], _is_secured(state)), default=None
    )


def choose_security(params: Params, reference: Optional[State]) -> bool:
    """Return whether a node is to have security. Raises ValidationError for variables that need it in vain."""
    if params["security_enabled"] is not None:
        return params["security_enabled"]
    if reference is None or _is_secured(reference):
        return True
    raise_errors(
        ErrorMessage(f"elasticsearch_{key} needs elasticsearch_security_enabled", "conflict")
        for key in params["security_variables"]
    )
    return False


def find_source(cluster: ElasticsearchCluster) -> str:
    """Return the host whose secrets count: the newest ones in the largest running cluster, or else beside data."""

    def rank(host: str) -> tuple[bool, int, bool, int, bool]:
        state = cluster.nodes[host].state
        serial = state["secrets"]["serial"]
        is_staying = host not in cluster.shared_params["leaving"]
        return bool(serial), len(state["members"]), bool(state["data"]), serial, is_staying

    return max(cluster.states, key=rank)


def plan_generation(params: Params, reference: Optional[State], source: str, source_state: State) -> Generation:
    """Return the secrets to generate. A cluster that has security by other secrets gets none."""
    secrets = source_state["secrets"]
    is_wanted = choose_security(params, reference)
    is_first = reference is None or not _is_secured(reference)
    lacks_login = params["user"] == FIRST_USER and not (
        params["password"] or params["keystore"].get(BOOTSTRAP_PASSWORD)
    )
    lacks_ca = not (params["ca_dir"] or params["has_transport_tls"])
    has_password = is_wanted and lacks_login and (is_first or secrets["has_password"])
    has_ca = is_wanted and lacks_ca and (is_first or bool(reference and reference["secrets"]["is_ca_used"]))
    is_ca_new = has_ca and not secrets["ca_count"]
    is_complete = not is_ca_new and (secrets["has_password"] or not has_password)
    return {
        "has_password": has_password,
        "has_ca": has_ca,
        "source": source,
        "revision": secrets["revision"] if is_complete else "",
        "is_ca_new": is_ca_new,
    }


def list_own_tls(params: Params, generation: Generation) -> dict[str, str]:
    """Return the files on the node that come from the cluster's own CA."""
    if generation["has_ca"]:
        return {key: locate_copy(params["config_dir"], name) for key, name in TLS_FILES.items()}
    if params["ca_dir"]:
        return {key: f"{params['config_dir']}/certs/{name}" for key, name in TLS_FILES.items()}
    return {}
