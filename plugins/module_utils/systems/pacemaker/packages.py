# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Chooses the packages of a node, and finds those that are missing or outdated."""

from __future__ import annotations

import fnmatch
import re
from collections.abc import Sequence

from ...host.packages import OsFamily
from .cli import Cli
from .types import Params, Platform


def choose_platform(params: Params, os_family: OsFamily, release: tuple[str, str], *, has_qdevice: bool) -> Platform:
    """Return packages and paths for a distribution. ``release`` is its name and version, such as ('Debian', '12.9')."""
    is_el = os_family == "RedHat"
    packages = ["corosync", "pacemaker", "pacemaker-cli" if is_el else "pacemaker-cli-utils"]
    if params["manage_pcs"]:
        packages.append("pcs")
    if has_qdevice:
        packages.append("corosync-qdevice")
    agents = params["agent_packages"] or ["resource-agents", "fence-agents-all" if is_el else "fence-agents"]
    major_version = release[1].partition(".")[0]
    # up to Debian 12, one package has all fence agents
    if release[0] == "Debian" and major_version.isdigit() and int(major_version) < 13:
        agents = [re.sub(r"^fence-agents-.+", "fence-agents", name) for name in agents]
    return Platform(
        os_family=os_family,
        packages=params["packages"] or packages,
        agent_packages=list(dict.fromkeys(agents)),
        repository=params["repository"] or ("highavailability" if is_el else ""),
        environment_file=params["environment_file"] or f"/etc/{'sysconfig' if is_el else 'default'}/pacemaker",
    )


def find_missing_packages(cli: Cli, platform: Platform) -> list[str]:
    """Return the packages that are not installed. A name may be a virtual package, a pattern, or have a version."""
    names = platform["packages"] + platform["agent_packages"]
    if platform["os_family"] == "RedHat":
        return [
            name
            for name in names
            if cli.run(["rpm", "-q", name])[0] and cli.run(["rpm", "-q", "--whatprovides", name])[0]
        ]
    output = cli.try_output(
        "dpkg-query", "--show", "--showformat=${db:Status-Status} ${Package} ${Package}=${Version} ${Provides}\n"
    )
    installed = [
        word for line in output.splitlines() if line.startswith("installed ") for word in re.split("[ ,]+", line)
    ]
    return [name for name in names if not fnmatch.filter(installed, name)]


def find_upgrades(cli: Cli, platform: Platform, names: Sequence[str]) -> list[str]:
    """Update the package lists, and return the packages that an upgrade would install. Raises HostError."""
    if not names:
        return []
    if platform["os_family"] == "RedHat":
        query = ("dnf", "repoquery", "--quiet", "--refresh", "--upgrades", f"--enablerepo={platform['repository']}")
        return cli.check_output(*query, *names).split()
    cli.check_output("apt-get", "update")
    output = cli.check_output("apt-get", "--simulate", "--no-install-recommends", "install", *names)
    return re.findall(r"(?m)^Inst (\S+)", output)
