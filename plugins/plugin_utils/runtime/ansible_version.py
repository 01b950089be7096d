# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuses an ansible-core that is too old. Ansible itself only warns, and fails later, on the nodes."""

from __future__ import annotations

from ansible.plugins.action import ActionBase

from .ansible_internals import ANSIBLE_VERSION, StopError
from .output import stop_with_reason

#: as in meta/runtime.yml
OLDEST = (2, 16)
_REMEDY = """Nothing was changed. Get a newer one on this machine, the controller.
On Debian and Ubuntu, run these, and log in again:
  sudo apt install pipx
  pipx install --force ansible-core && pipx ensurepath
On EL 9 it needs a newer Python:
  sudo dnf install python3.12
  python3.12 -m venv ~/ansible && . ~/ansible/bin/activate
  pip install ansible-core"""


def refuse_old_ansible(action: ActionBase) -> None:
    """For each action that is the first task of a playbook or a role. Raises AnsibleActionFail."""
    if ANSIBLE_VERSION >= OLDEST:
        return
    present, oldest = (f"{major}.{minor}" for major, minor in (ANSIBLE_VERSION, OLDEST))
    try:
        stop_with_reason(action, f"ansible-core {present} is too old: steadfast.ha needs {oldest} or newer.\n{_REMEDY}")
    except StopError as error:
        error.result.pop("exception", None)  # Otherwise these versions announce a traceback.
        raise
