# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the declared configuration with the CIB, and pushes the difference. Runs on a node."""

from __future__ import annotations

import copy
import time
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Optional, TypedDict
from xml.etree.ElementTree import Element, SubElement, fromstring

from ....host.files import diff_texts
from ....host.process import HostError
from ....pipeline.errors import ValidationError
from ....pipeline.rendered_files import RenderedFile
from ..config.cib import describe
from ..config.cib.agents import Agent
from ..config.cib.compose import compose_cib
from ..config.cib.elements import ensure_section, get_id, make_empty_cib, to_text, to_xml_value
from ..config.cib.existing import find_existing_objects
from ..config.cib.group_agents import CHECK_AGENT, CLOUD_AGENT
from ..config.cib.link_fencing import LINK_FENCE_AGENT
from ..config.cib.link_monitors import LINK_AGENT
from ..config.cib.marks import list_marked, strip_marks
from ..config.cib.merge import MergeResult, Scope, merge_cib
from ..config.cib.resources import list_agent_names
from ..config.cib.schema import parse_boolean
from ..config.cib.template import parse_template
from ..config.cib.types import Configuration, Secrets
from ..config.layout import Layout
from ..config.status import Status
from ..read.cli import Cli, are_tools_installed, read_cib_from_disk
from ..read.saved_change import list_new_failures, read_saved_change
from ..read.status import Move
from ..rules.status import format_reason
from .staging import find_trial

#: Pacemaker keeps no reason why a fence agent has failed.
_DEVICE_HINT = ". A fence device starts only if its agent can log in: check its address, user name and password"


class Report(TypedDict):
    """The result of the module pacemaker_cib, which documents the keys. It has no secrets."""

    changed: bool
    changes: list[str]
    undeclared: list[str]
    left_alone: list[str]
    kept_secrets: dict[str, list[str]]
    moves: list[Move]
    checked_agents: list[str]
    patch: str
    diffs: list[str]
    attempts: int
    not_started: list[str]


