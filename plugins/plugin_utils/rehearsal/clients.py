# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The clients that watch a playbook. Each asks one cluster as its drill would, from a sandbox of its own."""

from __future__ import annotations

import contextlib
import json
import time
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path

from ...module_utils.drill.report.schema import check_report
from ...module_utils.drill.report.types import Run
from .change import Effect
from .controller import Controller, format_drill_option
from .playbooks import PlaybookRun
from .sandbox import EXCHANGE, TOOLS, Sandbox
from .settings import FILE_NAME, Settings
from .survey import Stack

_POLL_SECONDS = 0.1
_BUDGET = "drill_budget_ms"
#: The next try waits for this playbook. It is ours, and the twin's sudo needs no terminal.
_FAST_LOGINS = {"ANSIBLE_PIPELINING": "true"}


@dataclass(frozen=True)
class Client:
    """How to ask one cluster. It has either a plan, or the reason why not."""

    stack: Stack
    #: probes, passwords and budgets, as JSON that only the sandbox reads
    plan: str = ""
    error: str = "its probes are not planned"
    #: whether it has to be planned again
    is_outdated: bool = True
    #: ``format_variables`` at the time of its plan
    variables: str = ""


def format_variables(settings: Settings) -> str:
    """Return those variables of the optional file that a client depends on."""
    names = [name for name in settings.variables if str(name).startswith(("drill_", "ha_client_"))]
    return json.dumps({name: settings.variables[name] for name in names}, default=str)


def follow_budget(client: Client, settings: Settings) -> Client:
    """Return a client that fits the optional file, if only its ``drill_budget_ms`` is new. That needs no node."""
    budget_ms = settings.variables.get(_BUDGET)
    variables = format_variables(settings)
    if not (client.plan and isinstance(budget_ms, (int, float)) and budget_ms > 1):
        return client
    former = json.loads(client.variables)
    plan = json.loads(client.plan)
    # A budget for all probes in the inventory may take precedence.
    if {**former, _BUDGET: budget_ms} != json.loads(variables) or plan["budget_for_all"] != former.get(_BUDGET):
        return client
    plan["budget_for_all"] = budget_ms
    for name in plan["without_own_budget"]:
        plan["budgets"][name]["outage_ms"] = budget_ms
        plan["budgets"][name].pop("blind_ms", None)
    return replace(client, plan=json.dumps(plan), variables=variables)


def follow_change(clients: Sequence[Client], stacks: Sequence[Stack], changed_hosts: Collection[str]) -> list[Client]:
    """Return a client for each cluster after a change. That of a new or changed cluster is outdated."""
    former = {client.stack.title: client for client in clients}
    following = []
    for stack in stacks:
        client = former.get(stack.title, Client(stack))
        is_changed = client.stack != stack or any(node in changed_hosts for node in stack.nodes)
        following.append(replace(client, stack=stack, is_outdated=client.is_outdated or is_changed))
    return following


def renew_clients(controller: Controller, copy: Path, clients: Sequence[Client], due: Sequence[Client]) -> list[Client]:
    """Return the clients, with a new plan for those that are ``due``.

    A drill refuses to plan while a cluster is not healthy, as after a drain. Then its last plan stays.
    """
    planned = {new.stack.title: new for new in plan_clients(controller, copy, [client.stack for client in due])}
    pairs = [(old, planned.get(old.stack.title, old)) for old in clients]
    return [new if new.plan or not old.plan else old for old, new in pairs]


def plan_clients(controller: Controller, copy: Path, stacks: Sequence[Stack]) -> list[Client]:
    """Return a client for each cluster as it runs now. ``copy`` has the files that have built it."""
    with start_planning(controller, copy, stacks) as wait_for_clients:
        return wait_for_clients()


