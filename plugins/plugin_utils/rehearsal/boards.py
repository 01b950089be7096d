# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The management boards of a twin: OpenIPMI's simulator, with the address and the login of each fence device."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from ..lab.errors import LabError
from .settings import FILE_NAME
from .survey import Host

#: one program under several names
IPMI_AGENTS = (
    "fence_ipmilan",
    "fence_ipmilanplus",
    "fence_idrac",
    "fence_imm",
    "fence_ilo3",
    "fence_ilo4",
    "fence_ilo5",
)
#: The commands of the simulator for a board that has nothing but a power switch.
EMULATION = """mc_setbmc 0x20
mc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02 persist_sdr
mc_enable 0x20
"""
#: our key -> the parameters of the agent for it
_PARAMETERS = {
    "address": ("ip", "ipaddr"),
    "port": ("ipport",),
    "username": ("username", "login"),
    "password": ("password", "passwd"),
}
_IPMI_PORT = 623
#: IPMI 2.0 has 16 bytes for a name, and 20 for a password.
_LOGIN = {"username": r"[ -~]{1,16}", "password": r"[ -~]{1,20}"}


@dataclass(frozen=True)
class Board:
    """The board of one host."""

    host: str
    #: an address or a name
    address: str
    port: int
    username: str
    password: str = field(repr=False)


def plan_boards(hosts: Sequence[Host], settings: Mapping[str, Mapping[str, str]]) -> list[Board]:
    """Return a board for each host that has one. Raises LabError for a device that cannot be simulated."""
    entries: dict[str, dict[str, str]] = {}
    for host in hosts:
        for name, entry in (*_list_pacemaker_boards(host, hosts), *_list_heartbeat_boards(host, hosts)):
            entries[name] = entries.get(name) or entry
    boards = []
    for name in {**entries, **settings}:
        if name not in [host.name for host in hosts]:
            raise LabError(f"boards: the twin has no host {name}. Correct {FILE_NAME}")
        entry = {"port": str(_IPMI_PORT), **entries.get(name, {}), **settings.get(name, {})}
        for key, pattern in {"address": r"\S+", "port": r"\d{1,5}", **_LOGIN}.items():
            if not re.fullmatch(pattern, entry.get(key, "")):
                raise LabError(
                    f"the board of {name} has no {key} that the rehearsal can use. Is a variable missing, such as one "
                    f"from Vault? Give a stand-in under 'variables' in {FILE_NAME}. Or describe the board there: "
                    f"'boards: {{{name}: {{address: ADDRESS, username: NAME, password: PASSWORD}}}}'"
                )
        boards.append(Board(name, entry["address"], int(entry["port"]), entry["username"], entry["password"]))
    places = [(board.address, board.port) for board in boards]
    if shared := [board for board, place in zip(boards, places) if places.count(place) > 1]:
        raise LabError(
            f"{' and '.join(board.host for board in shared)} have one board, at {shared[0].address}. "
            "So fencing would switch off the wrong node. Give each node a fence device with its own address"
        )
    return boards


def _list_devices(host: Host, variable: str) -> list[Any]:
    devices = host.variables.get(variable)
    return [device for device in devices if isinstance(device, dict)] if isinstance(devices, list) else []


def _check_agent(agent: str, variable: str) -> None:
    if agent.rpartition(":")[2] not in IPMI_AGENTS:
        raise LabError(
            f"{variable}: the rehearsal cannot simulate the device of {agent}, only boards with IPMI. Replace it in "
            f"the twin: under 'variables' in {FILE_NAME}, set {variable} to one device with fence_ipmilan for each "
            "node. Take any free addresses, and any login. docs/rehearse.md has an example"
        )


def _list_pacemaker_boards(host: Host, hosts: Sequence[Host]) -> Iterator[tuple[str, dict[str, str]]]:
    secrets = host.variables.get("pacemaker_secrets") or {}
    for device in _list_devices(host, "pacemaker_fence_devices"):
        _check_agent(str(device.get("agent")), "pacemaker_fence_devices")
        parameters = {**(device.get("parameters") or {}), **(secrets.get(device.get("name")) or {})}
        nodes = device.get("nodes") or device.get("ports") or str(parameters.get("pcmk_host_list", "")).split()
        for name in _find_hosts(nodes, hosts, "pacemaker_node_name"):
            yield name, _select_login(parameters)


def _list_heartbeat_boards(host: Host, hosts: Sequence[Host]) -> Iterator[tuple[str, dict[str, str]]]:
    for device in _list_devices(host, "heartbeat_fence_devices"):
        words = str(device.get("parameters") or "").split()
        if device.get("type") == "external/ipmi":
            parameters = dict(zip(("hostlist", "ip", "username", "password"), words))
        else:
            _check_agent(str(device.get("type")), "heartbeat_fence_devices")
            parameters = {name: value for name, _equals, value in (word.partition("=") for word in words)}
        if not words:
            # They are in a file on the node, which the rehearsal cannot read beforehand.
            yield host.name, {}
            continue
        user = device.get("node") or host.name
        peers = [other.name for other in hosts if "heartbeat" in other.roles and other.name != user]
        nodes = parameters["hostlist"].split(",") if "hostlist" in parameters else peers
        for name in _find_hosts(nodes, hosts, "heartbeat_node_name"):
            yield name, _select_login(parameters)


def _find_hosts(nodes: Collection[str], hosts: Sequence[Host], variable: str) -> list[str]:
    """Return the hosts of these nodes. A cluster knows a host by the name in ``variable``."""
    return [host.name for host in hosts if host.variables.get(variable) in nodes or host.name in nodes]


def _select_login(parameters: Mapping[str, object]) -> dict[str, str]:
    return {
        key: str(parameters[name])
        for key, names in _PARAMETERS.items()
        for name in names
        if parameters.get(name) is not None
    }


def format_config(board: Board, address: str, switch: str) -> str:
    """Return the simulator's ``lan.conf``. It calls the command ``switch`` to read and set the power."""
    methods = "md5 straight"
    lines = [
        'name "board"',
        "set_working_mc 0x20",
        "startlan 1",
        f"addr {address} {board.port}",
        "priv_limit admin",
        *(f"allowed_auths_{level} {methods}" for level in ("callback", "user", "operator", "admin")),
        # IPMI 2.0 needs one. Any will do.
        "guid a123456789abcdefa123456789abcdef",
        "endlan",
        f'chassis_control "{switch}"',
        f"user 2 true {_quote(board.username)} {_quote(board.password)} admin 10 {methods}",
    ]
    return "".join(f"{line}\n" for line in lines)


def _quote(text: str) -> str:
    """The simulator knows no escapes. But it joins strings that touch, as a shell does."""
    return '"' + text.replace('"', '"\'"\'"') + '"'
