#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module pacemaker_trial: tries the draft of the role pacemaker on a node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: pacemaker_trial
short_description: Compare a node of a Pacemaker cluster with its draft
version_added: 0.1.0
description:
  - A step of the role C(steadfast.ha.pacemaker). Lets C(corosync -t), C(crm_verify) and C(crm_simulate) test the draft.
  - Changes nothing, but reads the package lists anew for an upgrade.
  - In check mode it says whether the node would change.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: steadfast.ha.reading
options:
  draft:
    description: What M(steadfast.ha.cluster_plan) has drafted for this node, with its packages.
    type: dict
    required: true
  secrets:
    description: As for M(steadfast.ha.pacemaker_cib).
    type: dict
    default: {}
  variables_only:
    description: Only check the declared resources, and return nothing but C(objections).
    type: bool
    default: false
  password:
    description: The declared password of C(hacluster).
    type: str
    default: ""
"""

EXAMPLES = r"""
- name: Compare the node with its draft
  steadfast.ha.pacemaker_trial:
    draft: "{{ __pacemaker_mine.trial | combine(__pacemaker_platform) }}"
"""

RETURN = r"""
objections:
  description: Why the draft cannot be used here. The other results are for the plan of the role.
  type: list
  elements: str
  returned: always
  sample: []
"""

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.steadfast.ha.plugins.module_utils.pacemaker.cib import Declaration
from ansible_collections.steadfast.ha.plugins.module_utils.pacemaker.tools import Failed, tools_of
from ansible_collections.steadfast.ha.plugins.module_utils.pacemaker.trial import check, trial


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "draft": {"type": "dict", "required": True},
            "secrets": {"type": "dict", "default": {}, "no_log": True},
            "variables_only": {"type": "bool", "default": False},
            "password": {"type": "str", "default": "", "no_log": True},
        },
        supports_check_mode=True,
    )
    tools, draft = tools_of(module), {**module.params["draft"], "is_check": module.check_mode}
    declared = Declaration(tools, draft["configuration"], module.params["secrets"], draft["scope"], draft["names"])
    if module.params["variables_only"]:
        module.exit_json(changed=False, objections=check(draft, declared))
    try:
        found = trial(tools, draft, declared, module.params["password"])
    except Failed as error:
        module.fail_json(msg=str(error))
    differs = draft["differs"] or any(
        value for name, value in found.items() if name not in ("undeclared", "objections")
    )
    module.exit_json(changed=module.check_mode and differs, action="change" if differs else "none", **found)


if __name__ == "__main__":
    main()
