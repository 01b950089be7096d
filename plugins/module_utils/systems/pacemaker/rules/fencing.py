# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for the fencing in the CIB. It has secrets, so their checks run on a node."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from ....catalogue.finding import Finding
from ....catalogue.remedy import ValueAdvice
from ....catalogue.rule import Rule
from ..config.cib import fencing
from ..config.cib.elements import Primitive, get_id, read_pairs
from ..config.cib.existing import read_properties
from ..config.cib.schema import parse_boolean
from ..config.cib.setup import Setup
from ..config.corosync import qdevice
from ..config.corosync.options import do_both_halves_fence
from ..types import PacemakerFacts, PacemakerRule
from .files import MANUAL, InCib
from .node import OnEachNode
from .status import describe_unfenced_node, find_unfenced

_STOP_WITHOUT_QUORUM = ValueAdvice(
    "Set no-quorum-policy to stop, also in pacemaker_properties", "pacemaker_properties", "stop", "no-quorum-policy"
)
_FENCE_AT_START = ValueAdvice(
    "Set it to true, also in pacemaker_properties", "pacemaker_properties", value=True, key="startup-fencing"
)
#: the agents of data that two nodes must not write at once
_STORAGE_AGENT = re.compile(
    r".*:(Filesystem|LVM.*|drbd.*|iscsi|iSCSI(LogicalUnit|Target)|Raid1|mdraid|ZFS|crypt|exportfs|nfsserver|"
    r"VirtualDomain|Xen|mysql|mariadb|pgsql(ms)?|oracle|db2|SAPHana.*|SAPDatabase)"
)
#: Such a board has no plugs: it switches its own machine.
_BOARD_AGENT = re.compile(r"fence_(ipmilan|idrac|ilo\d?|imm)")


def list_unfenced_storage(setup: Setup) -> list[str]:
    """Return the resources whose data two nodes would write after a split, because fencing is off."""
    if not setup.is_disabled("stonith-enabled") or len(setup.members) == 1:
        return []
    promotable = {get_id(element) for element in setup.cib.findall("configuration/resources/master")}
    return [
        primitive.name
        for primitive in setup.primitives
        if _STORAGE_AGENT.fullmatch(primitive.agent)
        or primitive.unit.endswith(".mount")
        or parse_boolean(primitive.meta.get("promotable"))
        or promotable.intersection(primitive.containers)
    ]


def _check_fencing_enabled(setup: Setup) -> Iterator[Finding]:
    if not setup.is_disabled("stonith-enabled"):
        return
    storage = list_unfenced_storage(setup)
    for name in storage:
        text = f"fencing is off, so after a split or a hang two nodes can write to {name}"
        yield Finding("", text, subject=name, level="high")
    if not storage:
        yield Finding("", "fencing is off, so after a split or a hang two nodes can run the same resource")


_FENCING_OFF: PacemakerRule = Rule(
    "fencing-off",
    "medium",
    "data",
    needs=["files"],
    check=InCib([_check_fencing_enabled]),
    title="Fencing is switched off",
    consequence="After a split or a hang, two nodes run the same resource and write to the same data",
    remedy="Add a fence device for each node (pacemaker_fence_devices), test it, and switch fencing on "
    "(remove pacemaker_without_fencing)",
    source=MANUAL,
)


def _check_fence_coverage(setup: Setup) -> Iterator[Finding]:
    if setup.is_disabled("stonith-enabled"):
        return
    targets = {get_id(device): fencing.read_targets(device) for device in setup.devices}
    watchdog = fencing.has_watchdog(read_properties(setup.cib))
    for node in fencing.find_unfenced_nodes(setup.members, targets, setup.levels, watchdog=watchdog):
        yield describe_unfenced_node(node)


COVERAGE_CHECK = OnEachNode("fencing", find_unfenced, is_for_cluster=True)


