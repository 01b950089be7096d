#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module mod_jk_info: asks the status worker of mod_jk."""

from __future__ import annotations

DOCUMENTATION = r"""
module: mod_jk_info
short_description: Ask the status worker of mod_jk about its workers
version_added: 0.1.0
description:
  - Runs on a balancer and asks its own Apache.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: steadfast.ha.reading
options:
  url:
    description: URL of the status worker.
    type: str
    default: http://127.0.0.1:8019/jk-status
  activations:
    description: Member to the activation that it should have. Others should be V(active).
    type: dict
    default: {}
"""

EXAMPLES = r"""
- name: See which workers are healthy
  steadfast.ha.mod_jk_info:
  register: balancer
"""

RETURN = r"""
running:
  description: Whether the status worker answered.
  type: bool
  returned: always
  sample: true
workers:
  description:
    - Per member of a balancer, C(state), C(activation), C(busy), C(sessions), C(errors), C(elected) and its
      C(balancer). A member of several balancers is shown as in the first. RV(problems) covers all of them.
  type: dict
  returned: always
  sample: {web1: {state: OK, activation: active, busy: 0, sessions: 3, errors: 0, elected: 9, balancer: lb, name: web1}}
problems:
  description: What is wrong, one sentence each.
  type: list
  elements: str
  returned: always
  sample: ["worker web1 is ERR"]
"""


import dataclasses

from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.systems.tomcat.read.status import (
    find_faults,
    read_members,
)


def main() -> None:
    """Run the module."""
    module = NodeModule(
        argument_spec={
            "url": {"type": "str", "default": "http://127.0.0.1:8019/jk-status"},
            "activations": {"type": "dict", "default": {}},
        },
        supports_check_mode=True,
    )
    url = module.params["url"]
    try:
        members = read_members(url)
    except (OSError, ValueError) as error:
        module.exit_json(changed=False, running=False, workers={}, problems=[f"{url} does not answer: {error}"])
    workers = {member.name: dataclasses.asdict(member) for member in reversed(members)}
    problems = [fault["text"] for fault in find_faults(members, module.params["activations"])]
    module.exit_json(changed=False, running=True, workers=workers, problems=problems)


if __name__ == "__main__":
    main()
