# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Merges the answers of all instances into one picture of the cluster. Pure.

What an instance says about itself counts. What the others say counts only for members that do not answer.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from .declare import BUS_OFFSET
from .model import Member, Picture, View
from .parse import NodeLine


def observe(views: Sequence[View]) -> Picture:
    """Merge the views."""
    answers = [view for view in views if not view.error]
    by_id: dict[str, View] = {}
    for view in answers:
        by_id[view.myself.id] = max(by_id.get(view.myself.id, view), view, key=_originality)
    cluster = _cluster(by_id)
    members = {node: _living(view, node in cluster) for node, view in by_id.items()}
    silent = _silent([view for node, view in by_id.items() if node in cluster], answers)
    # Valkey 8 shows a master's marks on its replicas, too. Only the master can remove them.
    masters = [members[node] for node in sorted(cluster) if not members[node].master]
    # Of two claims to a slot the higher epoch wins, as in the cluster.
    taken: set[int] = set()
    for member in [*sorted(masters, key=lambda member: -member.view.myself.epoch), *silent]:
        member.slots -= taken
        taken |= member.slots
    unknown = _identify(silent, [view for view in views if view.error])
    return Picture(
        members={**members, **{member.id: member for member in silent}},
        open_slots=frozenset().union(*(member.view.myself.marked | member.view.misplaced for member in masters)),
        copies=tuple(view for view in answers if by_id[view.myself.id] is not view),
        absent=tuple(view.declared for view in unknown if view.declared),
    )


def _originality(view: View) -> tuple[bool, int]:
    """Of two instances with one id, the original is the master with keys; else the one that has run longer."""
    return bool(view.keys) and not view.myself.is_replica, int(view.info.get("uptime_in_seconds", 0))


def _cluster(by_id: Mapping[str, View]) -> set[str]:
    """Ids of the cluster: of the groups of instances that know each other, the one that serves most."""
    groups: list[set[str]] = []
    for view in by_id.values():
        known = {line.id for line in view.nodes if line.id in by_id}
        joined = [group for group in groups if group & known]
        groups = [*(group for group in groups if group not in joined), known.union(*joined)]

    def weight(group: set[str]) -> tuple[bool, int, int, int]:
        views = [by_id[node] for node in group]
        # An instance that has lost nodes.conf claims the slots of its keys. The rest of a cluster comes before it.
        was_cluster = any(line.slots for view in views for line in view.nodes if not line.is_myself)
        return was_cluster, sum(len(view.myself.slots) for view in views), sum(view.keys for view in views), len(group)

    return max(groups, key=weight, default=set())


def _living(view: View, is_met: bool) -> Member:
    line = view.myself
    return Member(
        id=line.id,
        name=view.name,
        machine=view.declared.machine if view.declared else view.address.rpartition(":")[0],
        address=view.address,
        instance=view.declared,
        view=view,
        bus_port=line.bus_port,
        master=(line.master or "unknown") if line.is_replica else "",
        slots=frozenset() if line.is_replica else line.slots,
        is_met=is_met,
        link_up=not line.is_replica or view.info.get("master_link_status") == "up",
    )


def _silent(cluster: Sequence[View], answers: Sequence[View]) -> list[Member]:
    """Members that did not answer, as the others describe them."""
    ids = {view.myself.id for view in answers}
    used = {address for view in answers for address in (view.address, view.myself.address)}
    told: dict[str, list[NodeLine]] = {}
    for view in cluster:
        for line in view.nodes:
            if line.id not in ids:
                told.setdefault(line.id, []).append(line)
    found = []
    for node, lines in sorted(told.items()):
        line = max(lines, key=lambda line: line.epoch)
        is_replaced = line.address in used or any("noaddr" in each.flags for each in lines)
        # "fail" needs a majority of masters. Without one, a dead member stays at "fail?" for ever.
        is_failed = any("fail" in each.flags for each in lines) or all(each.is_failing for each in lines)
        found.append(
            Member(
                id=node,
                name=f"the former member {node[:8]}" if is_replaced else f"{line.address} ({node[:8]})",
                machine=line.host,
                address=line.address,
                bus_port=line.bus_port,
                master=line.master,
                slots=line.slots,
                is_alive=False,
                is_replaced=is_replaced,
                is_failed=is_failed or is_replaced,
                link_up=False,
            )
        )
    return found


def _identify(silent: Sequence[Member], unanswered: Sequence[View]) -> list[View]:
    """Give silent members their declarations, and return the views that match no member.

    The cluster knows a member by the ports that it announces. They may differ from the declared one.
    """
    left = list(unanswered)
    for rule in range(3):
        for view in list(left):
            for member in silent:
                one = view.declared
                if one is None or member.instance or member.machine != one.host or member.is_replaced:
                    continue
                if (member.address == one.address, member.bus_port == one.port + BUS_OFFSET, one.is_down)[rule]:
                    member.instance, member.name, member.machine = one, one.name, one.machine
                    member.address = one.address
                    left.remove(view)
                    break
    return left
