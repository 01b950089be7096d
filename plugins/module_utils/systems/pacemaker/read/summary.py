# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Summarizes a CIB for the state of a node, with the times (in ms) that decide how long a failover takes."""

from __future__ import annotations

import hashlib
import re
from typing import Optional
from xml.etree.ElementTree import Element

from ....parsing.text import encode_text
from ..config.cib.describe import format_configuration
from ..config.cib.elements import (
    find_dependencies,
    find_secret_names,
    get_id,
    is_move_constraint,
    make_empty_cib,
    read_pairs,
)
from ..config.cib.existing import (
    is_in_run_maintenance,
    list_fencing_ids,
    read_member_names,
    read_properties,
    uses_remote_key,
)
from ..config.cib.fencing import WATCHDOG_TIMEOUTS, list_first_devices, read_delay_ms
from ..config.cib.group_agents import CHECK_AGENT, CLOUD_AGENT
from ..config.cib.schema import parse_boolean, parse_duration_ms
from ..config.databases import PAF, list_unguarded
from ..config.layout import FENCE_XVM_KEY_PATH
from ..config.status import CibSummary, Scores
from .group_agents import list_agents

#: the parameters of fence agents that name a file with a login
_KEY_FILE = re.compile(r"(token|identity|key|credentials?)_?file|(snmp_priv_)?passw(or)?d_script|serviceaccount|openrc")


def summarize_cib(cib_or_none: Optional[Element]) -> CibSummary:
    """Return version, nodes, resources, timers and main properties of a CIB, without secrets."""
    cib = make_empty_cib() if cib_or_none is None else cib_or_none
    properties = read_properties(cib)
    # the order of elements and attributes differs between the live CIB and its file
    values = sorted(re.findall(r'"[^"]*"', format_configuration(cib)))
    return CibSummary(
        exists=cib_or_none is not None,
        cluster_name=properties.get("cluster-name", ""),
        version=[] if cib_or_none is None else [int(cib.get("admin_epoch", "0")), int(cib.get("epoch", "0"))],
        checksum=hashlib.sha256(encode_text("".join(values))).hexdigest(),
        nodes=read_member_names(cib),
        resources=list(map(get_id, cib.findall("configuration/resources/*"))),
        addresses=[pair.get("value", "") for pair in cib.findall(".//primitive[@class='ocf']/*/nvpair[@name='ip']")],
        moves={get_id(entry): entry.get("rsc", "") for entry in cib.iter("rsc_location") if is_move_constraint(entry)},
        timers_ms=read_timers(cib),
        fence_delays_ms=read_fence_delays(cib),
        fencing_ids=list_fencing_ids(cib),
        may_fail_back=may_fail_back(cib),
        has_watchdog=bool(parse_boolean(properties.get("have-watchdog"))),
        has_probes=parse_boolean(properties.get("enable-startup-probes")) is not False,
        stops_all=bool(parse_boolean(properties.get("stop-all-resources"))),
        paused_monitors=[
            get_id(primitive)
            for primitive in cib.findall("configuration/resources//primitive")
            if any(parse_boolean(op.get("enabled")) is False for op in primitive.findall("*/op[@name='monitor']"))
        ],
        missing_tickets=find_missing_tickets(cib),
        promotion_scores=read_promotion_scores(cib),
        has_paf=bool(cib.findall(f"configuration/resources//primitive[@type='{PAF}']")),
        uses_remote_key=uses_remote_key(cib),
        secrets=find_secret_names(cib),
        fence_key_files=_list_fence_key_files(cib),
        unguarded_databases=list_unguarded(cib),
        fail_counts=_list_fail_counts(cib),
        in_run_maintenance=is_in_run_maintenance(cib),
    )


def _list_fence_key_files(cib: Element) -> list[str]:
    paths = set()
    for device in cib.findall("configuration/resources//primitive[@class='stonith']"):
        parameters = read_pairs(device, "instance_attributes")
        if device.get("type") == "fence_xvm":
            parameters.setdefault("key_file", FENCE_XVM_KEY_PATH)
        # A script may have a password as its argument.
        paths |= {
            value.split()[0] for name, value in parameters.items() if _KEY_FILE.fullmatch(name) and value[:1] == "/"
        }
    return sorted(paths)


