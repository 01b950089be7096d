#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module redis_cluster_validate: test the rendered files of a node, and compare them with what runs."""

from __future__ import annotations

DOCUMENTATION = r"""
module: redis_cluster_validate
short_description: Test the rendered files of the Redis or Valkey instances of a node
version_added: 0.1.0
description:
  - Internal module of the role C(redis_cluster). Starts the real server for a moment with each configuration, on a
    spare loopback port, and compares the result with the running instance. Changes nothing.
author: the steadfast.ha authors (@steadfast-ha)
attributes:
  check_mode:
    description: It never changes anything.
    support: full
  diff_mode:
    description: The diffs are part of the result.
    support: none
options:
  config:
    description: The result of the step render.
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Validate the rendered files on the node
  steadfast.ha.cluster_validate:
    system: redis_cluster
"""

RETURN = r"""
validation:
  description: Errors, diffs, what each instance needs, and on one node the steps that the cluster needs.
  type: dict
  returned: success
"""

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.steadfast.ha.plugins.module_utils.pipeline.errors import NEEDS_ROOT
from ansible_collections.steadfast.ha.plugins.module_utils.systems.redis_cluster.validate import validate_node


def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec={"config": {"type": "dict", "required": True}}, supports_check_mode=True)
    try:
        module.exit_json(changed=False, validation=validate_node(module.run_command, module.params["config"]))
    except PermissionError as error:
        module.fail_json(msg=f"{error}. {NEEDS_ROOT}")
    except OSError as error:
        module.fail_json(msg=str(error))


if __name__ == "__main__":
    main()
