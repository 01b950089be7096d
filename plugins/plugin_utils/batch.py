# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the hosts that run a task together."""

from __future__ import annotations

from ..module_utils.pipeline.types import Variables


def list_batch(task_vars: Variables) -> list[str]:
    """Return the hosts of the batch. The role maintain has several clusters in one play, and takes one at a time."""
    hosts = [str(host) for host in task_vars["ansible_play_batch"]]
    if "__maintain_node" not in task_vars:
        return hosts
    return [host for host in hosts if host in task_vars["__maintain_stage"]["hosts"]]