@dataclass
class CibPatcher:
    """Brings the CIB to a declared configuration. Its methods raise ValidationError and HostError."""

    cli: Cli
    configuration: Configuration
    secrets: Secrets
    scope: Scope
    #: the nodes that are, or will be, members
    members: Sequence[str]
    agents: dict[str, Agent] = field(default_factory=dict)
    #: the rendered ``pacemaker_cib_template``
    xml: Optional[RenderedFile] = None

    def load_agents(self, *, required: bool) -> None:
        """Read the metadata of the declared agents. If they are required, a missing one is an error."""
        read_agent = self.cli.require_agent if required and are_tools_installed() else self.cli.find_agent
        # the role installs its own agents after this check
        role_agents = (LINK_AGENT, CHECK_AGENT, CLOUD_AGENT, f"stonith:{LINK_FENCE_AGENT}")
        declared = {*list_agent_names(self.configuration), *parse_template(self.xml).list_agent_names()}
        names = sorted(declared.difference(role_agents))
        self.agents = {name: agent for name in names if (agent := read_agent(name))}

    def read_current_cib(self, layout: Layout) -> Element:
        """Return the CIB of the running cluster, or else the one on disk, or else an empty one."""
        try:
            return self.cli.query_cib()
        except HostError:
            cib = read_cib_from_disk(layout)
            return make_empty_cib() if cib is None else cib

    def merge(self, live: Element) -> MergeResult:
        """Return the live CIB with the declared configuration merged in. It has secrets."""
        plain = strip_marks(live)
        existing = find_existing_objects(plain).with_members(self.members)
        if self.scope is Scope.FULL:
            existing = existing.for_full_scope()
        desired = compose_cib(self.configuration, self.secrets, self.agents, existing, self.xml)
        merged = merge_cib(plain, desired, self.scope)
        marks = [describe.Change("removes", f"the marks of the trial of {name}") for name in list_marked(live)]
        return replace(merged, differences=(*merged.differences, *marks))

    def compare(self, live: Element) -> tuple[Report, str]:
        """Return what would change, and the patch that does it. The patch has secrets."""
        merged = self.merge(live)
        moves: list[Move] = []
        patch = ""
        if merged.changes and are_tools_installed():
            moves = self._test_change(live, merged.cib)
            patch = self.cli.make_patch(live, merged.cib)
        hidden = self._list_secret_values(live) | describe.find_former_values(live, merged.cib)
        report = Report(
            changed=bool(merged.changes),
            changes=list(merged.changes),
            undeclared=list(merged.undeclared),
            left_alone=list(merged.left_alone),
            kept_secrets={owner: list(names) for owner, names in merged.kept_secrets.items()},
            moves=moves,
            checked_agents=sorted(self.agents),
            patch=to_text(describe.hide_secrets(fromstring(patch), hidden)) if patch else "",  # noqa: S314 - from Pacemaker's own tool
            diffs=_format_diffs(live, merged, moves, hidden) if merged.changes else [],
            attempts=0,
            not_started=[],
        )
        return report, patch

    def push(self, attempts: int, timeout_s: int, *, is_trial: bool = False) -> Report:
        """Patch the CIB, and wait for the cluster. If another program changes the CIB meanwhile, try again.

        A trial only starts the new resources: see ``find_trial``.
        """
        for attempt in range(1, attempts + 1):
            live = self.cli.query_cib()
            report, patch = self.compare(live)
            if is_trial:
                trial = find_trial(self.cli, live, self.merge(live).cib)
                patch = self.cli.make_patch(live, trial.cib) if trial else ""
            if not (report["changed"] and patch):
                return {**report, "changed": False}
            if self.cli.apply_patch(patch):
                undeclared = set(map(describe.get_object_id, report["left_alone"]))
                return {**report, "attempts": attempt, "not_started": self._wait(timeout_s, undeclared)}
            time.sleep(0.1 * attempt)
        raise HostError(f"another program changed the CIB {attempts} times while the patch was made. Run this again")

    def _wait(self, timeout_s: int, undeclared: Collection[str]) -> list[str]:
        """Wait for the cluster, and return what has failed. In a watched change, the first failure ends it."""
        on_timeout = f"The cluster has the new configuration, but is still busy after {timeout_s} s"
        saved = read_saved_change()
        if saved is None:
            self.cli.wait_until_idle(timeout_s, on_timeout)
        elif not self.cli.wait_unless(lambda: bool(list_new_failures(self.cli.read_status(), saved)), timeout_s):
            raise HostError(on_timeout)
        status = self.cli.read_status()
        # The rule failed-since-change says more.
        failed = {failure["resource"] for failure in list_new_failures(status, saved)} if saved else set()
        messages = [f"{name} has failed{_advise_device(status, name)}" for name in sorted(failed)]
        return messages or list_start_failures(status, undeclared)

    def _test_change(self, live: Element, merged: Element) -> list[Move]:
        """Check a new CIB with crm_verify, and return the moves that it causes. Old errors and moves do not count."""
        errors = self.cli.verify_cib(merged)
        old_errors = self.cli.verify_cib(live) if errors else []
        if new_errors := [error for error in errors if error not in old_errors]:
            location = self._locate_error(merged, new_errors[-1])
            raise ValidationError(f"{location}crm_verify refuses the new CIB: {'; '.join(new_errors)}")
        moves = self._list_new_moves(live, merged)
        managed = end_maintenance(merged)
        if to_text(managed) != to_text(merged):
            for move in self._list_new_moves(end_maintenance(live), managed):
                if move not in moves:
                    moves.append({**move, "message": f"{move['message']} when the maintenance ends"})
        return moves

    def _locate_error(self, merged: Element, error: str) -> str:
        """Return the place of the template's object without which crm_verify does not have an error, or ''."""
        template = parse_template(self.xml)
        rest = copy.deepcopy(merged)
        for entry in reversed(template.list_objects()):
            for parent in rest.findall("configuration//*"):
                parent[:] = [child for child in parent if (child.tag, get_id(child)) != (entry.tag, get_id(entry))]
            if error not in self.cli.verify_cib(rest):
                return f"{template.locate(entry)}: in {entry.tag} {get_id(entry)}: "
        return ""

    def _list_new_moves(self, before: Element, after: Element, *events: str) -> list[Move]:
        """Return the moves of resources that crm_simulate predicts for ``after``, but not for ``before``."""
        pending = self.cli.simulate(before)
        return [move for move in self.cli.simulate(after, *events) if move not in pending]

    def predict_join(self, cib: Element, nodes: Mapping[str, str]) -> list[Move]:
        """Return what happens to running resources when nodes (id -> name) come online."""
        joined = add_nodes(cib, nodes)
        moves = self._list_new_moves(cib, joined, *(f"--node-up={name}" for name in nodes.values()))
        return [move for move in moves if move["action"] != "start"]

    def _list_secret_values(self, live: Element) -> set[str]:
        """Return the new and the old values of the declared secrets."""
        declared = {(owner, name): pairs[name] for owner, pairs in self.secrets.items() for name in pairs or ()}
        new_values = {to_xml_value(value) for value in declared.values() if value is not None}
        return new_values | describe.read_parameter_values(live, declared)


