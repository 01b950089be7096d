# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads what the operator asks of a playbook ``SYSTEM_VERB``."""

from __future__ import annotations

import dataclasses
from collections.abc import Callable, Collection

from ...module_utils.pipeline.errors import ErrorMessage, ValidationError, find_nearest, suggest
from ...module_utils.pipeline.operations.verbs import VARIABLES, parse_request
from ...module_utils.pipeline.system import AnySystem
from ...module_utils.pipeline.types import Request, Variables
from .acceptance import read_acceptance
from .names import check_selectors
from .resolve import load_entry_point, resolve_variables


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
    if "ha_resource" not in VARIABLES[verb]:
        check_selectors(extra_names, ["ha_resource"], verb)
    variables = dict(resolve_variables(load_entry_point("cluster", "verb"), task_vars, template))
    if "__maintain_node" in task_vars:
        variables["ha_node"] = str(template(task_vars["__maintain_node"]))
    if "ha_node" not in variables and (typo := find_nearest("ha_node", set(extra_names) - set(acceptance.names), 0.9)):
        # The check of all names comes later. Until then, a verb would only say that ha_node is missing.
        raise ValidationError(ErrorMessage(f"-e {typo} has no effect: did you mean ha_node?", "unknown-name"))
    request = parse_request(system.name, verb, str(task_vars.get("__cluster_round", "")), variables)
    return dataclasses.replace(request, acceptance=acceptance)
