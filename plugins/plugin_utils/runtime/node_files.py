# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads a file of a node with the shell, as the action raw does. The module slurp would start Python for it."""

from __future__ import annotations

import base64
import shlex

from ansible.errors import AnsibleActionFail
from ansible.plugins.action import ActionBase

from ...module_utils.host.process import NEEDS_ROOT
from ...module_utils.pipeline.errors import explain_missing_sudo
from .ansible_internals import hide_output

_MARK = "steadfast-file-follows"


def read_node_file(action: ActionBase, path: str) -> bytes:
    """Return the content, or b"" if the file does not exist. Raises AnsibleActionFail."""
    with hide_output(action):
        result = action._low_level_execute_command(f"echo {_MARK}; LC_ALL=C base64 -- {shlex.quote(path)} 2>&1")
    # A login script or sudo may have printed something before.
    output = result["stdout"].rpartition(_MARK)[2].strip()
    if result["rc"] == 0:
        return base64.b64decode(output)
    if output.endswith("No such file or directory"):
        return b""
    reason = output or result["stderr"].strip()
    raise AnsibleActionFail(f"cannot read {path}: {explain_missing_sudo(reason) or f'{reason}. {NEEDS_ROOT}'}")
