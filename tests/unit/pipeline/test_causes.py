# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""An error has a code and its variable for each message, and one run names all wrong values."""

from __future__ import annotations

from typing import Any

import pytest
from module_utils.catalogue.acceptance import Acceptance
from module_utils.catalogue.finding import Finding
from module_utils.pipeline.errors import ValidationError
from redis_world import make_run

WRONG = {
    "appendonly": ("ye", "wrong-type"),
    "mode": ("clutser", "unknown-value"),
    "node_timeout": (5, "out-of-range"),
    "data_dir": ("/srv/my\ndata", "bad-character"),
    "instances": ([{"port": 7000, "prot": 1}], "unknown-key"),
}


def list_causes(**variables: Any) -> set[tuple[str, str]]:
    with pytest.raises(ValidationError) as error:
        make_run(**variables).parse_params("n1")
    return set(error.value.causes)


@pytest.mark.parametrize("name", WRONG)
def test_a_message_has_its_code_and_its_variable(name: str) -> None:
    value, code = WRONG[name]
    assert (code, f"redis_cluster_{name}") in list_causes(**{name: value})


def test_one_run_names_wrong_types_texts_and_numbers_together() -> None:
    causes = list_causes(**{name: value for name, (value, _code) in WRONG.items()})
    assert causes >= {(code, f"redis_cluster_{name}") for name, (_value, code) in WRONG.items()}


@pytest.mark.parametrize("is_intended", [False, True])
def test_what_an_operator_has_switched_off_is_accepted_for_one_run(is_intended: bool) -> None:
    advice = Acceptance().format_advice([Finding("n1", "", rule="no-standby", is_intended=is_intended)])
    assert ("-e ha_accept=no-standby" in advice) == is_intended
