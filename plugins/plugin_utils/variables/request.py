# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads what the operator asks of a playbook ``SYSTEM_VERB``."""

from __future__ import annotations

import dataclasses
from collections.abc import Callable, Collection, Iterable

from ...module_utils.pipeline.errors import ValidationError, find_nearest, raise_errors, suggest
from ...module_utils.pipeline.inventory.clusters import ROLES
from ...module_utils.pipeline.operations.verbs import parse_request
from ...module_utils.pipeline.system import AnySystem
from ...module_utils.pipeline.types import Request, Variables
from .acceptance import read_acceptance
from .resolve import load_options, resolve_variables

#: Variables with similar names that no verb reads.
_OTHER_VARIABLES = ("ha_accept", "ha_client_ports", "ha_no_log", "ha_system", "pacemaker_secrets")
#: prefix -> how similar a name has to be. A name with the prefix of a role has to be equal.
_CUTOFFS = {"ha_": 0.8, "": 0.9}


def read_request(
    system: AnySystem, task_vars: Variables, template: Callable[[object], object], extra_names: Collection[str]
) -> Request:
    """Return the request; outside of a verb, it has only ``ha_accept``. Raises ValidationError.

    ``extra_names`` were given by -e.
    """
    acceptance = read_acceptance(task_vars, template, extra_names)
    if "__cluster_verb" not in task_vars:
        return Request(acceptance)
    verb = str(template(task_vars["__cluster_verb"]))
    if verb not in system.verbs:
        raise ValidationError(f"ha_verb: {system.name} has no verb {suggest(verb, system.verbs)}")
    options = {name: option for name, option in load_options(["cluster"]).items() if name.startswith("ha_")}
    raise_errors(check_extra_names(extra_names, [*options, *_OTHER_VARIABLES]))
    variables = dict(resolve_variables(options, task_vars, template))
    if "__maintain_node" in task_vars:
        variables["ha_node"] = str(template(task_vars["__maintain_node"]))
    request = parse_request(system.name, verb, str(task_vars.get("__cluster_phase", "")), variables)
    return dataclasses.replace(request, acceptance=acceptance)


def check_extra_names(names: Iterable[str], known: Collection[str]) -> list[str]:
    """Return an error for each misspelt variable. With ``node`` in place of ``ha_node``, all nodes would restart."""
    errors = []
    # pacemaker_secrets is a variable of that role.
    for name in names:
        if name not in (*known, "pacemaker_secrets"):
            prefix = next((f"{prefix}_" for prefix in ("ha", "node", *ROLES) if name.startswith(f"{prefix}_")), "")
            if nearest := find_nearest(f"ha_{name.removeprefix(prefix)}", known, cutoff=_CUTOFFS.get(prefix, 1)):
                errors.append(f"-e {name} has no effect: did you mean {nearest}?")
    return errors
