# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the verbs of heartbeat, keepalived and Pacemaker have in common: refusals, the order of nodes, and words."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from ..errors import ValidationError, group_by_message, raise_errors, shorten_reasons
from ..plan import Row
from ..planning.vips import Held, order_nodes
from ..types import DaemonState, Request
from .verbs import select_secrets

#: the reason of a step that the operator has asked for
REQUESTED = "you asked for it"


@dataclass(frozen=True)
class Nodes:
    """The hosts of a run, as a verb sees them. Each ``require`` method raises ValidationError."""

    system: str
    states: Mapping[str, DaemonState]
    held: Held
    #: the hosts that would serve if they got the addresses
    ready: Sequence[str]
    drained: Sequence[str]
    #: the hosts on which a check with ``primary_only`` fails
    replicas: Sequence[str] = ()

    def require_running(self, host: str) -> None:
        """Refuse if the daemon of a host does not answer."""
        if not self.states[host]["running"]:
            advice = f"{self.system} does not run, or does not answer. Run steadfast.ha.{self.system}"
            raise ValidationError(f"{host}: {self.states[host]['manual_stop'] or advice}")

    def require_successor(self, host: str) -> None:
        """Refuse if no other host could serve."""
        if not set(self.ready) - {host, *self.replicas}:
            raise ValidationError(
                f"No other node can take over from {host}, so clients would not be served",
                *(self._explain_not_ready(other) for other in self.states if other != host),
            )

    def require_ready(self, host: str) -> None:
        """Refuse if a host could not serve."""
        self.require_running(host)
        if host not in self.ready:
            raise ValidationError(self._explain_not_ready(host))

    def order_restarts(self, only: str) -> list[str]:
        """Return the hosts to restart, idle ones first. ``only`` is ``ha_node``. Raises ValidationError."""
        hosts = [only] if only else [host for host, state in self.states.items() if not state["manual_stop"]]
        for host in hosts:
            self.require_running(host)
            if self.held[host]:
                self.require_successor(host)
        return order_nodes(hosts, dict.fromkeys(hosts, "restart"), self.held)

    def describe_restarts(self, returning: Mapping[str, Sequence[str]]) -> list[Row]:
        """Return the rows. ``returning``: each host in its order -> what goes to it afterwards, unless drained."""
        rows = []
        returned = list[str]()
        for host, names in returning.items():
            held = [name for name in self.held[host] if name not in returned]
            moves = [describe_move(held)] if held else []
            if names and host not in self.drained:
                moves.append(describe_move(names, host))
                returned += names
            rows.append(Row(host, "restart", REQUESTED, ", then ".join(moves) or "nothing"))
        return rows

    def _explain_not_ready(self, host: str) -> str:
        if host in self.drained:
            return describe_drained(self.system, host)
        if host in self.replicas:
            return f"{host} is not the primary, as a check with primary_only says. Switch your database over first"
        reasons = shorten_reasons(self.states[host]["problems"])
        return f"{host} cannot serve: {reasons or f'steadfast.ha.{self.system}_verify says why'}"


def require_cluster(system: str, states: Mapping[str, DaemonState]) -> None:
    """Raise ValidationError if the daemon runs on no host."""
    if not any(state["running"] for state in states.values()):
        raise_errors(f"{host}: {state['manual_stop']}" for host, state in states.items() if state["manual_stop"])
        raise ValidationError(f"{system} is not set up, or runs on no node. Run steadfast.ha.{system} first")


def require_no_pending_changes(system: str, reasons: Mapping[str, Sequence[str]]) -> None:
    """Raise ValidationError if the main playbook has work to do. A reload or restart could apply a part of it."""
    if errors := group_by_message(
        {host: [shorten_reasons(host_reasons)] for host, host_reasons in reasons.items() if host_reasons}
    ):
        raise ValidationError(
            f"Other changes are not applied yet. Apply them first with steadfast.ha.{system}", *errors
        )


def require_all_members(system: str, members: Sequence[str], states: Mapping[str, DaemonState]) -> None:
    """Raise ValidationError if a member would miss a rotation."""
    raise_errors(
        f"{host} is absent. With the former secret it would not hear the others, and could take the addresses, too. "
        f"Bring it back first, or remove it from the group and run steadfast.ha.{system}"
        for host in members
        if host not in states
    )


def select_node_secrets(request: Request, known: Sequence[str]) -> Sequence[str]:
    """Return the names of the secrets to rotate, for a system whose clients use none. Raises ValidationError."""
    if request.revoke:
        raise ValidationError("ha_revoke: this rotation takes only one run. Remove ha_revoke")
    return select_secrets(request, known, known)


def describe_move(names: Sequence[str], target: str = "another node") -> str:
    """Return what clients notice when these addresses or resources move."""
    return f"{', '.join(names)} {'moves' if len(names) == 1 else 'move'} to {target}" if names else "nothing"


def describe_drained(system: str, host: str) -> str:
    """Return that a host is drained, and how to end that."""
    return f"{host} is drained, and cannot take over. To end that, run steadfast.ha.{system}_undrain -e ha_node={host}"
