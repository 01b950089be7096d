# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The types of what depends on the distribution of a node."""

from __future__ import annotations

from typing import TypedDict


class Distribution(TypedDict):
    """The files in ``roles/pacemaker/vars``."""

    packages: list[str]
    pcs_packages: list[str]
    curl_packages: list[str]
    qdevice_packages: list[str]
    agent_packages: list[str]
    #: pattern of a name that other distributions have -> the packages with these agents here
    agent_aliases: dict[str, list[str]]
    #: a package that the package of the agents only recommends -> the patterns of the fence agents that need it
    agent_programs: dict[str, list[str]]
    repositories: list[str]
    environment_file: str


class Packages(TypedDict):
    """The packages of one node."""

    cluster: list[str]
    agents: list[str]
    #: see ``PackageRequest``
    repositories: list[str]
