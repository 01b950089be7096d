# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds heartbeat on a node: the C daemon of Linux-HA, or ours."""

from __future__ import annotations

import os
import re
import time
from typing import TypedDict

from ....catalogue.facts import Member
from ....catalogue.rule import FoundCluster
from ....daemon.config.authkeys import parse_authkeys
from ....daemon.config.fingerprint import hash_configuration, hash_files
from ....daemon.config.live import check_services
from ....daemon.config.load import LoadResult, load_directory, read_node_name
from ....daemon.config.model import Configuration, KeyRing, Mcast, Settings, Ucast
from ....daemon.config.this_machine import ThisMachine
from ....daemon.control.client import find_daemon_pid, send_request
from ....daemon.directories import CONFIG_DIRECTORY, RUNTIME_DIRECTORY
from ....host import systemd
from ....host.files import read_text
from ....host.inspection import Node
from ....host.process import HostError, read_arguments
from ....host.process_table import read_unit_name
from ....host.service_config import TEST_COMMANDS, run_config_tests
from ..boot_units import find_boot_units
from ..exposure import list_exposures
from ..migration.linux_ha import run_cl_status
from ..state import find_linux_ha_pid


class Details(TypedDict):
    """What the rules need. Messages begin with file and line."""

    directory: str
    is_linux_ha: bool
    #: as the daemon calls itself
    node: str
    nodes: list[str]
    #: each directive of ha.cf -> its first line
    lines: dict[str, int]
    deadtime_ms: int
    initdead_ms: int
    #: interfaces and serial ports
    links: list[str]
    #: each interface with broadcast or multicast -> group and port
    channels: dict[str, str]
    dead_links: list[str]
    #: whether it reports that it runs all groups
    holds_all: bool
    services: list[str]
    are_services_watched: bool
    is_network_watched: bool
    has_fencing: bool
    authkeys_mode: int
    missing_services: list[str]
    #: see ``run_config_tests``
    config_tests: dict[str, str]
    boot_units: list[str]


def read_members(node: Node) -> list[Member[Details]]:
    """Return the daemon if it runs, or has a unit and an ha.cf. Raises HostError and OSError."""
    linux_ha_pid = find_linux_ha_pid()
    pid = linux_ha_pid or find_daemon_pid(RUNTIME_DIRECTORY) or 0
    options = re.findall(r"--config-dir\w*[= ](\S+)", " ".join(read_arguments(pid)))
    directory = (options or [CONFIG_DIRECTORY])[-1]
    unit = read_unit_name(str(pid)) or "heartbeat"
    if not (pid or os.path.exists(f"{directory}/ha.cf")):
        return []
    has_unit = systemd.read_unit(node.run, f"{unit}.service", "LoadState").get("LoadState") == "loaded"
    if not (pid or has_unit):
        return []
    loaded = load_directory(directory)
    if loaded.settings is None:
        raise HostError(f"{directory}/ha.cf cannot be read")
    member = describe_member(node, loaded, loaded.settings, directory)
    member.pid = pid
    member.units = [f"{unit}.service"] * has_unit
    details = member.details
    details["is_linux_ha"] = bool(linux_ha_pid)
    machine = ThisMachine(directory)
    details["missing_services"] = [
        f"{item.file}:{item.line}: {item.message}" for item in check_services(loaded, machine, directory)
    ]
    details["boot_units"] = find_boot_units(node.run, directory, loaded.groups)
    names = {name.removeprefix("systemd:").removesuffix(".service") for name in details["services"]}
    details["config_tests"] = run_config_tests(node.run, sorted(names & set(TEST_COMMANDS)))
    held = [vip.ip for group in loaded.groups for vip in group.addresses() if machine.find_vip_label(vip)]
    if linux_ha_pid:
        _ask_linux_ha(node, member)
    elif pid:
        _ask_our_daemon(member, loaded)
    member.is_serving = bool(held) or details["holds_all"]
    member.role = f"holds {', '.join(held)}" if held else ""
    return [member]


def list_variables(cluster: FoundCluster[Details]) -> dict[str, str]:
    """Return the directory, unless it is the usual one."""
    directory = cluster.members[0].details["directory"]
    return {} if directory == CONFIG_DIRECTORY else {"heartbeat_config_dir": directory}


