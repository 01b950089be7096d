# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the command steadfast-health reads and judges on a node."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ....catalogue.monitor import COMPARING_RULES, USUAL_PARTS, Monitor, Service
from ....host.inspection import Inspector
from ..rules.catalogue import RULES
from ..types import State
from .members import list_members
from .state import Query, read_drained, read_record, read_state


def _read_state(node: Inspector, arguments: Mapping[str, Any]) -> State:
    query = Query(
        read_record(arguments["record_file"]),
        service_name=arguments["service_name"],
        layout=arguments.get("layout"),
        drained=read_drained(arguments["record_file"]),
        former_units=arguments["former_units"],
        paths=arguments.get("paths", ()),
        parts=USUAL_PARTS,
    )
    return read_state(node, query)


def _list_services(state: State) -> list[Service]:
    """Return each application of this host, and its Apache."""
    instances = state["instances"].values()
    is_drained = state["host"] in state["drained"]
    has_other_tomcats = len({tomcat["host"] for tomcat in state["tomcats"].values()}) > 1
    services = []
    for path in sorted({path for instance in instances for path in instance["paths"]}):
        is_serving = not is_drained and any(entry["answers"] and path in entry["serves"] for entry in instances)
        rule = "no-spare-tomcat" if has_other_tomcats else ""
        services.append(Service(path or "/", is_serving, is_serving, standby_rule=rule))
    if balancer := state["balancer"]:
        rule = "no-spare-balancer" if len(state["balancers"]) > 1 else ""
        services.append(Service("balancer", balancer["running"], balancer["running"], standby_rule=rule))
    return services


MONITOR: Monitor[State] = Monitor(
    read_state=_read_state,
    list_members=list_members,
    list_services=_list_services,
    rules=RULES,
    verify_only=(
        *COMPARING_RULES,
        "clients-not-served",
        "no-tomcat-serves",
        "no-balancer-serves",
        "no-spare-tomcat",
        "no-spare-balancer",
        "one-tomcat",
        "one-balancer",
        "balancers-without-vip",
        "encryption-versions-differ",
        "directory-not-writable",
        "route-mismatch",
        "ajp-mismatch",
        "request-attribute-refused",
        "tomcat-without-worker",
        "application-missing",
        "application-not-mounted",
        "not-sticky",
        "reply-timeout-too-short",
        "idle-timeouts-differ",
        "session-cookie-differs",
        "replication-differs",
        "static-member-missing",
        "receiver-on-loopback",
        "receiver-without-address",
        "applications-differ",
        "several-farm-watchers",
    ),
    blocking_rules=("balancer-not-answering", "no-worker-serves"),
)
