# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role's argument specs, the types of the CIB and the modules' defaults agree."""

from __future__ import annotations

import typing
from typing import Any

import pytest
from module_utils.systems.pacemaker.config.cib.compose import WITHOUT_FENCING
from module_utils.systems.pacemaker.config.cib.schema import ACTIONS
from module_utils.systems.pacemaker.config.cib.types import CONFIGURATION_KEYS, Configuration
from module_utils.systems.pacemaker.config.layout import DEFAULT_LAYOUT
from pipeline_run import load_options

OPTIONS = load_options(["pacemaker"])


def assert_typed(option: Any, hint: Any) -> None:
    """Assert that each sub-option is a key of its TypedDict, so none is silently dropped."""
    while typing.get_origin(hint) in (list, typing.Union):
        hint = typing.get_args(hint)[0]
    for name, nested in option.get("options", {}).items():
        assert_typed(nested, typing.get_type_hints(hint)[name])


@pytest.mark.parametrize("key", CONFIGURATION_KEYS)
def test_every_option_has_a_type(key: str) -> None:
    assert_typed(OPTIONS[f"pacemaker_{key}"], typing.get_type_hints(Configuration)[key])


def test_choices_agree() -> None:
    assert OPTIONS["pacemaker_without_fencing"]["choices"] == ["", WITHOUT_FENCING]
    assert set(OPTIONS["pacemaker_resources"]["options"]["operations"]["options"]["action"]["choices"]) == ACTIONS


def test_the_modules_default_to_the_paths_of_the_role() -> None:
    assert {name: OPTIONS[f"pacemaker_{name}"]["default"] for name in DEFAULT_LAYOUT} == DEFAULT_LAYOUT
