# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads ``ha_accept``, and checks it against the catalogue."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence

from ...module_utils.catalogue.acceptance import VARIABLE, Acceptance
from ...module_utils.pipeline.errors import ValidationError
from ...module_utils.pipeline.types import Variables
from ...module_utils.pipeline.variables.acceptance import (
    check_names,
    parse_names,
)
from .resolve import to_builtin

Template = Callable[[object], object]


def read_acceptance(variables: Variables, template: Template, extra_names: Collection[str] = ()) -> Acceptance:
    """Return ``ha_accept``. ``extra_names`` were given by -e. Raises ValidationError."""
    return Acceptance(parse_names(_resolve(VARIABLE, variables, template)), VARIABLE in extra_names)


def check_accepted_names(names: Sequence[str], usual_names: Collection[str] = ()) -> list[str]:
    """Return an error for each unknown name. One list may serve all systems of an inventory.

    All systems are loaded only if a name is not one of ``usual_names``, the rules and gates of the role that runs.
    """
    if not check_names(names, usual_names):
        return []
    from .catalogue import list_names  # noqa: PLC0415 # A run loads only its own system.

    return check_names(names, list_names())


def _resolve(name: str, variables: Variables, template: Template) -> object:
    try:
        return to_builtin(template(variables[name])) if name in variables else None
    except Exception as error:  # A template can raise anything. The name of its variable is what helps.
        raise ValidationError(f"{name}: {error}") from None
