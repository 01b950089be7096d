# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks a Pacemaker configuration that has not come through the role. The role's argument specs are its schema."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cache

from ...module_utils.pipeline.errors import ValidationError, raise_errors, suggest
from ...module_utils.pipeline.types import Variables
from ...module_utils.pipeline.variables.options import Option
from ...module_utils.systems.pacemaker.config.cib.types import CONFIGURATION_KEYS
from .resolve import load_options, resolve_variables


@cache
def _load_options() -> dict[str, Option]:
    return load_options(["pacemaker"])


def convert_configuration(configuration: object) -> Variables:
    """Return the CIB variables, without their prefix, in the types of the argument specs. Raises ValidationError."""
    if not isinstance(configuration, Mapping):
        raise ValidationError("configuration: is required, and must be a dictionary")
    raise_errors(
        f"configuration: unknown key {suggest(key, CONFIGURATION_KEYS)}"
        for key in configuration
        if key not in CONFIGURATION_KEYS
    )
    variables = {f"pacemaker_{key}": value for key, value in configuration.items()}
    converted = resolve_variables(_load_options(), variables, lambda value: value)
    return {name.removeprefix("pacemaker_"): value for name, value in converted.items()}
