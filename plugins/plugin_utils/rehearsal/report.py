# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The report of a rehearsal: that of the drills, with the steps before them and the differences after them."""

from __future__ import annotations

import json
import platform
import time
from collections.abc import Mapping, Sequence
from importlib.metadata import version
from pathlib import Path

from ...module_utils.drill.report.build import add_run, create_report
from ...module_utils.drill.report.schema import check_report
from ...module_utils.drill.report.text import render_text
from ..drill import report as reports
from ..lab import Lab
from ..lab.stand_ins import STAND_INS
from .sandbox import Sandbox
from .settings import FILE_NAME, Settings
from .story import Step
from .twin import TwinPlan


def list_differences(plan: TwinPlan, lab: Lab, settings: Settings, replaced: Mapping[str, object]) -> list[str]:
    """Return how the twin differs from production. It has no value of a variable: that may be secret."""
    layout = plan.layout
    machines = "; ".join(
        f"{host} " + ", ".join(f"{cable.interface} {cable.ipv4}" for cable in node.cables)
        for host, node in layout.machines.items()
    )
    networks = "; ".join(f"{network.ipv4} and {network.ipv6}, router {network.router}" for network in layout.networks)
    lists = {
        f"{FILE_NAME} overrides these variables": list(settings.variables),
        "The rehearsal overrides these, because all containers share one value": [
            f"{name} = {value}" for name, value in replaced.items()
        ],
        "These hosts are left out, by --limit": plan.survey.left_out,
        "These files are stand-ins": [f"{path} is {source}" for path, source in settings.files.items()],
        "These names are in /etc/hosts, and there is no DNS": [f"{name} {ip}" for name, ip in plan.names.items()],
        "This directory is one disk of all machines, which never fails and has no file server": (
            [plan.shared] if plan.shared else []
        ),
        "The twin's router answers the pings to": plan.pinged,
        "These boards are simulated, and never lose their own power": [
            f"{board.host} at {board.address}" for board in plan.boards
        ],
    }
    return [
        f"The machines are new containers of {lab.state.plan.release}. They have no data, and none of your software "
        "but what your playbooks install.",
        *_describe_stand_in(lab.state.plan.release),
        f"They share the processors, the memory, the clock and Linux {platform.release()} of one machine, and their "
        "facts say so. They have no disks, no watchdog and no SELinux.",
        "Kernel settings outside of net.* have no effect. Plain files stand in for the usual ones, and for those in "
        "your *_sysctl variables. The others are read-only, and so is /sys.",
        f"The networks are {networks}. Nothing is filtered or delayed between them. The machines have: {machines}.",
        "Nothing else can be reached, but for the package sources.",
        "Ansible logs in with a key of the rehearsal, and without your jump hosts. sudo asks for no password. It is "
        f"ansible-core {version('ansible-core')}, without your callbacks, fact cache and environment variables.",
        "The drills switch the power of the containers. They use none of your drill_power_* variables.",
        *(f"{text}: {', '.join(entries)}." for text, entries in lists.items() if entries),
    ]


def write_report(
    directory: Path, sandbox: Sandbox, steps: Sequence[Step], differences: Sequence[str], about: Mapping[str, str]
) -> str:
    """Write all files of the report, and return it as text."""
    report = create_report(f"Rehearsal of {sandbox.repository.inventory}", time.time_ns())
    for step in steps:
        for name, label in step.reports.items():
            if not (text := sandbox.read_file(f"{name}/report.json")):
                continue
            drills = check_report(json.loads(text))
            report["about"].update(drills["about"])
            for run in drills["runs"]:
                title = ": ".join(filter(None, [label, run["title"]]))
                report = add_run(report, {**run, "id": f"{name}-{run['id']}", "title": title}, time.time_ns())
    report["about"].update(about)
    report["steps"] = [
        {"title": step.title, "verdict": step.verdict, "seconds": step.seconds, "detail": step.detail} for step in steps
    ]
    report["differences"] = list(differences)
    if any(step.verdict == "fail" for step in steps):
        report["verdict"] = "fail"
    reports.write_report(str(directory), report)
    return render_text(report)


def _describe_stand_in(release: str) -> list[str]:
    if release not in STAND_INS:
        return []
    return [
        f"They only stand in for {STAND_INS[release].title}: they have its names, paths and defaults, and the programs "
        "of Debian 12. They prove no version of a program, and no name of a package."
    ]
