# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans a twin from a survey, and builds it as a lab."""

from __future__ import annotations

import ipaddress
import json
import shlex
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import urlsplit

from ..lab import Lab, lifecycle, other_images
from ..lab.cache import find_mirror
from ..lab.engine import find_engine
from ..lab.errors import LabError
from ..lab.identity import find_checkout_root
from ..lab.inventory import POWER_PORT
from ..lab.run import run
from ..lab.topology import NodePlan, Plan
from .boards import EMULATION, Board, format_config, plan_boards
from .limits import check_devices, check_lvs, list_sysctl_stand_ins
from .networks import Layout, plan_layout
from .sandbox import ACCOUNT, TOOLS_SOURCE
from .settings import Settings
from .survey import Host, Survey, resolve_names

_BOARDS = "/var/lib/boards"
_INSTALL = """
install() {
  if command -v apt-get; then
    export DEBIAN_FRONTEND=noninteractive
    # The lists of the image may name files that the archive no longer has.
    command="apt-get install --yes --no-install-recommends $1"
    $command || { apt-get update; $command; }
  else
    dnf install --assumeyes $2
  fi
}
"""


@dataclass(frozen=True)
class TwinPlan:
    """All that is decided before the first container is made."""

    survey: Survey
    layout: Layout
    boards: Sequence[Board]
    #: name -> address, in place of DNS
    names: Mapping[str, str]
    #: addresses of other machines that the nodes only ping. The router answers for them.
    pinged: Sequence[str]
    #: a directory that all machines have in common, or ''
    shared: str

    def find_address(self, board: Board) -> str:
        """Return the address of a board, also if its device has a name for it."""
        return self.names.get(board.address, board.address)


def check_machine(hosts: Sequence[Host]) -> None:
    """Raise LabError if the hosts need what this machine must not give them, or does not have."""
    check_devices(hosts)
    check_lvs(hosts, has_lvs=Path("/proc/net/ip_vs").exists())


def plan_twin(survey: Survey, settings: Settings) -> TwinPlan:
    """Raises LabError, which says how to make a twin possible."""
    check_machine(survey.hosts)
    boards = plan_boards(survey.hosts, settings.boards)
    pings = [str(entry) for host in survey.hosts for entry in host.variables.get("heartbeat_pings") or () if entry]
    places = [board.address for board in boards]
    names = resolve_names([*(host.target for host in survey.hosts), *places, *pings], settings)
    pinged = {names.get(entry, entry) for entry in pings}
    reserved = {*(names.get(place, place) for place in places), *names.values()} - pinged
    layout = plan_layout(survey.hosts, names, settings.networks, reserved, pinged)
    cables = [cable for node in (*layout.machines.values(), layout.controller) for cable in node.cables]
    present = [address for cable in cables for address in (cable.ipv4, cable.ipv6)]
    present += [address for network in layout.networks for address in (network.router, network.router6)]
    return TwinPlan(survey, layout, boards, names, sorted(pinged.difference(present)), settings.shared)


def build_twin(plan: TwinPlan, name: str, public_key: str, *, release: str, image: str, sources: Sequence[str]) -> Lab:
    """Boot the machines, let the key log in, and start the boards. Raises LabError.

    The machines are made of ``image``, or else of Debian's ``release``. The package cache forwards to its repositories,
    and to ``sources``.
    """
    if image:
        other_images.read_distribution(find_engine(), image)
    of_image = other_images.list_package_sources(find_engine(), image) if image else [urlsplit(find_mirror()).netloc]
    layout = plan.layout
    nodes = (*layout.machines.values(), layout.controller)
    lab_plan = Plan(
        name,
        release,
        layout.networks,
        nodes,
        shared=plan.shared,
        is_twin=True,
        package_sources=(*of_image, *sources),
        sysctl_stand_ins=list_sysctl_stand_ins(plan.survey),
    )
    lab = lifecycle.build_lab(find_checkout_root(), lab_plan, image)
    scripts = [(layout.machines[host.name], _format_login(host, plan, public_key)) for host in plan.survey.hosts]
    scripts.append((layout.controller, _format_controller(plan, lab)))
    with ThreadPoolExecutor(lifecycle.PARALLEL_BOOTS) as pool:
        list(pool.map(lambda entry: _run_script(lab, *entry), scripts))
    first = layout.controller.cables[0]
    routes = [f"address add {address} dev lo" for address in plan.pinged]
    for address in {plan.find_address(board) for board in plan.boards}:
        routes.append(f"route add {address} via {first.ipv6 if ':' in address else first.ipv4}")
    lab.fabric.run_ip(*routes)
    return lab