@contextlib.contextmanager
def start_planning(controller: Controller, copy: Path, stacks: Sequence[Stack]) -> Iterator[Callable[[], list[Client]]]:
    """Do what ``plan_clients`` does beside the block. Yield a function that waits for its result."""
    of_settings = format_variables(controller.sandbox.settings)
    runs: dict[str, PlaybookRun] = {}

    def wait_for_clients() -> list[Client]:
        return [
            Client(stack, controller.sandbox.read_file(f"{name}.json"), is_outdated=False, variables=of_settings)
            if run.wait()
            else Client(stack, error=run.describe_failure())
            for stack, (name, run) in zip(stacks, runs.items())
        ]

    try:
        for number, stack in enumerate(stacks, 1):
            name = f"plan-client-{number}"
            variables = json.dumps({"rehearsal_client_file": f"{EXCHANGE / name}.json"})
            arguments = [str(TOOLS / "plan_client.yml"), *controller.list_inventories(), f"--extra-vars={variables}"]
            runs[name] = controller.start(name, copy, *arguments, format_drill_option(stack), environment=_FAST_LOGINS)
        yield wait_for_clients
    finally:
        for run in runs.values():
            run.stop()


class Watcher:
    """The process of one client."""

    def __init__(self, controller: Controller, copy: Path, client: Client, name: str) -> None:
        self.stack = client.stack
        self._sandbox: Sandbox = controller.sandbox
        self._name = name
        self._log = controller.log_directory / f"{name}.log"
        self._sandbox.write_file(f"{name}.json", client.plan)
        command = ["python3", "-I", str(TOOLS / "watch.py"), str(EXCHANGE / name), ",".join(client.stack.nodes)]
        self._process = self._sandbox.start(copy, command, self._log)

    def wait_until_served(self) -> bool:
        """Return whether the client is served. If not, it has ended."""
        while not (self._sandbox.exchange / f"{self._name}.ready").exists():
            if self._process.poll() is not None:
                return False
            time.sleep(_POLL_SECONDS)
        return True

    def end(self, began_ns: int) -> None:
        """Tell the client that the playbook has ended, and when that began."""
        self._sandbox.write_file(f"{self._name}.done", str(began_ns))

    def read_result(self) -> Run | None:
        """Wait for the client, and return what it has seen. None if it has failed."""
        if self._process.wait():
            return None
        return check_report(json.loads(self._sandbox.read_file(f"{self._name}/report.json")))["runs"][0]

    def describe_failure(self) -> str:
        """Return why the client has ended without a result."""
        lines = self._log.read_text(encoding="utf-8", errors="replace").splitlines()
        return lines[-1] if lines else "the client has ended without a word"

    def stop(self) -> None:
        """End the client at once."""
        self._process.kill()
        self._process.wait()


def describe_breach(run: Run, effects: Sequence[Effect], *, may_accept: bool) -> str:
    """Return what a client has seen beyond its budget, and after which task. '' if all was within the budget."""
    rows = [row for row in run["verdicts"] if row["result"] in ("fail", "inconclusive")]
    if not rows:
        return ""
    sentences = ["; ".join(f"{row['probe']}: {row['reason']}" for row in rows) + "."]
    names = {row["probe"] for row in rows if row["result"] == "fail"}
    outages = [outage for probe in run["probes"] if probe["name"] in names for outage in probe["outages"]]
    if not outages:
        return sentences[0]
    longest = max(outages, key=lambda outage: outage["us"])
    sentences.append(f"The client got: {_format_counts(longest['outcomes'])}.")
    moments = {"began": longest["begin_us"], **({"ended": longest["end_us"]} if longest["recovered"] else {})}
    for verb, offset_us in moments.items():
        at_ns = run["fault"]["at_ns"] + 1000 * offset_us
        if tasks := [effect.task for effect in effects if effect.kind == "changed" and effect.began_ns <= at_ns]:
            sentences.append(f"It {verb} after '{tasks[-1]}'.")
    is_only_long = all(row["measure"] == "outage_us" for row in rows) and all(entry["recovered"] for entry in outages)
    if may_accept and is_only_long:
        sentences.append(
            f"To accept it, and as much in each drill, set drill_budget_ms under 'variables' in {FILE_NAME}."
        )
    return " ".join(sentences)


def _format_counts(counts: Mapping[str, int]) -> str:
    return ", ".join(f"{text} ({count}×)" for text, count in counts.items())
