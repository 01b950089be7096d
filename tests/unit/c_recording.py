# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The recorded runs of the C daemon: what it was configured with, and every datagram."""

from __future__ import annotations

import base64
import json
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from module_utils.daemon.config.authkeys import parse_authkeys
from module_utils.daemon.config.ha_cf import parse_ha_cf
from module_utils.daemon.config.haresources import parse_haresources
from module_utils.daemon.config.model import Configuration, KeyRing

VECTORS = Path(__file__).resolve().parents[1] / "vectors"


@dataclass(frozen=True)
class Packet:
    """One recorded datagram: its bytes, and what was found out about it when it was recorded."""

    facts: dict[str, Any]
    datagram: bytes

    @property
    def file(self) -> str:
        return str(self.facts["file"])

    @property
    def run(self) -> str:
        return str(self.facts["run"])

    @property
    def kind(self) -> str:
        return str(self.facts["msg_type"])

    def get(self, name: str) -> str:
        """Return the recorded value of a field (hex for binary ones), empty where there is none."""
        values = [f.get("value", f.get("hex")) for f in self.facts["fields"] if f["name"] == name]
        return str(values[0]) if values else ""


@dataclass(frozen=True)
class Recording:
    """All runs: the files they were made with, and their packets in order."""

    runs: dict[str, Any]
    packets: list[Packet]

    def keyring(self, run: str) -> KeyRing:
        keyring = parse_authkeys(self.runs[run]["authkeys"]).keyring
        assert keyring is not None
        return keyring

    def configuration(self, run: str) -> Configuration:
        """Return the run's three files as our daemon reads them (respawn lines, which need the machine, left out)."""
        lines = [line for line in self.runs[run]["ha_cf"].splitlines() if not line.startswith("respawn")]
        settings = parse_ha_cf("\n".join(lines)).settings
        assert settings is not None
        groups = parse_haresources(self.runs[run]["haresources"], settings.nodes).groups
        return Configuration(settings, self.keyring(run), groups)


def read_recording() -> Recording:
    """Return the recorded runs of Linux-HA heartbeat 3.0.6."""
    index = json.loads((VECTORS / "index.json").read_text(encoding="utf-8"))
    datagrams = json.loads((VECTORS / "datagrams.json").read_text(encoding="utf-8"))
    packets = [Packet(facts, base64.b64decode(datagrams[facts["file"]])) for facts in index["packets"]]
    assert packets, "nothing recorded, so the tests would compare nothing"
    return Recording(index["runs"], packets)
