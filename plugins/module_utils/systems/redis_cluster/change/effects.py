# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describes for the plan what clients notice of a change. Pure."""

from __future__ import annotations

from collections.abc import Sequence

from .topology import steps

#: Directives and other things that change -> what clients notice, apart from a restart.
_EFFECTS = {
    "users": "a removed password or right stops working, and users other than default may have to reconnect",
    "boot": "after a reboot, an instance comes back only if it is enabled",
    "bind": "an address that is removed stops answering",
    "port tls-port": "a port that is closed stops answering",
    "tls-auth-clients tls-ca-cert-file": "new connections need a certificate that the new settings accept",
    "tls-cert-file tls-key-file": "new connections have to trust the new certificate",
    "cluster-announce-ip cluster-announce-port cluster-announce-tls-port cluster-announce-hostname "
    "cluster-preferred-endpoint-type": "they are sent to the new address",
    "maxmemory maxmemory-policy": "at the memory limit, keys are evicted or writes fail as the new values say",
    "cluster-node-timeout": "the duration of a failover changes",
    "cluster-require-full-coverage cluster-allow-reads-when-down": "other answers while a shard is down",
    "appendonly appendfsync save": "the duration of writes changes, and a crash loses more or fewer of them",
    "min-replicas-to-write min-replicas-max-lag": "writes fail while too few replicas are in sync",
    "MemoryMax": "the kernel kills an instance that grows above the new limit",
    "maxclients LimitNOFILE": "connections are refused or closed at the new limit",
    "timeout": "idle connections are closed at the new limit",
    "rename-command": "a command stops working under its former name",
    "ExecStart ExecStartPre ExecStop ExecStopPost User Group SystemCallErrorNumber": "",
    "RestartSec": "the pause after a crash changes",
    # protected-mode has no effect, because every user has a password.
    "protected-mode masterauth tls-cluster tls-replication loglevel logfile": "",
}
_EFFECT_BY_NAME = {name: text for names, text in _EFFECTS.items() for name in names.split()}
#: what else can change in an instance -> the reason in the plan
OTHER_CHANGES = {
    "users": "users change",
    "boot": "start at boot changes",
    "files": "its files differ",
    "program": "another server program",
    "unit": "the unit changes",
    "included-file": "an included file changes",
    "certificate": "the certificate changes",
    "TLS": "TLS changes",
}
#: the kind of a step of the topology -> what clients notice
_STEP_EFFECTS: dict[type, str] = {
    steps.Move: "redirects",
    steps.Promote: "they reconnect",
    steps.BackUp: "keys that no master has are gone",
    steps.AcceptLoss: "these keys are gone, or have older values",
    steps.Assign: "these slots are served from then on",
    steps.Replicate: "reads from it fail until it has copied its master",
    steps.Reset: "it stops serving reads",
    steps.Flush: "it stops serving reads",
    steps.Merge: "keys appear that were missing or deleted",
}


def describe_change(name: str) -> str:
    """Return the reason in the plan for an entry of ``InstanceValidation.changes``."""
    return OTHER_CHANGES.get(name, f"{name} changes")


def describe_effects(changes: Sequence[str]) -> list[str]:
    """Return what clients notice of ``InstanceValidation.changes``."""
    effects = [_EFFECT_BY_NAME.get(name, "" if name in OTHER_CHANGES else f"not known for {name}") for name in changes]
    return [effect for effect in dict.fromkeys(effects) if effect]


def describe_step_effect(step: steps.Step) -> str:
    """Return what clients notice of a step of the topology."""
    return _STEP_EFFECTS.get(type(step), "nothing")


def is_final(step: steps.Step) -> bool:
    """Return whether a step of the topology moves or deletes keys, or removes a member."""
    return isinstance(step, (steps.Move, steps.Merge, steps.Flush, steps.AcceptLoss, steps.Forget))
