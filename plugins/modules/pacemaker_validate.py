#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module pacemaker_validate: tests the rendered files and the declared CIB on a node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: pacemaker_validate
short_description: Test a new configuration on a node of a Pacemaker cluster
version_added: 0.1.0
description:
  - Internal. A step of the role C(steadfast.ha.pacemaker), run by M(steadfast.ha.cluster_validate).
  - Runs C(corosync -t), C(crm_verify) and C(crm_simulate). For an upgrade, it updates the package lists.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: steadfast.ha.reading
options:
  config:
    description: What M(steadfast.ha.cluster_render) has returned for this node. It contains secrets.
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Validate the rendered files on the node
  steadfast.ha.cluster_validate:
    system: pacemaker
"""

RETURN = r"""
validation:
  description: Errors, diffs, and what the node lacks.
  type: dict
  returned: success
  sample: {errors: [], missing_packages: [pcs], is_pending: true}
"""

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.steadfast.ha.plugins.module_utils.host.process import HostError
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker.cli import make_cli
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker.validate import validate_node


def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec={"config": {"type": "dict", "required": True}}, supports_check_mode=True)
    try:
        validation = validate_node(make_cli(module), module.params["config"], check_mode=module.check_mode)
    except HostError as error:
        module.fail_json(msg=str(error))
    else:
        module.exit_json(changed=False, validation=validation)


if __name__ == "__main__":
    main()
