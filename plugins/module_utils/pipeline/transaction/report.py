# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The last message of a run whose change has failed."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Literal, Optional, TypedDict

from ...checkpoint.types import Difference
from ..errors import format_list, shorten_reasons

KEEP_VARIABLE = "ha_keep_failed_change"

#: back: the way back runs. kept: the user keeps the change. unharmed: the cluster was not healthy before, and is no
#: worse now, so a repair may be under way. unchanged: no node differs from its checkpoint.
Decision = Literal["back", "kept", "unharmed", "unchanged"]


class Failure(TypedDict):
    """Why a change has stopped, and what follows."""

    decision: Decision
    #: which step has done what
    headline: str
    reasons: list[str]
    #: host -> the last lines of its log
    logs: dict[str, list[str]]
    #: see ``WayBack``
    left: dict[str, str]
    stays: list[str]
    #: see ``Situation``
    lost: list[str]
    #: whether all steps have run, and only the last check has failed
    is_complete: bool
    #: whether a check has failed, and not a task
    is_harm: bool
    #: whether the change is that of an earlier run
    is_resumed: bool
    #: whether clients were without service, and this run would make the same change again
    repeats_outage: bool


class Ending(TypedDict):
    """How the way back has ended."""

    #: why one of its tasks has failed, or ''
    error: str
    #: what is still wrong
    harms: list[str]
    #: why it is not known whether clients are served
    doubts: list[str]
    #: who serves now
    summary: str
    #: host -> how it differs from its checkpoint now, if that stays
    differences: Mapping[str, Optional[Difference]]


def choose_last_step(failure: Failure, host: str, error: str) -> str:
    """Return what the module cluster_checkpoint does at the end. ``error``: why the way back has failed, or ''."""
    if failure["decision"] == "kept":
        return "keep"
    if failure["decision"] == "unharmed":
        return "drop" if failure["is_complete"] else "compare"
    if error:
        return "failed"
    if host in failure["left"]:
        return "compare"
    if failure["decision"] == "back" and (failure["left"] or failure["lost"]):
        return "undone"
    return "compare" if failure["lost"] else "drop"


def goes_on(failure: Failure, ending: Ending) -> bool:
    """Return whether the run goes on with its own plan. If the harm stays, that plan may be the repair."""
    return failure["is_resumed"] and (bool(ending["harms"]) or not failure["repeats_outage"])


def format_cause(failure: Failure) -> str:
    """Return what has happened, with the evidence."""
    lines = [format_list(failure["headline"], failure["reasons"])]
    for host, log in failure["logs"].items():
        lines += [f"From the log of {host}:", *(f"    {line}" for line in log)]
    return "\n".join(lines)


def format_report(failure: Failure, ending: Ending, command: str) -> str:
    """Return the last message. ``command`` runs the playbook again."""
    cause = format_cause(failure)
    if failure["decision"] == "kept":
        return (
            f"KEPT: {cause}\nThe change stays in force, because {KEEP_VARIABLE} is true. No further step has run. "
            "To give the change up, run the former inventory. "
            f"When the cause is repaired, finish the change with: {command}"
        )
    stays = [format_list("This was not taken back:", failure["stays"])] if failure["stays"] else []
    if not (ending["error"] or failure["left"]):
        return "\n".join([f"TAKEN BACK: {cause}", *stays, *_describe_return(failure, ending, command)])
    headline = (
        f"The way back has failed: {ending['error'].rstrip('.')}." if ending["error"] else "The way back has stopped."
    )
    hosts = dict.fromkeys([*ending["differences"], *failure["left"], *failure["lost"]])
    in_force = [_describe_node(host, failure, ending["differences"].get(host)) for host in hosts]
    now = [format_list("This is wrong now:", ending["harms"])] if ending["harms"] else []
    advice = (
        f"The former state stays saved on the nodes. Repair the cause, or correct the inventory. Then run: {command}"
    )
    return "\n".join([f"NOT TAKEN BACK: {cause}", format_list(f"{headline} In force:", in_force), *stays, *now, advice])


def _describe_return(failure: Failure, ending: Ending, command: str) -> Sequence[str]:
    if ending["harms"] and failure["lost"]:
        # A lost node counts as harm, also while clients are served.
        lines = [format_list("The former state is back on the nodes that answer. This is wrong now:", ending["harms"])]
    elif ending["harms"]:
        headline = "The former state is back, but the harm stays. So the change may not be the cause."
        lines = [format_list(headline, ending["harms"])]
    elif ending["doubts"]:
        lines = [format_list("The former state is back, but it is not known whether it serves.", ending["doubts"])]
    else:
        lines = [f"The former state serves again. {ending['summary']}".strip()]
    if failure["lost"]:
        return [
            *lines,
            f"{', '.join(failure['lost'])} may still have the change. When it answers again, run: {command}",
        ]
    if ending["harms"]:
        return lines
    if goes_on(failure, ending):
        return [*lines, "This run now goes on with its own plan."]
    advice = "Correct the inventory, and run this again."
    if failure["is_harm"]:
        advice += f" If a later role of your play completes this change, set {KEEP_VARIABLE} to true."
    return [*lines, advice]


def _describe_node(host: str, failure: Failure, difference: Optional[Difference]) -> str:
    if difference is None:
        return f"{host}: not known, because it does not answer, or cannot be compared with its saved state"
    if host in failure["left"]:
        return f"{host}: the change, because {failure['left'][host]}"
    if not difference["has_changes"]:
        return f"{host}: the former state"
    parts = shorten_reasons([*difference["changed"], *difference["foreign"], *difference["entries"]])
    if difference["is_undoing"]:
        return f"{host}: the former files, but its daemon may still run the change ({parts})"
    return f"{host}: the change ({parts})"
