#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module tomcat_validate: compares a Tomcat host or a balancer with its rendered files."""

from __future__ import annotations

DOCUMENTATION = r"""
module: tomcat_validate
short_description: Compare a Tomcat host or a balancer with its rendered files
version_added: 0.1.0
description:
  - A step of the role C(steadfast.ha.tomcat). It starts a private Tomcat or Apache with the files that differ.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: steadfast.ha.reading
options:
  config:
    description: The result of M(steadfast.ha.cluster_render) for this node.
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Validate the rendered files on the node
  steadfast.ha.cluster_validate:
    system: tomcat
"""

RETURN = r"""
validation:
  description: What has to be installed, reloaded or restarted, and why the files would not work.
  type: dict
  returned: always
  sample: {errors: [], missing: [], instances: {main: [server.xml differs]}, apache_action: none}
"""

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.steadfast.ha.plugins.module_utils.systems.tomcat.validate import validate


def main() -> None:
    module = AnsibleModule({"config": {"type": "dict", "required": True}}, supports_check_mode=True)
    module.exit_json(changed=False, validation=validate(module.run_command, module.params["config"]))


if __name__ == "__main__":
    main()
