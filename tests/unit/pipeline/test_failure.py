# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Why a change has stopped, and whether it goes back."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest
from module_utils.pipeline.transaction.failure import Evidence, LastWatch, describe_failure
from module_utils.pipeline.transaction.report import goes_on

SAME: Any = {"has_changes": False, "kernel_settings": [], "units": {}, "former_units": {}, "log": ["n1 is quiet"]}
CHANGED: Any = {**SAME, "has_changes": True, "log": ["n2 has failed"]}
NOTES: Any = {"changing": ["n2"], "before": {"errors": []}}
WAS_BROKEN: Any = {**NOTES, "before": {"errors": ["no-standby"]}}
HARM = LastWatch("harm", ["no answer"], "n2: reload", ["n2"])
FAILED_TASK = Evidence(NOTES, ["n1", "n2"], ["n1", "n2"], {"n1": SAME, "n2": CHANGED}, errors=["the disk is full"])


@pytest.mark.parametrize(
    ("fields", "decision"),
    [
        ({}, "back"),
        ({"differences": {"n1": SAME, "n2": SAME}}, "unchanged"),
        ({"differences": {"n1": SAME, "n2": {**SAME, "kernel_settings": ["vm.swappiness"]}}}, "back"),
        ({"differences": {"n1": SAME}}, "back"),
        ({"differences": {}}, "back"),
        ({"notes": WAS_BROKEN}, "unharmed"),
        ({"notes": WAS_BROKEN, "watch": HARM}, "back"),
        ({"notes": WAS_BROKEN, "last_harms": ["no holder"]}, "back"),
        ({"watch": HARM, "has_lost_lock": True}, "unharmed"),
        ({"keeps_failed_change": True}, "kept"),
        ({"keeps_failed_change": True, "is_undoing": True}, "back"),
    ],
    ids=[
        "failed task", "nothing changed", "only the kernel", "one node unknown", "all nodes unknown", "half a repair",
        "worse than broken", "worse at the end", "another run", "kept", "begun way back",
    ],
)  # fmt: skip
def test_a_change_goes_back_unless_it_is_known_that_this_is_not_needed(fields: Any, decision: str) -> None:
    assert describe_failure(replace(FAILED_TASK, **fields))["decision"] == decision


@pytest.mark.parametrize(
    ("fields", "headline", "reasons", "is_harm"),
    [
        ({"watch": HARM}, "the step 'n2: reload' did harm.", ["no answer"], True),
        ({"watch": HARM, "hosts": ["n2"]}, "a node was lost during the step 'n2: reload'.", ["no answer"], True),
        (
            {"watch": replace(HARM, step="the change of noon"), "is_resumed": True},
            "the change of noon did harm.",
            ["no answer"],
            True,
        ),
        ({"last_harms": ["no holder"]}, "the last check has found harm.", ["no holder"], True),
        (
            {"watch": replace(HARM, is_afterthought=True)},
            "the change has failed.",
            ["the disk is full", "no answer"],
            False,
        ),
    ],
)
def test_the_failure_names_its_cause_and_shows_the_log_of_the_changed_node(
    fields: Any, headline: str, reasons: list[str], is_harm: bool
) -> None:
    failure = describe_failure(replace(FAILED_TASK, **fields))
    assert (failure["headline"], failure["reasons"], failure["is_harm"]) == (headline, reasons, is_harm)
    assert failure["logs"] == {"n2": ["n2 has failed"]}


def test_the_log_is_that_of_the_failed_task_also_if_a_timer_has_undone_its_change() -> None:
    differences = {"n1": {**SAME, "log": ["n1 was cut off"]}, "n2": CHANGED}
    failure = describe_failure(replace(FAILED_TASK, differences=differences, failed_hosts=["n1"]))
    assert failure["logs"] == {"n1": ["n1 was cut off"]}


@pytest.mark.parametrize(
    ("fields", "harms", "expected"),
    [
        ({}, [], False),
        ({}, ["no answer"], True),
        ({"is_repeated": False}, [], True),
        ({"watch": HARM}, [], True),
        ({"watch": None, "is_undoing": True}, [], True),
        ({"keeps_failed_change": True}, [], True),
        ({"is_resumed": False, "is_repeated": False}, ["no answer"], False),
    ],
    ids=[
        "the same outage",
        "another cause",
        "corrected inventory",
        "no outage",
        "begun way back",
        "kept",
        "own change",
    ],
)
def test_a_run_goes_on_after_an_unfinished_change_unless_it_would_repeat_the_outage(
    fields: Any, harms: list[str], expected: bool
) -> None:
    resumed = replace(FAILED_TASK, watch=replace(HARM, has_outage=True), is_resumed=True, is_repeated=True)
    ending: Any = {"harms": harms}
    assert goes_on(describe_failure(replace(resumed, **fields)), ending) is expected
