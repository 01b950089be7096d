# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The prerequisites by which members find and admit each other: host name, hosts file, SSH trust, firewall."""

from __future__ import annotations

import dataclasses
from collections.abc import Mapping, Sequence

from ...catalogue.finding import Finding
from ...host.packet_filter import is_in_ranges
from ...host.process import MAY_FAIL
from ...pipeline.errors import ValidationError, shorten_reasons
from ..blocks import append_block, remove_block
from ..change import Change, check_running, get_before, list_packages
from ..gates import REMOVES_NAMES, REMOVES_OPENINGS
from ..host_firewall import MANAGERS
from ..layout import (
    AUTHORIZED,
    DAEMON_RELOAD,
    FIREWALL_COMMAND,
    FIREWALL_DROP_IN,
    FIREWALL_FILES,
    FIREWALL_TOOL,
    FIREWALL_UNIT,
    FIREWALL_UNIT_PATH,
    HOST_KEY,
    HOSTNAME,
    HOSTS,
    KEY,
    KNOWN_HOSTS,
    OPENINGS,
)
from ..state_types import FirewallWanted, OpeningsFile, PortGuard, ResolvedOpening, Undo
from ..stored import format_openings, parse_openings
from ..types import HostnameWanted, HostsWanted, Params, SshWanted, State
from . import hosts, openings, trust


def plan_hostname(wanted: HostnameWanted, state: State) -> Change:
    """Rename the host. An undo keeps the new name, because a cluster may know the host by it."""
    if not wanted:
        return Change(f"keep the host name {state['hostname']}, and stop checking it")
    names = {"the host name": state["hostname"], HOSTNAME: state["files"].get(HOSTNAME, "").strip() or "empty"}
    return Change(
        f"set the host name {wanted['name']}",
        [f"{place} is {name}" for place, name in names.items() if name != wanted["name"]][:1],
        commands=[["hostnamectl", "set-hostname", wanted["name"]]],
    )


def plan_hosts_file(wanted: HostsWanted, state: State) -> Change:
    """Let the members find each other without DNS."""
    risks = []
    if not wanted and state["daemons"]:
        risk = f"node_manage_hosts: this run would remove the members from {HOSTS} while {state['daemons'][0]} runs"
        risks.append(REMOVES_NAMES.refuse("", risk, "Check that DNS knows them"))
    text = hosts.set_rows(state["files"].get(HOSTS, ""), wanted.get("rows", []))
    return Change(f"{'write' if wanted else 'remove'} the names of the members", files={HOSTS: text}, risks=risks)


def plan_ssh_trust(wanted: SshWanted, state: State) -> Change:
    """Let root of each member log in on the others."""
    present = state["files"]
    action = "allow SSH between the members"
    blocks = {AUTHORIZED: wanted.get("authorized_keys", []), KNOWN_HOSTS: wanted.get("known_hosts", [])}
    files = {path: append_block(remove_block(present.get(path, "")), block) for path, block in blocks.items()}
    if not wanted:
        return Change("remove the SSH keys of the members", files=files)
    if HOST_KEY not in present:
        raise ValidationError(f"node_manage_ssh_trust: there is no {HOST_KEY}. Install an SSH server first")
    if KEY not in present:
        # No passphrase, because programs use the key. It is valid only on the members, and only from this host.
        keygen = ["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", KEY.removesuffix(".pub")]
        return Change(
            action,
            [f"{KEY} is missing"],
            commands=[["mkdir", "-pm700", "/root/.ssh"], keygen],
            before={"is_key_new": True},
            is_early=True,
        )
    leaving = trust.parse_block(present.get(AUTHORIZED, "")).keys() - trust.parse_block(files[AUTHORIZED]).keys()
    reasons = [f"{member} gets a key" for member in wanted["without_key"]]
    reasons += [f"{member} has left" for member in sorted(leaving)]
    return Change(action, reasons, files=files, before=get_before(state).get("ssh", {}))


def is_firewall_opened(params: Params, state: State) -> bool:
    """Return whether the role opens the ports. By default it does where firewalld or ufw is on, or has been."""
    if params["manage_firewall"] is not None:
        return params["manage_firewall"]
    has_run = FIREWALL_TOOL in state["files"]
    if state["host_firewall"]["name"] in MANAGERS:
        return has_run or bool(params["firewall_openings"])
    return has_run and not _is_exclusive(state) and not read_openings(state).get("is_closing_only")


def list_running_systems(state: State) -> list[str]:
    """Return the systems that have a daemon running on a node."""
    units = {"pacemaker": "corosync", "redis_cluster": "redis"}
    systems = ("heartbeat", "keepalived", "pacemaker", "redis_cluster", "elasticsearch", "tomcat")
    return [system for system in systems if units.get(system, system) in " ".join(state["daemons"])]


