# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A configuration directory and a machine, both made of data."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path

import pytest
from module_utils.daemon.config.machine import LocalAddress, LocalNetwork, Machine, NetworkFile

HA_CF = "node node1 node2\nucast eth0 10.0.0.2\nauto_failback on\n"
AUTHKEYS = "auth 1\n1 sha1 ee869d3d86e1556f\n"
HARESOURCES = "node1 10.0.0.9/24/eth0\n"


@dataclass
class RecordedMachine(Machine):
    """Answers from its fields: node1 with eth0 at 10.0.0.1/24 unless a test says otherwise."""

    devices: tuple[str, ...] = ("lo", "eth0")
    local: tuple[LocalAddress, ...] = (LocalAddress("127.0.0.1", "lo"), LocalAddress("10.0.0.1", "eth0"))
    routes: tuple[LocalNetwork, ...] = (LocalNetwork("10.0.0.0/24", "eth0"), LocalNetwork("fd00::/64", "eth0"))
    files: tuple[NetworkFile, ...] = ()
    users: tuple[str, ...] = ("root",)
    executables: tuple[str, ...] = ()
    paths: tuple[str, ...] = ()
    units: tuple[str, ...] = ()
    unit_directory: str = "/lib/systemd/system"
    systemd: bool = True
    arp_ignore: bool = True
    started_scripts: tuple[str, ...] = ()
    names: tuple[str, ...] = ()
    daemon: bool = False
    other_names: dict[str, str] = field(default_factory=dict)
    lookups: list[str] = field(default_factory=list)

    def list_interfaces(self) -> tuple[str, ...]:
        return self.devices

    def get_primary_name(self, interface: str) -> str:
        return self.other_names.get(interface, "")

    def list_addresses(self) -> tuple[LocalAddress, ...]:
        return self.local

    def is_hidden(self, interface: str) -> bool:
        return interface in ("lo", "dummy0", "tunl0")

    def answers_arp_for_all(self, interface: str) -> bool:
        return not self.arp_ignore

    def list_networks(self) -> tuple[LocalNetwork, ...]:
        return self.routes

    def read_network_files(self) -> tuple[NetworkFile, ...]:
        return self.files

    def user_exists(self, name: str) -> bool:
        return name in self.users

    def is_executable(self, path: str) -> bool:
        self.lookups.append(path)
        return path in self.executables

    def exists(self, path: str) -> bool:
        return path in self.paths

    def find_unit_file(self, unit: str) -> str:
        self.lookups.append(unit)
        return f"{self.unit_directory}/{unit}" if unit in self.units else ""

    def is_masked(self, unit: str) -> bool:
        return False

    def runs_systemd(self) -> bool:
        return self.systemd

    def runs_outside_unit(self, script: str) -> bool:
        return script in self.started_scripts

    def list_service_names(self) -> tuple[str, ...]:
        return self.names

    def runs_daemon(self) -> bool:
        return self.daemon


@pytest.fixture
def machine() -> RecordedMachine:
    return RecordedMachine()


@pytest.fixture
def directory(tmp_path: Path) -> Callable[..., str]:
    """Writes a valid configuration with the given files replaced; returns its path."""

    def write(ha_cf: str = HA_CF, authkeys: str = AUTHKEYS, haresources: str = HARESOURCES) -> str:
        for name, text in (("ha.cf", ha_cf), ("authkeys", authkeys), ("haresources", haresources)):
            (tmp_path / name).write_text(text, encoding="utf-8")
            (tmp_path / name).chmod(0o600)
        return str(tmp_path)

    return write
