# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Default values of properties: the role sets and updates them only while no operator has chosen another value.

The id of such a pair contains its value. Any tool that changes the value either keeps the id or makes a new one.
In both cases id and value no longer agree, and the role leaves the pair alone.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from xml.etree.ElementTree import Element

from .elements import make_id

#: stored in the CIBs of running clusters, so it must not change
_ID_PREFIX = "steadfast-usual"


def make_default_id(name: str, value: str) -> str:
    """Return the id of a pair that holds a default of the role."""
    return make_id(_ID_PREFIX, name, value)


def is_role_default(pair: Element) -> bool:
    """Return whether a pair still holds the default that the role has set."""
    return pair.get("id") == make_default_id(pair.get("name", ""), pair.get("value", ""))


@dataclass(frozen=True)
class DesiredPairs:
    """The pairs that a section should have. Declared values win over defaults."""

    defaults: Mapping[str, str]
    declared: Mapping[str, str]

    def resolve(self, live_pairs: Iterable[Element]) -> dict[str, str]:
        """Return the pairs to set: the declared ones, and the defaults that no operator has overridden."""
        overridden = {pair.get("name") for pair in live_pairs if not is_role_default(pair)}
        return {**{name: value for name, value in self.defaults.items() if name not in overridden}, **self.declared}

    def make_pair_id(self, set_id: str, name: str) -> str:
        """Return the id of a pair in the set ``set_id``."""
        return make_id(set_id, name) if name in self.declared else make_default_id(name, self.defaults[name])
