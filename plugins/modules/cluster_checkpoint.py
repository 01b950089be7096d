#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module cluster_checkpoint: saves the state of a node before a change, and restores it."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_checkpoint
short_description: Save the state of a node before a change, or restore it
version_added: 4.0.0
description:
  - Internal. The state is in C(/var/lib/steadfast-checkpoint), which only root can read.
  - See C(plugins/module_utils/checkpoint/types.py) for the dictionaries.
author: the steadfast.ha authors (@steadfast-ha)
attributes:
  check_mode:
    description: In check mode, the roles only compare.
    support: partial
  diff_mode:
    description: Shows no differences.
    support: none
options:
  step:
    description:
      - V(save) adds to the checkpoint, V(compare) reads it, V(restore) takes a part back, and V(drop) removes it.
      - V(undone) records that the way back of this node has ended, and V(failed) that it has failed.
      - V(keep) records that the failed change stays.
    type: str
    choices: [save, compare, restore, undone, failed, keep, drop]
    required: true
  name:
    description: The name of the checkpoint. Set by the action.
    type: str
    required: true
  change:
    description: For V(save). Set by the action.
    type: dict
  scope:
    description: For V(save). Set by the action.
    type: dict
  restore:
    description: For V(restore).
    type: dict
notes:
  - Needs root.
"""

EXAMPLES = r"""
- name: Save the former state
  steadfast.ha.cluster_checkpoint:
    step: save
"""

RETURN = r"""
difference:
  description: How the node differs from its checkpoint, after V(compare), V(undone) and V(failed). Otherwise null.
  type: dict
  returned: success
"""

import os
from collections.abc import Callable

from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.checkpoint import steps, store
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule


def main() -> None:
    """Run the module."""
    module = NodeModule(
        argument_spec={
            "step": {
                "type": "str",
                "choices": ["save", "compare", "restore", "undone", "failed", "keep", "drop"],
                "required": True,
            },
            "name": {"type": "str", "required": True},
            "change": {"type": "dict"},
            "scope": {"type": "dict"},
            "restore": {"type": "dict"},
        },
        supports_check_mode=True,
    )
    params = module.params
    step = params["step"]
    name = params["name"]
    run = module.run_in_english
    effects: dict[str, Callable[[], None]] = {
        "save": lambda: steps.save_state(run, name, params["change"], params["scope"]),
        "restore": lambda: steps.restore_state(run, name, params["restore"]),
        "undone": lambda: steps.mark_undone(name),
        "failed": lambda: steps.mark_failed(name),
        "keep": lambda: steps.mark_kept(name),
        "drop": lambda: store.drop_checkpoint(name),
    }
    os.umask(0o022)
    with module.work_as_root():
        if step in effects and not module.check_mode:
            effects[step]()
        difference = steps.compare_state(run, name) if step in ("compare", "undone", "failed") else None
        # Otherwise a node that the plan leaves alone would count as changed.
        module.exit_json(changed=step == "restore", difference=difference)


if __name__ == "__main__":
    main()
