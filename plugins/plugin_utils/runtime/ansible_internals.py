# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""All that we use of Ansible beyond the ordinary interface of a plugin.

Any release of ansible-core may change these. ``tests/unit/roles/test_ansible_internals.py`` tries each with the real
Ansible, and ``tests/unit/project/test_private_interfaces.py`` refuses them in other files.
"""

from __future__ import annotations

import functools
import sys
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any, Optional

from ansible import constants, context
from ansible.errors import AnsibleActionFail, AnsibleError
from ansible.plugins.action import ActionBase
from ansible.plugins.loader import callback_loader, connection_loader
from ansible.release import __version__ as ansible_version
from ansible.template import Templar
from ansible.vars.clean import namespace_facts

from ...module_utils.pipeline.variables.literals import SourceLine

#: major, minor
ANSIBLE_VERSION = tuple(map(int, ansible_version.split(".")[:2]))
#: Before ansible-core 2.19, each string is a template unless it is marked, and output becomes a list or dictionary.
TRUSTS_ALL_STRINGS = ANSIBLE_VERSION < (2, 19)
#: The same versions wrap a warning at the width of the terminal, or at 79 columns, unless it is ``formatted``.
WRAPS_WARNINGS = TRUSTS_ALL_STRINGS


class StopError(AnsibleActionFail):
    """A failure that is printed once. Since 2.19, Ansible prints others again, with an excerpt of our task file."""

    omit_exception_key = True


def load_yaml_file(action: ActionBase, path: str) -> Any:
    """Return the content of a file of tasks or variables, in which templates work."""
    return action._loader.load_from_file(path, **({} if TRUSTS_ALL_STRINGS else {"trusted_as_template": True}))


def get_strategy(action: ActionBase) -> str:
    """Return the strategy of the play, without the name of its collection."""
    return str(action._task.get_play().strategy).rpartition(".")[2]


def get_task_id(action: ActionBase) -> str:
    """Return a text that is the same for exactly the hosts that run this task together."""
    return str(action._task._uuid)


def get_play_id(action: ActionBase) -> str:
    """Return a text that differs between plays, also if their names are equal."""
    return str(action._task.get_play()._uuid)


def has_rescue(action: ActionBase) -> bool:
    """Return whether a block around this task has a ``rescue``."""
    parent = action._task._parent
    while parent is not None and not getattr(parent, "rescue", None):
        parent = parent._parent
    return parent is not None


def prints_json() -> bool:
    """Return whether Ansible's default callback prints each result as one line of JSON."""
    name = constants.DEFAULT_STDOUT_CALLBACK
    if name.rpartition(".")[2] != "default":
        return False
    callback = callback_loader.get(name)
    callback.set_options()
    return bool(callback.get_option("result_format") == "json")


def list_extra_names(action: ActionBase) -> list[str]:
    """Return the names of the variables that were given with ``-e``."""
    return list(action._task.get_variable_manager().extra_vars)


@contextmanager
def hide_extra_variables(action: ActionBase, names: Iterable[str]) -> Iterator[None]:
    """Let ``hostvars`` show these variables as the inventory has them, also if ``-e`` overrides them."""
    extra_vars = action._task.get_variable_manager().extra_vars
    hidden = {name: extra_vars.pop(name) for name in names if name in extra_vars}
    try:
        yield
    finally:
        extra_vars.update(hidden)


def get_command_option(name: str) -> Any:
    """Return an option of ansible-playbook by the name that its parser stores it under. None if there is none."""
    return context.CLIARGS.get(name)


def get_raw_variables(hostvars: Any, host: str) -> Any:
    """Return the variables of a host, not templated. To search large results for templates takes long."""
    return hostvars.raw_get(host)


def load_task_variables(action: ActionBase, host: str) -> Any:
    """Return the variables that this task would have on another host. ``hostvars`` lacks those of play and role."""
    manager = action._task.get_variable_manager()
    return manager.get_vars(play=action._task.get_play(), host=manager._inventory.get_host(host), task=action._task)


