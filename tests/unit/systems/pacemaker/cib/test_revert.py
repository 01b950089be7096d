# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The way back of the CIB: what returns, what stays, and how the added resources leave."""

from __future__ import annotations

import copy
from collections.abc import Sequence
from pathlib import Path
from typing import Any, Optional
from xml.etree.ElementTree import Element, SubElement, fromstring

import pytest
from module_utils.checkpoint import steps, store
from module_utils.systems.pacemaker.change.save import list_pushes
from module_utils.systems.pacemaker.change.undo import undo_pushes
from module_utils.systems.pacemaker.config.cib.describe import describe_objects, format_configuration
from module_utils.systems.pacemaker.config.cib.elements import list_primitives, to_text
from module_utils.systems.pacemaker.config.cib.marks import list_marked, strip_marks
from module_utils.systems.pacemaker.config.cib.revert import Push, list_added, revert_pushes
from module_utils.systems.pacemaker.config.cib.trial import pin_new, separate_new
from module_utils.systems.pacemaker.read import saved_change
from module_utils.systems.pacemaker.read.cli import Cli
from module_utils.systems.pacemaker.read.status import make_stopped_status

CACHE = {"name": "cache", "service": {"unit": "cache.service"}}


def add_cache(configuration: dict[str, Any]) -> dict[str, Any]:
    """Return a configuration with a new first member of a group, a new order and a new property."""
    changed = copy.deepcopy(configuration)
    changed["resources"].append(CACHE)
    changed["groups"][0]["members"].insert(0, "cache")
    changed["orders"].append({"first": "cache", "then": "web"})
    changed["properties"]["batch-limit"] = 3
    return changed


def read_pushes(live: Element, merged: Element) -> list[Push]:
    return [Push(fromstring(before), fromstring(after)) for before, after in list_pushes(live, merged)]


@pytest.fixture
def merged(full_configuration: dict[str, Any], live: Element, builder: Any) -> Element:
    return builder.merge(add_cache(full_configuration), live).cib


def test_everything_that_a_push_adds_or_removes_goes_back(live: Element, new_cib: Element) -> None:
    for before, after in ((new_cib, live), (live, new_cib)):
        reversal = revert_pushes(after, [Push(before, after)])
        assert format_configuration(reversal.cib) == format_configuration(before)
        assert reversal.foreign == []


def test_it_goes_back_from_each_moment_of_a_change(live: Element, merged: Element) -> None:
    trial = pin_new(separate_new(merged, ["cache"]), {"cache": ["node1"]})
    assert list_marked(trial) == ["cache"]
    for present in (live, trial, merged):
        reversal = revert_pushes(strip_marks(present), read_pushes(live, merged))
        assert format_configuration(reversal.cib) == format_configuration(live)
        assert reversal.foreign == []


def test_the_members_of_a_group_get_their_former_order(
    full_configuration: dict[str, Any], live: Element, builder: Any
) -> None:
    full_configuration["groups"][0]["members"].reverse()
    after = builder.merge(full_configuration, live).cib
    assert describe_objects(revert_pushes(after, [Push(live, after)]).cib)["group stack"]["members"] == "data app"


def test_what_somebody_else_has_changed_stays_and_is_named(live: Element, merged: Element, builder: Any) -> None:
    present = copy.deepcopy(merged)
    builder.find(present, "crm_config//nvpair[@name='batch-limit']").set("value", "9")
    SubElement(builder.find(present, "constraints"), "rsc_location", id="cli-ban", rsc="web", node="node2", score="-1")
    reversal = revert_pushes(present, read_pushes(live, merged))
    objects = describe_objects(reversal.cib)
    assert objects.keys() - describe_objects(live).keys() == {"property batch-limit", "location constraint cli-ban"}
    assert reversal.foreign == ["batch-limit"]


def test_an_added_resource_that_somebody_else_uses_stays_outside_of_the_group(
    live: Element, merged: Element, builder: Any
) -> None:
    present = copy.deepcopy(merged)
    SubElement(builder.find(present, "constraints"), "rsc_location", id="mine", rsc="cache", node="node2", score="1")
    pushes = read_pushes(live, merged)
    reversal = revert_pushes(present, pushes)
    objects = describe_objects(reversal.cib)
    assert (reversal.foreign, list_added(present, pushes), list_added(merged, pushes)) == (["cache"], [], ["cache"])
    assert objects["group stack"]["members"] == "data app"
    assert "in" not in objects["resource cache"]


def test_a_constraint_does_not_return_if_its_resource_is_gone(live: Element, builder: Any) -> None:
    after = copy.deepcopy(live)
    constraints = builder.find(after, "constraints")
    constraints[:] = [entry for entry in constraints if entry.get("rsc") != "stack" and entry.get("then") != "stack"]
    present = copy.deepcopy(after)
    builder.find(present, "resources").remove(builder.find(present, "resources/group[@id='stack']"))
    reversal = revert_pushes(present, [Push(live, after)])
    assert describe_objects(reversal.cib) == describe_objects(present)
    assert len(reversal.foreign) == 3


