# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filter load_system: imports a system once for all tasks that follow."""

from __future__ import annotations

import functools
import gc
from collections.abc import Callable

DOCUMENTATION = r"""
name: load_system
short_description: Import the code of a system, and return its name
version_added: 1.0.0
author: the steadfast.ha authors (@steadfast-ha)
description:
  - Internal. Ansible renders the name of a task in its main process, and then forks for each task and host.
    With this filter in a name, the forks need not compile the system again. It affects only the speed.
options:
  _input:
    description: Name of the system.
    type: str
    required: true
"""

EXAMPLES = r"""
- name: Check the variables of {{ 'keepalived' | steadfast.ha.load_system }}
  steadfast.ha.cluster_params:
    system: keepalived
"""

RETURN = r"""
_value:
  description: The input.
  type: str
"""


@functools.cache  # Garbage that is frozen is never freed. So freeze only once for a system.
def _load_once(name: str) -> None:
    from ..plugin_utils.systems import SYSTEMS  # Ansible loads all filter files together

    if name in SYSTEMS:
        SYSTEMS[name]()
    # Otherwise the garbage collector of each fork would visit all objects that exist now, and so copy their memory.
    gc.freeze()


def load_system(name: str) -> str:
    """Import a system, and return its name. An unknown name is left to the task, which refuses it."""
    _load_once(str(name))
    return name


class FilterModule:
    """The filters of this file."""

    def filters(self) -> dict[str, Callable[[str], str]]:
        """Return each filter by its name."""
        return {"load_system": load_system}
