# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads corosync and Pacemaker on this node for a check-up. The CIB has secrets, so its rules run here."""

from __future__ import annotations

import os
import re
import shutil
import tempfile
from collections.abc import Iterator
from typing import Optional, TypedDict
from xml.etree.ElementTree import Element

from ....catalogue.facts import Member
from ....host.files import hash_file, read_text
from ....host.inspection import Node
from ....host.process import HostError, Run
from ....host.service_config import TEST_COMMANDS, run_config_tests
from ....host.trust import describe_unsafe_files
from ....host.unit_needs import list_program_needs, list_unit_needs
from ....pipeline.errors import ValidationError
from ..cib.elements import get_id, list_primitives, read_pairs
from ..cib.fencing import read_targets
from ..cib.rules import Setup, find_violations
from ..cli import NOT_INSTALLED, Cli, read_cib_from_disk
from ..corosync.changes import compare_keys
from ..corosync.parser import Config, ParseError, get_link_port, index_nodes, parse_config
from ..exposure import list_exposures
from ..health import list_resources_on
from ..layout import DEFAULT_LAYOUT, Layout, get_config_path, get_key_path
from ..rules import WARNING_RULES
from ..serving import check_failover, get_own_name, is_banned
from ..state import read_state
from ..types import State
from ..validate import extract_message

CIB_COMMAND = "cibadmin --query"
#: the parameters of agents that name a file which has to be there before the start
_INPUT = re.compile(r"(token|identity|key|bin|conf|config|credentials?)_?file|passw(or)?d_script|config|binary|httpd")


class Details(TypedDict):
    """What the rules need of one node."""

    state: State
    config_file: str
    #: a rule of the pipeline, or one that needs the files -> [message, location] for each violation
    violations: dict[str, list[list[str]]]
    #: as corosync counts them; 0 while it is stopped
    expected_votes: int
    #: see ``run_config_tests``
    config_tests: dict[str, str]
    #: an alert, a resource or a fence device that may run here -> the files that it needs, and that this node lacks
    missing_files: dict[str, list[str]]


def build_cli(node: Node) -> Cli:
    """Return Pacemaker's tools. None that a check-up uses reads its standard input."""
    return Cli(lambda arguments, _stdin: node.run(arguments), tempfile.gettempdir())


def read_members(node: Node) -> list[Member[Details]]:
    """Return this node, if corosync runs or is configured. Raises HostError and OSError."""
    corosync = node.find_root_processes("corosync")
    pacemaker = node.find_root_processes("pacemakerd")
    option = re.search(r" -\w*c ?(/\S+)", " ".join(corosync[0].arguments)) if corosync else None
    path = option[1] if option else get_config_path(DEFAULT_LAYOUT)
    # Proxmox has corosync without Pacemaker.
    if not pacemaker and not (os.path.exists(path) and os.path.isdir(DEFAULT_LAYOUT["cib_dir"])):
        return []
    units = {
        name: own[0].unit for name, own in (("corosync", corosync), ("pacemaker", pacemaker)) if own and own[0].unit
    }
    layout: Layout = {
        **DEFAULT_LAYOUT,
        "config_dir": os.path.dirname(path),
        "services": {**DEFAULT_LAYOUT["services"], **units},
    }
    cli = build_cli(node)
    try:
        state = read_state(cli, layout)
    except ValidationError as error:
        raise HostError(str(error)) from None
    cib = cli.query_cib() if state["running"] else read_cib_from_disk(layout)
    member = describe_member(node, state, cib, path, read_text(path))
    if member.peers and all(peer.startswith("127.") for peer in member.peers) and not state["cib"]["resources"]:
        return []  # the example of Debian's package
    member.pid = pacemaker[0].pid if pacemaker else 0
    # It starts corosync, too.
    member.units = [layout["services"]["pacemaker"]]
    member.version = "".join(re.findall(r"Pacemaker (\S+)", cli.try_output("pacemakerd", "--version"))[:1])
    key_path = state["corosync"]["file"]["keys"].get("totem.keyfile", get_key_path(layout))
    member.shared[key_path] = node.digest(hash_file(key_path))
    # corosync.conf can be reloaded, and has a rule of its own.
    member.files = [key_path] if os.path.exists(key_path) else []
    _ask_tools(cli, member, cib)
    return [member]


