# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Merges what all instances know of the cluster into one topology. Pure.

What an instance reports about itself counts. What the others report counts only for members that do not answer.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from ..config.desired import BUS_OFFSET
from ..config.replies import NodeLine
from .model import Topology, TopologyMember, View


def build_topology(views: Sequence[View]) -> Topology:
    """Merge the views of all instances into one topology. Pure."""
    answers = [view for view in views if not view.error]
    by_id: dict[str, View] = {}
    for view in answers:
        by_id[view.myself.id] = max(by_id.get(view.myself.id, view), view, key=_rank_original)
    cluster = _find_cluster(by_id)
    members = {node: _build_running_member(view, node in cluster) for node, view in by_id.items()}
    for member in members.values():
        # A replica copies whatever answers at the address that it has for its master.
        if member.master in members and not shares_history(member.view, members[member.master].view):
            member.link_up = False
    unreachable = _build_unreachable_members([view for node, view in by_id.items() if node in cluster], answers)
    # Valkey 8 shows a master's marks on its replicas, too. Only the master can remove them.
    masters = [members[node] for node in sorted(cluster) if not members[node].master]
    # Of two claims to a slot the higher epoch wins, as in the cluster.
    claimed_slots: set[int] = set()
    for member in [*sorted(masters, key=lambda member: -member.view.myself.epoch), *unreachable]:
        member.slots -= claimed_slots
        claimed_slots |= member.slots
    unknown = _identify_unreachable_members(unreachable, [view for view in views if view.error])
    return Topology(
        members={**members, **{member.id: member for member in unreachable}},
        open_slots=frozenset().union(*(member.view.myself.open_slots | member.view.misplaced for member in masters)),
        copies=tuple(view for view in answers if by_id[view.myself.id] is not view),
        absent=tuple(view.instance for view in unknown if view.instance),
    )


def shares_history(replica: View, master: View) -> bool:
    """Return whether the data of a replica is an earlier or the present state of a master. Source: PSYNC."""
    return replica.info.get("master_replid") in (master.info.get("master_replid"), master.info.get("master_replid2"))


def _rank_original(view: View) -> tuple[bool, int]:
    """Return a sort key that is highest for the original among cloned instances.

    Of two instances with one id, the original is the master with keys; else the one that has run longer.
    """
    return bool(view.keys) and not view.myself.is_replica, int(view.info.get("uptime_in_seconds", 0))


def _find_cluster(by_id: Mapping[str, View]) -> set[str]:
    """Return the ids of the cluster: among the groups of instances that know each other, the one with most slots."""
    groups: list[set[str]] = []
    for view in by_id.values():
        known = {line.id for line in view.nodes if line.id in by_id}
        joined = [group for group in groups if group & known]
        groups = [*(group for group in groups if group not in joined), known.union(*joined)]

    def rank_group(group: set[str]) -> tuple[bool, int, int, int]:
        views = [by_id[node] for node in group]
        # An instance that has lost nodes.conf claims the slots of its keys. The rest of a cluster comes before it.
        was_cluster = any(line.slots for view in views for line in view.nodes if not line.is_myself)
        return was_cluster, sum(len(view.myself.slots) for view in views), sum(view.keys for view in views), len(group)

    return max(groups, key=rank_group, default=set())


def _build_running_member(view: View, is_joined: bool) -> TopologyMember:
    line = view.myself
    return TopologyMember(
        id=line.id,
        name=view.name,
        machine=view.instance.machine if view.instance else view.address.rpartition(":")[0],
        address=view.address,
        instance=view.instance,
        view=view,
        bus_port=line.bus_port,
        master=(line.master or "unknown") if line.is_replica else "",
        slots=frozenset() if line.is_replica else line.slots,
        is_joined=is_joined,
        link_up=not line.is_replica or view.info.get("master_link_status") == "up",
    )


def _build_unreachable_members(cluster: Sequence[View], answers: Sequence[View]) -> list[TopologyMember]:
    """Return the members that did not answer, as the others describe them."""
    ids = {view.myself.id for view in answers}
    used = {address for view in answers for address in (view.address, view.myself.address)}
    lines_by_id: dict[str, list[NodeLine]] = {}
    for view in cluster:
        for line in view.nodes:
            if line.id not in ids:
                lines_by_id.setdefault(line.id, []).append(line)
    members = []
    for node, lines in sorted(lines_by_id.items()):
        line = max(lines, key=lambda line: line.epoch)
        is_replaced = line.address in used or any("noaddr" in entry.flags for entry in lines)
        # "fail" needs a majority of masters. Without one, a dead member stays at "fail?" for ever.
        is_failed = any("fail" in entry.flags for entry in lines) or all(entry.is_failing for entry in lines)
        members.append(
            TopologyMember(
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
    return members


def _identify_unreachable_members(unreachable: Sequence[TopologyMember], unanswered: Sequence[View]) -> list[View]:
    """Match unreachable members with declared instances, and return the views that match no member.

    The cluster knows a member by the ports that it announces. They may differ from the declared one.
    """
    unmatched_views = list(unanswered)
    for rule in range(3):
        for view in list(unmatched_views):
            for member in unreachable:
                instance = view.instance
                if instance is None or member.instance or member.machine != instance.host or member.is_replaced:
                    continue
                if (
                    member.address == instance.address,
                    member.bus_port == instance.port + BUS_OFFSET,
                    instance.is_down,
                )[rule]:
                    member.instance = instance
                    member.name = instance.name
                    member.machine = instance.machine
                    member.address = instance.address
                    unmatched_views.remove(view)
                    break
    return unmatched_views
