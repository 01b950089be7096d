# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The operations that an inventory cannot express. They have the same names and variables in all systems."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Generic, Literal, TypedDict

from ...catalogue.finding import FindingData
from ..errors import ValidationError, raise_errors, suggest
from ..plan import Plan
from ..types import Cluster, ConfigT, ParamsT, Request, StateT, ValidationT, ValuesT, Variables

#: They stop at the first harm. They save nothing: a restart changes no file, and a former secret never returns.
WATCHED_VERBS = ("restart", "rotate")
#: verb -> the variables that it reads, beside ``ha_confirm``
VARIABLES: Mapping[str, Sequence[str]] = {
    "drain": ("ha_node",),
    "undrain": ("ha_node",),
    "move": ("ha_node", "ha_resource"),
    "restart": ("ha_node",),
    "rotate": ("ha_secrets", "ha_revoke"),
    "backup": ("ha_backup",),
    "restore": ("ha_backup",),
    "restore_drill": ("ha_backup",),
    "uninstall": ("ha_delete_data",),
}
#: verb -> what ``ha_node`` has to name
_REQUIRED_NODE = {"drain": "the node to drain", "undrain": "the node to undrain", "move": "the node that is to serve"}


@dataclass(frozen=True)
class Verb(Generic[ParamsT, StateT, ValuesT, ConfigT, ValidationT]):
    """How one system carries out a verb."""

    #: Decide the steps for ``Cluster.request``. Raises ValidationError.
    plan: Callable[[Cluster[ParamsT, StateT, ValuesT, ConfigT, ValidationT]], Plan]
    #: The last step of the pipeline whose result the plan needs. With ``validate``, the rules are applied, too.
    needs: Literal["state", "values", "render", "validate"] = "state"
    #: Whether a member that is neither reached nor declared as absent stops the run.
    needs_all_members: bool = True


class VerbResult(TypedDict, total=False):
    """``ha_result``. ``docs/systems/day-two.md`` explains the keys."""

    system: str
    verb: str
    check_mode: bool
    steps: list[dict[str, str]]
    warnings: list[str]
    findings: list[FindingData]
    health: str
    outcome: str


def parse_request(system: str, verb: str, next_round: str, variables: Variables) -> Request:
    """Return the request that the ``ha_`` variables describe. They have their types. Raises ValidationError."""
    given = {name: variables[name] for name in (*VARIABLES[verb], "ha_confirm") if variables.get(name)}
    errors = []
    if "ha_node" in variables and not variables["ha_node"]:
        # A script with an unset variable must not work on all nodes.
        errors.append("ha_node is empty. Name a node, or leave the variable out")
    elif verb in _REQUIRED_NODE and "ha_node" not in given:
        errors.append(f"ha_node is missing. Name {_REQUIRED_NODE[verb]}: -e ha_node=NAME")
    if variables.get("ha_node") and "ha_node" not in given:
        advice = (
            f" To remove one node, change the inventory and run steadfast.ha.{system}." if verb == "uninstall" else ""
        )
        errors.append(f"ha_node: {verb} works on the whole cluster. Remove ha_node.{advice}")
    if given.get("ha_delete_data", system) != system:
        errors.append(f"ha_delete_data: to delete the data, give the name of the system: -e ha_delete_data={system}")
    raise_errors(errors)
    fields = {name.removeprefix("ha_"): value for name, value in given.items()}
    return Request(**{**fields, "verb": verb, "round": next_round, "delete_data": "ha_delete_data" in given})


def check_node(system: str, node: str, members: Sequence[str], present: Collection[str]) -> None:
    """Raise ValidationError unless ``node`` is empty, or one of the hosts in this run."""
    if not node or node in present:
        return
    if node in members:
        raise ValidationError(f"ha_node: {node} is in {system}_absent_members. Name a node that can be reached")
    raise ValidationError(f"ha_node: this {system} cluster has no node {suggest(node, present)}")


def select_secrets(request: Request, known: Sequence[str], default: Sequence[str]) -> Sequence[str]:
    """Return the names of the secrets to rotate. Raises ValidationError if ``ha_secrets`` has an unknown name."""
    raise_errors(f"ha_secrets: unknown secret {suggest(name, known)}" for name in request.secrets if name not in known)
    return request.secrets or default
