# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a run notes on each node about ``pacemaker_cib_template``.

Verify cannot render that template: it may lie beside the user's playbook, and use the variables of the user's play.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Optional, TypedDict
from xml.etree.ElementTree import Element

from ....programs.stored import format_stored, parse_stored
from .cib.elements import get_id, list_primitives, to_text
from .cib.schema import is_unmanaged
from .cib.template import CibTemplate
from .layout import TEMPLATE_RECORD_PATH

_FORMAT = 1


class TemplateRecord(TypedDict):
    """The content of the file. It has no parameters of resources, and so no secrets."""

    #: Rises with each change. A member that was absent has an older record, and the newest one counts.
    serial: int
    #: the primitives and bundles
    resources: list[str]
    #: those primitives to which the template gives no target-role, so that they have to run
    started: list[str]
    #: those that it declares as unmanaged
    unmanaged: list[str]
    #: the location constraints, as XML
    locations: list[str]


def parse_record(text: str) -> Optional[TemplateRecord]:
    """Return the content of the file; None if it is missing or damaged. Raises NewerFormatError."""
    try:
        record: TemplateRecord = parse_stored(text, TEMPLATE_RECORD_PATH, _FORMAT)
        return record if record.keys() == TemplateRecord.__annotations__.keys() else None
    except (ValueError, AttributeError):
        # The next run writes it again. Until then, verify says what it cannot check.
        return None


def format_record(record: TemplateRecord) -> str:
    """Return the text of the file."""
    return format_stored(record, _FORMAT, indent=1)


def find_newest(records: Iterable[Optional[TemplateRecord]]) -> Optional[TemplateRecord]:
    """Return the record of the last run, from those of all members."""
    return max(filter(None, records), key=lambda record: record["serial"], default=None)


def describe_template(template: CibTemplate, newest: Optional[TemplateRecord]) -> TemplateRecord:
    """Return the record that all members should have after this run."""
    objects = template.list_objects("resources")
    primitives = list_primitives(objects)
    bundles = [get_id(element) for element in objects if element.tag == "bundle"]
    with_role = {primitive.name for top in objects if _has_target_role(top) for primitive in list_primitives([top])}
    record = TemplateRecord(
        serial=newest["serial"] if newest else 0,
        resources=sorted([*(primitive.name for primitive in primitives), *bundles]),
        started=sorted(primitive.name for primitive in primitives if primitive.name not in with_role),
        unmanaged=sorted(primitive.name for primitive in primitives if is_unmanaged(primitive.meta)),
        locations=[to_text(entry) for entry in template.list_objects("constraints") if entry.tag == "rsc_location"],
    )
    return record if record == newest else {**record, "serial": record["serial"] + 1}


def _has_target_role(resource: Element) -> bool:
    """A role under a rule counts, too."""
    return any(pair.get("value", "").lower() != "started" for pair in resource.findall(".//*[@name='target-role']"))
