#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module mod_jk_config: writes the rendered files of a balancer, and loads them into Apache."""

from __future__ import annotations

DOCUMENTATION = r"""
module: mod_jk_config
short_description: Write the files of a balancer, and load them into Apache
version_added: 0.1.0
description:
  - A step of the role C(steadfast.ha.tomcat). A private Apache tests the files first.
  - If Apache does not serve with them, it gets its former files back at once.
  - Gives each worker the activation that the files set, or that an operator has set by hand.
author: the steadfast.ha authors (@steadfast-ha)
attributes:
  check_mode:
    description: M(steadfast.ha.tomcat_validate) reports what would change.
    support: none
  diff_mode:
    description: M(steadfast.ha.tomcat_validate) shows the differences.
    support: none
options:
  config:
    description: The part for the balancer in the result of M(steadfast.ha.cluster_render).
    type: dict
    required: true
  step:
    description: Which files of a rolling change to load. V(0) means the final ones.
    type: int
    default: 0
"""

EXAMPLES = r"""
- name: Load the final files
  steadfast.ha.mod_jk_config:
    config: "{{ __tomcat_render.config.balancer }}"
"""

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.steadfast.ha.plugins.module_utils.systems.tomcat.mod_jk.service import Apache


def main() -> None:
    module = AnsibleModule({"config": {"type": "dict", "required": True}, "step": {"type": "int", "default": 0}})
    changed, failure = Apache(module.run_command, module.params["config"], module.params["step"]).apply()
    if failure:
        module.fail_json(changed=changed, msg=failure)
    module.exit_json(changed=changed)


if __name__ == "__main__":
    main()