def _ask_tools(cli: Cli, member: Member[Details], cib: Optional[Element]) -> None:
    """Add what corosync and Pacemaker say of the votes, of their files, and of the loss of this node."""
    details = member.details
    units = {local["unit"].removesuffix(".service") for local in details["state"]["local"].values()}
    details["config_tests"] = run_config_tests(cli.run, sorted(units.intersection(TEST_COMMANDS)))
    votes = re.search(r"Expected votes:\s+(\d+)", cli.try_output("corosync-quorumtool", "-s", "-i"))
    details["expected_votes"] = int(votes[1]) if votes else 0
    # In corosync 2, -t has no -c.
    if "version '3" not in cli.try_output("corosync", "-v"):
        member.not_checked.append("corosync.conf was not tested, because that needs corosync 3")
    elif reason := describe_unsafe_files([details["config_file"]]):
        member.not_checked.append(f"corosync tests its file as root, and {reason}")
    elif not member.config_errors:
        code, *outputs = cli.run(["corosync", "-t", "-c", details["config_file"]])
        if code not in (0, NOT_INSTALLED):
            reason = extract_message("".join(outputs))
            member.config_errors.append(f"'corosync -t' does not accept {details['config_file']}: {reason}")
    if cib is None or not details["state"]["running"]:
        return
    details["missing_files"] = find_missing_files(cli.run, details["state"], cib)
    member.config_errors += cli.verify_cib(cib)
    try:
        failover = check_failover(cli, details["state"])
    except (HostError, ValidationError) as error:
        member.not_checked.append(f"the loss of this node was not simulated, because {error}")
    else:
        command = f"crm_simulate --live-check --simulate --node-fail={get_own_name(details['state'])}"
        details["violations"]["no-takeover"] = [
            [message, command] for message in (*failover.errors, *failover.warnings)
        ]


def find_missing_files(run: Run, state: State, cib: Element) -> dict[str, list[str]]:
    """Return ``missing_files``. Pacemaker monitors a fence device on one node, but may use it on each."""
    missing = {
        f"the alert {get_id(alert)}": list_program_needs(alert.get("path", ""))
        for alert in cib.findall("configuration/alerts/alert")
    }
    for own in list_primitives(cib.findall("configuration/resources/*")):
        local = state["local"].get(own.name)
        if not state["symmetric"] or (local and is_banned(state, local)):
            continue
        names = [
            f"the {name} {path}"
            for name, path in own.parameters.items()
            if _INPUT.fullmatch(name) and re.fullmatch(r"/[\w./@+-]+", path) and not os.path.exists(path)
        ]
        agent = own.agent.removeprefix("stonith:")
        if agent.startswith("fence_") and not shutil.which(agent, path="/usr/sbin:/sbin"):
            names.append(f"the agent {agent}")
        missing[own.name] = [*names, *(list_unit_needs(run, own.unit) if own.unit else ())]
    return {owner: names for owner, names in missing.items() if names}


