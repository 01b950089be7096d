# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the actions cluster_* share: a system's doors, and plain data."""

from __future__ import annotations

import importlib
from collections.abc import Iterable, Mapping
from typing import Any

from ansible_collections.steadfast.ha.plugins.module_utils.common.cluster import Cluster, absentees
from ansible_collections.steadfast.ha.plugins.module_utils.common.refusal import Refused, refuse_hosts

#: a run-once plan is right only when all hosts reach it together
OVERTAKING = ("free", "host_pinned")

#: the systems that have a health.py and a module SYSTEM_info that can wait
SYSTEMS = ["elasticsearch", "heartbeat", "keepalived", "pacemaker", "redis_cluster", "tomcat"]
#: what the inventory may say about the address of a host that is down
ADDRESSES = ("ansible_host", "node_cluster_address")


def door(system: str, name: str) -> Any:
    """Return module_utils/SYSTEM/NAME.py."""
    return importlib.import_module(f"..module_utils.{system}.{name}", __package__)


def plain(value: Any) -> Any:
    """Return the same as dict, list, str, int, float, bool and None: vaulted and tagged text included."""
    if value is None or isinstance(value, (bool, int, float)):
        return value
    if isinstance(value, Mapping):
        return {str(key): plain(entry) for key, entry in value.items()}
    if isinstance(value, (list, tuple, set)):
        return [plain(entry) for entry in value]
    return str(value)


def cluster(system: str, task_vars: Mapping[str, Any], strategy: str, registers: Mapping[str, str]) -> Cluster:
    """Put together what the hosts of this play have registered. ``registers``: request, state or trial -> its name.

    Raises Refused unless all members have told every kind, and none of their requests was refused.
    """
    if strategy.rpartition(".")[2] in OVERTAKING:
        raise Refused(f"strategy: remove '{strategy}' from the play, since the plan needs all hosts at the same task")
    if set(task_vars["ansible_play_hosts"]) - set(task_vars["ansible_play_batch"]):
        raise Refused("serial: remove it from the play. The role changes one node at a time where that is needed")
    told = {}
    for host in task_vars["ansible_play_hosts"]:
        variables = task_vars["hostvars"][host]
        results = {kind: variables.get(name) or {"failed": True} for kind, name in registers.items()}
        if not any(result.get("failed") for result in results.values()):
            told[str(host)] = plain(results)
    refuse_hosts({host: results["request"]["refusals"] for host, results in told.items()})
    request = plain(task_vars[registers["request"]]["request"])
    # where members are of several inventory groups, each group may name its own
    absent = [name for results in told.values() for name in results["request"]["request"]["absent_members"]]
    lost = absentees(request["members"], request["absent_members"] + absent, list(told), f"{system}_absent_members")
    if lost:
        raise Refused(*lost)
    return Cluster(
        members=request["members"],
        requests={host: results["request"]["request"] for host, results in told.items()},
        states={host: results["state"] for host, results in told.items()},
        trials={host: results["trial"] for host, results in told.items() if "trial" in results},
    )


def inventory(system: str, task_vars: Mapping[str, Any], known: Cluster) -> dict[str, dict[str, Any]]:
    """Return what the variables of all other hosts say about the system, as far as they can be told from here."""
    found: dict[str, dict[str, Any]] = {}
    for host in task_vars["hostvars"]:
        if host in known.requests:
            continue
        variables = task_vars["hostvars"][host]
        told = found[str(host)] = {"group_names": plain(variables.get("group_names", []))}
        for name in [name for name in variables if name.startswith(f"{system}_") or name in ADDRESSES]:
            try:
                told[name.removeprefix(f"{system}_")] = plain(variables[name])
            except Exception:  # it may need facts or results that this host does not have
                continue
    return found


def listed(headline: str, sentences: Iterable[str]) -> str:
    """Return a text with one line for each sentence."""
    ended = [text if text.endswith("?") else f"{text}." for text in sentences]
    return "\n".join([headline, *(f"- {text}" for text in ended)])
