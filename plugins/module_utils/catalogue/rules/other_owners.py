# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for programs of the platform that restart a member, or take a setting back, without asking the cluster."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from ..facts import AnyFacts
from ..finding import Finding
from ..rule import Rule


def describe_lost_names(host: str, names: Sequence[str]) -> Finding:
    """Return the finding for names that the next boot takes out of /etc/hosts."""
    return Finding(host, f"cloud-init has manage_etc_hosts, and the next boot removes {', '.join(names)}", "/etc/hosts")


def _check_hosts_file(facts: AnyFacts) -> Iterator[Finding]:
    for host in facts.hosts:
        if names := facts.machines[host]["lost_names"]:
            yield describe_lost_names(host, names)


HOSTS_FILE_REWRITTEN: Rule[Any, Any] = Rule(
    "hosts-file-rewritten",
    "medium",
    "upkeep",
    needs=["files", "machine"],
    check=_check_hosts_file,
    title="cloud-init writes /etc/hosts again at each boot",
    consequence="After a boot, the node finds the other members only if DNS has their names",
    remedy="Remove the line update_etc_hosts from /etc/cloud/cloud.cfg",
    source="github.com/ceph/ceph-build/issues/502",
)


def _select_own(facts: AnyFacts, host: str, units: Iterable[str]) -> list[str]:
    """Return the units without those that belong only to another cluster of the host."""
    by_pid = facts.machines[host]["units_by_pid"]
    own_units = {unit for member in facts.members if member.host == host for unit in by_pid.get(str(member.pid), ())}
    others = {unit for names in by_pid.values() for unit in names} - own_units
    return [unit for unit in units if unit not in others]


def _check_needrestart(facts: AnyFacts) -> Iterator[Finding]:
    for host in facts.hosts:
        if units := _select_own(facts, host, facts.machines[host]["needrestart_units"]):
            yield Finding(host, f"after an update of a library it restarts {', '.join(units)}", "/etc/needrestart")


_RESTARTED_BY_NEEDRESTART: Rule[Any, Any] = Rule(
    "restarted-by-needrestart",
    "medium",
    "upkeep",
    needs=["files", "runtime", "machine"],
    check=_check_needrestart,
    title="needrestart restarts a member without asking its cluster",
    consequence="Services move, and an update on all nodes stops them all",
    remedy="Run the role, which exempts the units of its variables. For another unit NAME, write "
    "'$nrconf{override_rc}{qr(^NAME)} = 0;' into /etc/needrestart/conf.d/cluster.conf",
    source="Ubuntu 24.04: release notes",
)


def _check_packages(facts: AnyFacts) -> Iterator[Finding]:
    for host in facts.hosts:
        packages = facts.machines[host]["updated_packages"]
        if units := _select_own(facts, host, packages):
            names = sorted({packages[unit] for unit in units})
            text = f"an automatic update of {', '.join(names)} restarts {', '.join(units)}"
            yield Finding(host, text, remedy=_advise_exclusion(names))


def _advise_exclusion(packages: Sequence[str]) -> str:
    blacklist = " ".join(f'"{package}";' for package in packages)
    return (
        f"Leave these packages out: with 'Unattended-Upgrade::Package-Blacklist {{ {blacklist} }};' in a file of "
        f"/etc/apt/apt.conf.d, or with 'excludepkgs = {' '.join(packages)}' under [base] in /etc/dnf/automatic.conf. "
        "Update them with the playbook steadfast.ha.maintain"
    )


_RESTARTED_BY_UPDATES: Rule[Any, Any] = Rule(
    "restarted-by-updates",
    "medium",
    "upkeep",
    needs=["files", "runtime", "machine"],
    check=_check_packages,
    title="Automatic updates restart a member without asking its cluster",
    consequence="Services move at a time that you have not chosen",
    remedy=_advise_exclusion(["NAME"]),
    source="dh_installsystemd(1), and the spec file of keepalived in EL 9",
)


RULES: Sequence[Rule[Any, Any]] = (
    HOSTS_FILE_REWRITTEN,
    _RESTARTED_BY_NEEDRESTART,
    _RESTARTED_BY_UPDATES,
)