def find_missing_tickets(cib: Element) -> dict[str, str]:
    """Return resource -> a ticket that it needs to run, and that is revoked or in standby. A group's members count."""
    granted = {
        get_id(ticket)
        for ticket in cib.findall("status/tickets/*")
        if parse_boolean(ticket.get("granted")) and not parse_boolean(ticket.get("standby"))
    }
    resources = {get_id(element): element for element in cib.findall("configuration/resources//*")}
    missing = {}
    for constraint in cib.findall("configuration/constraints/rsc_ticket"):
        ticket = constraint.get("ticket", "")
        # With a role, only the promotion waits.
        if ticket not in granted and constraint.get("rsc-role", "Started") == "Started":
            for name in find_dependencies(constraint).intersection(resources):
                missing.update(dict.fromkeys([name, *map(get_id, resources[name].iter("primitive"))], ticket))
    return missing


def read_timers(cib: Element) -> dict[str, float]:
    """Return ``transition-delay``, the time for ``monitor`` and checks, and the timeouts ``watchdog`` and ``cloud``."""
    properties = read_properties(cib)
    monitors = [
        operation.get("interval", "0")
        for primitive in cib.findall("configuration/resources//primitive")
        for operation in primitive.findall("operations/op[@name='monitor']")
        if primitive.get("class") != "stonith"
        and primitive.get("provider") != "steadfast"
        and primitive.get("type") != "IPaddr2"
    ]
    calls_s = [float(address.parameters.get("seconds", "0")) for address in list_agents(cib, CLOUD_AGENT)]
    return {
        "cloud": 1000 * max(calls_s, default=0),
        "transition-delay": parse_duration_ms(properties.get("transition-delay", "0")) or 0,
        "watchdog": max(parse_duration_ms(properties.get(name, "0")) or 0 for name in WATCHDOG_TIMEOUTS),
        "monitor": max((parse_duration_ms(interval) or 0 for interval in monitors), default=0) + _compute_check_ms(cib),
    }


def _compute_check_ms(cib: Element) -> float:
    """Return how long the slowest health check takes to fail. Pacemaker begins an interval when a monitor has ended."""
    durations = [0.0]
    for check in list_agents(cib, CHECK_AGENT):
        timeout_ms = 1000 * float(check.parameters.get("seconds", "0"))
        for monitor in check.element.findall("operations/op[@name='monitor']"):
            interval_ms = parse_duration_ms(monitor.get("interval", "0")) or 0
            durations.append(int(check.parameters.get("fall", "1")) * (interval_ms + timeout_ms))
    return max(durations)


def read_fence_delays(cib: Element) -> dict[str, float]:
    """Return node -> the longest wait before it is fenced."""
    devices = cib.findall("configuration/resources//primitive[@class='stonith']")
    levels = cib.findall("configuration/fencing-topology/fencing-level")
    priority_ms = parse_duration_ms(read_properties(cib).get("priority-fencing-delay", "0")) or 0

    def read_longest_delay(device: Element, node: str) -> float:
        random_ms = parse_duration_ms(read_pairs(device, "instance_attributes").get("pcmk_delay_max", "0"))
        return max(read_delay_ms(device, node), random_ms or 0)

    return {
        node: priority_ms
        + max((read_longest_delay(device, node) for device in list_first_devices(node, devices, levels)), default=0)
        for node in read_member_names(cib).values()
    }


def may_fail_back(cib: Element) -> bool:
    """Return whether a resource may move back to a node that returns: it prefers a node, or nothing makes it stay."""
    prefers_node = any(entry.get("score", "-")[0] != "-" for entry in cib.iter("rsc_location"))
    return prefers_node or all(
        pair.get("value") == "0" for pair in cib.findall(".//nvpair[@name='resource-stickiness']")
    )


def read_promotion_scores(cib: Element) -> Scores:
    """Return the promotion scores. One in the status counts before a permanent one."""
    scores: Scores = {}
    for node in (*cib.findall("configuration/nodes/node"), *cib.findall("status/node_state")):
        for pair in node.iter("nvpair"):
            if match := re.match(r"master-([^:]+)", pair.get("name", "")):
                scores.setdefault(match[1], {})[node.get("uname", "")] = pair.get("value", "")
    return scores


def _list_fail_counts(cib: Element) -> list[list[str]]:
    return [
        [match[1], node.get("uname", ""), pair.get("value", "")]
        for node in cib.findall("status/node_state")
        for pair in node.iter("nvpair")
        if (match := re.match(r"fail-count-([^#]+)", pair.get("name", ""))) and pair.get("value", "0") != "0"
    ]