def describe_power(plan: TwinPlan, lab: Lab) -> str:
    """Return the file from which the program ``power`` learns how to reach the lab's power service."""
    url = f"http://{plan.layout.networks[0].router}:{POWER_PORT}/v1/power"
    urls = {host: f"{url}/{node.name}" for host, node in plan.layout.machines.items()}
    return json.dumps({"urls": urls, "token": lab.state.power_token})


def read_fencing(plan: TwinPlan, lab: Lab) -> list[str]:
    """Return each switching of the boards so far, such as ``web1 off``."""
    return lab.execute(plan.layout.controller.name, "cat", f"{_BOARDS}/power.log")[1].splitlines()


def _run_script(lab: Lab, node: NodePlan, script: str) -> None:
    """By its input, because it has passwords."""
    command = lab.engine.build_exec_command(lab.container(node.name), ["sh", "-e"])
    result = run(
        command, stdin=f"{_INSTALL}\nmain() {{\n{script}\n}}\nmain </dev/null 2>&1\n", timeout=600, check=False
    )
    if result.returncode:
        raise LabError(f"{node.hostname} cannot be prepared:\n{result.stdout[-1500:]}{result.stderr}")


def _format_writing(path: str, text: str) -> str:
    return f"printf %s {shlex.quote(text)} >>{shlex.quote(path)}"


def _format_login(host: Host, plan: TwinPlan, public_key: str) -> str:
    """Return the script that gives a machine what Ansible needs: sshd, the accounts, and sudo."""
    hostname = plan.layout.machines[host.name].hostname
    # Debian's installer writes this line for a name that DNS does not know.
    names = {hostname: "127.0.1.1", **plan.names}
    ports = "".join(f"Port {port}\n" for port in sorted(set(host.ports)))
    lines = [
        _format_writing("/etc/hosts", "".join(f"{address}\t{name}\n" for name, address in names.items())),
        "mkdir -p /etc/ssh/sshd_config.d",
        _format_writing("/etc/ssh/sshd_config.d/twin.conf", f"{ports}AuthorizedKeysCommand /bin/echo {public_key}\n"),
        _format_writing("/etc/ssh/sshd_config.d/twin.conf", "AuthorizedKeysCommandUser nobody\n"),
        "install 'openssh-server sudo' 'openssh-server sudo'",
        "if command -v dnf; then systemctl enable sshd && systemctl restart sshd; fi",
    ]
    for port in sorted(set(host.ports) - {22}):
        opening = f"firewall-cmd --add-port={port}/tcp"
        lines.append(f"if systemctl is-active firewalld; then {opening} && {opening} --permanent; fi")
    for user in sorted({user or ACCOUNT for user in host.users} - {"root"}):
        quoted = shlex.quote(user)
        lines.append(f"id {quoted} || useradd --create-home --shell /bin/bash --password '*' {quoted}")
        lines.append(_format_writing("/etc/sudoers.d/twin", f'"{user}" ALL=(ALL) NOPASSWD: ALL\n'))
    return "\n".join(lines)


def _format_controller(plan: TwinPlan, lab: Lab) -> str:
    """Return the script that lets any account ping, and starts the boards."""
    lines = ["echo '0 2147483647' >/proc/sys/net/ipv4/ping_group_range"]
    if not plan.boards:
        return lines[0]
    lines += [
        # The service of the package would load drivers.
        "systemctl mask openipmi.service",
        "install openipmi OpenIPMI-lanserv",
        f"mkdir -m 700 {_BOARDS}",
        _format_writing(f"{_BOARDS}/power", Path(TOOLS_SOURCE, "power.py").read_text(encoding="utf-8")),
        _format_writing(f"{_BOARDS}/power.json", describe_power(plan, lab)),
        _format_writing(f"{_BOARDS}/emulation", EMULATION),
    ]
    for number, board in enumerate(plan.boards):
        address = plan.find_address(board)
        switch = shlex.join(["python3", f"{_BOARDS}/power", f"{_BOARDS}/power.json", board.host])
        lines += [
            f"ip address replace {ipaddress.ip_interface(address)} dev lo",
            f"mkdir {_BOARDS}/{number}",
            _format_writing(f"{_BOARDS}/{number}/lan.conf", format_config(board, address, switch)),
            f"systemd-run --unit=board-{number} ipmi_sim --nostdio --config-file={_BOARDS}/{number}/lan.conf "
            f"--command-file={_BOARDS}/emulation --state-dir={_BOARDS}/{number}",
        ]
    return "\n".join(lines)