def describe_member(node: Node, state: State, cib: Optional[Element], path: str, text: str) -> Member[Details]:
    """Return what a state, a CIB and the text of corosync.conf say of a member."""
    try:
        config = parse_config(text)
        errors = []
    except ParseError as error:
        config = parse_config("")
        errors = [f"{path}:{error.line}: {error}"]
    keys = state["corosync"]["loaded"] or config.keys
    name = keys.get("totem.cluster_name", "")
    nodes = index_nodes(keys).values()
    lines = {config.keys[key]: f"{path}:{line}" for key, line in config.lines.items() if key.endswith("_addr")}
    addresses = [address for own in (*nodes, *index_nodes(config.keys).values()) for address in own.addresses.values()]
    resources = list_resources_on(state, get_own_name(state))
    primitives = [] if cib is None else list_primitives(cib.findall("configuration/resources/*"))
    violations = _find_file_violations(state, config, path)
    if cib is not None:
        violations["fail-counts"] = [[message, "crm_mon -1 --failcounts"] for message in _list_fail_counts(cib)]
        violations["fence-wrong-plug"] = [[message, CIB_COMMAND] for message in _list_wrong_plugs(Setup(cib, keys))]
        for violation in find_violations(Setup(cib, keys)):
            violations.setdefault(violation.rule, []).append([violation.message, CIB_COMMAND])
    member = Member(
        details=Details(
            state=state, config_file=path, violations=violations, expected_votes=0, config_tests={}, missing_files={}
        ),
        keys=[f"{name}/{peer}" for peer in addresses or state["cib"]["nodes"].values()],
        cluster_name=name,
        role=f"runs {', '.join(resources)}" if resources else "runs no service",
        is_serving=bool(resources),
        peers={address: lines.get(address, "corosync-cmapctl nodelist") for address in addresses},
        ports=sorted(
            {
                f"udp/{get_link_port(keys, link)}"
                for own in nodes
                for link in own.addresses
                if keys.get(f"totem.interface.{link}.knet_transport") != "sctp"
            }
        ),
        exposures=list_exposures(keys),
        vips=[
            f"{own.address}/{prefix}"
            for own in primitives
            if own.address and (prefix := own.parameters.get("cidr_netmask", "")).isdecimal()
        ],
        shared={"corosync.conf": node.digest(repr(sorted(config.keys.items())))},
        config_errors=errors,
        not_checked=[] if nodes else [f"links and votes, because no nodelist was read from {path}"],
    )
    for key in state["corosync"]["file"]["secret_keys"]:
        for settings in (state["corosync"]["loaded"], state["corosync"]["file"]["keys"]):
            settings[key] = node.hide(settings.get(key, ""))
    return member


def _find_file_violations(state: State, config: Config, path: str) -> dict[str, list[list[str]]]:
    def locate(line: int) -> str:
        return f"{path}:{line}" if line else path

    violations = {
        name: [[finding.message, locate(finding.line)] for finding in rule(config)]
        for name, rule in WARNING_RULES.items()
    }
    corosync = state["corosync"]
    if corosync["loaded"] and config.keys:
        differences = compare_keys(corosync["loaded"], config.keys, corosync["file"]["secret_keys"])
        violations["config-not-loaded"] = [
            [f"{text} at the next start", locate(config.find_line(key))] for key, text in differences.items()
        ]
    return violations


def _list_fail_counts(cib: Element) -> list[str]:
    return [
        f"{match[1]} has the fail count {pair.get('value')} on {node.get('uname')}"
        for node in cib.findall("status/node_state")
        for pair in node.iter("nvpair")
        if (match := re.match(r"fail-count-([^#]+)", pair.get("name", ""))) and pair.get("value", "0") != "0"
    ]


def _list_wrong_plugs(setup: Setup) -> Iterator[str]:
    """Yield where the plug of a node has the name of another node, or is the plug of another node, too."""
    names = {name.lower() for name in setup.members}
    owners = dict[tuple[str, str], str]()
    for device in setup.devices:
        parameters = read_pairs(device, "instance_attributes")
        mapped = dict(re.findall(r"([^\s;:=]+)[:=]([^\s;]+)", parameters.get("pcmk_host_map", "").lower()))
        address = parameters.get("ip", parameters.get("ipaddr", ""))
        targets = read_targets(device) or ()
        for node in sorted(targets):
            plug = mapped.get(node) or parameters.get("plug", parameters.get("port", "")).lower()
            # Such a board has no plugs: it switches its own machine.
            is_board = (
                re.match(r"fence_(ipmilan|idrac|ilo\d?|imm)$", device.get("type", "")) and "target" not in parameters
            )
            owner = owners.setdefault((address, plug), node) if address and (plug or is_board) else node
            if (victim := plug if plug in names else owner) != node:
                yield f"{get_id(device)} fences {node} through the plug or board of {victim}"