def describe_member(node: Node, loaded: LoadResult, settings: Settings, directory: str) -> Member[Details]:
    """Return what the files alone say."""
    keyring = parse_authkeys(read_text(f"{directory}/authkeys")).keyring or KeyRing(0, ())
    hashes = hash_files(Configuration(settings, keyring, loaded.groups))
    hashes["authkeys"] += str(sorted(node.hide(key.secret.decode(errors="replace")) for key in keyring.keys))
    words = [(line.lower().split() or ["#"])[0] for line in read_text(f"{directory}/ha.cf").splitlines()]
    addresses = [address for group in loaded.groups for address in group.addresses()]
    vips = [address.bare_ip() + (f"/{address.prefix}" if address.prefix else "") for address in addresses]
    has_crm = ("crm",) in loaded.positions
    errors = [f"{error.file}:{error.line}: {error.message}" for error in loaded.errors() if not has_crm]
    # The parser is that of our daemon. Linux-HA may accept these lines.
    unknown = [error for error in errors if "not implemented" in error]
    details = Details(
        directory=directory,
        is_linux_ha=False,
        node=read_node_name(directory),
        nodes=list(settings.nodes),
        lines={word: words.index(word) + 1 for word in words if word.isalpha()},
        deadtime_ms=settings.deadtime_ms,
        initdead_ms=settings.initdead_ms,
        links=sorted({*(medium.device for medium in settings.media), *(serial.device for serial in settings.serials)}),
        channels={
            medium.device: f"{medium.group if isinstance(medium, Mcast) else 'broadcast'}, port {medium.port}"
            for medium in settings.media
            if not isinstance(medium, Ucast)
        },
        dead_links=[],
        holds_all=False,
        services=[service.name for group in loaded.groups for service in group.services()],
        are_services_watched=has_crm or settings.service_restarts is not None,
        is_network_watched=has_crm or bool(settings.pings and settings.ipfail),
        has_fencing=has_crm or bool(settings.fences),
        authkeys_mode=os.stat(f"{directory}/authkeys").st_mode & 0o777 if keyring.keys else 0,
        missing_services=[],
        config_tests={},
        boot_units=[],
    )
    return Member(
        details,
        keys=[" ".join(sorted(settings.nodes)), *(address.ip for address in addresses if "fe80:" not in address.ip)],
        peers={key[1]: f"{at[0]}:{at[1]}" for key, at in loaded.positions.items() if key[0] in ("node", "ucast")},
        labels=list(settings.nodes),
        aliases=[details["node"]],
        ports=sorted({f"udp/{medium.port}" for medium in settings.media}),
        exposures=list_exposures(settings, keyring),
        vips=vips,
        # Linux-HA reads haresources at each takeover.
        files=[f"{directory}/ha.cf", f"{directory}/authkeys"],
        shared={f"{directory}/{name}": node.digest(text) for name, text in hashes.items()},
        config_errors=[error for error in errors if error not in unknown],
        not_checked=["Pacemaker on top of heartbeat is not examined"] * has_crm + unknown,
    )


def _ask_linux_ha(node: Node, member: Member[Details]) -> None:
    details = member.details
    holdings = run_cl_status(node.run, "rscstatus")
    member.version = run_cl_status(node.run, "hbparameter", "-p", "hbversion")
    member.not_checked += [] if holdings else ["the daemon does not answer cl_status"]
    details["holds_all"] = holdings == "all"
    details["dead_links"] = [
        f"{link} to {peer}"
        for peer in details["nodes"]
        for link in details["links"]
        if holdings and peer != details["node"] and run_cl_status(node.run, "hblinkstatus", peer, link) == "dead"
    ]


def _ask_our_daemon(member: Member[Details], loaded: LoadResult) -> None:
    status = send_request({"command": "status"})
    member.version = status["version"]
    member.details["holds_all"] = {group["state"] for group in status["groups"]} == {"held"}
    member.details["dead_links"] = [
        f"{link['name']} to {peer['name']}"
        for peer in status["peers"]
        for link in peer["links"]
        if link["state"] != "up"
    ]
    if loaded.configuration and hash_configuration(loaded.configuration) == status["configuration_hash"]:
        member.reloaded_at = time.time()
