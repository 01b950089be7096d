# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Harmful, wrong and right changes of a first example: ``make harm-SYSTEM [TESTS="-k NAME"]``.

The cases of a system are in ``cases/SYSTEM.py``. With ``STEADFAST_KEEP=1`` the machines stay, and the next run goes on
with them. ``SEED`` and ``COUNT`` choose the changes of the search. ``SEED`` and ``KILLS`` (a number, or ``all``) choose
the tasks after which the controller is killed. The output of each run is in ``build/harm-records``.
"""

from __future__ import annotations

import importlib
import os
from collections.abc import Iterator

import pytest
from steadfast_verbs import open_example

from plugins.plugin_utils.lab import LabError
from tests.harm import search
from tests.harm.cluster import ChangeableExample, Trial
from tests.harm.model import Change


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    system = metafunc.config.getoption("--system")
    if not system:
        raise pytest.UsageError("tests/harm needs --system")
    cases = importlib.import_module(f"tests.harm.cases.{system}")
    (kind,) = next(metafunc.definition.iter_markers("changes")).args
    changes = search.draw_changes(cases.WRONG_VALUES) if kind == "WRONG_VALUES" else getattr(cases, kind)
    outcomes = search.read_outcomes(system) if kind == "WRONG_VALUES" else {}
    parameters = []
    for change in changes:
        outcome = outcomes.get(search.format_change(change))
        marks = [pytest.mark.skip(reason=f"was {outcome.value} with this seed")] if outcome else []
        parameters.append(pytest.param(change, id=f"{system}-{change.name}", marks=marks))
    metafunc.parametrize("change", parameters or [pytest.param(None, id=f"{system}-no_cases")])
    if "kill" in metafunc.fixturenames:
        kills = os.environ.get("KILLS") or "3"
        numbers = [None] if kills == "all" else range(int(kills))
        metafunc.parametrize("kill", numbers, ids=lambda number: "all" if number is None else f"kill{number + 1}")


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter, config: pytest.Config) -> None:
    system = config.getoption("--system")
    if system and search.read_outcomes(system):
        terminalreporter.write_line(search.format_counts(system))


@pytest.fixture(scope="session")
def example(pytestconfig: pytest.Config) -> Iterator[ChangeableExample]:
    kept = ChangeableExample(pytestconfig.getoption("--system"), "harm")
    try:
        kept.lab.status()
    except LabError:
        (kept.directory / "is-built").unlink(missing_ok=True)
    with open_example(kept):
        yield kept


@pytest.fixture
def trial(request: pytest.FixtureRequest, change: Change | None) -> Trial:
    assert change, "The system has no cases of this kind."
    name = request.node.name.replace("[", "-").rstrip("]")
    return Trial(request.getfixturevalue("example"), change, name)
