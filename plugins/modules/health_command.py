#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module health_command: installs the command steadfast-health."""

from __future__ import annotations

DOCUMENTATION = r"""
module: health_command
short_description: Install the command steadfast-health and its timer
version_added: 4.0.0
description:
  - Internal. Its action takes the options from the plan.
author: the steadfast.ha authors (@steadfast-ha)
attributes:
  check_mode:
    description: It does not run in check mode.
    support: none
  diff_mode:
    description: Shows no differences.
    support: none
options:
  name:
    description: The name of the file with the settings.
    type: str
    required: true
  settings:
    description: See C(Settings) in C(plugins/module_utils/health/settings.py).
    type: dict
    required: true
  files:
    description: The program and its units.
    type: list
    elements: dict
    required: true
notes:
  - Needs root.
"""

EXAMPLES = r"""
- name: Install steadfast-health, or update it
  steadfast.ha.health_command:
"""

import os

from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.health.installation import install_command
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule


def main() -> None:
    """Run the module."""
    module = NodeModule(
        argument_spec={
            "name": {"type": "str", "required": True},
            "settings": {"type": "dict", "required": True},
            "files": {"type": "list", "elements": "dict", "required": True},
        }
    )
    os.umask(0o022)
    with module.work_as_root(". steadfast-health is not installed. Correct that, then run this again."):
        install_command(module.run_in_english, module.params["name"], module.params["settings"], module.params["files"])
    module.exit_json(changed=True)


if __name__ == "__main__":
    main()
