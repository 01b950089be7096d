# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The report of a rehearsal: that of the drills, with the steps before them and the differences after them."""

from __future__ import annotations

import platform
import time
from collections.abc import Mapping, Sequence
from pathlib import Path

from ansible.release import __version__ as ansible_version

from ...module_utils.drill.report.build import add_run, create_report
from ...module_utils.drill.report.text import render_text
from ...module_utils.drill.report.types import Change, Report, Revision
from ..drill.report import write_report
from ..lab import Lab
from ..lab.stand_ins import STAND_INS
from .controller import Controller
from .settings import FILE_NAME
from .step import Step
from .twin import TwinPlan


def list_twin_differences(plan: TwinPlan, lab: Lab) -> list[str]:
    """Return how the machines and networks of a twin differ from production."""
    layout = plan.layout
    machines = "; ".join(
        f"{host} " + ", ".join(f"{cable.interface} {cable.ipv4}" for cable in node.cables)
        for host, node in layout.machines.items()
    )
    networks = "; ".join(f"{network.ipv4} and {network.ipv6}, router {network.router}" for network in layout.networks)
    lists = {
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
        *_format_lists(lists),
    ]


def list_run_differences(controller: Controller) -> list[str]:
    """Return how a run of Ansible differs from one in production. It has no value of a user: that may be secret."""
    settings = controller.sandbox.settings
    lists = {
        f"{FILE_NAME} overrides these variables": list(settings.variables),
        "The rehearsal overrides these, because all containers share one value": [
            f"{name} = {value}" for name, value in controller.replacements.items()
        ],
        "These hosts are left out, by --limit": controller.left_out,
        "These files are stand-ins": [f"{path} is {source}" for path, source in settings.files.items()],
    }
    return [
        "Ansible logs in with a key of the rehearsal, and without your jump hosts. sudo asks for no password. It is "
        f"ansible-core {ansible_version}, without your callbacks, fact cache and environment variables.",
        "The drills switch the power of the containers. They use none of your drill_power_* variables.",
        *_format_lists(lists),
    ]


def _format_lists(lists: Mapping[str, Sequence[str]]) -> list[str]:
    return [f"{text}: {', '.join(entries)}." for text, entries in lists.items() if entries]


def build_report(
    inventory: Path, steps: Sequence[Step], differences: Sequence[str], about: Mapping[str, str]
) -> Report:
    """Return the report of all steps."""
    report = create_report(f"Rehearsal of {inventory}", time.time_ns())
    for step in steps:
        report["about"].update(step.about)
        for run in step.runs:
            report = add_run(report, run, time.time_ns())
    report["about"].update(about)
    report["steps"] = [
        {"title": step.title, "verdict": step.verdict, "seconds": step.seconds, "detail": step.detail} for step in steps
    ]
    report["differences"] = list(differences)
    if any(step.verdict == "fail" for step in steps):
        report["verdict"] = "fail"
    return report


def add_change(report: Report, step: Step, before: Revision, after: Revision, command: str) -> Report:
    """Return the report with what ``step`` has changed. A change that no client has watched is not called good."""
    change: Change = {
        "before": before,
        "after": after,
        "command": command,
        "plans": step.plans,
        "tasks": step.tasks,
        "is_taken_back": step.is_taken_back,
    }
    verdict = "untested" if step.verdict == "untested" and report["verdict"] != "fail" else report["verdict"]
    return {**report, "change": change, "verdict": verdict}


def clear_report(directory: Path) -> None:
    """Remove the last report, so that it is not taken for this one. Git ignores a directory that this makes."""
    if not directory.exists():
        directory.mkdir(parents=True)
        (directory / ".gitignore").write_text("*\n", encoding="ascii")
    for path in (*directory.glob("report.*"), *directory.glob("logs/*.log")):
        path.unlink()
    (directory / "logs").mkdir(exist_ok=True)


def publish_report(directory: Path, report: Report, *, is_short: bool = False) -> None:
    """Write all files of the report, and print it. A short one prints without the differences."""
    write_report(str(directory), report)
    print(render_text({**report, "differences": []} if is_short else report))
    print(f"Report: {directory}/report.html, and report.md. Ansible's output is in {directory}/logs.")


def _describe_stand_in(release: str) -> list[str]:
    if release not in STAND_INS:
        return []
    return [
        f"They only stand in for {STAND_INS[release].title}: they have its names, paths and defaults, and the programs "
        "of Debian 12. They prove no version of a program, and no name of a package."
    ]