class _Coverage(InCib):
    """A drill reads no files. So this asks the running nodes, and the CIB only if there are none."""

    def __call__(self, facts: PacemakerFacts) -> Iterator[Finding]:
        if any(state["running"] for state in facts.runtimes.values()):
            return COVERAGE_CHECK(facts)
        return super().__call__(facts)


_NODE_WITHOUT_FENCE_DEVICE: PacemakerRule = Rule(
    "node-without-fence-device",
    "high",
    "failover",
    needs=[],
    check=_Coverage([_check_fence_coverage]),
    title="No device can fence a node",
    consequence="If that node fails, nothing is taken over",
    remedy="Add the node to pcmk_host_list or pcmk_host_map of a started device",
    source=MANUAL,
)


def _check_plugs(setup: Setup) -> Iterator[Finding]:
    """Yield where the plug of a node has the name of another node, or is the plug of another node, too."""
    names = {name.lower() for name in setup.members}
    owners: dict[tuple[str, str, str], str] = {}
    for device in setup.devices:
        parameters = read_pairs(device, "instance_attributes")
        mapped = dict(re.findall(r"([^\s;:=]+)[:=]([^\s;]+)", parameters.get("pcmk_host_map", "").lower()))
        address = parameters.get("ip", parameters.get("ipaddr", ""))
        is_board = _BOARD_AGENT.fullmatch(device.get("type", "")) and "target" not in parameters
        for node in sorted(fencing.read_targets(device) or ()):
            plug = mapped.get(node) or parameters.get("plug", parameters.get("port", "")).lower()
            victim = node
            if address and (plug or is_board):
                victim = owners.setdefault((address, parameters.get("ipport", ""), plug), node)
            if plug in names:
                victim = plug
            if victim != node:
                text = f"{get_id(device)} fences {node} through the plug or board of {victim}"
                yield Finding("", text, subject=node, critical_hosts=[node])


_FENCE_WRONG_PLUG: PacemakerRule = Rule(
    "fence-wrong-plug",
    "high",
    "failover",
    needs=["files"],
    check=InCib([_check_plugs]),
    title="A fence device switches the wrong node",
    consequence="A healthy node is switched off, and the failed one runs on",
    remedy="Correct plug, ip or pcmk_host_map, and fence each node once as a test",
    source=MANUAL,
)


def _check_fence_race(setup: Setup) -> Iterator[Finding]:
    """Yield a finding if both nodes of a pair have the same fence delay, and so can switch each other off."""
    properties = read_properties(setup.cib)
    if setup.is_disabled("stonith-enabled") or not do_both_halves_fence(
        setup.keys, properties.get("no-quorum-policy", "")
    ):
        return
    has_priorities = setup.cib.find("configuration//meta_attributes/nvpair[@name='priority']") is not None
    if fencing.has_priority_delay(properties) and has_priorities:
        return
    delays = set()
    for node in setup.members:
        devices = list(filter(fencing.is_power_device, fencing.list_first_devices(node, setup.devices, setup.levels)))
        if not devices or any(map(fencing.has_random_delay, devices)):
            return
        delays.add(max(fencing.read_delay_ms(device, node) for device in devices))
    if len(delays) == 1:
        first = min(setup.members)
        yield Finding(
            "",
            f"after a split, {' and '.join(setup.members)} fence each other at the same time, and both may stay off",
            remedy=f"Set 'pcmk_delay_base: {first}:10s' on the device of {first}, and no delay for the other node",
        )


_FENCE_RACE: PacemakerRule = Rule(
    "fence-race",
    "medium",
    "failover",
    needs=["files"],
    check=InCib([_check_fence_race]),
    title="Two nodes fence each other at the same time",
    consequence="After a split, both may be switched off",
    remedy="Set pcmk_delay_base for one node",
    source=MANUAL,
)