def plan_firewall(wanted: FirewallWanted, state: State, is_last: bool = False) -> Change:
    """Open the ports between the members. Former members stay admitted, unless this change ``is_last`` in the play."""
    if not wanted:
        return _remove_firewall(state)
    earlier = read_openings(state)
    risks = _check_removal(state) if wanted["is_closing_only"] and earlier and _is_exclusive(state) else []
    content = _build_content(wanted, state, is_last)
    merged = content["openings"]
    closed = openings.list_closed(content)
    _check_connection(content, state)
    names = [opening["name"] for opening in merged]
    dropped = [opening["name"] for opening in earlier.get("openings", ()) if opening["name"] not in names]
    restricted = openings.find_newly_restricted(closed, {"openings": openings.list_closed(earlier)})
    effects = [f"only listed sources reach {shorten_reasons(restricted)}"] if restricted else []
    if released := openings.find_newly_restricted(openings.list_closed(earlier), {"openings": closed}):
        effects.append(f"the role no longer closes {shorten_reasons(released)} to others")
    before, after = (
        openings.leave_out_other_clusters(file, wanted.get("cluster_names", {})) for file in (earlier, content)
    )
    if removed := openings.find_removed_sources(after["openings"], before):
        effects.append(f"new connections from {shorten_reasons(removed)} are dropped")
    change = Change(
        "close the firewall for former members, at the end" if is_last else _describe_action(wanted, state),
        [f"{name} is no longer asked for" for name in dropped] + find_firewall_drift(state),
        clients="; ".join(effects) or "nothing",
        files={**wanted["files"], OPENINGS: format_openings(content)},
        risks=risks,
        undo=_plan_firewall_undo(state),
    )
    if needs_unit(content):
        commands = [DAEMON_RELOAD, ["systemctl", "enable", FIREWALL_UNIT], ["systemctl", "restart", FIREWALL_UNIT]]
        return dataclasses.replace(change, packages=list_packages(state, "nft"), commands=commands)
    return apply_without_unit(change, state)


def _plan_firewall_undo(state: State) -> Undo:
    """Return what loads the present openings again. Where they stay, the ports are not open to all in between."""
    disable = [MAY_FAIL, "systemctl", "disable", "--now", FIREWALL_UNIT]
    if FIREWALL_TOOL not in state["files"]:
        return Undo(first=[disable, [MAY_FAIL, *FIREWALL_COMMAND, "remove"]], commands=[DAEMON_RELOAD])
    if FIREWALL_UNIT_PATH in state["files"]:
        return Undo(commands=[["systemctl", verb, FIREWALL_UNIT] for verb in ("enable", "restart")])
    return Undo(first=[disable], commands=[[*FIREWALL_COMMAND, "apply"]])


def needs_unit(content: OpeningsFile) -> bool:
    """Return whether a unit has to load rules at boot. firewalld and ufw store theirs."""
    return content.get("is_exclusive", True) or bool(openings.list_closed(content))


def apply_without_unit(change: Change, state: State) -> Change:
    """Return a change of the openings that runs the tool once, and removes its unit."""
    first = [[MAY_FAIL, "systemctl", "disable", "--now", FIREWALL_UNIT]] if FIREWALL_UNIT_PATH in state["files"] else []
    files = {**change.files, FIREWALL_UNIT_PATH: "", FIREWALL_DROP_IN: ""}
    reload = [DAEMON_RELOAD] if first else []
    return dataclasses.replace(change, first=first, files=files, commands=[*reload, [*FIREWALL_COMMAND, "apply"]])


def _describe_action(wanted: FirewallWanted, state: State) -> str:
    if wanted["is_exclusive"]:
        name = state["host_firewall"]["name"]
        place = "your nftables chains that drop by default" if name == "nftables" else name
        return f"set the firewall openings, also in {place}" if place else "set the firewall openings"
    if wanted["is_closing_only"]:
        return "close the ports of the members to others"
    return f"open ports in {state['host_firewall']['name'] or 'the firewall'}"


def _build_content(wanted: FirewallWanted, state: State, is_last: bool) -> OpeningsFile:
    """Return the openings of this play and of the host's other systems. Raises ValidationError."""
    present = read_openings(state)
    cluster_names = wanted.get("cluster_names", {})
    earlier = openings.leave_out_other_clusters(present, cluster_names)
    addresses = openings.find_host_addresses(wanted["sources"], wanted["openings"], earlier)
    current = _resolve_own_openings(wanted, addresses, {} if is_last else earlier)
    if not (wanted["systems"] or cluster_names):
        # The role node knows no cluster. It leaves an opening of a play to the role that has made it for one.
        of_clusters = [opening["name"] for opening in earlier["openings"] if "cluster" in opening]
        current = [opening for opening in current if not (opening["systems"] and opening["name"] in of_clusters)]
    for opening in current:
        if opening["name"] in wanted["closed"]:
            opening["is_closed"] = True
        if len(opening["systems"]) == 1 and opening["systems"][0] in cluster_names:
            opening["cluster"] = cluster_names[opening["systems"][0]]
    _add_guards(current, wanted.get("guards", {}), earlier, () if is_last else state["listening_ports"])
    if not is_last:
        current = openings.keep_closed(current, earlier, wanted["systems"])
    removed_systems = [system for system in wanted["ignored"] if system not in list_running_systems(state)]
    others = openings.find_other_systems_openings(earlier, current, wanted["systems"], removed_systems)
    others += [
        opening
        for opening in present.get("openings", ())
        if opening not in earlier["openings"] and not _is_of_former_service(opening, state)
    ]
    merged = sorted([*others, *current], key=lambda opening: (opening["name"], opening.get("cluster", "")))
    content = OpeningsFile(openings=merged, is_exclusive=wanted["is_exclusive"])
    if wanted["is_closing_only"]:
        # Other openings would have no effect, and the play of each other system would change the file.
        content["is_closing_only"] = True
        content["openings"] = openings.list_about_closed_ports(merged)
        names = [opening["name"] for opening in content["openings"]]
        declared = [opening for opening in wanted["openings"] if opening["name"] in names]
        addresses = openings.find_host_addresses(addresses, declared, {})
    content["hosts"] = {**(earlier["hosts"] if others else {}), **addresses}
    return content


