# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Callback: no module runs. Its result comes from the file HOST.json in the directory STAND_INS."""

from __future__ import annotations

import json
import os
from pathlib import Path
from typing import Any

from ansible.plugins.action import ActionBase
from ansible.plugins.callback import CallbackBase


def _read_result(_action: ActionBase, module: str, task_vars: Any, **_options: object) -> object:
    path = Path(os.environ["STAND_INS"], f"{task_vars['inventory_hostname']}.json")
    return json.loads(path.read_bytes())[module.rpartition(".")[2]]


class CallbackModule(CallbackBase):
    """Takes effect when it is loaded."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "aggregate"
    CALLBACK_NAME = "stand_ins"
    CALLBACK_NEEDS_ENABLED = False

    def __init__(self) -> None:
        super().__init__()
        ActionBase._execute_module = _read_result
        ActionBase._low_level_execute_command = lambda *_arguments: {"rc": 0, "stdout": "", "stderr": ""}
