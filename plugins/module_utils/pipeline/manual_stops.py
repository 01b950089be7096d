# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A daemon that an operator has stopped stays stopped. It counts as redundancy that was given up."""

from __future__ import annotations

from collections.abc import Mapping

from .types import DaemonState, Findings


def list_manual_stops(states: Mapping[str, DaemonState]) -> list[str]:
    """Return one message for each node that was stopped by hand."""
    return [f"{host}: {state['manual_stop']}" for host, state in states.items() if state["manual_stop"]]


def check_manual_stops(states: Mapping[str, DaemonState]) -> Findings:
    """Return these messages as warnings, or as errors if no node is left that could serve."""
    messages = list_manual_stops(states)
    if not messages or any(state["running"] for state in states.values()):
        return Findings(warnings=messages)
    return Findings(errors=["no node runs, so no client is served", *messages])
