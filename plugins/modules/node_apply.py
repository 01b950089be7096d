#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module node_apply: carries out one change of the role node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: node_apply
short_description: Carry out one change of the role node
version_added: 0.1.0
description:
  - Internal. Writes the files and runs the commands of one row of the plan, and records what an undo has to restore.
author: the steadfast.ha authors (@steadfast-ha)
attributes:
  check_mode:
    description: In check mode the role ends after its plan.
    support: none
  diff_mode:
    description: The plan shows the differences.
    support: none
options:
  change:
    description: The change, from M(steadfast.ha.cluster_render).
    type: dict
    required: true
  step:
    description:
      - V(apply) makes the change. V(record) only records the state before it.
      - A network change takes V(start), which sets the rollback timer, then V(test), then V(keep) or V(undo).
      - Other changes that could cut Ansible off have V(timer) before them, and V(keep) after them.
    type: str
    choices: [apply, record, timer, start, test, keep, undo]
    default: apply
"""

EXAMPLES = r"""
- name: Set the kernel settings
  steadfast.ha.node_apply:
    change: "{{ __cluster_files.node.config.changes.sysctl }}"
"""

RETURN = r"""
problems:
  description: Why a network change cannot be kept.
  type: list
  elements: str
  returned: success
  sample: [10.0.0.2 does not answer]
"""

import os
from collections.abc import Callable
from typing import Optional

from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.host.process import HostError
from ansible_collections.steadfast.ha.plugins.module_utils.node import apply, rollback


def main() -> None:
    """Run the module."""
    module = NodeModule(
        argument_spec={
            "change": {"type": "dict", "required": True},
            "step": {
                "type": "str",
                "choices": ["apply", "record", "timer", "start", "test", "keep", "undo"],
                "default": "apply",
            },
        }
    )
    change = module.params["change"]
    step = module.params["step"]
    os.umask(0o022)
    run = module.run_in_english
    steps: dict[str, Callable[[], Optional[list[str]]]] = {
        "apply": lambda: apply.apply_change(run, change),
        "record": lambda: apply.record_begin(change),
        "timer": lambda: rollback.set_timer(run, change),
        "start": lambda: rollback.start_change(run, change),
        "test": lambda: rollback.check_change(run, change["guard"]),
        "keep": lambda: rollback.keep_change(run, change),
        "undo": lambda: rollback.undo_change(run),
    }
    try:
        module.exit_json(changed=step != "test", problems=steps[step]() or [])
    except (HostError, OSError) as error:
        module.fail_json(msg=f"Cannot {change['action']}: {error}. Correct that, then run this again.")


if __name__ == "__main__":
    main()
