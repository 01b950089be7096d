# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs one playbook on a kept twin, with the present files of its repository."""

from __future__ import annotations

import json
import re
import shlex
import tempfile
import time
from collections.abc import Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import NamedTuple

from ...module_utils.drill.report.types import Revision
from ..lab import Lab, agent_process
from ..lab.errors import LabError, log_progress
from ..lab.identity import Identity
from . import kept, limits, report, repository, survey
from .clients import follow_budget, follow_change, format_variables, renew_clients
from .controller import Controller, format_drill_option
from .isolation import check_isolation
from .kept import KeptTwin
from .repository import Repository
from .sandbox import Sandbox
from .step import Step
from .survey import Survey
from .twin import check_machine
from .watch import start_watch
from .workspace import load_settings, make_copy, open_workspace

#: They have a client of their own, and refuse ``--limit``.
_DRILLS = ("steadfast.ha.drill", "steadfast.ha.gameday")
#: These apply no edit, and leave a cluster as its clients know it.
_OPERATIONS = re.compile(r"steadfast\.ha\.(drill|gameday|maintain|\w+_(drain|undrain|move|restart|verify))")
#: They say what a run may do and where, so a reviewer needs their values. None is secret.
_SHOWN_VARIABLES = ("ha_accept", "ha_node", "ha_system", "target", "maintain_reboot")


@dataclass(frozen=True)
class Options:
    """See ``rehearse run --help``."""

    twin: str | None
    report_dir: Path
    playbook: str
    limit: str
    #: the values of ``-e``
    assignments: Sequence[str]
    check: bool
    #: the other options of ansible-playbook
    others: Sequence[str]

    @property
    def variables(self) -> list[str]:
        """The options that set variables."""
        return [f"--extra-vars={text}" for text in self.assignments]

    def describe(self, playbook: str) -> str:
        """Return the command for the report. Most variables are only named: their values may be secret."""
        names = [word for text in self.assignments for word in _describe_assignment(text)]
        limit = ["--limit", self.limit] if self.limit else []
        words = shlex.join([playbook, *limit, *(["--check"] if self.check else []), *self.others])
        return " ".join([words, *(f"-e {name}" for name in names)])


def _describe_assignment(text: str) -> list[str]:
    """Return each variable of one ``-e``. A file, or a text that is not understood, is '...'."""
    try:
        if text.lstrip().startswith("{"):
            values = json.loads(text)
        else:
            values = dict(word.split("=", 1) for word in shlex.split(text))
    except ValueError:
        return ["..."]
    return [
        f"{name}={value if isinstance(value, str) else json.dumps(value)}" if name in _SHOWN_VARIABLES else name
        for name, value in values.items()
    ] or ["..."]


class _PresentFiles(NamedTuple):
    sandbox: Sandbox
    copy: Path
    revision: Revision
    inventory: Survey
    playbook: str


def run_playbook(options: Options) -> bool:
    """Return whether the playbook and its clients have passed. Raises LabError if it cannot start."""
    identity, record = kept.choose_twin(options.twin, Path.cwd())
    with open_workspace(identity.lab) as directory:
        # This needs no twin, so it runs while the clients of the last edit are still being planned.
        present = _read_present_files(directory, identity, record, options)
        with kept.use_twin(identity) as lock:
            # The last command may have changed the record, or removed the twin.
            record = kept.choose_twin(identity.lab, Path.cwd())[1]
            return _run_on_twin(present, identity, record, options, lock)


def _read_present_files(directory: Path, identity: Identity, record: KeptTwin, options: Options) -> _PresentFiles:
    """Raises LabError if the twin cannot take them."""
    files = record.repository
    playbook = _find_playbook(options.playbook, files)
    log_progress(f"running {files.name_file(playbook)} on the twin {identity.lab}, with a copy of {files.root}")
    sandbox = Sandbox(directory, files, load_settings(files), record.key)
    sandbox.secrets = record.secrets
    revision = repository.read_revision(files.root)
    copy = make_copy(files, None, directory / "present")
    # Before the sandbox gets a network, as in a whole rehearsal.
    inventory = survey.read_inventory(sandbox, copy, "inventory", options.report_dir / "logs", options.variables)
    inventory = survey.select_hosts(inventory, sandbox.settings.leave_out)
    check_hosts(inventory, record)
    return _PresentFiles(sandbox, copy, revision, inventory, playbook)


