# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The filter cluster_last_step."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

DOCUMENTATION = r"""
name: cluster_last_step
short_description: Choose what a node does with its checkpoint after a failed change
version_added: 4.0.0
author: the steadfast.ha authors (@steadfast-ha)
description:
  - Internal.
positional: host, error
options:
  _input:
    description: The C(failure) in the plan of the way back.
    type: dict
    required: true
  host:
    description: The node.
    type: str
    required: true
  error:
    description: Why the way back has failed, or an empty text.
    type: str
    required: true
"""

EXAMPLES = r"""
- name: End the way back
  steadfast.ha.cluster_checkpoint:
    step: "{{ __cluster_plan.failure | steadfast.ha.cluster_last_step(inventory_hostname, '') }}"
"""

RETURN = r"""
_value:
  description: A step of M(steadfast.ha.cluster_checkpoint).
  type: str
"""


def choose_step(failure: Any, host: str, error: str) -> str:
    """Return the step."""
    # Ansible loads all filter files of the collection in each task.
    from ..module_utils.pipeline.transaction.report import choose_last_step

    return choose_last_step(failure, host, error)


class FilterModule:
    """The filters of this file."""

    def filters(self) -> dict[str, Callable[..., str]]:
        """Return each filter by its name."""
        return {"cluster_last_step": choose_step}
