# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action checkup_step: the steps of the role checkup. Changes nothing on a node.

Errors are returned, because most steps run once. The next task fails on every host.
"""

from __future__ import annotations

import contextlib
import dataclasses
import json
import os
import secrets
import shlex
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any, Literal, Optional, TypedDict, Union

import jinja2
from ansible.errors import AnsibleError
from ansible.plugins.action import ActionBase

from ..module_utils.catalogue.finding import Level
from ..module_utils.catalogue.machine import subtract_clock
from ..module_utils.checkup.adopt import adopt_cluster
from ..module_utils.checkup.estate import USER_VARIABLES, Estate
from ..module_utils.checkup.readers import READERS
from ..module_utils.checkup.report import Report, build_report
from ..module_utils.checkup.text import format_members, format_report, format_summary, format_title
from ..module_utils.host.inspection import to_printable
from ..module_utils.pipeline.errors import ValidationError, format_list, group_by_message, raise_errors, suggest
from ..module_utils.pipeline.variables.controller import check_writable
from ..plugin_utils.adopt import directory as adopt_directory
from ..plugin_utils.runtime.ansible_internals import (
    encrypt_with_vault,
    get_command_option,
    get_raw_variables,
    list_extra_names,
)
from ..plugin_utils.runtime.ansible_version import refuse_old_ansible
from ..plugin_utils.runtime.no_log import run_hidden
from ..plugin_utils.runtime.workers import prepare_workers
from ..plugin_utils.systems import SYSTEMS
from ..plugin_utils.variables.acceptance import check_accepted_names, read_acceptance
from ..plugin_utils.variables.names import check_names, load_shared_options
from ..plugin_utils.variables.resolve import ROLES, load_options, resolve_variables, to_builtin

#: options of this run that the next commands need, too -> their names in Ansible
_OPTIONS = {"-i": "inventory", "--vault-password-file": "vault_password_files", "--vault-id": "vault_ids"}
_SWITCHES = {"--ask-vault-pass": "ask_vault_pass", "--ask-become-pass": "become_ask_pass", "--ask-pass": "ask_pass"}


class Settings(TypedDict):
    """The checked variables."""

    systems: list[str]
    salt: str
    #: host -> the names in its ``ha_accept``
    accepted: dict[str, list[str]]
    #: host -> the values of its ``USER_VARIABLES``
    service_users: dict[str, list[str]]
    fail_on: Union[Level, Literal["never"]]
    report_dir: str
    adopt_dir: str


class TaskResult(TypedDict, total=False):
    """What the steps return."""

    error: str
    changed: bool
    settings: Settings
    #: a ``Survey`` as JSON, so that Ansible does not search each of its strings for Jinja
    survey: str
    #: whether the hosts have to be read a second time
    is_in_doubt: bool
    result: object
    #: for the last task, which prints them
    title: str
    text: str
    _ansible_no_log: bool


prepare_workers()


class ActionModule(ActionBase):
    def run(self, tmp: Optional[str] = None, task_vars: Any = None) -> TaskResult:
        """Run the step that the argument ``step`` names."""
        self._variables = task_vars
        steps: dict[str, Callable[[], TaskResult]] = {
            "settings": self._check_settings,
            "read": self._read_host,
            "export": lambda: self._read_host(has_exports=True),
            "compare": self._compare_hosts,
            "report": self._write_report,
            "adopt": self._adopt_clusters,
        }
        super().run(tmp, task_vars)
        refuse_old_ansible(self)
        spec = {"step": {"type": "str", "required": True, "choices": list(steps)}}
        try:
            return {"error": "", **steps[self.validate_argument_spec(argument_spec=spec)[1]["step"]]()}
        except ValidationError as error:
            return {"error": to_printable(format_list("No host was changed.", error.messages))}
        except OSError as error:
            return {"error": f"{error}. Name another directory with checkup_report_dir or adopt_dir"}

    @property
    def _settings(self) -> Settings:
        settings: Settings = json.loads(json.dumps(to_builtin(self._variables["__checkup_settings"]["settings"])))
        return settings

    def _check_settings(self) -> TaskResult:
        options = load_options(["checkup"])
        options["ha_system"] = load_shared_options()["ha_system"]
        accepted = read_acceptance(self._variables, self._templar.template).names
        check_names(self._variables, options, list_extra_names(self), accepted)
        values = resolve_variables(options, self._variables, self._templar.template)
        if (system := values.get("ha_system")) and system not in READERS:
            raise ValidationError(f"ha_system: unknown system {suggest(system, READERS)}")
        settings = Settings(
            systems=[system] if system else list(READERS),
            salt=secrets.token_hex(16),
            accepted=self._read_accepted(),
            service_users=self._read_service_users(),
            fail_on=values["checkup_fail_on"],
            report_dir=os.path.expanduser(values["checkup_report_dir"]),
            adopt_dir=os.path.expanduser(values.get("adopt_dir") or "adopted"),
        )
        if not self._variables.get("__checkup_adopts"):
            raise_errors(check_writable("checkup_report_dir", settings["report_dir"]))
        elif not self._task.check_mode:
            raise_errors(check_writable("adopt_dir", settings["adopt_dir"]))
        return {"settings": settings, "_ansible_no_log": True}

    def _read_accepted(self) -> dict[str, list[str]]:
        """Each cluster may have its own list in its group. One that the play gives is for all hosts."""
        hostvars = self._variables["hostvars"]
        accepted = {
            str(host): list(read_acceptance(hostvars[host], self._templar.template).names)
            for host in self._variables["ansible_play_hosts_all"]
        }
        of_task = list(read_acceptance(self._variables, self._templar.template).names)
        if of_task != accepted[self._variables["inventory_hostname"]]:
            accepted = dict.fromkeys(accepted, of_task)
        raise_errors(group_by_message({host: check_accepted_names(names) for host, names in accepted.items()}))
        return accepted

    def _read_service_users(self) -> dict[str, list[str]]:
        """As with ``ha_accept``, an account that the play names is for all hosts."""

        def read_names(get_value: Callable[[str], object]) -> set[str]:
            names = set()
            for variable in USER_VARIABLES:
                # It may refer to a default of its role, which a check-up does not load.
                with contextlib.suppress(AnsibleError, jinja2.TemplateError):
                    if value := get_value(variable):
                        names.add(str(to_builtin(self._templar.template(value))))
            return names

        hostvars = self._variables["hostvars"]
        users = {str(host): read_names(hostvars[host].get) for host in self._variables["ansible_play_hosts_all"]}
        of_play = read_names(self._variables.get) - users[self._variables["inventory_hostname"]]
        return {host: sorted(names | of_play) for host, names in users.items()}

    def _read_host(self, *, has_exports: bool = False) -> TaskResult:
        """A host that cannot be read stays in the play: it is a finding."""
        arguments = {"salt": self._settings["salt"], "systems": self._settings["systems"], "export": has_exports}
        started_at = time.time()
        try:
            result = to_builtin(run_hidden(self, "steadfast.ha.checkup_info", arguments, self._variables))
        except AnsibleError as error:
            return {"error": " ".join(str(error).split())}
        if "survey" not in result:
            return {"error": (result.get("module_stderr", "").strip() or result["msg"]).splitlines()[-1]}
        subtract_clock(result["survey"]["machine"], started_at, time.time())
        return {"survey": json.dumps(result["survey"]), "_ansible_no_log": True}

    def _collect_estate(self) -> Estate:
        surveys = {}
        silent_hosts = {}
        for host in json.loads(json.dumps(to_builtin(self._variables["ansible_play_hosts_all"]))):
            variables = get_raw_variables(self._variables["hostvars"], host)
            results = [variables.get(name, {}) for name in ("__checkup_second_reading", "__checkup_reading")]
            result = results[0] if "error" in results[0] else results[1]
            if "survey" in result:
                surveys[host] = json.loads(result["survey"])
            else:
                silent_hosts[host] = str(result.get("error") or result.get("msg") or "it does not answer")
        systems = {name: SYSTEMS[name] for name in self._settings["systems"]}
        return Estate(
            systems,
            surveys,
            silent_hosts,
            _format_command(),
            self._settings["accepted"],
            self._settings["service_users"],
        )

    def _compare_hosts(self) -> TaskResult:
        estate = self._collect_estate()
        names = {rule.name for system in estate.systems.values() for rule in system.rules if rule.is_transient}
        return {"is_in_doubt": any(entry.rule in names for entry in build_report(estate).findings)}

    def _write_report(self) -> TaskResult:
        settings = self._settings
        estate = self._collect_estate()
        report = build_report(estate)
        directory = Path(settings["report_dir"])
        content = json.dumps(dataclasses.asdict(report), indent=1)
        directory.mkdir(parents=True, exist_ok=True)
        (directory / "report.json").write_text(f"{content}\n", encoding="utf-8")
        (directory / "report.html").write_text(render_page(report), encoding="utf-8")
        text = format_report(report, str(directory / "report.html"))
        fails = settings["fail_on"] != "never" and report.fails_on(settings["fail_on"])
        error = f"checkup_fail_on is {settings['fail_on']}. {format_summary(report)} See {directory / 'report.html'}"
        if not estate.surveys:
            fails = True
            error = "No host could be read, so nothing was checked. The report has the reason for each."
        return {"result": json.loads(content), "title": "check-up", "text": text, "error": error if fails else ""}

    def _adopt_clusters(self) -> TaskResult:
        estate = self._collect_estate()
        errors = []
        notes = {}
        texts = []
        for cluster in estate.find_clusters():
            directory = Path(self._settings["adopt_dir"], cluster.name)
            try:
                adopt_directory.check_is_new(directory)
                adoption = adopt_cluster(estate, cluster)
                files = adopt_directory.format_files(adoption, cluster.hosts, directory, self._encrypt)
            except ValidationError as error:
                errors += [f"{cluster.name} was not written: {message}" for message in error.messages]
                continue
            instructions = to_printable(adopt_directory.format_instructions(adoption, directory, estate.command))
            if not self._task.check_mode:
                adopt_directory.write_directory(
                    directory, {**files, "README.md": f"# {cluster.name}\n\n{instructions}"}
                )
            verb = "Would write" if self._task.check_mode else "Wrote"
            texts.append(f"{verb} {directory} for {', '.join(cluster.hosts)}. No host was changed.\n{instructions}")
            notes[str(directory)] = adoption.notes
        if not (errors or notes):
            errors.append("No cluster was found. steadfast.ha.checkup shows what was read")
        refusal = to_printable(format_list("No host was changed.", errors)) if errors else ""
        return {"result": {"directories": notes}, "title": "adopt", "text": "\n".join(texts), "error": refusal}

    def _encrypt(self, text: str) -> str:
        encrypted = encrypt_with_vault(self, text)
        if encrypted is None:
            raise ValidationError(
                "it has secrets, which are only written encrypted. Choose a password, and add --ask-vault-pass or "
                "--vault-password-file FILE"
            )
        return encrypted


def render_page(report: Report) -> str:
    """Return the report as one HTML page, which loads nothing else."""
    source = (ROLES / "checkup" / "templates" / "report.html.j2").read_text(encoding="utf-8")
    template = jinja2.Environment(autoescape=True, trim_blocks=True, undefined=jinja2.StrictUndefined).from_string(
        source
    )
    created = time.strftime("%Y-%m-%d %H:%M %Z")
    return template.render(
        report=report, summary=format_summary(report), created=created, members_of=format_members, title_of=format_title
    )


def _format_command() -> str:
    words = ["ansible-playbook"]
    for option, name in _OPTIONS.items():
        words += [
            word for value in get_command_option(name) or () for word in (option, value.removeprefix(f"{os.getcwd()}/"))
        ]
    words += ["-u", get_command_option("remote_user")] if get_command_option("remote_user") else []
    return shlex.join([*words, *(switch for switch, name in _SWITCHES.items() if get_command_option(name))])
