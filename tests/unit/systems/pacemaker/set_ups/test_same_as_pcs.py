# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Set-ups like those in the tests of linux-system-roles/ha_cluster: our CIB is that of ``pcs -f``, but for ids.

Each YAML file has ``variables``, perhaps ``xml`` and ``secrets``, and the ``pcs`` commands for the same.
"""

from __future__ import annotations

import os
import shlex
import subprocess
from pathlib import Path
from typing import Any
from xml.etree.ElementTree import Element, fromstring

import pytest
import yaml
from module_utils.systems.pacemaker.change.patch import CibPatcher
from module_utils.systems.pacemaker.config.cib.agents import parse_metadata
from module_utils.systems.pacemaker.config.cib.compose import WITHOUT_FENCING
from module_utils.systems.pacemaker.config.cib.elements import to_text
from module_utils.systems.pacemaker.config.cib.merge import Scope
from module_utils.systems.pacemaker.config.cib.near_misses import find_near_misses
from module_utils.systems.pacemaker.config.cib.template import describe_xml, parse_template
from pacemaker_variables import convert_configuration

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("pacemaker_programs")]

HERE = Path(__file__).parent
PACKAGES = ["pcs", "pacemaker", "pacemaker-resource-agents", "fence-agents"]
PACKAGES += [f"python3-{name}" for name in ("lxml", "dacite", "dateutil", "six", "pycurl", "pyparsing", "cryptography")]
AGENTS = ("ocf:pacemaker:Dummy", "ocf:pacemaker:Stateful", "stonith:fence_kdump")
#: takes the place of crm_resource, which finds only agents that are installed
SHOW_METADATA = """#!/bin/sh
case $2 in
    stonith:*) exec {usr}/sbin/"${{2#*:}}" -o metadata ;;
    *) OCF_FUNCTIONS=/dev/null exec {usr}/lib/ocf/resource.d/pacemaker/"${{2##*:}}" meta-data ;;
esac
"""
#: One tool writes these, and the other leaves them to Pacemaker.
DEFAULTS = {("boolean-op", "and"), ("kind", "Mandatory"), ("first-action", "start"), ("then-action", "start")}
#: Their id is a name, or a reference.
NAMED = (
    "primitive",
    "group",
    "clone",
    "bundle",
    "resource_ref",
    "alert",
    "acl_role",
    "acl_target",
    "acl_group",
    "role",
)
ORDERED = ("group", "resource_set", "rsc_order", "rsc_colocation", "rsc_ticket")


def list_lines(element: Element) -> list[str]:
    """Return an element without ids and empty sets, and sorted where the order has no meaning."""
    if not len(element) and set(element.attrib) <= {"id"} and element.tag not in NAMED:
        return []
    pairs = sorted(
        pair for pair in element.items() if pair not in DEFAULTS and (pair[0] != "id" or element.tag in NAMED)
    )
    children = list(map(list_lines, element))
    # The sort is stable, so the members of a group keep their order.
    children.sort(key=(lambda lines: lines[0].split()[:1] if lines else []) if element.tag in ORDERED else None)
    return [f"{element.tag} {pairs}", *(f"  {line}" for child in children for line in child)]


@pytest.mark.parametrize("name", sorted(path.stem for path in HERE.glob("*.yml")))
def test_the_cib_is_that_of_pcs(name: str, project: Path, tmp_path: Path, new_cib: Element, programs: Any) -> None:
    set_up = yaml.safe_load((HERE / f"{name}.yml").read_text(encoding="utf-8"))
    subprocess.run([project / "collection/tools/unpack-programs", "pcs", *PACKAGES], check=True)
    unpacked = project / "build/pcs"
    show = tmp_path / "show-metadata"
    show.write_text(SHOW_METADATA.format(usr=unpacked / "usr"))
    show.chmod(0o755)
    libraries = {str(library.parent) for library in unpacked.rglob("*.so.*")}
    environment = {
        **os.environ,
        "LD_LIBRARY_PATH": os.pathsep.join([os.environ["LD_LIBRARY_PATH"], *libraries]),
        "PYTHONPATH": str(unpacked / "usr/lib/python3/dist-packages"),
        "UNPACKED": str(unpacked),
        "SHOW_METADATA": str(show),
    }
    path = tmp_path / "cib.xml"
    path.write_text(to_text(new_cib))
    for command in set_up["pcs"]:
        arguments = ["/usr/bin/python3", HERE / "pcs_program.py", "-f", path, *shlex.split(command)]
        subprocess.run(arguments, env=environment, check=True)

    agents = {
        agent: parse_metadata(agent, subprocess.check_output([show, "", agent], env=environment, text=True))
        for agent in AGENTS
    }
    configuration = convert_configuration({"without_fencing": WITHOUT_FENCING, **set_up["variables"]})
    xml = describe_xml(set_up.get("xml", ""))
    assert not list(find_near_misses(configuration, parse_template(xml)))
    patcher = CibPatcher(
        programs, configuration, set_up.get("secrets", {}), Scope.FULL, ["node1", "node2"], agents, xml
    )
    patcher.compare(new_cib)
    ours = patcher.merge(new_cib).cib
    theirs = fromstring(path.read_text())
    assert list_lines(ours[0]) == list_lines(theirs[0])
    assert not patcher.merge(ours).changes
