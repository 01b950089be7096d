# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The native dialect: level-triggered gossip among our own nodes.

Every status carries the whole ownership state of its sender (:mod:`.gossip`); after every event the groups that it
concerns (:mod:`.agenda`) are reconciled by one pure function (:mod:`.reconcile`) and a changed state is told at once.
Nothing depends on any single message, so any loss heals with the next keepalive.
"""

from __future__ import annotations

from ...config.identity import successors
from ...config.model import Configuration
from ...protocol.clock import MS, SECOND
from ...protocol.effects import Level
from ...protocol.events import Command, GroupReport, ServiceState, Verb
from ...protocol.message import Message
from ...protocol.reasons import sentence
from .. import gossip
from ..arbitration import Party, has_successor, prevailing
from ..context import Desk
from ..dialect import Pairs
from ..gossip import Entry, Gossip, Letter
from ..membership import ACTIVE, DEAD
from ..ownership import State
from ..problems import Problem
from ..snapshot import rscstatus
from .conditions import ClueKeeper
from .hold_time import Tenure
from .operator_requests import Errands
from .own_state import OwnState, compute_haste_ns
from .pending_groups import Agenda
from .problems import NativeProblems
from .reannounce import Rivals
from .reconcile import Act, Decision, decide
from .view import Views

#: The kernel repeats its question for the hardware address of a neighbour this often.
NEIGHBOUR_NS = SECOND


class NativeDialect:
    """Rules among our own nodes; see :class:`~.dialect.Dialect` for the hooks."""

    name = "native"

    def __init__(self, desk: Desk) -> None:
        self._desk = desk
        self._state = OwnState(desk.now & 0xFFFFFFFFFFFFFFFF)
        self._untold: set[str] = set()  # groups of which the state may have to be told anew
        self._told_ns = 0
        self._views = Views(desk)
        self._agenda = Agenda()
        self._claims: dict[str, int] = {}  # our own
        self._rivals = Rivals(desk, self._raise_claim)
        self._clues = ClueKeeper(desk)
        self._tenure = Tenure(desk, self._clues.earshot)
        self._errands = Errands(desk)
        self._problems = NativeProblems(desk, self._views, self._clues)
        self._reply = False
        self._groups_changed()

    # --- what our own status says -------------------------------------------------------------------------

    def status_fields(self) -> Pairs:
        """The native fields; telling a changed state raises the version."""
        self._notice_changes()
        self._bring_up_to_date()
        self._told_ns = self._desk.now
        return self._state.fields({peer.name: view.stamp for peer, view in self._views.company()})

    def announced_dt_ms(self) -> int:
        """Our deadtime, plainly; classic adds 2 s at first because its start-up may block."""
        return self._desk.configuration.settings.deadtime_ms

    # --- life ---------------------------------------------------------------------------------------------

    def activated(self) -> None:
        """Nothing to say: the state travels with the status."""

    def peer_changed(self, peer: str, before: str, after: str) -> None:
        """A peer that appears gets our state at once instead of with the next keepalive."""
        self._agenda.touch_all()
        if before == DEAD:
            self._rivals.returned.add(peer)
        if before == DEAD or peer not in self._views:
            self._reply = True

    def peer_died(self, peer: str) -> None:
        """Its groups are free now; reconciliation follows."""
        self._agenda.touch_all()
        self._orphan(peer, self._views.forget(peer), "peer-silent")

    def peer_returned(self, peer: str, *, restarted: bool, after_partition: bool) -> None:
        """A new life of a peer: what its former one told is void."""
        self._agenda.touch_all()
        self._reply = True
        if restarted:
            self._rivals.forget_giver(peer)
            self._orphan(peer, self._views.forget(peer), "peer-gave-up")

    def heard(self, peer: str, message: Message) -> None:
        """Take in a peer's gossip, or its goodbye."""
        if message.kind == "shutdone":
            self._agenda.touch_all()
            self._orphan(peer, self._views.goodbye(peer), "peer-gave-up")
        if message.kind != "status":
            return
        known, news = self._views.get(peer), self._views.take_in(peer, message)
        if news is None:
            return
        told, concerned = news
        self._agenda.touch(concerned)
        if known is None or known.echoes.get(self._desk.name) != told.echoes.get(self._desk.name):
            self._agenda.touch(self._state.claims())
        if known is None or told.stamp != known.stamp:
            # a claim waits for our echo
            self._reply = self._reply or any(entry.letter in gossip.CONTENDERS for entry in told.entries.values())
            self._reply = self._reply or ServiceState.WAITING in told.more.services.values()

    def link_changed(self, peer: str, link: str, up: bool) -> None:
        """A group is only given to a peer that is heard by an interface with carrier."""
        self._agenda.touch_all()

    def pings_changed(self) -> None:
        """Reconciliation compares the counts."""
        self._agenda.touch_all()

    def carrier_changed(self, device: str, up: bool) -> None:
        """Reconciliation looks at ``desk.carrier_lost``. What is held is announced again, but only once a peer that has
        taken it meanwhile would have been heard: until then the host keeps quiet on that interface."""
        self._agenda.touch_all()
        self._clues.earshot.carrier_changed(device, up)
        if up:
            keepalive = self._desk.configuration.settings.keepalive_ms * MS
            self._desk.arm("back", self._desk.now + NEIGHBOUR_NS + 2 * keepalive)

    def addresses_seen(self) -> None:
        """A stranger may have come or gone, or the address that this machine speaks from."""
        self._clues.earshot.voice_changed()
        self._agenda.touch_all()

    def fencing_changed(self) -> None:
        """Reconciliation asks whom to fence."""
        self._agenda.touch_all()

    # --- groups, operators, configuration -----------------------------------------------------------------

    def reported(self, report: GroupReport) -> None:
        """Remember what the clock is needed for; reconciliation does the rest."""
        self._clues.reported(report)
        self._agenda.touch((report.key,))

    def services_changed(self) -> None:
        """Tell the peers at once."""
        self._agenda.touch(key for keys in self._desk.services.groups.values() for key in keys)
        waiting = self._desk.services.list_waiting()
        self._state.waiting = {label: version for label, version in self._state.waiting.items() if label in waiting}
        self._reply = True

    def is_start_acknowledged(self, label: str) -> bool:
        """By the echoes of our state."""
        name = self._desk.name
        return not self._desk.hushed() and all(
            self._state.is_wait_echoed(label, view.echoes.get(name)) or self._clues.deaf(peer, name in view.echoes)
            for peer, view in self._views.company()
        )

    def has_target(self, key: str) -> bool:
        """Also a node in standby serves better than one on which a service is dead."""
        return has_successor(*self.parties(key), self._clues.earshot.list_linked(self._desk.table.groups[key]))

    def commanded(self, command: Command) -> None:
        """Accept or refuse; the answer comes when the groups have settled."""
        self._errands.commanded(command, self.parties)
        if command.verb is Verb.SHUTDOWN:
            self._agenda.touch_all()
            self._clues.leaving()

    def reloaded(self, before: Configuration) -> None:
        """Groups may have come and gone; a held one whose line changed starts what is new in it."""
        self._views.renumber()
        self._groups_changed()
        for former, key in successors(before.groups, self._desk.configuration.groups).items():
            self._tenure.renamed(former, key)
            self._errands.renamed(former, key)
            if former in self._claims:
                self._claims[key] = self._claims[former]
        old = {group.key: group for group in before.groups}
        for key, group in self._desk.table.groups.items():
            if key in old and old[key].resources != group.resources and self._desk.hold(key).changeable():
                self._desk.take(key, "changed", origin=self._desk.name)
        for key in set(old) - set(self._views.ids):
            self._errands.vanished(key)
            self._clues.forget(key)
            self._tenure.forget(key)
            self._claims.pop(key, None)
            self._rivals.forget(key)
            self._problems.forget(key)

    def woke(self, gap_ms: int) -> None:
        """After a pause longer than a dead time peers may hold what we held: say nothing before they were heard."""
        self._agenda.touch_all()
        settings = self._desk.configuration.settings
        if self._desk.membership.given_up(gap_ms):
            self._clues.earshot.woke()
            self._desk.hush(self._desk.now + 2 * settings.keepalive_ms * MS)
            self._desk.arm("woke", self._desk.now + 2 * settings.keepalive_ms * MS)

    # --- time ---------------------------------------------------------------------------------------------

    def timer(self, name: str) -> None:
        """``look``: a group is due. ``tell``: it is time to tell what changed. ``haste``: somebody waits for our state,
        or we for theirs. ``woke``, ``back``: peers would have been heard by now, so what is still held may be announced
        again."""
        if name in ("woke", "back"):
            self._agenda.touch_all()
            for key in self._desk.table.held():
                hold = self._desk.hold(key)
                if hold.address and hold.state in (State.TAKING, State.HELD):
                    self._desk.announce(key)
                    self._desk.log(Level.NOTICE, "woke-holding" if name == "woke" else "back-holding", group=key)
            self._reply = True
        if name == "haste":
            self._reply = True

    def settle(self) -> None:
        """Reconcile every group that is due, settle what operators wait for, tell what changed, arm the next look."""
        self._notice_changes()
        keys = self._agenda.due(self._desk.now)
        for key in keys:
            self._clues.begin()
            self._reconcile(key)
            self._agenda.look_again(key, self._clues.next_moment())
        self._untold.update(keys)
        self._errands.settle(keys, self.parties)
        self._notice_changes()
        self._tell()
        if not self._agenda.unfinished:
            self._rivals.returned.clear()
        self._errands.leave(self._clues.stop_tried)
        self._arm()

    def retire(self) -> None:
        """Leave the table in states that any dialect understands."""
        for key in self._desk.table.configured():
            state = self._desk.hold(key).state
            if state is State.CLAIMING:
                self._desk.withdraw(key, "claim-withdrawn", peer="?")
            if state is State.GIVING and not self._desk.keep(key, "target-gone", peer="?"):
                self._desk.release(key, "shutdown-alone")
        self._desk.disarm("look")
        self._desk.disarm("haste")
        self._errands.abandon()

    # --- reports ------------------------------------------------------------------------------------------

    def leaving(self) -> bool:
        """Is a shutdown under way?"""
        return self._errands.leaving

    def holder(self, key: str) -> str | None:
        """The live holder; of several the one that will stay."""
        me, others = self.parties(key)
        holder = prevailing([party for party in (me, *others) if party.holds()])
        return self._views.witness(key) if holder is None else holder.name

    def holders(self, key: str) -> tuple[str, ...]:
        """All live holders; who has stopped the services and offers the group is none."""
        me, others = self.parties(key)
        return tuple(p.name for p in (me, *others) if p.addressed() and p.entry.letter is not Letter.OFFERED)

    def explain_no_holder(self, key: str) -> Problem:
        """By the same facts that the decision uses."""
        return self._problems.explain_no_holder(key, *self.parties(key))

    def list_problems(self) -> list[Problem]:
        """Peers that are deaf, unable or have failed, and files that differ."""
        return self._problems.list_all()

    def claim(self, key: str) -> int:
        """Our claim on the group."""
        return self._claims.get(key, 0)

    def rscstatus(self) -> str:
        """As the C daemon counts."""
        return rscstatus(self._desk, alone=not self._views.company())

    def facts(self) -> dict[str, object]:
        """The groups that do not come back by themselves, because an operator moved them away from here, and what the
        files of peers say differently."""
        return {
            "standby": [key for key in self._desk.table.configured() if key in self._errands.standby],
            "differences": self._views.differences(),
            "warnings": [sentence(code, {}) for code in self._clues.earshot.doubts()],
        }

    def parties(self, key: str) -> tuple[Party, tuple[Party, ...]]:
        """Ourselves and every live peer that can still act, as seen for one group."""
        desk, preferred = self._desk, self._desk.preferred(key)
        me = Party(
            name=desk.name,
            rank=desk.membership.rank(desk.name),
            entry=self._entry(key),
            active=desk.status == ACTIVE,
            leaving=self._errands.leaving,
            preferred=preferred == desk.name,
            pings=self._pings(),
            steady=self._clues.earshot.steady(),
            held_ms=self._tenure.told.get(key),
            **desk.services.judge_group(desk.table.groups[key]),
        )
        return me, tuple(
            Party(
                name=peer.name,
                rank=desk.membership.rank(peer.name),
                entry=self._views.entry(view, key),
                active=peer.status == ACTIVE,
                leaving=view.leaving,
                preferred=preferred == peer.name,
                pings=view.pings,
                deaf=self._clues.deaf(peer, desk.name in view.echoes),
                echoed=self._state.echoed(key, view.echoes.get(desk.name)) and self._views.understood(view),
                settled=self._clues.settled(peer),
                steady=not view.more.unsteady,
                agrees=self._views.agrees(view, key),
                reachable=peer.reachable(desk.carrier_lost),
                held_ms=self._views.held_ms(view, key),
                old=not view.more.digest,
                isolated=self._views.is_isolated(view),
                **desk.services.judge_group(desk.table.groups[key], peer.name),
            )
            for peer, view in self._views.company()
            if self._views.concerned(view, key)
        )

    # --- inside -------------------------------------------------------------------------------------------

    def _groups_changed(self) -> None:
        self._state.configure(self._views.ids)
        self._agenda.configure(self._views.ids)
        self._untold.update(self._views.ids)

    def _notice_changes(self) -> None:
        """What changed in the table or by an operator's word is decided with the next event, and told."""
        for changed in (self._desk.table.changed, self._errands.changed):
            self._agenda.touch(changed)
            self._untold.update(changed)
            changed.clear()

    def _tell(self) -> None:
        """Tell the peers at once if there is news; after a long status not before its pause is over."""
        if not self._untold and not self._reply:
            return
        ready = self._told_ns + self._state.pause_ns()
        if self._desk.now < ready:
            self._desk.arm("tell", ready)
            return
        if self._bring_up_to_date() or self._reply:
            self._desk.send_status()
        self._reply = False

    def _bring_up_to_date(self) -> bool:
        more = self._views.more(steady=self._clues.earshot.steady(), tenures=self._tenure.told)
        news = self._state.update(self._untold, self._entry, self._pings(), self._errands.leaving, more)
        self._untold.clear()
        self._state.note_waiting(self._desk.services.list_waiting())
        return news

    def _reconcile(self, key: str) -> None:
        me, others = self.parties(key)
        me = self._tenure.compare(key, me, others)
        claimed, witness = self._views.greatest_claim(key) > 0, self._views.witness(key)
        decision = decide(me, others, self._clues.read(key, me, others, claimed, witness))
        self._rivals.watch(key, me, others, self._clues.is_due, departing=decision.act in (Act.RELEASE, Act.GIVE))
        if decision.act is Act.NOTHING:
            self._problems.log_no_holder(key, me, others)
        if decision.act is Act.NOTHING or (self._desk.hushed() and decision.act is not Act.RELEASE):
            return
        self._carry_out(key, decision)

    def _carry_out(self, key: str, decision: Decision) -> None:
        desk, peer, code = self._desk, decision.peer or "?", decision.code
        if decision.act is Act.CLAIM:
            self._raise_claim(key)
            desk.claim(key, code)
        elif decision.act is Act.WITHDRAW:
            desk.withdraw(key, code, peer=peer)
        elif decision.act is Act.TAKE:
            if desk.hold(key).state is not State.CLAIMING:
                self._raise_claim(key)
            self._tenure.took(key)
            desk.take(key, code, origin=decision.peer, peer=peer)
            self._rivals.givers[key] = peer if code == "handed" else ""
            self._errands.taken(key)
        elif decision.act is Act.GIVE:
            ours, theirs = str(self._pings()), str(self._views[peer].pings)
            desk.give(key, peer, code, peer=peer, ours=ours, theirs=theirs)
            self._errands.given(key, code)
        elif decision.act is Act.KEEP:
            desk.keep(key, code, peer=peer)
            self._errands.kept(key, code, peer)
        elif decision.act is Act.RELEASE:
            desk.release(key, code, to=decision.peer, peer=peer)
        elif decision.act is Act.FENCE:
            desk.fence(peer)
        elif decision.act is Act.FORGIVE and desk.forgive(key, code):
            self._reconcile(key)  # it is idle now, and may be taken at once
        self._clues.decided(key, decision)

    def _raise_claim(self, key: str) -> None:
        self._claims[key] = self._views.greatest_claim(key) + 1
        self._views.saw_claim(key, self._claims[key])

    def _entry(self, key: str) -> Entry:
        hold = self._desk.hold(key)
        claim = self._claims.get(key, 0) if hold.holding() or hold.state is State.CLAIMING else 0
        lost, group, earshot = self._desk.carrier_lost, self._desk.table.groups[key], self._clues.earshot
        is_unfit = self._desk.resetting or (bool(lost) and any(item.device in lost for item in group.addresses()))
        is_unfit |= self._clues.battered(key) or earshot.is_unlinked(group, self._views.list_running)
        is_former_here = not hold.holding() and self._desk.table.awaits(key)  # under its name before a reload
        return Entry(
            letter=Letter.RELEASING if is_former_here else gossip.letter(hold),
            claim=claim,
            to=hold.to,
            standby=key in self._errands.standby,
            asked=key in self._errands.asked,
            unable=is_unfit or earshot.is_firewalled(),
        )

    def _pings(self) -> int:
        settings = self._desk.configuration.settings
        return self._desk.membership.pings_up() if settings.ipfail else 0

    def _orphan(self, peer: str, view: Gossip | None, code: str) -> None:
        """What a peer held last is free now, and why."""
        for key in self._views.held_in(view) if view is not None else ():
            self._clues.orphaned(key, peer, code)

    def _arm(self) -> None:
        look = self._agenda.next_moment(self._desk.now)
        if look is None:
            self._desk.disarm("look")
        else:
            self._desk.arm("look", look)
        keepalive = self._desk.configuration.settings.keepalive_ms * MS
        if not (self._state.hasty or self._tenure.told) and all(map(self.is_start_acknowledged, self._state.waiting)):
            self._desk.disarm("haste")
        elif self._desk.armed("haste") is None:
            self._desk.arm("haste", self._desk.now + compute_haste_ns(keepalive))
