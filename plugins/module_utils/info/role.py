# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options of SYSTEM_info that only the roles use.

For each module of a run, Ansible packs all its imports, and for each call the node loads them. That takes longer
than the reading itself. So one module answers all questions of a plan, in as few calls as their order allows.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any, TypedDict

from ..host.client import Answer, Endpoint, ask_services
from ..host.module import NodeModule
from ..node.validate import CheckReport, CheckRequest, check_change
from .prerequisites import read_prerequisites

#: for the argument spec; see the documentation fragment ``facts``
ROLE_OPTIONS = {"prerequisites": {"type": "dict"}, "tests": {"type": "dict"}}


class Tests(TypedDict, total=False):
    """The option ``tests``. Each key asks for one key of ``Results``."""

    #: the result of ``System.render_config``
    config: Any
    check: CheckRequest
    endpoints: list[Endpoint]


class Results(TypedDict, total=False):
    """What the module returns for the tests, in place of the state."""

    validation: Any
    report: CheckReport
    answers: list[Answer]


def answer_role(module: NodeModule, validate: Callable[[Any], object]) -> Mapping[str, object]:
    """Return what the result needs beside the state. End the module if no state is wanted.

    ``validate`` compares the node with a config. It may raise HostError and OSError.
    """
    if tests := module.params["tests"]:
        with module.work_as_root():
            module.exit_json(changed=False, **_run_tests(module, tests, validate))
    if not module.params["prerequisites"]:
        return {}
    with module.work_as_root():
        prerequisites = read_prerequisites(module, module.params["prerequisites"])
    if "refusals" in prerequisites:
        module.exit_json(changed=False, prerequisites=prerequisites)
    return {"prerequisites": prerequisites}


def _run_tests(module: NodeModule, tests: Tests, validate: Callable[[Any], object]) -> Results:
    results: Results = {}
    if "config" in tests:
        results["validation"] = validate(tests["config"])
    if "check" in tests:
        results["report"] = check_change(module.run_command, tests["check"])
    if "endpoints" in tests:
        results["answers"] = ask_services(tests["endpoints"])
    return results
