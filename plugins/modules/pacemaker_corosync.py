#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module pacemaker_corosync: writes the files that make a machine a member of a cluster, or sets them aside."""

from __future__ import annotations

DOCUMENTATION = r"""
module: pacemaker_corosync
short_description: Write corosync.conf and its key, or take a machine out of its cluster
version_added: 0.1.0
description:
  - A step of the role C(steadfast.ha.pacemaker). Of files that the role did not write, dated copies are kept.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: steadfast.ha.pacemaker
attributes:
  check_mode:
    description: The plan of the role says what would change.
    support: none
  diff_mode:
    description: The plan of the role shows the differences.
    support: none
options:
  state:
    description:
      - V(written) puts both files in place. While pacemaker is stopped, its CIB gets the node names of O(content).
      - V(stopped) stops pacemaker and corosync.
      - V(reset) also disables them, and sets C(corosync.conf), the key, the CIB and the tokens of pcs aside.
    type: str
    choices: [written, stopped, reset]
    default: written
  content:
    description: Content of C(corosync.conf).
    type: str
  authkey:
    description: Key of the cluster in base64.
    type: str
"""

EXAMPLES = r"""
- name: Remove the cluster's files from a machine
  steadfast.ha.pacemaker_corosync:
    state: reset
"""

RETURN = r"""
copies:
  description: The dated copies.
  type: list
  elements: str
  returned: always
  sample: [/var/lib/pacemaker/cib.20260101T120000]
"""

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.steadfast.ha.plugins.module_utils.host.process import HostError
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker import files
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker.cli import make_cli
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker.corosync.parser import ParseError
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker.layout import LAYOUT_OPTION


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["written", "stopped", "reset"], "default": "written"},
            "content": {"type": "str"},
            "authkey": {"type": "str", "no_log": True},
            "layout": LAYOUT_OPTION,
        },
        required_if=[("state", "written", ("content", "authkey"))],
    )
    cli, state, layout = make_cli(module), module.params["state"], module.params["layout"]
    try:
        if state == "written":
            changed, copies = files.write_files(cli, layout, module.params["content"], module.params["authkey"])
        else:
            files.stop_services(cli, layout, disable=state == "reset")
            changed, copies = True, files.set_files_aside(cli, layout) if state == "reset" else []
    except ParseError as error:
        module.fail_json(msg=f"content, line {error.line}: {error}")
    except (HostError, OSError) as error:
        module.fail_json(msg=str(error))
    else:
        module.exit_json(changed=changed, copies=copies)


if __name__ == "__main__":
    main()
