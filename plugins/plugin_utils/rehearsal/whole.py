# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A whole rehearsal: builds a twin, plays all steps, and removes or keeps the twin."""

from __future__ import annotations

import collections
import os
import re
import time
from dataclasses import dataclass, replace
from pathlib import Path

from ..lab.errors import log_progress
from ..lab.identity import Identity
from . import kept, limits, report, repository, survey, twin
from .clients import Client
from .controller import DEFAULT_PLAYBOOK, Controller
from .isolation import check_isolation
from .sandbox import Sandbox, make_key_pair
from .settings import FILE_NAME
from .step import Step
from .story import CHANGE, Story
from .workspace import load_settings, make_copy, open_workspace


@dataclass(frozen=True)
class Options:
    """See ``rehearse --help``."""

    inventory: Path
    playbook: Path | None
    revision: str | None
    release: str
    image: str
    report_dir: Path
    only_runs: bool
    keep: bool


def rehearse(options: Options) -> bool:
    """Return whether the rehearsal has passed. Raises LabError if it cannot start."""
    identity = kept.name_new_twin()
    with kept.use_twin(identity) as lock:
        try:
            with open_workspace(identity.lab) as directory:
                return _rehearse_in(directory, identity, options)
        finally:
            if record := kept.load_twin(identity):
                kept.plan_clients_later(identity, record, lock)
                _print_next_commands(identity, record)
            elif identity.directory.exists():
                log_progress("removing the twin")
                kept.remove_twin(identity)
            else:
                kept.remove_lock(identity)


def _rehearse_in(directory: Path, identity: Identity, options: Options) -> bool:
    logs = options.report_dir / "logs"
    files = repository.find_repository(options.inventory, options.playbook)
    settings = load_settings(files)
    log_progress(f"reading a copy of {files.root}, with {files.find_settings() or f'no {FILE_NAME}'}")
    key, public_key = make_key_pair(directory)
    sandbox = Sandbox(directory, files, settings, key)
    revision = repository.read_revision(files.root)
    copy = make_copy(files, None, directory / "present")
    inventory = survey.select_hosts(survey.read_inventory(sandbox, copy, "inventory", logs), settings.leave_out)
    former = None
    former_revision = revision
    if options.revision:
        former = options.revision, make_copy(files, options.revision, directory / "former")
        former_revision = repository.read_revision(files.root, options.revision)
        inventory = survey.add_former(inventory, survey.read_inventory(sandbox, former[1], "former-inventory", logs))
    sandbox.secrets = inventory.secrets
    plan = twin.plan_twin(inventory, settings)
    needed_mib = limits.check_memory(inventory, *_read_memory())
    survey.check_syntax(sandbox, copy, logs)

    log_progress(f"building a twin of {len(inventory.hosts)} hosts, which need about {needed_mib} MiB")
    lab = twin.build_twin(
        plan, identity.lab, public_key, release=options.release, image=options.image, sources=settings.package_sources
    )
    record = kept.KeptTwin(
        repository=files,
        created_ns=time.time_ns(),
        nodes={host: node.name for host, node in plan.layout.machines.items()},
        targets={host.name: host.target for host in inventory.hosts},
        controller=plan.layout.controller.name,
        names=plan.names,
        differences=report.list_twin_differences(plan, lab),
        key=key,
        power=twin.describe_power(plan, lab),
        revision=revision,
        left_out=inventory.left_out,
        secrets=inventory.secrets,
        clients=[Client(stack) for stack in inventory.stacks],
    )
    record.connect(sandbox, lab)
    isolation = check_isolation(sandbox, copy, lab, record.controller, logs / "isolation.log")
    log_progress(isolation)

    if options.keep:
        kept.save_twin(identity, record, copy)
    controller = Controller(sandbox, logs, inventory.left_out, limits.list_replacements(inventory))
    story = Story(controller, inventory, copy, former, is_kept=options.keep)
    steps = [Step("Isolation", detail=isolation), *story.play(only_runs=options.only_runs)]
    if story.clients:
        kept.save_twin(identity, replace(record, clients=story.clients))

    about = {"steadfast.ha": inventory.collection}
    if plan.boards:
        counts = collections.Counter(twin.read_fencing(plan, lab))
        about["switched by IPMI"] = ", ".join(f"{text} ({count}×)" for text, count in counts.items()) or "nothing"
    differences = [*record.differences, *report.list_run_differences(controller)]
    result = report.build_report(files.inventory, steps, differences, about)
    if former:
        [change] = [step for step in steps if step.title == CHANGE]
        result = report.add_change(result, change, former_revision, revision, files.name_file(controller.playbook))
        if options.keep and not change.is_in_force:
            clients = [Client(stack) for stack in inventory.former_stacks]
            kept.save_twin(identity, replace(record, revision=former_revision, clients=clients), former[1])
    report.publish_report(options.report_dir, result)
    return result["verdict"] != "fail"


def _read_memory() -> tuple[int, int]:
    """Return the MiB that this machine has, and those that are free."""
    sizes = dict(re.findall(r"(\w+): +(\d+)", Path("/proc/meminfo").read_text(encoding="ascii")))
    return int(sizes["MemTotal"]) // 1024, int(sizes["MemAvailable"]) // 1024


def _print_next_commands(identity: Identity, record: kept.KeptTwin) -> None:
    playbook = os.path.relpath(record.repository.playbook) if record.repository.playbook else DEFAULT_PLAYBOOK
    commands = {
        "Try your next edit": ["run", playbook],
        "Look into a machine": ["shell", next(iter(record.nodes))],
        "Remove the twin": ["remove", identity.lab],
    }
    print(f"The twin {identity.lab} stays.")
    for purpose, words in commands.items():
        print(f"  {purpose + ':':21}{kept.format_command(*words)}")