def _check_watchdog_quorum(setup: Setup) -> Iterator[Finding]:
    properties = read_properties(setup.cib)
    has_other_device = any(device.get("type") != "fence_watchdog" for device in setup.devices)
    keeps_running = do_both_halves_fence(setup.keys, properties.get("no-quorum-policy", ""))
    if (
        fencing.has_watchdog(properties)
        and keeps_running
        and not (has_other_device or setup.is_disabled("stonith-enabled"))
    ):
        yield Finding(
            "",
            "with the watchdog alone, both nodes go on after a split, and each takes the other for fenced",
            subject="watchdog",
            remedy="Add a quorum device (pacemaker_qdevice), a third node, or a fence device",
        )


def _check_startup_fencing(setup: Setup) -> Iterator[Finding]:
    if setup.is_disabled("startup-fencing") and not setup.is_disabled("stonith-enabled"):
        yield Finding(
            "",
            "startup-fencing is off, so resources start while a node that was not seen may still run them",
            subject="startup-fencing",
            command="crm_attribute --name startup-fencing --update true",
            remedy=_FENCE_AT_START.text,
        )


def _holds_address_or_disk(primitive: Primitive) -> bool:
    return not primitive.is_cloned and bool(primitive.address or primitive.mount_point)


def _check_failed_stop(setup: Setup) -> Iterator[Finding]:
    default = setup.read_defaults("op_defaults").get("on-fail")
    for primitive in filter(_holds_address_or_disk, setup.primitives):
        stop = primitive.element.find("operations/op[@name='stop']")
        if (default if stop is None else stop.get("on-fail", default)) == "ignore":
            yield Finding(
                "",
                f"a failed stop of {primitive.name} is ignored, so it could start on a second node",
                subject=f"{primitive.name}/on-fail",
                remedy="Remove on-fail: ignore from its stop operation, or from pacemaker_operation_defaults",
            )


def _check_start_before_fencing(setup: Setup) -> Iterator[Finding]:
    for primitive in filter(_holds_address_or_disk, setup.primitives):
        requires = {**setup.read_defaults("rsc_defaults"), **primitive.meta}.get("requires")
        if requires in ("nothing", "quorum") and not setup.is_disabled("stonith-enabled"):
            yield Finding(
                "",
                f"{primitive.name} has 'requires: {requires}', so it starts elsewhere before a lost node is fenced",
                subject=f"{primitive.name}/requires",
                remedy="Remove that meta attribute",
            )


_UNSAFE_FENCING: PacemakerRule = Rule(
    "unsafe-fencing",
    "high",
    "data",
    needs=["files"],
    check=InCib([_check_watchdog_quorum, _check_startup_fencing, _check_failed_stop, _check_start_before_fencing]),
    title="Resources can start before a node is fenced",
    consequence="A resource runs on two nodes",
    remedy="Remove that setting. A watchdog needs a third vote",
    advises=[_FENCE_AT_START],
    source=MANUAL,
)


def _check_quorum_policy(setup: Setup) -> Iterator[Finding]:
    has_majority = len(setup.members) > 2 or qdevice.has_device(setup.keys)
    if has_majority and read_properties(setup.cib).get("no-quorum-policy") == "ignore":
        yield Finding(
            "",
            "no-quorum-policy is ignore, so a node that is cut off goes on alone, and can fence the majority",
            command="crm_attribute --name no-quorum-policy --update stop",
        )


_QUORUM_IGNORED: PacemakerRule = Rule(
    "quorum-ignored",
    "high",
    "data",
    needs=["files"],
    check=InCib([_check_quorum_policy]),
    title="The loss of quorum is ignored",
    consequence="A node that is cut off goes on alone",
    remedy=_STOP_WITHOUT_QUORUM.text,
    advises=[_STOP_WITHOUT_QUORUM],
    source=MANUAL,
)


RULES: Sequence[PacemakerRule] = (
    _FENCING_OFF,
    _NODE_WITHOUT_FENCE_DEVICE,
    _FENCE_WRONG_PLUG,
    _FENCE_RACE,
    _UNSAFE_FENCING,
    _QUORUM_IGNORED,
)
