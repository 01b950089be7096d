# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The reasons to refuse a step. ``docs/reference/rules.md`` explains what each protects."""

from __future__ import annotations

from ....catalogue.acceptance import Acceptance
from ....catalogue.new_checks import NEW_CHECK_FAILS
from ....catalogue.remedy import ValueAdvice
from ....catalogue.rule import Gate
from ....pipeline import endings
from ....pipeline.planning import vips
from ..config.cib.near_misses import MISSPELT_OPTION
from ..config.keys import KEY_REPLACED
from ..read.replicas import NO_REPLICA_READY
from .links import NEW_LINK_FAILS
from .validate import STARTS_OUTSIDE_CLUSTER

SET_HOST_NAME = ValueAdvice(
    "Correct the host name. The role node does that with node_manage_hostname: true",
    "node_manage_hostname",
    value=True,
    instead="Run the role node first, which sets the host name",
)
WRONG_UNIT_NAME = Gate(
    "wrong-unit-name",
    "A daemon runs under another unit name",
    "The role would start a second one, or could not stop it",
    "always",
)
START_PROMOTES_ANY_NODE = Gate(
    "start-promotes-any-node",
    "All nodes start, and the agent mysql compares no data",
    "A node with old data may become the primary",
)
START_WITHOUT_MEMBER = Gate(
    "start-without-member",
    "The cluster would start without a stopped member",
    "It would fence that node, or wait for it",
    "always",
)
ADDRESS_NOT_ON_NODE = Gate(
    "address-not-on-node", "A node lacks the address of its link", "corosync does not start", "always"
)
NAME_OF_OTHER_NODE = Gate(
    "name-of-other-node",
    "A host has the name of another node",
    "corosync would take it for that node",
    "always",
    [SET_HOST_NAME],
)
FOREIGN_CLUSTER = Gate(
    "foreign-cluster", "A cluster runs that the role did not make", "Its corosync.conf would be replaced", "always"
)
OLD_MACHINE_MAY_RUN = Gate(
    "old-machine-may-run", "A replaced machine may still run", "Its resources would start a second time", "always"
)
REMOVED_NODE_MAY_RUN = Gate(
    "removed-node-may-run", "A node that is removed may still run resources", "They would start a second time", "always"
)
MEMBER_LEFT_OUT = Gate(
    "member-left-out",
    "A running member is no longer in the group",
    "It would be stopped, and its files set aside",
    "always",
)
ABSENT_MEMBER_ONLINE = Gate(
    "absent-member-online",
    "An absent member would miss a change of corosync",
    "It would no longer agree with the others",
    "always",
)
STEP_LOSES_QUORUM = Gate(
    "step-loses-quorum",
    "The cluster would lose its quorum",
    "It would stop all resources",
    "always",
    is_for_availability=True,
)
LAST_LINK_REMOVED = Gate(
    "last-link-removed",
    "The only working link to a node would be removed",
    "That node would be fenced",
    "always",
    is_for_availability=True,
)
DLM_NEEDS_COROSYNC = Gate(
    "dlm-needs-corosync", "corosync would restart below DLM", "The nodes would be fenced", "always"
)
SBD_DISK_UNUSABLE = Gate(
    "sbd-disk-unusable",
    "A disk for SBD has other data, or is not the same on all nodes",
    "Data would be lost, or a node would miss its message",
    "always",
)
SBD_DISK_UNPROVEN = Gate(
    "sbd-disk-unproven",
    "A disk with SBD's header may be a copy, or belong to another cluster",
    "If so, a node misses its message, or is reset by the other cluster",
)
SBD_CHANGE_UNSAFE = Gate(
    "sbd-change-unsafe",
    "A change is not safe with SBD, for example because a member is absent",
    "A node would be reset, or count as fenced while it runs",
    "always",
)
SBD_MAY_RESET = Gate(
    "sbd-may-reset",
    "Pacemaker would stop on a node that has lost the disks of SBD",
    "sbd may reset that node, with all that runs there",
    "consent",
)
VERB_WITHOUT_QUORUM = Gate("verb-without-quorum", "The node has no quorum", "No resource can move", "always")
NO_HAND_OVER = Gate(
    "no-hand-over",
    "crm_simulate does not expect what the verb asks for",
    "A resource would stop, or stay where it is",
    "always",
)

GATES = (
    WRONG_UNIT_NAME,
    START_PROMOTES_ANY_NODE,
    START_WITHOUT_MEMBER,
    ADDRESS_NOT_ON_NODE,
    NAME_OF_OTHER_NODE,
    FOREIGN_CLUSTER,
    OLD_MACHINE_MAY_RUN,
    REMOVED_NODE_MAY_RUN,
    MEMBER_LEFT_OUT,
    ABSENT_MEMBER_ONLINE,
    STEP_LOSES_QUORUM,
    LAST_LINK_REMOVED,
    NEW_LINK_FAILS,
    DLM_NEEDS_COROSYNC,
    STARTS_OUTSIDE_CLUSTER,
    VERB_WITHOUT_QUORUM,
    NO_HAND_OVER,
    NO_REPLICA_READY,
    SBD_DISK_UNUSABLE,
    SBD_DISK_UNPROVEN,
    SBD_CHANGE_UNSAFE,
    SBD_MAY_RESET,
    *endings.GATES,
    NEW_CHECK_FAILS,
    MISSPELT_OPTION,
    KEY_REPLACED,
    vips.VIP_IS_GATEWAY,
    vips.VIP_IN_USE,
)


def is_replica_needed(acceptance: Acceptance) -> bool:
    """Return False if the operator has accepted that finding, so that nothing has to wait."""
    return not acceptance.accepts(NO_REPLICA_READY.refuse("", "", ""))
