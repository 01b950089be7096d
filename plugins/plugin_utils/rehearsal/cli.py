# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rehearses an inventory on a twin in containers, and writes a report. It calls sudo if you are not root.

For a twin that --keep has kept:
  rehearse run PLAYBOOK [OPTION ...]    run a playbook with your present files, while a client watches
  rehearse shell HOST [COMMAND ...]     look into a machine
  rehearse list                         list the twins
  rehearse remove [TWIN ... | --all]    remove twins
  rehearse clean                        also remove images and cached packages, and restore this machine's limits

Exit codes: 0 passed, 1 failed, 2 could not start, 130 interrupted. See docs/rehearse.md.
"""

from __future__ import annotations

import argparse
import contextlib
import os
import re
import shutil
import signal
import sys
from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path

from ansible.release import __version__ as ansible_version

from ..lab import host
from ..lab.errors import LabError
from ..lab.identity import INSTALLED_ROOT, Identity, find_checkout_root
from ..lab.topology import RELEASES
from . import again, report, repository, twins, whole
from .sandbox import PROGRAMS, find_user_site
from .workspace import SIGNALS

PASSED = 0
FAILED = 1
COULD_NOT_START = 2
INTERRUPTED = 128 + signal.SIGINT
_OLDEST_ANSIBLE = (2, 16)
#: the environment variables that pass through sudo
_PASSED_ON = re.compile(r"ANSIBLE_\w+|STEADFAST_\w+|(https?|no)_proxy|(HTTPS?|NO)_PROXY")

#: It returns False for a failed rehearsal, and raises LabError.
Action = Callable[[], "bool | None"]


def _parse_path(text: str) -> Path:
    return repository.expand_path(text, Path.cwd())


def _make_parser(command: str, description: str | None) -> argparse.ArgumentParser:
    return argparse.ArgumentParser(
        prog=f"rehearse {command}".strip(),
        description=description,
        formatter_class=argparse.RawDescriptionHelpFormatter,
        allow_abbrev=not command,
    )


def _add_report_option(parser: argparse.ArgumentParser) -> None:
    root = find_checkout_root()
    default = "rehearsal-report" if root == INSTALLED_ROOT else str(root / "build" / "rehearsal")
    parser.add_argument("--report-dir", type=_parse_path, default=default, help="default: %(default)s")


def _add_twin_option(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--twin", help="default: the twin of the repository that you are in, or the only one")


def parse_rehearsal(words: Sequence[str]) -> whole.Options:
    """Exits with COULD_NOT_START if the words are wrong."""
    parser = _make_parser("", __doc__)
    parser.add_argument(
        "-i", "--inventory", type=_parse_path, required=True, help="a file or a directory, as for Ansible"
    )
    parser.add_argument("--playbook", type=_parse_path, help="default: steadfast.ha.site")
    parser.add_argument("--from", dest="revision", help="build this git revision first, and watch the change from it")
    parser.add_argument("--release", choices=RELEASES, default=RELEASES[0], help="a Debian release, or a stand-in")
    parser.add_argument("--image", default="", help="a container image in place of that Debian")
    _add_report_option(parser)
    parser.add_argument("--only-runs", action="store_true", help="end after the second run: no verify, and no drills")
    parser.add_argument("--keep", action="store_true", help="leave the twin running")
    return whole.Options(**vars(parser.parse_args(words)))


def parse_run(words: Sequence[str]) -> again.Options:
    """Exits with COULD_NOT_START if the words are wrong."""
    parser = _make_parser("run", "Runs a playbook on a kept twin. Further options go to ansible-playbook.")
    parser.add_argument("playbook", help="a file in your repository, or a name such as steadfast.ha.maintain")
    _add_twin_option(parser)
    _add_report_option(parser)
    parser.add_argument(
        "-e", "--extra-vars", dest="assignments", action="append", default=[], help="as for ansible-playbook"
    )
    parser.add_argument("-l", "--limit", default="", help="as for ansible-playbook")
    parser.add_argument("-C", "--check", action="store_true", help="as for ansible-playbook")
    parser.add_argument("-i", "--inventory", "--inventory-file", help=argparse.SUPPRESS)
    arguments, others = parser.parse_known_args(words)
    # The value of an option that only Ansible knows would be taken for the playbook.
    if others and others[0] in words[: words.index(arguments.playbook)]:
        parser.error(f"write the playbook before {others[0]}")
    if vars(arguments).pop("inventory"):
        parser.error("a twin knows its inventory. Leave --inventory out")
    return again.Options(**vars(arguments), others=others)


def _parse_other(command: str, words: Sequence[str]) -> Action:
    if command == "shell":
        parser = _make_parser(command, "Opens a shell of root on a machine of a kept twin, or runs a command there.")
        _add_twin_option(parser)
        parser.add_argument("host", help="its name in the inventory")
        parser.add_argument("command", nargs=argparse.REMAINDER)
        arguments = parser.parse_args(words)
        return partial(twins.enter_machine, arguments.twin, arguments.host, arguments.command)
    if command == "remove":
        parser = _make_parser(command, "Removes twins. Without a name: that of the repository that you are in.")
        parser.add_argument("twin", nargs="*")
        parser.add_argument("--all", action="store_true", help="all twins on this machine")
        arguments = parser.parse_args(words)
        return partial(twins.remove_twins, arguments.twin, takes_all=arguments.all)
    if command == "plan-clients":
        return partial(again.plan_next_clients, Identity(find_checkout_root(), words[0]))
    action = twins.print_twins if command == "list" else twins.clean_machine
    _make_parser(command, action.__doc__).parse_args(words)
    return action


def _parse_command(words: Sequence[str]) -> tuple[Action, Path | None]:
    """Return what to do, and the directory of its report."""
    command = words[0] if words else ""
    if command in ("shell", "list", "remove", "clean", "plan-clients"):
        return _parse_other(command, words[1:]), None
    if command == "run":
        run = parse_run(words[1:])
        return partial(again.run_playbook, run), run.report_dir
    rehearsal = parse_rehearsal(words)
    return partial(whole.rehearse, rehearsal), rehearsal.report_dir


def _check_ansible() -> None:
    if tuple(map(int, ansible_version.split(".")[:2])) < _OLDEST_ANSIBLE:
        raise LabError(
            f"your PATH has ansible-core {ansible_version}, and the collection needs 2.16 or newer. See "
            "docs/distributions.md. If you have a newer one, start this command without sudo: it calls sudo itself"
        )


def _become_root(words: Sequence[str]) -> None:
    """Start this command again by sudo, with the same Python and the same Ansible. Raises LabError."""
    if not shutil.which("sudo"):
        raise LabError("a twin needs root, and this machine has no sudo. Run the command as root")
    names = ",".join(filter(_PASSED_ON.fullmatch, os.environ))
    libraries = [f"PYTHONPATH={path}" for path in find_user_site()[:1]]
    command = ["sudo", f"--preserve-env={names}", "env", *libraries, sys.executable, "-B", sys.argv[0], *words]
    os.execvp(command[0], command)  # noqa: S606 - it is the user's own command


def main(words: Sequence[str]) -> int:
    """Return the exit code."""
    action, report_directory = _parse_command(words)
    for number in SIGNALS:
        signal.signal(number, signal.default_int_handler)
    # The sandbox reads files that root writes.
    os.umask(0o022)
    try:
        _check_ansible()
        if os.geteuid():
            # Before sudo, so that a new directory is the user's.
            with contextlib.suppress(PermissionError):
                if report_directory:
                    report.clear_report(report_directory)
            _become_root(words)
        if report_directory:
            report.clear_report(report_directory)
        host.check_host(PROGRAMS)
        return FAILED if action() is False else PASSED
    except (LabError, OSError) as error:
        subject = "The rehearsal could not start" if report_directory else "Error"
        # No full stop: many messages end with a command.
        print(f"{subject}: {error}", file=sys.stderr)
        return COULD_NOT_START
    except KeyboardInterrupt:
        print("The rehearsal was interrupted.", file=sys.stderr)
        return INTERRUPTED
