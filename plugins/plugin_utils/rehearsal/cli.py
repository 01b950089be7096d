# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rehearses an inventory on a twin in containers: check mode, first run, second run, verify, and the drills.

Exit codes: 0 passed, 1 failed, 2 could not start, 130 interrupted. See docs/rehearse.md.
"""

from __future__ import annotations

import argparse
import collections
import contextlib
import json
import os
import re
import signal
import sys
import tempfile
import threading
import time
from collections.abc import Iterator, Sequence
from pathlib import Path

from ...module_utils.host.deletion import remove_tree
from ..lab import Lab, host, lifecycle
from ..lab.errors import LabError, log_progress
from ..lab.identity import Identity, find_checkout_root
from ..lab.topology import RELEASES
from . import limits, repository, survey, twin
from .isolation import check_isolation
from .report import list_differences, write_report
from .sandbox import PROGRAMS, Sandbox, hand_over
from .settings import FILE_NAME, read_settings
from .story import BESIDE_PLAYBOOK, Step, Story

PASSED = 0
FAILED = 1
COULD_NOT_START = 2
INTERRUPTED = 128 + signal.SIGINT
_SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)


def parse_arguments(words: Sequence[str]) -> argparse.Namespace:
    """Exits with COULD_NOT_START if they are wrong."""

    def parse_path(text: str) -> Path:
        return repository.expand_path(text, Path.cwd())

    parser = argparse.ArgumentParser(prog="rehearse", description=__doc__)
    parser.add_argument("--inventory", type=parse_path, required=True, help="a file or a directory, as for Ansible")
    parser.add_argument("--playbook", type=parse_path, help="default: steadfast.ha.site")
    parser.add_argument("--from", dest="revision", help="build this git revision first, and watch the change from it")
    parser.add_argument("--release", choices=RELEASES, default=RELEASES[0], help="a Debian release, or a stand-in")
    parser.add_argument("--image", default="", help="a container image in place of that Debian")
    parser.add_argument("--report-dir", type=parse_path, default=find_checkout_root() / "build" / "rehearsal")
    parser.add_argument("--only-runs", action="store_true", help="end after the second run")
    parser.add_argument("--keep", action="store_true", help="leave the twin running")
    return parser.parse_args(words)


@contextlib.contextmanager
def _open_workspace(name: str, *, keeps_twin: bool) -> Iterator[Path]:
    """Yield a directory for the copies, which have secrets. It and the twin go, however the rehearsal ends."""
    directory = Path(tempfile.mkdtemp(prefix=f"steadfast-{name}-", dir="/var/tmp"))
    identity = Identity(find_checkout_root(), name)
    try:
        yield directory
    finally:
        for number in _SIGNALS:
            signal.signal(number, signal.SIG_IGN)
        _join_threads()
        remove_tree(str(directory))
        if keeps_twin and identity.directory.exists():
            _print_how_to_enter(identity)
        elif identity.directory.exists():
            log_progress("removing the twin")
            lifecycle.down(identity)


def _join_threads() -> None:
    """Wait for the other threads. One that was just starting may still make a container."""
    for thread in threading.enumerate():
        if thread is threading.current_thread() or thread.daemon:
            continue
        # It cannot be joined before it runs. If Ctrl-C has come earlier in its start, it never will.
        for _try in range(100):
            try:
                thread.join()
                break
            except RuntimeError:
                time.sleep(0.05)


def _print_how_to_enter(identity: Identity) -> None:
    driver = f"{'sudo ' if 'SUDO_USER' in os.environ else ''}{identity.root / 'molecule' / 'lab' / 'lab'}"
    print("The twin stays. Look into it:")
    for node in Lab.open(identity.lab, identity.root).state.plan.nodes:
        print(f"  {driver} shell --lab {identity.lab} {node.name}")
    print("Ansible cannot run on it any more. To try a change, rehearse again with FROM.")
    print(f"Remove it: {driver} down --lab {identity.lab}")


def _make_copy(files: repository.Repository, revision: str | None, target: Path) -> Path:
    """Raises LabError."""
    if revision:
        repository.copy_revision(files.root, revision, target)
    else:
        repository.copy_repository(files.root, target)
    for path in filter(None, (files.inventory, files.playbook)):
        if not (target / path.relative_to(files.root)).exists():
            raise LabError(f"FROM: the revision {revision} has no {path}. Name a later one")
    if files.playbook:
        (target / files.playbook.with_name(BESIDE_PLAYBOOK).relative_to(files.root)).touch()
    hand_over(target)
    return target


def _read_memory() -> tuple[int, int]:
    """Return the MiB that this machine has, and those that are free."""
    sizes = dict(re.findall(r"(\w+): +(\d+)", Path("/proc/meminfo").read_text(encoding="ascii")))
    return int(sizes["MemTotal"]) // 1024, int(sizes["MemAvailable"]) // 1024


def _clear_report(directory: Path) -> Path:
    """Remove the last report, so that nobody takes it for this one. Return the directory for the logs."""
    for path in (*directory.glob("report.*"), *directory.glob("logs/*.log")):
        path.unlink()
    (directory / "logs").mkdir(parents=True, exist_ok=True)
    return directory / "logs"


def rehearse(arguments: argparse.Namespace, name: str, directory: Path) -> int:
    """Return PASSED or FAILED. Raises LabError if the rehearsal cannot start."""
    logs = _clear_report(arguments.report_dir)
    files = repository.find_repository(arguments.inventory, arguments.playbook)
    if (files.inventory / FILE_NAME).exists():
        raise LabError(f"Ansible would read {files.inventory / FILE_NAME} as an inventory. Move it one directory up")
    settings = read_settings(files.find_settings())
    if settings.prepare and not settings.prepare.is_relative_to(files.root):
        raise LabError(f"prepare: {settings.prepare} is not in {files.root}. Move it there")
    log_progress(f"reading a copy of {files.root}, with {files.find_settings() or f'no {FILE_NAME}'}")
    sandbox = Sandbox(directory, files, settings)
    copy = _make_copy(files, None, directory / "present")
    inventory = survey.select_hosts(survey.read_inventory(sandbox, copy, "inventory", logs), settings.leave_out)
    former = None
    if arguments.revision:
        former = arguments.revision, _make_copy(files, arguments.revision, directory / "former")
        inventory = survey.add_former(inventory, survey.read_inventory(sandbox, former[1], "former-inventory", logs))
    plan = twin.plan_twin(inventory, settings)
    needed_mib = limits.check_memory(inventory, *_read_memory())
    survey.check_syntax(sandbox, copy, logs)

    log_progress(f"building a twin of {len(inventory.hosts)} hosts, which need about {needed_mib} MiB")
    lab = twin.build_twin(
        plan,
        name,
        sandbox.public_key,
        release=arguments.release,
        image=arguments.image,
        sources=settings.package_sources,
    )
    controller = plan.layout.controller.name
    sandbox.network_pid = lab.state.nodes[controller].pid
    sandbox.write_hosts(plan.names)
    isolation = check_isolation(sandbox, copy, lab, controller, logs / "isolation.log")
    log_progress(isolation)

    replaced = limits.list_replacements(inventory)
    power = sandbox.write_file("power.json", twin.describe_power(plan, lab))
    story = Story(sandbox, inventory, logs, copy, former, power, [f"--extra-vars={json.dumps(replaced)}"])
    steps = [Step("Isolation", detail=isolation), *story.play(only_runs=arguments.only_runs)]

    about = {"steadfast.ha": inventory.collection}
    if plan.boards:
        counts = collections.Counter(twin.read_fencing(plan, lab))
        about["switched by IPMI"] = ", ".join(f"{text} ({count}×)" for text, count in counts.items()) or "nothing"
    print(write_report(arguments.report_dir, sandbox, steps, list_differences(plan, lab, settings, replaced), about))
    print(f"Report: {arguments.report_dir}/report.html. Ansible's output is in {logs}.")
    return FAILED if any(step.verdict == "fail" for step in steps) else PASSED


def main(words: Sequence[str]) -> int:
    """Return the exit code."""
    arguments = parse_arguments(words)
    for number in _SIGNALS:
        signal.signal(number, signal.default_int_handler)
    # The sandbox reads files that root writes.
    os.umask(0o022)
    name = f"rehearsal-{os.getpid()}"
    try:
        host.check_host(PROGRAMS)
        with _open_workspace(name, keeps_twin=arguments.keep) as directory:
            return rehearse(arguments, name, directory)
    except (LabError, OSError) as error:
        print(f"The rehearsal could not start: {str(error).rstrip('.')}.", file=sys.stderr)
        return COULD_NOT_START
    except KeyboardInterrupt:
        print("The rehearsal was interrupted.", file=sys.stderr)
        return INTERRUPTED