@pytest.mark.parametrize(("failed", "password"), [([], "new horse"), (["power"], "correct horse")])
def test_a_replaced_secret_returns_only_if_the_new_one_fails(
    full_configuration: dict[str, Any], live: Element, builder: Any, failed: list[str], password: str
) -> None:
    full_configuration["fence_devices"][0]["parameters"]["username"] = "other"
    after = builder.merge(full_configuration, live, secrets={"power": {"password": "new horse"}}).cib
    reversal = revert_pushes(after, [Push(live, after)], failed=failed)
    power = describe_objects(reversal.cib)["resource power"]
    assert (power["parameters.username"], power["parameters.password"]) == ("cluster", password)
    assert reversal.with_new_secrets == ([] if failed else ["power"])


class Cluster(Cli):
    """A cluster in which cache runs, and app has failed. ``stops``: whether cache stops when it is told to."""

    def __init__(self, cib: Element, *, stops: bool) -> None:
        self.cibs = [cib]
        self.cleaned: list[str] = []
        self._stops = stops

    def run(self, arguments: Sequence[str], stdin: Optional[str] = None) -> tuple[int, str, str]:
        if "--cleanup" in arguments:
            self.cleaned.append(arguments[2].removeprefix("--resource="))
        return 0, "", ""

    def query_cib(self) -> Element:
        return copy.deepcopy(self.cibs[-1])

    def make_patch(self, before: Element, after: Element) -> str:
        return to_text(after)

    def apply_patch(self, patch: str) -> bool:
        self.cibs.append(fromstring(patch))
        return True

    def read_status(self) -> Any:
        is_told = len(self.cibs) > 1
        cache = {"active": not (is_told and self._stops), "blocked": is_told and not self._stops, "parent": ""}
        failed = ["app", "ping", *(["cache"] if cache["blocked"] else [])]
        return {
            **make_stopped_status(),
            "quorate": True,
            "nodes": {"node1": {"online": True}},
            "resources": {"cache": cache},
            "failures": [{"resource": name, "node": "node1"} for name in failed if name not in self.cleaned],
        }


@pytest.fixture
def saved(live: Element, merged: Element, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The checkpoint has the change. Only ping had failed before."""
    monkeypatch.setattr(store, "DIRECTORY", str(tmp_path / "checkpoints"))
    change: Any = {"id": "1", "hosts": [], "since": "", "notes": {}}
    steps.save_state(lambda _command: (0, "", ""), saved_change.CHECKPOINT, change, {})
    pushes = list_pushes(live, merged)
    saved_change.write_saved_change({"pushes": pushes, "failed": ["ping"], "failed_checks": [], "unfenceable": None})


def read_cache(cib: Element) -> tuple[str, bool]:
    """Return the target role of cache, and whether a failed stop blocks it."""
    (cache,) = [entry for entry in list_primitives(cib.findall("configuration/resources/*")) if entry.name == "cache"]
    is_blocking = cache.element.find("operations/op[@name='stop']//nvpair[@value='block']") is not None
    return cache.meta.get("target-role", ""), is_blocking


@pytest.mark.usefixtures("saved")
def test_an_added_resource_stops_without_a_fence_before_the_rest_returns(live: Element, merged: Element) -> None:
    cluster = Cluster(merged, stops=True)
    assert undo_pushes(cluster, [], 0) == []
    _merged, stopping, last = cluster.cibs
    assert read_cache(stopping) == ("Stopped", True)
    assert describe_objects(strip_marks(stopping)) == describe_objects(merged)
    assert format_configuration(last) == format_configuration(live)
    assert cluster.cleaned == ["app"]
    assert store.read_summaries()["pacemaker"]["is_undoing"]
    assert (undo_pushes(cluster, [], 0), len(cluster.cibs)) == ([], 3)


@pytest.mark.usefixtures("saved")
def test_a_resource_that_does_not_stop_stays_blocked(merged: Element) -> None:
    cluster = Cluster(merged, stops=False)
    (sentence,) = undo_pushes(cluster, [], 0)
    assert sentence.startswith("the resource cache, because it did not stop")
    assert read_cache(strip_marks(cluster.cibs[-1])) == ("Stopped", True)
    assert describe_objects(cluster.cibs[-1])["group stack"]["members"] == "data app"
    assert cluster.cleaned == ["app"]


@pytest.mark.usefixtures("saved")
def test_a_resource_that_ran_before_the_change_is_not_stopped(merged: Element) -> None:
    cluster = Cluster(merged, stops=True)
    assert undo_pushes(cluster, ["cache"], 0) == ["the resource cache, because it ran before the change"]
    assert [read_cache(cib) for cib in cluster.cibs] == [("", False)] * 2
