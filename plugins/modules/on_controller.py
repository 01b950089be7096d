#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin on_controller."""

from __future__ import annotations

DOCUMENTATION = r"""
module: on_controller
short_description: Run a module on the controller, without sudo
version_added: 2.0.0
description:
  - Internal. The module runs with the user and the Python of Ansible itself.
  - Unlike with C(delegate_to), variables such as C(ansible_become) and C(ansible_connection) have no effect.
author: the steadfast.ha authors (@steadfast-ha)
attributes:
  check_mode: {description: As the module supports it., support: full}
  diff_mode: {description: As the module supports it., support: full}
options:
  module: {description: The full name of the module., type: str, required: true}
  arguments: {description: Its arguments., type: dict, required: true}
"""

EXAMPLES = r"""
- name: Create the backup directory
  steadfast.ha.on_controller:
    module: ansible.builtin.file
    arguments: {path: backup, state: directory, mode: "0700"}
"""

RETURN = r"""
msg:
  description: Why the module has failed. The other keys are those of the module, too.
  type: str
  returned: failure
"""
