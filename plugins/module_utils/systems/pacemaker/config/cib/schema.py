# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Names and value formats that Pacemaker knows. See ``near_misses`` for other names.

Source: "Pacemaker Explained" for 2.1 and 3.0.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Optional

RENAMED_IN = (3, 0, 2)
#: Old name -> the name since that version of Pacemaker. There the new one wins, and older versions ignore it.
RENAMED_PROPERTIES = {
    "stonith-enabled": "fencing-enabled",
    "stonith-action": "fencing-action",
    "stonith-timeout": "fencing-timeout",
    "stonith-watchdog-timeout": "fencing-watchdog-timeout",
    "stonith-max-attempts": "fencing-max-attempts",
    "fence-reaction": "fencing-reaction",
    "stop-orphan-resources": "stop-removed-resources",
    "stop-orphan-actions": "cancel-removed-actions",
}
PROPERTIES = frozenset(RENAMED_PROPERTIES.values()) | frozenset(
    "batch-limit cluster-delay cluster-infrastructure cluster-ipc-limit cluster-name cluster-recheck-interval "
    "concurrent-fencing dc-deadtime dc-version election-timeout enable-acl enable-startup-probes fence-reaction "
    "fence-remote-without-quorum have-watchdog join-finalization-timeout join-integration-timeout last-lrm-refresh "
    "load-threshold maintenance-mode migration-limit no-quorum-policy node-action-limit node-health-base "
    "node-health-green node-health-red node-health-strategy node-health-yellow node-pending-timeout "
    "pe-error-series-max pe-input-series-max pe-warn-series-max placement-strategy priority-fencing-delay "
    "remove-after-stop shutdown-escalation shutdown-lock shutdown-lock-limit start-failure-is-fatal "
    "startup-fencing stonith-action stonith-enabled stonith-max-attempts stonith-timeout stonith-watchdog-timeout "
    "stop-all-resources stop-orphan-actions stop-orphan-resources symmetric-cluster transition-delay".split()
)
#: properties that the cluster writes itself
READ_ONLY_PROPERTIES = frozenset(
    "cluster-infrastructure cluster-name dc-version have-watchdog last-lrm-refresh".split()
)
#: The role sets these.
FENCING_SWITCHES = frozenset(("stonith-enabled", "fencing-enabled"))
#: properties and meta attributes that operators switch by hand
SWITCHED_PROPERTIES = frozenset(("maintenance-mode", "stop-all-resources"))
SWITCHED_META = frozenset(("is-managed", "maintenance", "target-role"))
META = frozenset(
    "allow-migrate allow-unhealthy-nodes container-attribute-target critical failure-timeout interleave is-managed "
    "maintenance migration-threshold multiple-active priority provides remote-addr remote-allow-migrate "
    "remote-connect-timeout remote-node remote-port requires resource-stickiness target-role".split()
)
CLONE_META = META | frozenset(
    "clone-max clone-min clone-node-max globally-unique notify ordered promotable promoted-max promoted-node-max "
    "master-max master-node-max".split()
)
OPERATION_DEFAULTS = frozenset(
    "enabled interval interval-origin on-fail record-pending role start-delay timeout".split()
)
ACTIONS = frozenset(
    "start stop monitor promote demote notify migrate_to migrate_from reload reload-agent validate-all".split()
)
#: parameters of every fence device, which Pacemaker reads and the agent does not list
FENCE_PARAMETERS = frozenset(
    "pcmk_host_argument pcmk_host_map pcmk_host_list pcmk_host_check pcmk_delay_max pcmk_delay_base "
    "pcmk_action_limit stonith-timeout".split()
) | {
    f"pcmk_{action}_{setting}"
    for action in ("reboot", "off", "on", "list", "monitor", "status")
    for setting in ("action", "timeout", "retries")
}
RESOURCE_TAGS = ("primitive", "group", "clone", "master", "bundle", "template")
#: elements that hold name-value pairs
SET_TAGS = ("instance_attributes", "meta_attributes", "utilization", "cluster_property_set")
#: The score of a rule inside a rule. It has no effect, but schemas before 3.9 require one.
NESTED_RULE_SCORE = "0"

#: Pacemaker 3.0 knows only the new names.
_LEGACY_ROLES = {"Master": "Promoted", "Slave": "Unpromoted"}
#: Agents have no flag for a secret parameter, so its name decides.
_SECRET_NAME = re.compile(
    r"(passw(or)?d|passphrase)$|"
    r"(^|[_-])(pass|userpass|pwd|psk|secrets?|tokens?|community|credentials?|hexadecimal_kg|"
    r"(api|access|secret|private|shared|auth|authentication|encryption|account|storage|client|session)[_-]?"
    r"(keys?|token|secret))$",
    re.IGNORECASE,
)
_DURATION = re.compile(r"\s*(\d+)\s*(ms|msec|us|usec|s|sec|m|min|h|hr|)\s*", re.IGNORECASE)
_UNIT_MS = {
    **dict.fromkeys(("us", "usec"), 0.001),
    **dict.fromkeys(("ms", "msec"), 1.0),
    **dict.fromkeys(("", "s", "sec"), 1000.0),
    **dict.fromkeys(("m", "min"), 60000.0),
    **dict.fromkeys(("h", "hr"), 3600000.0),
}


def normalize_role(role: str) -> str:
    """Return the current name of a role: Promoted for Master, Unpromoted for Slave. Pacemaker ignores the case."""
    return _LEGACY_ROLES.get(role.capitalize(), role.capitalize())


def parse_boolean(text: Optional[str]) -> Optional[bool]:
    """Return a boolean as Pacemaker reads it, or None if the text is not one."""
    word = (text or "").lower()
    if word in ("true", "yes", "on", "1", "y"):
        return True
    return False if word in ("false", "no", "off", "0", "n") else None


def is_unmanaged(meta: Mapping[str, object]) -> bool:
    """Return whether these meta attributes tell Pacemaker to leave a resource alone."""
    return parse_boolean(str(meta.get("is-managed"))) is False or bool(parse_boolean(str(meta.get("maintenance"))))


def parse_duration_ms(text: str) -> Optional[float]:
    """Return the milliseconds of ``10``, ``10s``, ``500ms`` or ``2min``, or None if the text is not a duration."""
    match = _DURATION.fullmatch(text)
    return float(match[1]) * _UNIT_MS[match[2].lower()] if match else None


def is_secret(parameter: str) -> bool:
    """Return whether the name of a parameter marks its value as a secret."""
    return _SECRET_NAME.search(parameter) is not None
