# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads how the checks, the notify scripts and the calls to a provider have ended."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from typing import TYPE_CHECKING

from ....host.files import read_text
from ....programs.user_commands import ask_status_command
from ....trust.files import describe_unsafe_files
from ..config.calls import PRIMARY_CHECK, Call, list_calls
from ..config.checks import NO_SERVICE_CHECKS, list_sections, list_tracked_calls
from ..config.parser import Document, merge_blocks
from ..config.weights import read_weighted_checks
from ..types import CloudRoute, ScriptFailure, State

if TYPE_CHECKING:
    from ..programs.records import Record


def add_results(state: State, document: Document, failed: Mapping[str, str]) -> None:
    """Complete the state of a running daemon. ``failed``: each check that keepalived counts as failed -> its user."""
    weighted = {(check["instance"], check["name"]) for check in read_weighted_checks(document)}
    fatal = set()
    for name, instance in state["instances"].items():
        calls = list_tracked_calls(document, name)
        causes = {call.section.value for call in calls if (name, call.section.value) not in weighted} & failed.keys()
        if instance["state"] == "fault":
            fatal |= causes
            state["fault_causes"][name] = sorted(causes)
            if causes and all(cause.startswith(PRIMARY_CHECK) for cause in causes):
                state["not_primary"].append(name)
    state["failed_scripts"] = sorted(fatal)
    state["script_failures"] = [*_list_failed_checks(state, document, failed), *_list_failed_notifies(state, document)]
    state["cloud_addresses"] = {
        name: CloudRoute(
            error=_read_result(call).get("error", "assign_command has not ended yet"),
            has_status_command=bool(call.status_command),
        )
        for name, call in _find_held_cloud_calls(state, document).items()
    }
    state["script_failures"] += _list_unknown_takeovers(state, document)


def ask_providers(state: State, document: Document) -> None:
    """Run the status command of each cloud address that this node has assigned, and note its answer."""
    for name, call in _find_held_cloud_calls(state, document).items():
        address = state["cloud_addresses"][name]
        if address["error"] or not call.status_command:
            continue
        if reason := describe_unsafe_files([state["config_file"], *document.included_paths]):
            address["error"] = f"root does not run status_command, because {reason}"
        else:
            address["error"] = ask_status_command(call.status_command, float(call.options["timeout"]))


def describe_unwatched(document: Document) -> list[str]:
    """Return a message for each notify script that keepalived starts itself. It does not look at the result."""
    return [
        f"{call.line.location}: whether {call.command[0]} (user {call.user}) succeeds. To know that, put it into the "
        "key 'notify' of its instance or sync group. A template of your own needs 'runner' from the role's"
        for call in list_calls(document, "keepalived_script")
        if call.line.keyword != "script" and not call.kind
    ]


def _find_held_cloud_calls(state: State, document: Document) -> dict[str, Call]:
    calls = [call for name in state["held_here"] for call in list_tracked_calls(document, name)]
    return {call.section.value: call for call in calls if call.kind == "cloud"}


def _read_result(call: Call) -> Record:
    try:
        result: Record = json.loads(read_text(call.result_path) if call.kind else "{}")
    except ValueError:
        return {}
    return result


def _list_failed_checks(state: State, document: Document, failed: Mapping[str, str]) -> Iterator[ScriptFailure]:
    calls = {call.section.value: call for name in state["instances"] for call in list_tracked_calls(document, name)}
    of_master = {call.section.value for name in state["held_here"] for call in list_tracked_calls(document, name)}
    entries = [entry for section in document.statements for entry in merge_blocks(section.block, "track_script")]
    for name, call in calls.items():
        settings = [*call.section.block, *(entry for entry in entries if entry.keyword == name)]
        # With "weight N reverse", a failure is the good case.
        if name.startswith(NO_SERVICE_CHECKS) or any("reverse" in line.words[2:] for line in settings):
            continue
        result = _read_result(call)
        # A backup has no start period. It is not ready while keepalived counts its first failures.
        is_counting = not (result.get("has_passed", True) or (result.get("is_excused") and name in of_master))
        # ``failed`` is read later than the instances. It may have a check whose instance is not in the state fault yet.
        has_fault = name in state["failed_scripts"]
        is_starting = call.kind == "health" and not has_fault and bool(result.get("counts_from", 1) or is_counting)
        if is_starting or name in failed or result.get("is_excused"):
            yield ScriptFailure(
                kind="starting" if is_starting else "check",
                name=name,
                program=call.page.partition("?")[0] or call.command[0],
                user=call.user if call.kind else failed[name],
                error=result.get("error", ""),
                result_path="",
            )


def _list_failed_notifies(state: State, document: Document) -> Iterator[ScriptFailure]:
    held = [section for name in state["held_here"] for section in list_sections(document, name)]
    for call in list_calls(document):
        if call.kind == "notify" and (error := _read_result(call).get("error")):
            is_takeover = call.section in held and call.line.keyword in ("notify", "notify_master")
            yield ScriptFailure(
                kind="takeover" if is_takeover else "notify",
                name=f"{call.section.value}/{call.line.keyword}",
                program=call.command[0],
                user=call.user,
                error=error,
                result_path=call.result_path,
            )


def _list_unknown_takeovers(state: State, document: Document) -> Iterator[ScriptFailure]:
    for name in state["held_here"]:
        sections = list_sections(document, name)
        instances = [state["instances"][entry.value] for entry in sections if entry.value in state["instances"]]
        has_cloud_address = any(call.kind == "cloud" for call in list_tracked_calls(document, name))
        if has_cloud_address or any(instance["addresses"] for instance in instances):
            continue
        for call in list_calls(document):
            if not call.kind and call.section in sections and call.line.keyword in ("notify", "notify_master"):
                yield ScriptFailure(
                    kind="unknown", name=name, program=call.command[0], user=call.user, error="", result_path=""
                )