def add_facts(templar: Templar, facts: object) -> None:
    """Let templates see the ``ansible_facts`` of a module at once. Ansible does so only from the next task on."""
    variables = templar.available_variables
    merged = {**variables.get("ansible_facts", {}), **namespace_facts(facts)["ansible_facts"]}
    templar.available_variables = {**variables, "ansible_facts": merged}


def mark_as_data(value: Any) -> Any:
    """Return a value whose strings are never rendered: a password may contain ``{{``."""
    if not TRUSTS_ALL_STRINGS:
        return value
    from ansible.utils.unsafe_proxy import wrap_var  # noqa: PLC0415 # deprecated since 2.19

    return wrap_var(value)


def find_source_line(value: object) -> Optional[SourceLine]:
    """Return the line of a YAML file or an INI inventory that has a value. Ansible knows it since 2.19."""
    if TRUSTS_ALL_STRINGS:
        return None
    from ansible._internal._datatag._tags import Origin  # noqa: PLC0415 # new in 2.19

    origin = Origin.get_tag(value)
    if not (origin and origin.path and origin.line_num):
        return None
    return SourceLine(
        read=lambda: "".join(_read_source_lines(origin.path)[origin.line_num - 1 : origin.line_num]),
        column=origin.col_num - 1 if origin.col_num else None,
    )


@functools.cache
def _read_source_lines(path: str) -> list[str]:
    from ansible.parsing.vault import VaultLib, VaultSecretsContext, is_encrypted  # noqa: PLC0415 # new in 2.19

    try:
        content = Path(path).read_bytes()
        if is_encrypted(content):
            content = VaultLib(VaultSecretsContext.current().secrets).decrypt(content)
    except (OSError, AnsibleError):
        return []
    return content.decode("utf-8-sig", errors="replace").splitlines()


def encrypt_with_vault(action: ActionBase, text: str) -> Optional[str]:
    """Return the text, encrypted with the vault password of this run. None if the run has none."""
    vault = action._loader._vault
    return str(vault.encrypt(text).decode()) if vault.secrets else None


def connect_to_controller(action: ActionBase, task_vars: Any) -> dict[str, object]:
    """Let an action run its modules on the controller, with the user and the Python of Ansible. Return their variables.

    No keyword can do that: localhost inherits ``ansible_become`` and the like from ``all`` and ``-e``, and they win.
    """
    connection = connection_loader.get("ansible.builtin.local", action._play_context)
    connection.set_options()
    connection._shell.set_options()
    action._connection = connection
    python = {"ansible_python_interpreter": sys.executable}
    delegated = {host: {**entry, **python} for host, entry in task_vars.get("ansible_delegated_vars", {}).items()}
    return {**task_vars, **python, "ansible_delegated_vars": delegated}


def forget_remote_directory(action: ActionBase) -> None:
    """Make the next module of this task create a temporary directory. The last one is gone if the host has booted."""
    action._connection._shell.tmpdir = None


@contextmanager
def hide_output(action: ActionBase) -> Iterator[None]:
    """Keep the node from logging the arguments of a module, and ``-vvv`` from showing raw output.

    ``no_log`` on the task would do the same, but it would also hide the reason of a failure.
    """
    task_no_log = action._task.no_log
    context_no_log = action._play_context.no_log
    action._task.no_log = True
    action._play_context.no_log = True
    try:
        yield
    finally:
        action._task.no_log = task_no_log
        action._play_context.no_log = context_no_log


def get_crash_reason(exception: object) -> str:
    """Return why a module has crashed, or nothing. Since ansible-core 2.19, its result has an ``exception`` only."""
    event = getattr(exception, "event", None)
    return str(getattr(event, "msg", ""))


def get_result_part(result: object, name: str) -> Any:
    """Return the task, host or result of what a callback gets. Before 2.19, their names begin with an underscore."""
    return getattr(result, name if hasattr(result, name) else f"_{name}")
