# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""One cluster for each first example, as a user runs it: ``pytest tests/examples [--example NAME] [-m "not verbs"]``.

Each test can run alone: its fixture brings the machines into the state that it needs. After a test that has failed,
or that has the mark ``spoils_cluster``, the next one gets new machines.
With ``STEADFAST_KEEP=1`` the machines stay at the end, and the next run goes on with them.
"""

from __future__ import annotations

import os
from collections.abc import Iterator
from enum import Enum
from fnmatch import fnmatch
from pathlib import Path

import pytest
from steadfast_examples import EXAMPLES
from steadfast_user import UserExample

from plugins.plugin_utils.lab import LabError

#: The files in their order, which needs only one build. Each takes the last place that fits.
ORDER = ("test_first_run", "test_checkup", "test_first_drill", "test_verbs_*", "test_uninstall", "test_verbs_uninstall")
_HAS_PASSED = pytest.StashKey[bool]()


class State(Enum):
    BUILT = "built"
    WITHOUT_CLUSTER = "without cluster"
    UNKNOWN = "unknown"


class SharedMachines:
    """The machines of one example. Their state is in a file, for the next run."""

    def __init__(self, name: str) -> None:
        self.example = UserExample(name)
        self._state_file = self.example.directory / "state"
        self._has_build_failed = False

    def read_state(self) -> State:
        try:
            self.example.lab.status()
            return State(self._state_file.read_text(encoding="utf-8"))
        except (LabError, FileNotFoundError):
            return State.UNKNOWN

    def write_state(self, state: State) -> None:
        self._state_file.write_text(state.value, encoding="utf-8")

    def ensure_built(self) -> None:
        if self._has_build_failed:
            pytest.fail(f"The example {self.example.name} cannot be built: see the first error.", pytrace=False)
        if self.read_state() is not State.BUILT:
            self._has_build_failed = True
            self.example.build()
            self._has_build_failed = False
            self.write_state(State.BUILT)

    def lend(self, test: pytest.Item, afterwards: State) -> Iterator[UserExample]:
        """Yield the example to a test that changes it."""
        self.write_state(State.UNKNOWN)
        yield self.example
        if test.stash.get(_HAS_PASSED, False) and not test.get_closest_marker("spoils_cluster"):
            self.write_state(afterwards)


@pytest.fixture(scope="session")
def shared(request: pytest.FixtureRequest) -> Iterator[SharedMachines]:
    machines = SharedMachines(request.param)
    is_kept = bool(os.environ.get("STEADFAST_KEEP"))
    if is_kept and machines.read_state() is not State.UNKNOWN:
        machines.example.install_collection()
    else:
        machines.example.remove()
    yield machines
    if not is_kept:
        machines.example.remove()


@pytest.fixture
def built(shared: SharedMachines) -> UserExample:
    """The cluster, for a test that only looks at it. A failure costs no new build."""
    shared.ensure_built()
    return shared.example


@pytest.fixture
def example(request: pytest.FixtureRequest, shared: SharedMachines) -> Iterator[UserExample]:
    """The cluster, for a test that leaves it healthy."""
    shared.ensure_built()
    yield from shared.lend(request.node, State.BUILT)


@pytest.fixture
def to_uninstall(request: pytest.FixtureRequest, shared: SharedMachines) -> Iterator[UserExample]:
    """The cluster, for a test that uninstalls it."""
    shared.ensure_built()
    yield from shared.lend(request.node, State.WITHOUT_CLUSTER)


@pytest.fixture
def machines(request: pytest.FixtureRequest, shared: SharedMachines) -> Iterator[UserExample]:
    """The machines without a cluster, and the variables of the page, for a test that leaves no cluster."""
    if shared.read_state() is State.WITHOUT_CLUSTER:
        shared.example.write_inventory()
    else:
        shared.example.boot()
    yield from shared.lend(request.node, State.WITHOUT_CLUSTER)


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--example", action="append", choices=list(EXAMPLES), help="run only this first example")


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    mark = metafunc.definition.get_closest_marker("only_for")
    metafunc.parametrize("shared", mark.args if mark else list(EXAMPLES), indirect=True, scope="session")


def get_example_name(item: pytest.Function) -> str:
    return str(item.callspec.params["shared"])


def find_place(item: pytest.Function) -> tuple[int, int, Path, int, str]:
    places = [number for number, pattern in enumerate(ORDER) if fnmatch(item.path.stem, pattern)]
    if not places:
        raise pytest.UsageError(f"{item.path.name} has no place in ORDER of {__file__}")
    return list(EXAMPLES).index(get_example_name(item)), places[-1], item.path, item.location[1] or 0, item.name


# After pytest has sorted the tests by their parameters.
@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Function]) -> None:
    names = config.getoption("example", None) or EXAMPLES
    example_items = [item for item in items if item.path.parent == Path(__file__).parent]
    others = [item for item in items if item.path.parent != Path(__file__).parent]
    config.hook.pytest_deselected(items=[item for item in example_items if get_example_name(item) not in names])
    items[:] = others + sorted((item for item in example_items if get_example_name(item) in names), key=find_place)


def pytest_runtest_makereport(item: pytest.Item, call: pytest.CallInfo[None]) -> None:
    if call.when == "call":
        item.stash[_HAS_PASSED] = call.excinfo is None
