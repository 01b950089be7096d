# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A CIB together with its corosync.conf."""

from __future__ import annotations

from dataclasses import dataclass
from xml.etree.ElementTree import Element

from ..corosync.parser import Keys, list_nodes
from .elements import Primitive, list_primitives, read_pairs
from .existing import read_properties
from .schema import RENAMED_PROPERTIES, parse_boolean


@dataclass(frozen=True)
class Setup:
    """A CIB and the settings of its corosync.conf: the input of the rules."""

    cib: Element
    #: the keys of corosync.conf
    keys: Keys

    @property
    def members(self) -> list[str]:
        """The node names in corosync.conf."""
        return [node.name for _id, node in list_nodes(self.keys)]

    @property
    def primitives(self) -> list[Primitive]:
        """All primitives, without fence devices."""
        primitives = list_primitives(self.cib.findall("configuration/resources/*"))
        return [primitive for primitive in primitives if not primitive.agent.startswith("stonith:")]

    @property
    def devices(self) -> list[Element]:
        """All fence devices."""
        return self.cib.findall("configuration/resources//primitive[@class='stonith']")

    @property
    def levels(self) -> list[Element]:
        """All fence levels."""
        return self.cib.findall("configuration/fencing-topology/fencing-level")

    def is_disabled(self, name: str) -> bool:
        """Return whether a cluster property is set to false."""
        properties = read_properties(self.cib)
        return parse_boolean(properties.get(RENAMED_PROPERTIES.get(name, name), properties.get(name))) is False

    def read_defaults(self, section: str) -> dict[str, str]:
        """Return the pairs of rsc_defaults or op_defaults."""
        element = self.cib.find(f"configuration/{section}")
        return {} if element is None else read_pairs(element, "meta_attributes")
