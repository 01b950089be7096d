#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module pacemaker_password: gives a system user a password, which no command line shows."""

from __future__ import annotations

DOCUMENTATION = r"""
module: pacemaker_password
short_description: Give a system user a password
version_added: 0.1.0
description:
  - Compares a password with what C(/etc/shadow) has, by the system's own C(crypt), and sets it by C(chpasswd) when it
    is another.
  - Neither the password nor its hash appears on a command line. Works for every method that the system knows.
author: the steadfast.ha authors (@steadfast-ha)
attributes:
  check_mode:
    description: In check mode nothing is set. A user that is not there yet counts as changed.
    support: full
  diff_mode:
    description: There is nothing that may be shown.
    support: none
options:
  user:
    description: The user.
    type: str
    required: true
  password:
    description: Its password.
    type: str
    required: true
  pcs_hosts:
    description: Name to address of nodes on which pcs then logs in with this password, to get its tokens.
    type: dict
    default: {}
"""

EXAMPLES = r"""
- name: Give hacluster a password
  steadfast.ha.pacemaker_password:
    user: hacluster
    password: "{{ vaulted_password }}"
"""

RETURN = r"""
user:
  description: The user.
  type: str
  returned: always
  sample: hacluster
"""

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker.password import (
    read_password_hash,
    verify_password,
)


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "user": {"type": "str", "required": True},
            "password": {"type": "str", "required": True, "no_log": True},
            "pcs_hosts": {"type": "dict", "default": {}},
        },
        supports_check_mode=True,
    )
    user, password = module.params["user"], module.params["password"]
    if not password or "\n" in password:
        module.fail_json(msg="password: must be one line, and not empty")
    differs = not verify_password(password, read_password_hash(user))
    hosts = [word for name, address in module.params["pcs_hosts"].items() for word in (name, f"addr={address}")]
    if differs and not module.check_mode:
        module.run_command(["chpasswd"], data=f"{user}:{password}", check_rc=True)
    if hosts and not module.check_mode:
        module.run_command(["pcs", "host", "auth", "-u", user, *hosts], data=password, check_rc=True)
    module.exit_json(changed=differs or bool(hosts), user=user)


if __name__ == "__main__":
    main()