def add_nodes(cib: Element, nodes: Mapping[str, str]) -> Element:
    """Return a copy of a CIB that has these nodes (id -> name)."""
    result = copy.deepcopy(cib)
    section = ensure_section(result, "nodes")
    for node_id, name in nodes.items():
        if all(node.get("uname") != name for node in section):
            SubElement(section, "node", id=node_id, uname=name)
    return result


def end_maintenance(cib: Element) -> Element:
    """Return a copy of a CIB in which the cluster manages all resources."""
    result = copy.deepcopy(cib)
    for name, is_on in (("maintenance-mode", False), ("maintenance", False), ("is-managed", True)):
        for pair in result.findall(f"configuration//nvpair[@name='{name}']"):
            if parse_boolean(pair.get("value")) is (not is_on):
                pair.set("value", to_xml_value(is_on))
    return result


def _format_diffs(live: Element, merged: MergeResult, moves: Sequence[Move], hidden: set[str]) -> list[str]:
    """Return the diff of the CIB with secrets hidden, and a summary of the changes and moves."""
    before, after = (describe.format_configuration(cib, hidden) for cib in (live, merged.cib))
    secret_notes = [
        f"keeps {', '.join(names)} of {owner}: a secret stays unless pacemaker_secrets sets it"
        for owner, names in merged.kept_secrets.items()
    ]
    summary = "".join(f"# {line}\n" for line in (*merged.changes, *secret_notes, *(move["message"] for move in moves)))
    return list(filter(None, [diff_texts("CIB", before, after), summary]))


def _advise_device(status: Status, name: str) -> str:
    is_device = name in status["resources"] and status["resources"][name]["agent"].startswith("stonith:")
    return _DEVICE_HINT if is_device else ""


def list_start_failures(status: Status, undeclared: Collection[str]) -> list[str]:
    """Return one message for each declared resource that should run, and has failed wherever it was tried."""
    if status["maintenance_mode"]:
        return []
    messages = []
    for name, resource in status["resources"].items():
        failures = [
            f"{failure['action']} on {failure['node']} failed{format_reason(failure)}"
            for failure in status["failures"]
            if failure["resource"] == name
        ]
        if failures and not resource["active"] and resource["target_role"] != "Stopped" and name not in undeclared:
            messages.append(
                f"{name} does not run: {'; '.join(failures)}{_advise_device(status, name)}. "
                f"See 'journalctl --unit=pacemaker' there. "
                f"After the repair, run 'crm_resource --cleanup --resource={name}'"
            )
    return messages
