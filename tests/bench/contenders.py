# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The daemons that are compared. Each writes its files for a node, and returns the command that starts it."""

from __future__ import annotations

import subprocess
import sysconfig
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from pathlib import Path

import yaml
from module_utils.daemon.config.values import parse_time_ms
from module_utils.systems.heartbeat.config.zipapp import build_zipapp, find_sources
from netns import VIP, Node

ROOT = Path(__file__).resolve().parents[2]
BUILD = ROOT / "build"
#: The nodes run Debian's Python. One that a version manager has built is slower.
PYTHON = "/usr/bin/python3"
OURS = "steadfast.ha"
KEEPALIVED = "keepalived"
CLASSIC = "C heartbeat"


@dataclass(frozen=True)
class Setup:
    """What all daemons get. ``dead_ms``: the silence after which the second node takes over."""

    beat_ms: int = 100
    dead_ms: int = 330
    nodes: int = 2
    address_count: int = 1

    @property
    def addresses(self) -> list[str]:
        others = [f"10.79.{1 + number // 250}.{1 + number % 250}/16" for number in range(self.address_count - 1)]
        return [f"{VIP}/24", *others]


Contender = Callable[[Node, Setup], list[str]]


def prepare_contenders() -> dict[str, Contender]:
    """Unpack Debian's packages, and pack our daemon."""
    unpack = ROOT / "collection/tools/unpack-programs"
    subprocess.run([unpack, "keepalived", "keepalived"], check=True)
    subprocess.run([unpack, "heartbeat", "heartbeat", "cluster-glue", "resource-agents", "gawk"], check=True)
    directory = BUILD / "bench"
    directory.mkdir(exist_ok=True)
    (directory / "ours.pyz").write_bytes(build_zipapp(find_sources()).content)
    return {
        OURS: partial(configure_ours, directory / "ours.pyz"),
        KEEPALIVED: configure_keepalived,
        CLASSIC: configure_classic,
    }


def read_role_timers() -> dict[str, Setup]:
    """Return the default timers of the roles heartbeat and keepalived."""
    options = {
        name: option
        for role in ("heartbeat", "keepalived")
        for name, option in yaml.safe_load((ROOT / f"roles/{role}/meta/argument_specs.yml").read_text())[
            "argument_specs"
        ]["variables"]["options"].items()
    }
    advert_ms = round(1000 * options["keepalived_instances"]["options"]["advert_interval"]["default"])
    priority = options["keepalived_priority_start"]["default"] - options["keepalived_priority_step"]["default"]
    return {
        OURS: Setup(*(parse_time_ms(options[f"heartbeat_{name}"]["default"]) for name in ("keepalive", "deadtime"))),
        KEEPALIVED: Setup(advert_ms, round(advert_ms * (4 - priority / 256))),
    }


def configure_ours(zipapp: Path, node: Node, setup: Setup) -> list[str]:
    _write_ha_d(node, setup, "sha256")
    options = [f"--config-dir={node.config}", f"--state-dir={node.state}", f"--runtime-dir={node.runtime}"]
    return [PYTHON, str(zipapp), "run", *options, f"--node-name={node.node_name}"]


def configure_classic(node: Node, setup: Setup) -> list[str]:
    _write_ha_d(node, setup, "sha1")
    script = Path(__file__).with_name("run-c-heartbeat")
    return ["unshare", "--mount", "--uts", str(script), str(BUILD / "heartbeat"), str(node.config.parent)]


def configure_keepalived(node: Node, setup: Setup) -> list[str]:
    # RFC 5798, 6.1: a backup waits for three adverts, and (256 - priority) / 256 of another.
    number = int(node.node_name[1:])
    priority = 254 if number == 1 else round(256 * (4 - setup.dead_ms / setup.beat_ms)) - (number - 2)
    first, *others = setup.addresses
    lines = ["vrrp_instance bench {", "version 3", "interface eth0", "virtual_router_id 1", f"priority {priority}"]
    lines += [f"advert_int {setup.beat_ms / 1000}", "virtual_ipaddress {", first, "}"]
    lines += ["virtual_ipaddress_excluded {", *others, "}"] if others else []
    path = node.config / "keepalived.conf"
    programs = BUILD / "keepalived"
    path.write_text("\n".join([*lines, "}", ""]))
    for pid_file in node.runtime.iterdir():
        pid_file.unlink()
    libraries = ":".join(str(programs / base / sysconfig.get_config_var("MULTIARCH")) for base in ("lib", "usr/lib"))
    options = ["--dont-fork", "--log-console", "--vrrp", f"--pid={node.runtime}/pid", f"--vrrp_pid={node.runtime}/vrrp"]
    return [
        "env",
        f"LD_LIBRARY_PATH={libraries}",
        str(programs / "usr/sbin/keepalived"),
        f"--use-file={path}",
        *options,
    ]


def _write_ha_d(node: Node, setup: Setup, method: str) -> None:
    lines = [f"keepalive {setup.beat_ms}ms", f"deadtime {setup.dead_ms}ms", "initdead 20", "auto_failback on"]
    lines += ["use_logd no", "logfacility daemon"]
    for number in range(1, setup.nodes + 1):
        lines += [f"ucast eth0 10.77.0.{number}", f"node n{number}"]
    resources = " ".join(f"IPaddr::{address}/eth0" for address in setup.addresses)
    node.configure("\n".join([*lines, ""]), f"n1 {resources}\n", f"auth 1\n1 {method} only-for-this-benchmark\n")
