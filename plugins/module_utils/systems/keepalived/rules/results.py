# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for the results of checks, notify scripts and calls to a provider."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from ....catalogue.clients import are_all_served
from ....catalogue.finding import Finding, Level, NotChecked, Outcome
from ....catalogue.rule import Rule
from ..config.calls import PRIMARY_CHECK
from ..types import KeepalivedFacts, KeepalivedRule
from .node import describe_failure, find_unrouted
from .runtime import list_states

_TRY_IT = (
    "Run it as that user. If it works there, keepalived's sandbox may stop it: see keepalived_unit_extra and "
    "keepalived_sandbox_enabled"
)


def _list_failing_everywhere(facts: KeepalivedFacts) -> set[str]:
    states = [state for state in list_states(facts).values() if not state["is_in_maintenance"]]
    names = [{entry["name"] for entry in state["script_failures"] if entry["kind"] == "check"} for state in states]
    return set.intersection(*names) if names and not facts.is_partial else set()


def _check_scripts(facts: KeepalivedFacts) -> Iterator[Finding]:
    everywhere = _list_failing_everywhere(facts)
    for host, state in list_states(facts).items():
        for failure in state["script_failures"]:
            name = failure["name"]
            if failure["kind"] == "check" and (name in everywhere or not name.startswith(PRIMARY_CHECK)):
                yield Finding(host, f"the check {describe_failure(failure)} fails", subject=name)


_HEALTH_CHECK_FAILS: KeepalivedRule = Rule(
    "health-check-fails",
    "medium",
    "failover",
    needs=["runtime"],
    check=_check_scripts,
    title="A check fails",
    consequence="The service is down there, or the check cannot see it",
    remedy=_TRY_IT,
    source="github.com/acassen/keepalived/issues/1420",
    is_transient=True,
    may_stop_clients=True,
)


def _check_some_nodes(facts: KeepalivedFacts) -> Iterator[Finding]:
    """A check that fails everywhere has its own rule, and so has one that puts its node into the state fault."""
    everywhere = _list_failing_everywhere(facts)
    states = list_states(facts)
    for finding in _check_scripts(facts):
        state = states[finding.host]
        if finding.subject not in (*everywhere, *state["failed_scripts"]) and not state["is_in_maintenance"]:
            yield finding


_CHECK_FAILS_ON_MEMBER: KeepalivedRule = Rule(
    "check-fails-on-member",
    "high",
    "failover",
    needs=["runtime", "slow"],
    check=_check_some_nodes,
    title="A check fails on a node that has the VIP or would take it",
    consequence="Clients are not served there",
    remedy="Repair the service. If the check is meant to fail on some nodes, add this rule to ha_accept",
    source="github.com/acassen/keepalived/issues/1420",
    is_transient=True,
    may_stop_clients=True,
)


def _check_all_nodes(facts: KeepalivedFacts) -> Iterator[Finding]:
    """A run does not read the slow part. It only warns while a service is down: that may need its VIP to start."""
    if "slow" not in facts.parts and not are_all_served(facts.clients.offers, facts.clients.answers):
        return
    everywhere = _list_failing_everywhere(facts)
    for state in list_states(facts).values():
        for failure in state["script_failures"]:
            if failure["name"] in everywhere:
                yield Finding("", f"the check {describe_failure(failure)} fails on all nodes", subject=failure["name"])


_CHECK_FAILS_EVERYWHERE: KeepalivedRule = Rule(
    "check-fails-everywhere",
    "high",
    "failover",
    needs=["runtime"],
    check=_check_all_nodes,
    title="A check fails on all nodes",
    consequence="The service is down, or its failure would not move the VIP",
    remedy=_TRY_IT,
    source="github.com/acassen/keepalived/issues/1367",
    is_transient=True,
    may_stop_clients=True,
)


def _check_dropped(facts: KeepalivedFacts) -> Iterator[Finding]:
    for host, state in list_states(facts).items():
        command = f"journalctl -u {state['unit']} | grep -i script" if state["unit"] else ""
        for failure in state["script_failures"]:
            if failure["kind"] == "dropped":
                text = f"keepalived does not run the check {describe_failure(failure)}"
                yield Finding(host, text, subject=failure["name"], command=command)


_CHECK_DROPPED: KeepalivedRule = Rule(
    "check-dropped",
    "high",
    "failover",
    needs=["runtime"],
    check=_check_dropped,
    title="keepalived has dropped a check",
    consequence="Clients are still sent there when the service fails",
    remedy="Its log says why. Correct the path, mode, user or SELinux label of the program, and reload keepalived",
    source="github.com/acassen/keepalived/blob/v2.2.8/lib/notify.c",
)


def _check_notify_scripts(facts: KeepalivedFacts) -> Iterator[Outcome]:
    for host, state in list_states(facts).items():
        for failure in state["script_failures"]:
            if failure["kind"] in ("notify", "takeover"):
                level: Level = "high" if failure["kind"] == "takeover" else "medium"
                remedy = f"{_TRY_IT}. This is reported until it succeeds, or until you remove {failure['result_path']}"
                remedy += ". If it only logs, let it end with 0" if failure["kind"] == "takeover" else ""
                text = f"{describe_failure(failure)} has failed"
                yield Finding(host, text, subject=failure["name"], level=level, remedy=remedy)
            elif failure["kind"] == "unknown":
                reason = (
                    f"{failure['name']} has no address, and keepalived keeps no result of {failure['program']}. Use "
                    "the key cloud_address or notify of the instance. To do without this check, set "
                    "ha_client_ports to []"
                )
                yield NotChecked(reason, host, hides_service=True)


_NOTIFY_SCRIPT_FAILED: KeepalivedRule = Rule(
    "notify-script-failed",
    "high",
    "service",
    needs=["runtime"],
    check=_check_notify_scripts,
    title="A notify script has failed",
    consequence="What has to happen at a failover has not happened",
    remedy=_TRY_IT,
    source="github.com/acassen/keepalived/issues/1320",
)


def _check_cloud_addresses(facts: KeepalivedFacts) -> Iterator[Outcome]:
    for host, state in list_states(facts).items():
        yield from find_unrouted(host, state)
        for name, address in state["cloud_addresses"].items():
            if not address["has_status_command"]:
                yield NotChecked(f"{name} has no status_command, which would ask the provider for the route", host)


_CLOUD_ADDRESS_NOT_ROUTED: KeepalivedRule = Rule(
    "cloud-address-not-routed",
    "high",
    "service",
    needs=["runtime"],
    check=_check_cloud_addresses,
    title="The provider has not confirmed the route to the master",
    consequence="Clients may reach another node, or none",
    remedy="The node repeats the call. Run the command there as root, and look at the provider's API",
    source="github.com/acassen/keepalived/issues/100",
    is_transient=True,
)


RULES: Sequence[KeepalivedRule] = (
    _HEALTH_CHECK_FAILS,
    _CHECK_FAILS_EVERYWHERE,
    _CHECK_FAILS_ON_MEMBER,
    _CHECK_DROPPED,
    _NOTIFY_SCRIPT_FAILED,
    _CLOUD_ADDRESS_NOT_ROUTED,
)
