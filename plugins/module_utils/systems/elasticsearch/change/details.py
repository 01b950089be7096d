# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a node stores about itself before a change, for the way back. See ``Scope.details``."""

from __future__ import annotations

from typing import TypedDict

from ..types import ElasticsearchNode, ServiceOptions


class Details(TypedDict):
    """One node."""

    service: ServiceOptions
    #: the one that the run gives it
    config_dir: str
    #: its name in the cluster, before and after the change
    names: list[str]
    #: whether it had no program or no data, so that it has nothing to go back to
    is_new: bool
    was_running: bool
    #: whether it had the only copy of a shard
    had_only_copies: bool
    changes_plugins: bool
    #: see ``list_master_settings``
    changes_master: bool
    #: whether nodes with and without the change cannot form one cluster
    must_agree: bool
    #: whether clients get a password or another CA
    has_new_secrets: bool
    #: see ``find_final_reason``
    final_reason: str


def find_final_reason(node: ElasticsearchNode, wiped: str) -> str:
    """Return why the change of a node cannot be undone, or ''. ``wiped`` is the host whose data is removed."""
    if node.state["version"] not in ("", node.config["version"]) and node.validation["identity"]:
        return "a package is not taken back, and the new version may have opened the data"
    if node.host == wiped:
        return "its data is removed"
    return "it has other data now" if node.validation["left_behind"] else ""


def merge_details(earlier: Details, later: Details) -> Details:
    """Return what takes both plans back."""
    return {
        **earlier,
        "config_dir": later["config_dir"],
        "names": sorted({*earlier["names"], *later["names"]}),
        "changes_plugins": earlier["changes_plugins"] or later["changes_plugins"],
        "changes_master": earlier["changes_master"] or later["changes_master"],
        "must_agree": earlier["must_agree"] or later["must_agree"],
        "has_new_secrets": earlier["has_new_secrets"] or later["has_new_secrets"],
        "final_reason": earlier["final_reason"] or later["final_reason"],
    }
