# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Converts ha.cf and haresources into variables of the role pacemaker.

Every line gets a result, also if it cannot be converted. No fence device is added: the operator must choose one.
"""

from __future__ import annotations

from collections.abc import Container, Iterator
from typing import Any

from ..config.ha_cf import parse_ha_cf
from ..config.haresources import HaResources, parse_haresources
from ..config.model import Failback, Settings
from ..config.redaction import redact_directive
from ..config.text import Line, split_lines
from .conversion import Conversion, LineResult, Verdict
from .directives import DEFAULT_RULE, NOT_PARSED, RULES
from .resources import convert_resource, suggest_resource_name

#: A group returns to its preferred node only if the score of that node is higher than the stickiness.
STICKINESS = 100
SCORE_WITH_FAILBACK = 200
SCORE_WITHOUT_FAILBACK = 50
#: A ping node weighs more than a preferred node, as with ipfail.
PING_WEIGHT = 1000
#: the shortest token timeout that is used
MIN_TOKEN_MS = 1000


def convert_files(ha_cf: str, haresources: str, own_scripts: Container[str] = ()) -> Conversion:
    """Return the variables for a cluster that does what these two files say. Never raises, whatever the texts.

    ``own_scripts``: the names in resource.d. Any other name without arguments is taken for a systemd unit."""
    ha_cf_lines = list(split_lines(ha_cf))
    parsed = parse_ha_cf(_blank_unparsed_lines(ha_cf, ha_cf_lines))
    resources = parse_haresources(haresources, parsed.draft.nodes)
    diagnostics = (*parsed.diagnostics, *resources.diagnostics)
    if parsed.settings is None or resources.failed:
        return Conversion({}, (), diagnostics)
    settings = parsed.settings
    variables: dict[str, Any] = {
        "pacemaker_members": list(settings.nodes),
        "pacemaker_addresses": [_format_address_fact(device) for device in _list_link_devices(settings)],
        "pacemaker_totem": {"token": compute_token_ms(settings.deadtime_ms)},
        "pacemaker_resource_defaults": {"resource-stickiness": STICKINESS},
    }
    results = list(_convert_directives(ha_cf_lines, settings))
    groups, resource_results = _convert_groups(resources, settings, own_scripts)
    variables.update(groups)
    results += resource_results
    variables.update(_add_ping_resource(settings, variables))
    return Conversion({name: value for name, value in variables.items() if value}, tuple(results), diagnostics)


def compute_token_ms(deadtime_ms: int) -> int:
    """Return corosync's token timeout with which a dead node is detected within ``deadtime_ms``.

    Corosync needs the token timeout to miss a node, and 1.2 times that to agree on it (corosync.conf(5), consensus).
    """
    return max(MIN_TOKEN_MS, int(deadtime_ms / 2.2))


def _blank_unparsed_lines(text: str, ha_cf_lines: list[Line]) -> str:
    """Return the text with lines emptied that the parser would refuse; line numbers stay."""
    physical = text.split("\n")
    for line in ha_cf_lines:
        words = line.words()
        if words and words[0].text in NOT_PARSED:
            physical[line.number - 1] = ""
    return "\n".join(physical)


def _list_link_devices(settings: Settings) -> list[str]:
    """Return the devices of the links, each once, in the order of ha.cf."""
    return list(dict.fromkeys(medium.device for medium in settings.media))


def _format_address_fact(device: str) -> str:
    """Return a Jinja expression for a node's IPv4 address on this interface."""
    fact = device.replace("-", "_").replace(":", "_")
    return "{{ ansible_facts['" + fact + "']['ipv4']['address'] }}"


def _convert_directives(ha_cf_lines: list[Line], settings: Settings) -> Iterator[LineResult]:
    for line in ha_cf_lines:
        words = line.words()
        if not words or words[0].text.startswith("//"):
            continue
        name = words[0].text
        text = redact_directive([word.text for word in words]).partition(" //")[0]
        rule = RULES.get(name, DEFAULT_RULE)
        verdict = rule.verdict
        reason = rule.reason
        needs_action = rule.needs_action
        if name == "respawn":
            if "ipfail" in text:
                verdict = Verdict.MAPPED
                reason = "a ping resource on every node, by which groups choose their place"
            else:
                verdict = Verdict.DROPPED
                needs_action = True
                reason = "make it a systemd unit that is enabled on every node, or a clone"
        elif name in ("ping", "ping_group"):
            verdict, reason = _convert_ping(settings)
        elif name == "deadtime":
            milliseconds = compute_token_ms(settings.deadtime_ms)
            reason += f": {milliseconds} ms, and 1.2 times that to agree"
        yield LineResult("ha.cf", line.number, text, verdict, reason, needs_action)


def _convert_ping(settings: Settings) -> tuple[Verdict, str]:
    if settings.ipfail:
        return Verdict.MAPPED, "becomes a host of the ping resource"
    return Verdict.DROPPED, "without ipfail, nothing acted on it"


def _convert_groups(
    haresources: HaResources, settings: Settings, own_scripts: Container[str]
) -> tuple[dict[str, Any], list[LineResult]]:
    """Return the variables for resources, groups and locations, and the result for each resource."""
    resources: list[dict[str, Any]] = []
    groups: list[dict[str, Any]] = []
    locations: list[dict[str, Any]] = []
    results: list[LineResult] = []
    used_names: set[str] = set()
    failback = settings.auto_failback is not Failback.OFF
    for number, group in enumerate(haresources.groups, 1):
        members = []
        for resource in group.resources:
            converted = convert_resource(resource, own_scripts)
            line = haresources.positions["resource", group.key, resource.text][1]
            results.append(
                LineResult(
                    "haresources", line, resource.text, converted.verdict, converted.reason, converted.needs_action
                )
            )
            if converted.entry is not None:
                name = _reserve_unique_name(suggest_resource_name(resource), used_names)
                resources.append({"name": name, **converted.entry})
                members.append(name)
        if not members:
            continue
        name = _reserve_unique_name(f"group-{number}", used_names)
        groups.append({"name": name, "members": members})
        locations.append(
            {
                "resource": name,
                "node": group.preferred,
                "score": SCORE_WITH_FAILBACK if failback else SCORE_WITHOUT_FAILBACK,
            }
        )
    variables = {"pacemaker_resources": resources, "pacemaker_groups": groups, "pacemaker_locations": locations}
    return variables, results


def _reserve_unique_name(name: str, used_names: set[str]) -> str:
    candidate = name
    number = 1
    while candidate in used_names:
        number += 1
        candidate = f"{name}-{number}"
    used_names.add(candidate)
    return candidate


def _add_ping_resource(settings: Settings, variables: dict[str, Any]) -> dict[str, Any]:
    """Return the variables with a ping resource and the rules by which groups follow it, as ipfail did."""
    if not settings.ipfail or not settings.pings:
        return {}
    hosts = list(dict.fromkeys(host for ping in settings.pings for host in ping.members))
    ping = {
        "name": "ping",
        "agent": "ocf:pacemaker:ping",
        "parameters": {"host_list": " ".join(hosts), "multiplier": PING_WEIGHT, "dampen": "5s"},
    }
    rule = {"score_attribute": "pingd", "expressions": [{"attribute": "pingd", "operation": "defined"}]}
    rules = [{"resource": group["name"], "rule": rule} for group in variables["pacemaker_groups"]]
    return {
        "pacemaker_resources": [*variables["pacemaker_resources"], ping],
        "pacemaker_clones": [{"name": "ping-clone", "resource": "ping"}],
        "pacemaker_locations": [*variables["pacemaker_locations"], *rules],
    }
