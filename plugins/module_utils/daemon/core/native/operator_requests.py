# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the commands standby, takeover, drain, undrain and shutdown in the native dialect.

Standby and takeover set a flag on each group, which peers see in our status. With the standby flag, this node hands
the group over. It takes it back only on request, or if no other node can. With the takeover flag, the holder hands
the group to this node.
"""

from __future__ import annotations

from typing import Callable

from ...protocol.clock import MS, SECOND
from ...protocol.effects import Level
from ...protocol.events import Command, ServiceState, Verb
from ...protocol.labels import strip_arguments
from ...protocol.reasons import CLOUD_ADVICE, NO_TARGET, format_reason
from ..commands import Request, Requests, format_unknown_group, resolve_scope
from ..context import Context
from ..ownership import State
from ..peers.membership import ACTIVE
from .arbitration import Candidate, choose_target, is_less_healthy
from .gossip import WireState
from .pending_groups import BATCH_SIZE

CandidateLookup = Callable[[str], tuple[Candidate, tuple[Candidate, ...]]]

#: Every command is answered within this time, even if a script hangs.
ANSWER_TIMEOUT_NS = 120 * SECOND
#: A holder that has not begun to give by then does not hear us, or will not.
TAKEOVER_TIMEOUT_NS = 5 * SECOND
#: States in which a group has no result yet.
UNDER_WAY = frozenset({State.TAKING, State.GIVING, State.RELEASING, State.FAILING})


class OperatorRequests:
    """The standby and takeover flags, the unanswered commands, and the shutdown state."""

    def __init__(self, context: Context) -> None:
        self._context = context
        self._requests = Requests(context.answer)
        self.standby: set[str] = set()
        self.asked: set[str] = set()
        #: The groups whose flags have changed, in order. The dialect clears it.
        self.changed: dict[str, None] = {}
        self.leaving = False
        self.has_exited = False
        self._next_full_check_ns = 0  # when every open request is looked at, whatever happened (ns)

    # --- commands -----------------------------------------------------------------------------------------

    def on_command(self, command: Command, list_candidates: CandidateLookup) -> None:
        """Accept a command, or refuse it at once."""
        context = self._context
        scope = command.key if command.scope == "group" and command.key else command.scope
        context.log(Level.NOTICE, "command", verb=command.verb.value, scope=scope)
        if command.verb is Verb.SHUTDOWN:
            self._start_shutdown(command)
            return
        if command.verb in (Verb.DRAIN, Verb.UNDRAIN):
            self._switch_drain(command, list_candidates)
            return
        keys = resolve_scope(command, context.configuration.groups, context.name)
        if self.leaving or context.status != ACTIVE:
            text = "this node is shutting down" if self.leaving else "this node is not active yet"
            context.answer(command.request, False, text)
        elif keys is None:
            context.answer(command.request, False, format_unknown_group(scope))
        elif command.verb is Verb.STANDBY:
            self._start_standby(command, keys, list_candidates)
        elif context.is_drained:
            context.answer(command.request, False, "this node is drained. To end that: hbctl undrain")
        else:
            self._start_takeover(command, keys, list_candidates)

    def _switch_drain(self, command: Command, list_candidates: CandidateLookup) -> None:
        """Begin or end the drain, and answer before the groups have moved."""
        context = self._context
        keys = tuple(self._context.table.groups)
        if command.verb is Verb.UNDRAIN:
            # A restart during the drain clears these flags, too. A failback must not depend on that.
            self._clear_flags(self.standby, keys if context.is_drained else ())
            text = "this node takes groups again"
        else:
            for key in keys:
                if context.get_group(key).is_held() and (error := _explain_no_target(*list_candidates(key))):
                    context.answer(command.request, False, f"{key}: {error}")
                    return
            self._clear_flags(self.asked, keys)
            self._requests.close_all(False, "this node is drained", Verb.TAKEOVER)
            text = "this node hands its groups over, and takes none. To end that: hbctl undrain"
        context.is_drained = command.verb is Verb.DRAIN
        self.changed.update(dict.fromkeys(keys))
        context.answer(command.request, True, text)

    def _start_shutdown(self, command: Command) -> None:
        if self.has_exited:
            self._context.answer(command.request, True, "everything is released")
            return
        self._requests.add(command, (), self._context.now)
        if not self.leaving:
            self.leaving = True
            self._clear_flags(self.asked, tuple(self.asked))
            self._requests.close_all(False, "this node is shutting down", Verb.TAKEOVER)
            self._context.log(Level.NOTICE, "leaving")

    def _start_standby(self, command: Command, keys: tuple[str, ...], list_candidates: CandidateLookup) -> None:
        self._clear_flags(self.asked, keys)
        held = tuple(key for key in keys if self._context.get_group(key).is_held())
        request = self._requests.add(command, held, self._context.now)
        for key in keys:
            if key not in held:
                self._set_flag(self.standby, key)
            elif self._context.get_group(key).state is State.STUCK:
                self._requests.set_result(Verb.STANDBY, key, False, "its services failed to stop here")
            elif error := _explain_no_target(*list_candidates(key)):
                self._requests.set_result(Verb.STANDBY, key, False, error)
            else:
                self._set_flag(self.standby, key)
        if not held:
            self._requests.answer_if_complete(request)

    def _start_takeover(self, command: Command, keys: tuple[str, ...], list_candidates: CandidateLookup) -> None:
        context = self._context
        self._clear_flags(self.standby, keys)
        missing = tuple(key for key in keys if context.get_group(key).state is not State.HELD)
        request = self._requests.add(command, missing, context.now)
        for key in missing:
            if key in context.health.groups and _has_healthier_holder(*list_candidates(key)):
                self._requests.set_result(Verb.TAKEOVER, key, False, "a health check fails here. See hbctl status")
                continue
            self._requests.set_result(Verb.STANDBY, key, False, "cancelled by a takeover command on this node")
            context.clear_failure(key, "peer-asked")
            if context.get_group(key).state is State.STUCK:
                context.keep(key, "peer-asked")
            elif context.get_group(key).state is not State.TAKING:
                self._set_flag(self.asked, key)  # even while it is being given: the taker gives it back
        if not missing:
            self._requests.answer_if_complete(request)

    # --- results ------------------------------------------------------------------------------------------

    def on_group_taken(self, key: str) -> None:
        """Clear both flags of a group that starts here."""
        self._clear_flags(self.asked, (key,))
        self._clear_flags(self.standby, (key,))

    def on_group_given(self, key: str, code: str) -> None:
        """Set the standby flag after a peer's takeover, so that the group does not fail back."""
        if code == "takeover-asked":
            self._set_flag(self.standby, key)

    def on_move_cancelled(self, key: str, code: str, peer: str) -> None:
        """Clear the standby flag, and fail the standby command."""
        self._clear_flags(self.standby, (key,))
        self._requests.set_result(Verb.STANDBY, key, False, format_reason(code, {"group": key, "peer": peer}))

    def rename_group(self, old: str, new: str) -> None:
        """Copy the flags and open commands of a renamed group to its new key."""
        self._requests.rename(old, new)
        for flagged_keys in (self.standby, self.asked):
            if old in flagged_keys:
                self._set_flag(flagged_keys, new)

    def remove_group(self, key: str) -> None:
        """Clear the flags and fail the open commands of a group that is no longer configured."""
        self._clear_flags(self.standby, (key,))
        self._clear_flags(self.asked, (key,))
        for verb in (Verb.STANDBY, Verb.TAKEOVER):
            self._requests.set_result(verb, key, False, "no longer configured")

    def is_busy(self) -> bool:
        """Return whether a shutdown is in progress, or a command waits for its answer."""
        return self.leaving or any(map(self._requests.list_open, (Verb.STANDBY, Verb.TAKEOVER)))

    def answer_finished(self, decided: tuple[str, ...], list_candidates: CandidateLookup) -> None:
        """Answer the commands whose groups have a result.

        To detect timeouts, check all groups once per keepalive, or less often if there are hundreds.
        """
        is_full_check = self._context.now >= self._next_full_check_ns
        check_count = 0
        for verb, check_result in (
            (Verb.STANDBY, self._check_standby_result),
            (Verb.TAKEOVER, self._check_takeover_result),
        ):
            for request in self._requests.list_open(verb):
                for key in request.list_open_keys() if is_full_check else filter(request.is_open, decided):
                    check_count += 1
                    if is_full_check or self._context.get_group(key).state not in UNDER_WAY:
                        check_result(request, key, *list_candidates(key))
        if is_full_check:
            keepalive = self._context.configuration.settings.keepalive_ms * MS
            self._next_full_check_ns = self._context.now + keepalive * (1 + check_count // BATCH_SIZE)

    def _set_flag(self, flagged_keys: set[str], key: str) -> None:
        flagged_keys.add(key)
        self.changed[key] = None

    def _clear_flags(self, flagged_keys: set[str], keys: tuple[str, ...]) -> None:
        self.changed.update(dict.fromkeys(key for key in keys if key in flagged_keys))
        flagged_keys.difference_update(keys)

    def _check_standby_result(self, request: Request, key: str, me: Candidate, others: tuple[Candidate, ...]) -> None:
        state = self._context.get_group(key).state
        if state is State.STUCK:
            self._clear_flags(self.standby, (key,))
            self._requests.set_result(
                Verb.STANDBY, key, False, f"a service does not stop, so it stays here. See the log. {CLOUD_ADVICE}"
            )
        elif state is State.HELD and (key not in self.standby or choose_target(others, skip_standby=False) is None):
            self.on_move_cancelled(key, "target-gone", "the peer")
        elif state in (State.IDLE, State.FAILED, State.CLAIMING):
            holder = next(
                (
                    candidate.name
                    for candidate in others
                    if candidate.entry.state is WireState.HELD and not candidate.broken
                ),
                None,
            )
            broken = next(
                (
                    candidate.name
                    for candidate in others
                    if candidate.entry.state is WireState.FAILED or candidate.broken
                ),
                None,
            )
            if holder:
                self._requests.set_result(Verb.STANDBY, key, True, f"moved to {holder}")
            elif broken and not any(candidate.is_holder() and not candidate.broken for candidate in others):
                self._requests.set_result(Verb.STANDBY, key, False, f"it failed to start on {broken}")
        if self._context.now >= request.since_ns + ANSWER_TIMEOUT_NS:
            self._requests.set_result(Verb.STANDBY, key, False, "not finished yet")

    def _check_takeover_result(self, request: Request, key: str, me: Candidate, others: tuple[Candidate, ...]) -> None:
        state = self._context.get_group(key).state
        error = ""
        obstacle = self._context.silent_peers.find_obstacle(self._context.table.groups[key])
        if state is State.HELD and not me.broken:
            self._requests.set_result(Verb.TAKEOVER, key, True, "held here")
        elif obstacle is not None and not me.is_holder():
            error = format_reason(obstacle.code, {"group": "it", "peer": obstacle.peer})
        elif state in (State.HELD, State.FAILED):
            error = "it failed to start here"
        elif state is State.STUCK:
            error = "it failed to stop here"
        elif any(candidate.entry.state is WireState.STUCK for candidate in others):
            error = "its holder could not stop it"
        else:
            limit = max(TAKEOVER_TIMEOUT_NS, 2 * self._context.configuration.settings.deadtime_ms * MS)
            waited = self._context.now - request.since_ns
            refuses = any(candidate.entry.state is WireState.HELD for candidate in others)
            if waited >= ANSWER_TIMEOUT_NS or (waited >= limit and refuses and not me.is_holder()):
                unfenced_peer = self._context.find_unfenced_peer()
                error = (
                    format_reason("unfenced", {"peer": unfenced_peer})
                    if unfenced_peer
                    else "its holder does not hand it over"
                )
        if error:
            self._clear_flags(self.asked, (key,))
            self._requests.set_result(Verb.TAKEOVER, key, False, error)

    # --- shutdown -----------------------------------------------------------------------------------------

    def exit_if_released(self, has_retried_stop: Callable[[str], bool]) -> None:
        """Send ``shutdone`` and exit when a shutdown has released all groups.

        If a resource failed to stop twice, exit without ``shutdone``. Otherwise a peer would start it a second time.
        """
        if not self.leaving or self.has_exited:
            return
        table = self._context.table

        def is_under_way(key: str) -> bool:
            return table[key].state is not State.STUCK or (key in table.groups and not has_retried_stop(key))

        if any(is_under_way(key) for key in table.iter_present_reversed()):  # the last group is released last
            return
        services = self._context.list_running_services()
        if ServiceState.CHANGING in services.values() and not table.list_present():
            return  # a service that no group has any more is still stopping
        stuck = table.list_present() or tuple(map(strip_arguments, services))
        self.has_exited = True
        if not stuck:
            self._context.send(("t", "shutdone"), ("st", "dead"))
        self._requests.close_all(
            not stuck, "failed to stop: " + ", ".join(stuck) if stuck else "everything is released"
        )
        self._context.exit(stuck)

    def cancel_all(self) -> None:
        """Fail all open commands, because the dialect changes."""
        self.leaving = False
        self._requests.close_all(False, "interrupted: a peer changed its dialect")


def _has_healthier_holder(me: Candidate, others: tuple[Candidate, ...]) -> bool:
    return any(peer.is_holder() and is_less_healthy(me, peer) for peer in others)


def _explain_no_target(me: Candidate, others: tuple[Candidate, ...]) -> str:
    """Return why this node cannot hand a group over, or ''."""
    if target := choose_target(others, skip_standby=False):
        return f"{NO_TARGET}: a health check fails on {target.name}" if is_less_healthy(target, me) else ""
    failed = [candidate.name for candidate in others if candidate.entry.state is WireState.FAILED]
    if failed:
        return f"{NO_TARGET}: it has failed on {failed[0]}. Fix the cause, then run there: hbctl cleanup"
    return f"{NO_TARGET}; hbctl status says why"
