# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prepares a cluster for its uninstall, so that the stop neither fences nor resets a node."""

from __future__ import annotations

import copy
from collections.abc import Mapping, Sequence
from xml.etree.ElementTree import Element, SubElement

from ....host import systemd
from ....host.process import HostError, Run, poll
from ..config.cib.elements import ensure_section, get_id, to_text
from ..config.cib.schema import RENAMED_PROPERTIES
from ..config.nodes import list_resources_on
from ..config.sbd.disks import describe_reset_danger, needs_pacemaker
from ..config.sbd.types import UNIT as SBD_UNIT
from ..read.cli import Cli
from ..read.sbd import read_sbd_state

#: One change of the CIB sets both. With fencing, a failed stop would fence its node.
#: Without fencing alone, the resources of a lost node would start a second time.
_STOP_WITHOUT_FENCING = {"stonith-enabled": "false", "stop-all-resources": "true"}
_FIRST_SET = "cib-bootstrap-options"
_ANSWER_TIMEOUT_S = 30
_STOP_TIMEOUT_S = 300


def check_sbd(run: Run) -> list[str]:
    """Return why sbd would reset this node during an uninstall."""
    sbd = read_sbd_state(run, systemd.read_unit(run, SBD_UNIT, "MainPID", "UnitFileState"), None)
    if not needs_pacemaker(sbd):
        return []
    return [
        f"{describe_reset_danger(sbd)}. Bring the disks back. If they are gone for good, switch SBD off first, or "
        "run 'systemctl stop corosync' on each node while a reset does no harm"
    ]


def end_resources(cli: Cli, units: Sequence[str]) -> list[str]:
    """Switch fencing off, and stop all resources. Return a warning for each one that still runs on this node.

    ``units`` are those of Pacemaker. Raises HostError if it runs and could still fence, and ValidationError.
    """
    if not any(map(systemd.get_main_pid, systemd.read_units(cli.run, list(units), "MainPID").values())):
        return []
    if error := poll(lambda: _try_to_end_fencing(cli), lambda error: not error, _ANSWER_TIMEOUT_S, 1):
        raise HostError(
            f"fencing could not be switched off, so a failed stop would fence a node: {error}. No daemon was stopped. "
            f"See 'journalctl -u {units[0]}'. If Pacemaker hangs on this node, reboot the node"
        )
    try:
        cli.wait_until_idle(_STOP_TIMEOUT_S)
    except HostError:
        # The stop of the unit goes on waiting, and has a limit of its own.
        return []
    status = cli.read_status()
    node = cli.check_output("crm_node", "--name").strip()
    if any(resource["blocked"] for resource in status["resources"].values()):
        # Otherwise Pacemaker waits for that stop, and has to be killed. sbd would then reset the node.
        poll(lambda: _try_to_set(cli, {"maintenance-mode": "true"}), lambda error: not error, _ANSWER_TIMEOUT_S, 1)
    return [
        f"Pacemaker has not stopped {name} on {node}. It may still run: stop it by hand"
        for name in list_resources_on(status, node)
    ]


def _try_to_end_fencing(cli: Cli) -> str:
    """Return '' if the scheduler reads the CIB as one without fencing. Otherwise return why it does not."""
    if error := _try_to_set(cli, _STOP_WITHOUT_FENCING):
        return error
    try:
        return "crm_mon still shows it as enabled" if cli.read_status()["fencing"]["enabled"] else ""
    except HostError as failure:
        return str(failure)


def _try_to_set(cli: Cli, properties: Mapping[str, str]) -> str:
    """Return '' if the CIB has these properties now. Otherwise return why it has not. All nodes try this at once."""
    try:
        live = cli.query_cib()
        wanted = set_properties(live, properties)
        if to_text(wanted) == to_text(live) or cli.apply_patch(cli.make_patch(live, wanted)):
            return ""
    except HostError as error:
        return str(error)
    return "another program keeps changing the CIB"


def set_properties(live: Element, properties: Mapping[str, str]) -> Element:
    """Return a copy of a CIB in which these values hold, whatever its sets, rules and newer names have said."""
    cib = copy.deepcopy(live)
    section = ensure_section(cib, "crm_config")
    first = next((entry for entry in section if get_id(entry) == _FIRST_SET), None)
    if first is None:
        first = SubElement(section, "cluster_property_set", id=_FIRST_SET)
    for name, value in properties.items():
        if first.find(f"nvpair[@name='{name}']") is None:
            SubElement(first, "nvpair", id=f"steadfast-uninstall-{name}", name=name)
        for pair in section.findall("*/nvpair[@name]"):
            if pair.get("name") in (name, RENAMED_PROPERTIES.get(name)):
                pair.set("value", value)
    return cib
