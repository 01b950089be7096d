# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the check-up and the command steadfast-health need beside the reader. They have no module of Pacemaker."""

from __future__ import annotations

import tempfile

from ....host.inspection import Inspector
from ..rules.gate import check_node
from ..types import State
from .cli import Cli


def build_cli(node: Inspector) -> Cli:
    """Return Pacemaker's tools. None that a check-up uses reads its standard input."""
    return Cli(lambda arguments, _stdin: node.run(arguments), tempfile.gettempdir())


def hide_secrets(node: Inspector, state: State) -> None:
    """A run needs these values to plan a reload, and hides its states. Those of a check-up are not hidden."""
    for key in state["corosync"]["file"]["secret_keys"]:
        for settings in (state["corosync"]["loaded"], state["corosync"]["file"]["keys"]):
            if key in settings:
                settings[key] = node.hide(settings[key])
    for failure in state["failures"]:
        failure["reason"] = node.mask(failure["reason"])
    state.update(check_node(state))
