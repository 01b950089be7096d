# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs Pacemaker's command line tools on a node.

A CIB has secrets. So it is passed in a file that only root can read, or on standard input, never as an argument.
"""

from __future__ import annotations

import contextlib
import copy
import glob
import os
import shutil
import tempfile
from collections.abc import Callable, Iterator, Sequence
from typing import TYPE_CHECKING, Optional
from xml.etree.ElementTree import Element, ParseError, fromstring

from ....host import systemd
from ....host.files import read_text
from ....host.process import TIME_LIMIT, TIMED_OUT, HostError, poll, run_checked
from ....pipeline.errors import ValidationError, find_nearest
from ....trust.commands import describe_unsafe_command
from ....trust.files import format_refusal
from ..config.cib.agents import Agent, parse_metadata
from ..config.cib.elements import complete_unit_name, to_text
from ..config.layout import Layout, get_cib_path, list_agent_paths
from ..config.status import Status
from .status import Move, parse_moves, parse_status, parse_tool_output

if TYPE_CHECKING:
    from ansible.module_utils.basic import AnsibleModule

#: (arguments, standard input) -> (exit code, output, error output)
RunWithInput = Callable[[Sequence[str], Optional[str]], "tuple[int, str, str]"]
#: the exit code of a program that is not installed
NOT_INSTALLED = 127
#: the exit code of ``cibadmin --patch`` for a CIB that has changed since the patch was made (CRM_EX_OLD)
_OUTDATED_PATCH = 103
#: ``crm_resource --wait`` looks at the cluster once in this time.
_WAIT_ROUND_S = 2
_TOOLS = ("cibadmin", "crm_diff", "crm_verify", "crm_simulate", "crm_resource", "crm_mon")
#: These tools ask a daemon, and wait without end if that daemon is frozen. Tool -> its daemon.
_CLIENTS = {
    **dict.fromkeys(("cibadmin", "crm_attribute", "crm_mon", "crm_node"), "pacemaker"),
    **dict.fromkeys(("corosync-cfgtool", "corosync-cmapctl", "corosync-quorumtool"), "corosync"),
    "corosync-qdevice-tool": "corosync-qdevice",
}


class NoAnswerError(HostError):
    """A daemon runs, and does not answer. So it is not known what this node does."""


class MissingAgentError(ValidationError):
    """A declared agent is not installed on this node."""


class Cli:
    """The tools of this node. By default, a method raises HostError if a tool fails."""

    def __init__(self, run: RunWithInput, temporary_dir: str) -> None:
        self._run = run
        self._temporary_dir = temporary_dir

    def run(self, arguments: Sequence[str], stdin: Optional[str] = None) -> tuple[int, str, str]:
        """Return the exit code, output and error output of a program. Never raises."""
        return self._run(arguments, stdin)

    def try_output(self, *arguments: str) -> str:
        """Return the output of a program that may fail or be missing. Raises NoAnswerError."""
        return self._run_or_give_up(arguments)[1]

    def check_output(self, *arguments: str) -> str:
        """Return the output of a program that must succeed."""
        return run_checked(self._run_or_give_up, arguments)

    def _run_or_give_up(self, arguments: Sequence[str]) -> tuple[int, str, str]:
        code, output, error_output = self.run(arguments)
        daemon = _CLIENTS.get(arguments[0])
        if daemon and code == TIMED_OUT:
            raise NoAnswerError(
                f"{daemon} runs on this node, but has not answered {arguments[0]} in time. "
                f"It is frozen, or the node is overloaded. See 'systemctl status {daemon}' and "
                f"'journalctl -u {daemon}'. If it stays so, reboot the node"
            )
        return code, output, error_output

    @contextlib.contextmanager
    def write_temporary_file(self, text: str) -> Iterator[str]:
        """Yield the path of a file that only root can read."""
        with tempfile.NamedTemporaryFile("w", encoding="utf-8", dir=self._temporary_dir) as file:
            file.write(text)
            file.flush()
            yield file.name

    def query_cib(self) -> Element:
        """Return the CIB of the running cluster."""
        return fromstring(self.check_output("cibadmin", "--query"))  # noqa: S314 - Pacemaker's own XML

    def read_status(self) -> Status:
        """Return the status of the running cluster."""
        return parse_status(self.check_output("crm_mon", "--one-shot", "--output-as=xml"))

    def has_unit(self, name: str) -> bool:
        """Return whether systemd knows a unit."""
        return systemd.read_unit(self.run, complete_unit_name(name), "LoadState").get("LoadState") != "not-found"

    def find_agent(self, name: str) -> Optional[Agent]:
        """Return the metadata of an agent, or None if it is not installed. Raises ValidationError."""
        # Pacemaker invents metadata for any unit name
        if name.startswith("systemd:") and not self.has_unit(name.removeprefix("systemd:")):
            return None
        for path in list_agent_paths(name):
            if reason := describe_unsafe_command([path]):
                raise HostError(format_refusal(f"Pacemaker runs the agent {name}", reason))
        code, output, _error_output = self.run(["crm_resource", f"--show-metadata={name}"])
        return parse_metadata(name, output) if code == 0 and "<resource-agent" in output else None

    def require_agent(self, name: str) -> Agent:
        """Return the metadata of an agent. Raises MissingAgentError if it is not installed."""
        agent = self.find_agent(name)
        if agent is not None:
            return agent
        family, _colon, agent_type = name.rpartition(":")
        installed = {word.lower(): word for word in self.try_output("crm_resource", f"--list-agents={family}").split()}
        nearest = find_nearest(agent_type.lower(), installed)
        hint = f"; did you mean {installed[nearest]!r}?" if nearest else ". Install its package, or correct the name"
        missing = f"unit {agent_type}" if family == "systemd" else f"agent {name}"
        raise MissingAgentError(f"this node does not have the {missing}{hint}")

    def verify_cib(self, cib: Element) -> list[str]:
        """Return the errors that crm_verify finds in the configuration of a CIB. Warnings do not count."""
        # With the status, it would object to the instances of a removed clone that still run.
        configuration = Element(cib.tag, cib.attrib)
        configuration.extend(child for child in cib if child.tag != "status")
        with self.write_temporary_file(to_text(configuration)) as path:
            code, output, error_output = self.run(["crm_verify", "--xml-file", path, "--verbose"])
            if code == 0:
                return []
            errors = _extract_errors(error_output + output, "error:")
            if any("schema" in error for error in errors):
                # only the highest verbosity names the element
                _code, more_output, details = self.run(["crm_verify", "--xml-file", path, "-VVVVV"])
                errors += _extract_errors(details + more_output, "validity error")
        if not errors and "warning" in (error_output + output).lower():
            return []
        return errors or [(error_output or output).strip() or f"crm_verify failed with exit code {code}"]

    def simulate(self, cib: Element, *events: str) -> list[Move]:
        """Return what the cluster would do with a CIB. ``events`` are options such as ``--node-fail=NAME``."""
        return parse_moves(self._run_simulation(cib, *events))

    def report_simulation(self, cib: Element, *events: str) -> Element:
        """Return the whole result of the same, which has the status before and afterwards."""
        return parse_tool_output("crm_simulate", self._run_simulation(cib, *events))

    def _run_simulation(self, cib: Element, *events: str) -> str:
        with self.write_temporary_file(to_text(cib)) as path:
            if events:
                # A call of its own: in Pacemaker 3.0, the XML output ends after the first event.
                self.check_output("crm_simulate", "--quiet", "--xml-file", path, "--save-input", path, *events)
            return self.check_output("crm_simulate", "--simulate", "--output-as=xml", "--xml-file", path)

    def settle(self, cib: Element) -> Element:
        """Return a CIB as it would be after the cluster has acted on it."""
        with self.write_temporary_file(to_text(cib)) as path:
            self.check_output("crm_simulate", "--quiet", "--simulate", "--xml-file", path, "--save-output", path)
            return parse_tool_output("crm_simulate", read_text(path))

    def make_patch(self, before: Element, after: Element) -> str:
        """Return the patch between two CIBs, or ''. It applies only to the version of ``before``."""
        next_version = copy.deepcopy(after)
        next_version.attrib.update(epoch=str(int(after.get("epoch", "0")) + 1), num_updates="0")
        with self.write_temporary_file(to_text(before)) as old, self.write_temporary_file(to_text(next_version)) as new:
            code, output, error_output = self.run(["crm_diff", "--original", old, "--new", new])
        if code not in (0, 1):
            raise HostError(f"crm_diff failed with exit code {code}: {error_output.strip()[-600:]}")
        return output if "<diff" in output else ""

    def apply_patch(self, patch: str) -> bool:
        """Apply a patch to the CIB. Return False if the CIB has changed since the patch was made."""
        code, output, error_output = self._run(["cibadmin", "--patch", "--xml-pipe"], patch)
        if code not in (0, _OUTDATED_PATCH):
            raise HostError(f"cibadmin --patch failed with exit code {code}: {(error_output or output).strip()[-600:]}")
        return code == 0

    def wait_until_idle(self, timeout_s: float, on_timeout: str = "The cluster is still busy") -> None:
        """Wait until the cluster has nothing left to do. ``on_timeout`` starts the message of the error."""
        try:
            self.check_output("crm_resource", "--wait", f"--timeout={timeout_s:g}s")
        except HostError as error:
            raise HostError(f"{on_timeout}: {error}") from None

    def wait_unless(self, is_done: Callable[[], bool], timeout_s: float) -> bool:
        """Wait until the cluster has nothing left to do, or ``is_done``. Return False if the time is over first."""
        command = ["crm_resource", "--wait", f"--timeout={_WAIT_ROUND_S}s"]
        return poll(lambda: is_done() or self.run(command)[0] == 0, bool, timeout_s, 0.1)


def _extract_errors(output: str, marker: str) -> list[str]:
    """Return the lines that have the marker, without the prefixes of crm_verify."""
    lines = (line.partition("error: ")[2] or line for line in output.splitlines() if marker in line.lower())
    return [line.partition(":1: ")[2] or line.strip() for line in lines]


def read_cib_from_disk(layout: Layout) -> Optional[Element]:
    """Return the CIB that Pacemaker would start with: cib.xml, or else its newest backup. None if there is none."""
    backups = sorted(
        glob.glob(f"{layout['cib_dir']}/cib-*.raw"), key=lambda path: os.lstat(path).st_mtime, reverse=True
    )
    for path in (get_cib_path(layout), *backups):
        with contextlib.suppress(OSError, ParseError):
            return fromstring(read_text(path))  # noqa: S314 - Pacemaker's own XML
    return None


def _find_program(name: str) -> Optional[str]:
    return shutil.which(name) or shutil.which(name, path="/usr/sbin:/sbin")


def are_tools_installed() -> bool:
    """Return whether Pacemaker's tools are on this node."""
    return all(map(_find_program, _TOOLS))


def make_cli(module: AnsibleModule) -> Cli:
    """Return a Cli that runs Pacemaker's tools through an Ansible module."""

    def run(arguments: Sequence[str], stdin: Optional[str]) -> tuple[int, str, str]:
        program = _find_program(arguments[0])
        if not program:
            return NOT_INSTALLED, "", "it is not installed on this node"
        limit = TIME_LIMIT if arguments[0] in _CLIENTS else ()
        code, output, error_output = module.run_command(
            [*limit, program, *arguments[1:]],
            data=stdin,
            environ_update={"LC_ALL": "C", "LANGUAGE": "C", "CIB_shadow_dir": module.tmpdir},
        )
        return code, output, error_output

    return Cli(run, module.tmpdir)
