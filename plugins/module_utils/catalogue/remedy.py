# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Remedies that advise a value, and what they say if the inventory has that value already."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from typing import Any, Union

from .finding import Finding

#: host -> the full name of a variable -> its value
Variables = Mapping[str, Mapping[str, Any]]


@dataclass(frozen=True)
class ValueAdvice:
    """The sentence of a remedy that advises a value. Its rule or gate names it in ``advises``."""

    text: str
    variable: str
    #: None: any value that is not empty
    value: Union[bool, int, str, None] = None
    #: for an entry of a dictionary
    key: str = ""
    #: what to do if it is set already
    instead: str = "Run the role. If this stays, see whether your own template or option overrides it"

    def is_set(self, variables: Mapping[str, Any]) -> bool:
        """Return whether the variables of a host have this value."""
        value = variables.get(self.variable)
        if self.key:
            value = (value or {}).get(self.key)
        # The entries of a dictionary have no declared type.
        return bool(value) if self.value is None else str(value).lower() == str(self.value).lower()

    def format_instead(self) -> str:
        """Return the sentences that replace ``text``."""
        name = f"{self.key} in {self.variable}" if self.key else self.variable
        return f"{name} is {'set' if self.value is None else json.dumps(self.value)} already. {self.instead}"


def fit_remedy(finding: Finding, advises: Iterable[ValueAdvice], variables: Variables) -> Finding:
    """Return the finding with a remedy that advises nothing that its host has. Without a host, all must have it."""
    host = finding.host or (finding.subject if finding.subject in variables else "")
    host_variables = [variables.get(host, {})] if host else list(variables.values())
    remedy = finding.remedy
    for advice in advises:
        if host_variables and all(map(advice.is_set, host_variables)):
            remedy = remedy.replace(advice.text, advice.format_instead())
    return replace(finding, remedy=remedy)