def _run_on_twin(present: _PresentFiles, identity: Identity, record: KeptTwin, options: Options, lock: int) -> bool:
    """Return whether it has passed."""
    sandbox, copy, revision, inventory, playbook = present
    logs = options.report_dir / "logs"
    files = record.repository
    lab = _wake_up(identity, record)
    sandbox.secrets = sorted({*record.secrets, *inventory.secrets})
    record.connect(sandbox, lab)
    isolation = check_isolation(sandbox, copy, lab, record.controller, logs / "isolation.log")

    controller = Controller(sandbox, logs, inventory.left_out, limits.list_replacements(inventory))
    # The user may have raised a budget, as the last report has advised.
    clients = [follow_budget(client, sandbox.settings) for client in record.clients]
    if playbook not in _DRILLS:
        due = [client for client in clients if client.plan and client.variables != format_variables(sandbox.settings)]
        clients = renew_clients(controller, kept.get_files(identity), clients, due)
    step = Step(f"Run of {files.name_file(playbook)}")
    with start_watch(controller, kept.get_files(identity), () if playbook in _DRILLS else clients) as watch:
        watch.wait_until_served()
        for gap in watch.gaps:
            log_progress(gap)
        started = time.monotonic()
        arguments = _list_arguments(controller, inventory, playbook, options)
        run = watch.play(step, "run", copy, arguments, shows_output=True)
        step.seconds = round(time.monotonic() - started, 1)
        # The next clients are planned while these take their last samples.
        if watch.gaps:
            clients = [replace(client, is_outdated=True) for client in clients]
        is_edit = not (options.check or _OPERATIONS.fullmatch(playbook))
        _prepare_next_run(identity, replace(record, clients=clients), present, step if is_edit else None, lock)
        watch.judge(step, run)

    differences = [*record.differences, *report.list_run_differences(controller)]
    about = {"steadfast.ha": inventory.collection, "kept twin": identity.lab}
    result = report.build_report(files.inventory, [Step("Isolation", detail=isolation), step], differences, about)
    if not (step.has_drills or playbook in _DRILLS):
        result = report.add_change(result, step, record.revision, revision, options.describe(files.name_file(playbook)))
    report.publish_report(options.report_dir, result, is_short=True)
    return result["verdict"] != "fail"


def _prepare_next_run(
    identity: Identity, record: KeptTwin, present: _PresentFiles, edit: Step | None, lock: int
) -> None:
    """Record what an edit has left on the twin, and let the clients be planned that no longer fit."""
    copy = None
    if edit and edit.is_in_force and edit.tasks:
        copy = present.copy
        changed_hosts = {host for task in edit.tasks for host in task["hosts"]}
        record = replace(
            record,
            revision=present.revision,
            left_out=present.inventory.left_out,
            secrets=sorted(present.sandbox.secrets),
            clients=follow_change(record.clients, present.inventory.stacks, changed_hosts),
        )
    kept.save_twin(identity, record, copy)
    kept.plan_clients_later(identity, record, lock)


def _find_playbook(word: str, files: Repository) -> str:
    """Return an absolute path, or the name of a collection's playbook. Raises LabError."""
    path = repository.expand_path(word, Path.cwd()).resolve()
    if path.is_file() and path.is_relative_to(files.root):
        return str(path)
    if path.is_file():
        raise LabError(f"{path} is not in {files.root}, and the twin sees only these files. Move the playbook there")
    if re.fullmatch(r"\w+(\.\w+){2,}", word) and not word.endswith((".yml", ".yaml")):
        return word
    raise LabError(f"the playbook {path} does not exist. Name a file, or a playbook such as steadfast.ha.maintain")


def _wake_up(identity: Identity, record: KeptTwin) -> Lab:
    """Return the lab, with all machines on. Raises LabError if it has stopped."""
    lab = Lab.open(identity.lab, identity.root)
    if not is_running(lab, record):
        raise LabError(
            f"the twin {identity.lab} has stopped, as it does when this machine boots. Remove it, and rehearse again "
            f"with --keep: {kept.format_command('remove', identity.lab)}"
        )
    agent_process.ensure_running(identity)
    for host, node in record.nodes.items():
        if lab.power_state(node) == "off":
            log_progress(f"{host} is off: switching it on")
            lab.power_on(node)
    return lab


def is_running(lab: Lab, record: KeptTwin) -> bool:
    """Return whether a twin still has its network."""
    return lab.fabric.exists() and lab.power_state(record.controller) == "on"


def check_hosts(inventory: Survey, record: KeptTwin) -> None:
    """Raise LabError unless the twin has each host of the inventory, and no role needs a part of this machine."""
    check_machine(inventory.hosts)
    if new := [
        f"{host.name} ({host.target})" for host in inventory.hosts if record.targets.get(host.name) != host.target
    ]:
        raise LabError(f"the twin has no machine for {', '.join(new)}. For other hosts or addresses, rehearse again")


def _list_arguments(controller: Controller, inventory: Survey, playbook: str, options: Options) -> list[str]:
    """The user's variables come after ours, so that they can choose another target."""
    arguments = [
        playbook,
        format_drill_option(),
        *([] if playbook == controller.playbook else controller.list_inventories()),
    ]
    if playbook not in _DRILLS or options.limit:
        arguments += controller.list_limit(options.limit)
    elif inventory.left_out:
        arguments.append("--extra-vars=target=" + ",".join(node for stack in inventory.stacks for node in stack.nodes))
    return [*arguments, *options.variables, *(["--check"] if options.check else []), *options.others]


def plan_next_clients(identity: Identity) -> None:
    """Record how clients ask the clusters as they run now. The caller holds the lock. Raises LabError."""
    record = kept.choose_twin(identity.lab, Path.cwd())[1]
    files = record.repository
    with open_workspace(identity.lab) as directory, tempfile.TemporaryDirectory(dir=directory) as logs:
        sandbox = Sandbox(directory, files, load_settings(files), record.key)
        sandbox.secrets = record.secrets
        lab = Lab.open(identity.lab, identity.root)
        record.connect(sandbox, lab)
        copy = kept.get_files(identity)
        check_isolation(sandbox, copy, lab, record.controller, Path(logs, "isolation.log"))
        controller = Controller(sandbox, Path(logs), record.left_out, {})
        due = [client for client in record.clients if client.is_outdated]
        kept.save_twin(identity, replace(record, clients=renew_clients(controller, copy, record.clients, due)))
