# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The secrets that a removed member has: which files go, and what to replace if it keeps them."""

from __future__ import annotations

from ....pipeline.phases import RemoveSecrets
from ..types import Config, State
from . import layout as paths
from .keys import KEY_KINDS


def describe_leaving(config: Config, state: State) -> RemoveSecrets:
    """Return the secrets of the cluster as a member knows them. The record of the leaving node may be older.

    The files go whoever has set the cluster up: the operator has asked for the removal.
    """
    layout = config["params"]["layout"]
    secrets = [*paths.list_cluster_secrets(layout), *_list_shared_keys(config, state)]
    if state["corosync"]["file"]["secret_keys"]:
        secrets.append(paths.get_config_path(layout))
    if state["cib"]["secrets"]:
        secrets += paths.CIB_TRACES
    return RemoveSecrets(more_files=secrets, advice=_advise_rotation(config, state))


def list_foreign_keys(state: State) -> list[str]:
    """Return the operator's own files with which a node logs in at a fence device. The role removes none of them."""
    return [path for path in state["cib"]["fence_key_files"] if path not in KEY_KINDS]


def _list_shared_keys(config: Config, state: State) -> list[str]:
    used = {*(key["path"] for key in config["keys"]), *state["cib"]["fence_key_files"]}
    if state["cib"]["uses_remote_key"]:
        used.add(paths.REMOTE_KEY_PATH)
    return [path for path in KEY_KINDS if path in used]


def _advise_rotation(config: Config, state: State) -> str:
    sentences = ["Run steadfast.ha.pacemaker_rotate for the key of corosync and the password of pcs"]
    if names := [f"{name} of {owner}" for owner, names in state["cib"]["secrets"].items() for name in names]:
        sentences.append(f"Change {', '.join(names)} at its source, and in pacemaker_secrets")
    for path in _list_shared_keys(config, state):
        variable, others = KEY_KINDS[path]
        sentences.append(f"Replace {path} on {others}, and in pacemaker_{variable}")
    if foreign := list_foreign_keys(state):
        sentences.append(f"Replace the logins in {', '.join(foreign)}")
    if state["sbd"]["has_fence_device"]:
        sentences.append("Take the disks of SBD away from that node")
    return ". ".join(sentences)
