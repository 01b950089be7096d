# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads which packages are installed."""

from __future__ import annotations

import os
from typing import Literal

from .process import Run

OsFamily = Literal["Debian", "RedHat"]


def detect_os_family() -> OsFamily:
    """Return the family of this machine's distribution, as Ansible's fact ``os_family`` names it."""
    return "Debian" if os.path.exists("/usr/bin/apt-get") else "RedHat"


def read_versions(run: Run, package: str) -> list[str]:
    """Return the version of an installed package in each spelling that apt or dnf takes; empty if it is unknown."""
    if detect_os_family() == "Debian":
        code, output, _error_output = run(["dpkg-query", "--show", "--showformat=${Version}", package])
    else:
        code, output, _error_output = run(
            ["rpm", "--query", "--queryformat=%{EPOCHNUM}:%{VERSION}-%{RELEASE}", package]
        )
    return [] if code else list_spellings(output.strip())


def list_spellings(full_version: str) -> list[str]:
    """Return ``[EPOCH:]VERSION[-RELEASE]`` with and without its release and its epoch."""
    epoch, _colon, rest = full_version.rpartition(":")
    version, _dash, _release = rest.rpartition("-")
    spellings = [version, rest] if version else [rest]
    return spellings + [f"{epoch}:{spelling}" for spelling in spellings if epoch]