def _is_of_former_service(opening: ResolvedOpening, state: State) -> bool:
    """Return whether an opening is left from another ``SYSTEM_service_name``. The clusters at a qnetd have no unit."""
    return "pacemaker" not in opening["systems"] and opening["cluster"] in state.get("names_without_unit", ())


def _add_guards(
    current: Sequence[ResolvedOpening],
    guards: Mapping[str, PortGuard],
    earlier: OpeningsFile,
    listening_ports: Sequence[int],
) -> None:
    """A daemon that runs may have another user until the play has restarted it. Its guard comes at the end."""
    former_users = {entry["name"]: entry["guard"]["users"] for entry in earlier["openings"] if "guard" in entry}
    guarded = [opening for opening in current if opening["name"] in guards and opening["ports"]]
    server_ports = [ports for opening in guarded for ports in guards[opening["name"]]["server_ports"]]
    is_running = any(
        openings.list_covering(guarded, port) or is_in_ranges(port, server_ports) for port in listening_ports
    )
    for opening in guarded:
        guard = guards[opening["name"]]
        if guard["ports"] and (not is_running or former_users.get(opening["name"]) == guard["users"]):
            opening["guard"] = guard


def _check_connection(content: OpeningsFile, state: State) -> None:
    """Raise ValidationError if the openings would shut Ansible out."""
    connection = state["connection"]
    if not connection or not openings.list_covering(openings.list_closed(content), connection["port"]):
        return
    if blocking := openings.find_blocking(content["openings"], connection["source"], connection["port"]):
        raise ValidationError(
            f"node_firewall_openings: {', '.join(blocking)} would close port {connection['port']} to "
            f"{connection['source']}, from where Ansible is connected. Add that address to 'from'"
        )


def _resolve_own_openings(
    wanted: FirewallWanted, addresses: Mapping[str, list[str]], earlier: OpeningsFile
) -> list[ResolvedOpening]:
    """Return the openings of this play, and what has to stay of the ``earlier`` ones. Raises ValidationError."""
    declared = wanted["openings"]
    try:
        # A member that no run has reached is admitted by the run that sets it up.
        resolved = openings.resolve_openings(
            declared if wanted["is_exclusive"] else openings.drop_unknown_hosts(declared, addresses), addresses
        )
    except ValidationError as error:
        raise ValidationError(f"node_firewall_openings: {error}") from None
    resolved = openings.add_former_sources(
        resolved if wanted["is_exclusive"] else openings.add_former_ports(resolved, earlier), earlier
    )
    return [{**opening, "systems": wanted["owners"].get(opening["name"], [])} for opening in resolved]


def read_openings(state: State) -> OpeningsFile:
    """Return the openings of the last run."""
    return parse_openings(state["files"].get(OPENINGS))


def _is_exclusive(state: State) -> bool:
    return read_openings(state).get("is_exclusive", True)


def _check_removal(state: State) -> list[Finding]:
    if not state["daemons"]:
        return []
    text = f"node_manage_firewall: this run would remove the openings while {state['daemons'][0]} runs"
    return [REMOVES_OPENINGS.refuse("", text, "Set it to true. Or check that your own firewall admits the members")]


def _remove_firewall(state: State) -> Change:
    first = [[MAY_FAIL, "systemctl", "disable", "--now", FIREWALL_UNIT], [*FIREWALL_COMMAND, "remove"]]
    ports = openings.find_newly_restricted(openings.list_closed(read_openings(state)), {})
    clients = f"the role no longer closes {shorten_reasons(ports)} to others" if ports else "nothing"
    # Without rules that only close, the members still reach each other.
    risks = [] if read_openings(state).get("is_closing_only") else _check_removal(state)
    files = dict.fromkeys(FIREWALL_FILES, "")
    return Change(
        "remove the firewall openings",
        clients=clients,
        first=first,
        files=files,
        commands=[DAEMON_RELOAD],
        risks=risks,
        undo=_plan_firewall_undo(state),
    )


def find_firewall_drift(state: State) -> list[str]:
    """Return how the rules in force differ from the openings of the last run."""
    if FIREWALL_TOOL not in state["files"]:
        return []
    return [*state["firewall"], *(check_running(state, FIREWALL_UNIT) if needs_unit(read_openings(state)) else ())]
