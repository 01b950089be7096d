# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Numbered events for hooks and ``hbctl events``, made from selected log entries.

An event has the same code and message as its log line. ``kind`` groups the codes, so that a hook need not know each
of them. The format is a public interface: ``schema_version`` 1, see docs/daemon/monitoring.md.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

SCHEMA_VERSION = 1
#: Longer facts are truncated, because a failing script may print a lot.
MAX_FACT_LENGTH = 1000

_CODES_BY_KIND = {
    # a group comes to this node
    "taken": "peer-silent peer-gave-up nobody-holds handed adopted peer-asked changed",
    # ... is being handed to another one
    "given": "failback standby drained takeover-asked ping-better carrier-lost addresses-removed shutdown check-better",
    # ... has been, or is, taken down here
    "released": "shutdown-alone shutdown-unanswered handed-over deaf-peer input-dropped swept vanished",
    # a planned move was cancelled, or a group is still held after a pause
    "kept": "target-gone target-silent woke-holding back-holding peer-back",
    "conflict": "conflict-lost conflict-won conflict-over address-by-hand address-stays address-at-peer address-own"
    " address-stranger address-over",
    # progress of a group on this machine
    "addresses": "addresses-up",
    "up": "group-started",
    "down": "group-stopped",
    "failed": "group-start-failed group-stop-failed stop-failed-kept group-address-lost classic-kept client-too-fast"
    " client-vital group-service-failed service-down service-stray service-unknown service-restart service-gave-up"
    " service-stuck-at-peer stop-failed-reset left-unclean machine-alive heartbeats-dropped check-restart",
    "check": "check-fails check-passes",
    "cloud": "cloud-assigned cloud-not-routed",
    # peers and links
    "peer": "peer-status peer-dead peer-never-heard peer-left peer-gone peer-restarted peer-returned",
    "link": "link-up link-dead ping-up ping-dead carrier-up carrier-down",
    "late": "late-heartbeat woke",
    # a silent peer is reset
    "fencing": "fencing fenced fencing-failed fenced-late confirmed-off",
    # this node
    "node": "started status-own stopping left",
    "config": "reload-done reload-refused files-differ",
    "command": "command",
    "test": "notify-test",
}

#: code -> kind
KINDS: dict[str, str] = {code: kind for kind, codes in _CODES_BY_KIND.items() for code in codes.split()}

#: Kind -> the facts that identify its subject. A new event replaces older queued events with the same subject. Events
#: about groups are never replaced.
_SUBJECTS = {"peer": ("peer",), "link": ("peer", "link", "ping", "device"), "late": ("peer",)}


@dataclass(frozen=True)
class PublicEvent:
    """One event. ``number`` counts from 1 with each start of the daemon; ``wall_ms``: Unix time in ms."""

    number: int
    wall_ms: int
    node: str
    level: str
    code: str
    kind: str
    why: str
    facts: Mapping[str, str] = field(default_factory=dict)

    def get_subject(self) -> tuple[str, ...] | None:
        """Return the key by which queued events replace each other, or None if this event is never replaced."""
        names = _SUBJECTS.get(self.kind)
        return None if names is None else (self.kind, *(self.facts.get(name, "") for name in names))

    def as_dict(self) -> dict[str, Any]:
        """Return the JSON object that hooks get on standard input and ``hbctl events`` prints."""
        return {
            "schema_version": SCHEMA_VERSION,
            "number": self.number,
            "unix_ms": self.wall_ms,
            "node": self.node,
            "level": self.level,
            "kind": self.kind,
            "event": self.code,
            "group": self.facts.get("group"),
            "peer": self.facts.get("peer"),
            "why": self.why,
            "facts": dict(self.facts),
        }

    def build_environment(self) -> dict[str, str]:
        """Return the main fields as ``HB_...`` variables for hooks. A missing field is an empty string."""
        variables = {
            "HB_EVENT": self.code,
            "HB_KIND": self.kind,
            "HB_LEVEL": self.level,
            "HB_NODE": self.node,
            "HB_GROUP": self.facts.get("group", ""),
            "HB_PEER": self.facts.get("peer", ""),
            "HB_WHY": self.why,
            "HB_NUMBER": str(self.number),
            "HB_UNIX_MS": str(self.wall_ms),
        }
        return {name: _replace_control_characters(value) for name, value in variables.items()}


def _replace_control_characters(text: str) -> str:
    """Replace control characters with spaces. systemd rejects them in environment variables."""
    return "".join(letter if letter.isprintable() else " " for letter in text)


def truncate_facts(facts: Mapping[str, str]) -> dict[str, str]:
    """Truncate each value to :data:`MAX_FACT_LENGTH` characters."""
    return {
        name: value if len(value) <= MAX_FACT_LENGTH else value[:MAX_FACT_LENGTH] + "…" for name, value in facts.items()
    }
