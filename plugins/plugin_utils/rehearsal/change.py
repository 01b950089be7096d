# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads from the output and the events of a playbook what it has changed, for the report. Pure."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from ...module_utils.drill.report.types import ChangedTask, Diff, EventResult, Section

#: A section of a role ends with an empty line before a heading, or with the result of its task.
_PLAN = re.compile(
    r"(?ms)^=== ((?:Plan|Way back): [^\n]*?)[ =]*\n(.*?)"
    r"(?=^(?:=== |TASK \[|RUNNING HANDLER \[|PLAY |\[WARNING\]|(?:ok|changed|fatal|failed|skipping): \[)|\Z)"
)
#: The names of hosts, and then lines of diffs and notes about files. A long note is wrapped.
_NOTE = r"(?:new: |# |/)(?:.{90,}\n(?!new: |# |/|--- |\S+(?:, \S+)*:\n|node  ))*.*\n"
_DIFFS_OF_HOSTS = re.compile(rf"(\S+(?:,\s\S+)*):\n(?=--- |new: |# |/)((?:[-+ \\].*\n|@@ .*\n|{_NOTE})+)")
#: too long for a sentence
_LOG_LINES = re.compile(r"(?m)^From the log of .*:\n(?:    .*\n)*")
#: How the last message of a role begins if a step has done harm
_HARM = re.compile(r"(?s)\b(?:NOT TAKEN BACK|TAKEN BACK|KEPT): .*")
#: A template is rendered into a directory that differs for each host.
_RENDERED = re.compile(r"(?m)^(\+\+\+ after: )\S*/ansible-local-[^/]+/[^/]+/")


@dataclass(frozen=True)
class Effect:
    """One run of a task that has changed something, or has failed."""

    task: str
    #: changed or failed
    kind: str
    began_ns: int
    hosts: list[str]


def list_plans(output: str) -> list[Section]:
    """Return each plan that a role has printed."""
    return [_split_plan(title, text) for title, text in _PLAN.findall(output)]


def _split_plan(title: str, text: str) -> Section:
    """With ``--diff``, a plan begins with the diffs of ``format_diffs``."""
    diffs = []
    while match := _DIFFS_OF_HOSTS.match(text):
        diffs.append(Diff(hosts=re.split(r",\s", match[1]), text=match[2].rstrip("\n")))
        text = text[match.end() :]
    return {"title": title, "text": text.strip("\n"), "diffs": diffs}


def find_harm(failures: Sequence[Any]) -> str:
    """Return what a role has said about a step that did harm, or ''. A play may have rescued or ignored that."""
    messages = (" ".join(_LOG_LINES.sub("", event["message"]).split()) for event in failures)
    return next((match[0] for message in messages if (match := _HARM.search(message))), "")


def list_changed_tasks(events: Sequence[Any]) -> list[ChangedTask]:
    """Return the tasks of the events ``changed`` and ``diff``. Hosts with the same diff share it."""
    hosts: dict[str, set[str]] = {}
    diffs: dict[str, dict[str, set[str]]] = {}
    for event in events:
        hosts.setdefault(event["task"], set()).add(event["host"])
        if event["kind"] == "diff":
            text = _RENDERED.sub(r"\1", event["text"])
            diffs.setdefault(event["task"], {}).setdefault(text, set()).add(event["host"])
    return [
        {
            "name": name,
            "hosts": sorted(names),
            "diffs": [Diff(hosts=sorted(owners), text=text) for text, owners in diffs.get(name, {}).items()],
        }
        for name, names in hosts.items()
    ]


def list_effects(events: Sequence[Any]) -> list[Effect]:
    """Return the effects in the events ``task``, ``changed`` and ``failed``, in the order in which they began."""
    began_ns: dict[str, int] = {}
    effects: dict[tuple[int, str], Effect] = {}
    for event in events:
        if event["kind"] == "task":
            began_ns[event["task_id"]] = event["at_ns"]
            continue
        at_ns = began_ns.get(event["task_id"], event["at_ns"])
        effect = effects.setdefault((at_ns, event["kind"]), Effect(event["task"], event["kind"], at_ns, []))
        if event["host"] not in effect.hosts:
            effect.hosts.append(event["host"])
    return [effects[key] for key in sorted(effects)]


def select_events(
    effects: Sequence[Effect], nodes: Sequence[str], others: Sequence[str], zero_ns: int
) -> list[EventResult]:
    """Return the effects as events of one cluster. Those that are only on nodes of ``others`` are left out."""
    return [
        {
            "at_us": (effect.began_ns - zero_ns) // 1000,
            "node": ", ".join(sorted(effect.hosts)),
            "kind": effect.kind,
            "reason": "",
            "text": effect.task,
            "uncertainty_us": 0,
            "source": "task",
            "facts": {},
        }
        for effect in effects
        if not set(effect.hosts) <= set(others) - set(nodes)
    ]
