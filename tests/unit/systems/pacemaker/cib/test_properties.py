# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Of several sets with one property, we read the one that Pacemaker reads."""

from __future__ import annotations

from typing import Any
from xml.etree.ElementTree import Element, SubElement

import pytest
from module_utils.systems.pacemaker.config.cib.elements import ensure_section, to_text
from module_utils.systems.pacemaker.config.cib.existing import read_properties
from module_utils.systems.pacemaker.config.cib.export import Export
from module_utils.systems.pacemaker.read.cli import Cli


@pytest.mark.usefixtures("pacemaker_programs")
@pytest.mark.parametrize(
    "scores",
    [
        {"a": "10", "b": "1"},
        {"a": "1", "b": "INFINITY"},
        {"a": "0", "b": "0"},
        {"cib-bootstrap-options": "0", "b": "10"},
        {"a": "10", "cib-bootstrap-options": "0"},
    ],
)
def test_the_same_set_wins(scores: dict[str, str], new_cib: Element, programs: Cli, builder: Any) -> None:
    section = ensure_section(new_cib, "crm_config")
    section.clear()
    for (name, score), value in zip(scores.items(), ("ignore", "freeze")):
        properties = SubElement(section, "cluster_property_set", id=name, score=score)
        SubElement(properties, "nvpair", id=value, name="no-quorum-policy", value=value)
    with programs.write_temporary_file(to_text(new_cib)) as path:
        status = programs.check_output("env", f"CIB_file={path}", "crm_mon", "--output-as=xml")
    policy = read_properties(new_cib)["no-quorum-policy"]
    assert f'no-quorum-policy="{policy}"' in status
    assert Export(new_cib).configuration["properties"]["no-quorum-policy"] == policy
    other = "freeze" if policy == "ignore" else "ignore"
    variables = {"without_fencing": "I accept that data may be lost", "properties": {"no-quorum-policy": other}}
    assert "no-quorum-policy" in str(builder.merge(variables, new_cib, secrets={}).changes)
