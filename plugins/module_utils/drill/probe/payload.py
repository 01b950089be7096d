# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The program of the probes, which a client host runs."""

from __future__ import annotations

from ...programs.packing import pack_program
from ...programs.sources import collect_sources
from . import agent  # noqa: F401 - Ansible copies only imported files to a node  # pylint: disable=unused-import


def build_payload() -> bytes:
    """Return the zip file. Raises FileNotFoundError."""
    return pack_program(collect_sources("drill.probe.agent"))
