#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module cluster_units: lets systemd test units that are not in place yet."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_units
short_description: Test new systemd units
version_added: 1.0.0
description:
  - Internal. M(steadfast.ha.cluster_render) runs it for units and drop-ins from a user's template.
  - Gives each one to C(systemd-analyze verify), unless the node has that text already.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: steadfast.ha.reading
options:
  units:
    description: The path of each file on the node, and its new text.
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Test a unit
  steadfast.ha.cluster_units:
    units:
      /etc/systemd/system/web.service: "[Service]\nExecStart=/usr/sbin/nginx\n"
"""

RETURN = r"""
reports:
  description: For each path that was tested, the lists C(errors), C(missing_programs) and C(warnings).
  type: dict
  returned: success
"""

from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.host.systemd import verify_changed_units


def main() -> None:
    """Run the module."""
    module = NodeModule(argument_spec={"units": {"type": "dict", "required": True}}, supports_check_mode=True)
    reports = verify_changed_units(module.run_command, module.params["units"])
    module.exit_json(changed=False, reports=reports)


if __name__ == "__main__":
    main()
