#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module heartbeat_trial: compares a node with the files that it is to have, and says what the change would take."""

from __future__ import annotations

DOCUMENTATION = r"""
module: heartbeat_trial
short_description: Compare a node with its new heartbeat configuration
version_added: 0.1.0
description:
  - Runs the same check as C(hbctl check) on a configuration that is not yet in place, and compares it with what the
    node has and with what its daemon runs.
  - Works on a node on which nothing is installed yet, because the checker comes with the module.
  - Changes nothing. In check mode it reports C(changed) for a node that would change.
author: the steadfast.ha authors (@steadfast-ha)
attributes:
  check_mode:
    description: >-
      Runs in check mode as it does without, but services and programs need not be on the machine yet. Interfaces always
      have to.
    support: full
  diff_mode:
    description: Shows in check mode what would change in files, but for those with secrets.
    support: full
options:
  authkeys:
    description: The new authkeys.
    type: str
    required: true
  secret_ha_cf:
    description: The new ha.cf, if it has passwords of fence devices. Otherwise it is part of O(draft).
    type: str
    default: ""
  secrets:
    description: Other files with secrets, each path to the SHA-256 of what is to be in it.
    type: dict
    default: {}
  draft:
    description: What else belongs to the draft of this node, as M(steadfast.ha.cluster_plan) returns it.
    type: dict
    required: true
  runtime_dir:
    description: Folder of the daemon's control socket.
    type: path
    default: /run/heartbeat
notes:
  - Needs root.
"""

EXAMPLES = r"""
- name: Compare the node with its draft
  steadfast.ha.heartbeat_trial:
    authkeys: "{{ drafted.drafts[inventory_hostname].authkeys }}"
    draft: "{{ drafted.drafts[inventory_hostname].draft }}"
  register: trial
"""

RETURN = r"""
objections:
  description: What makes the files unusable here. Findings in a file begin with C(file:line:column).
  type: list
  elements: str
  returned: always
  sample: ["/etc/ha.d/ha.cf:3:1: error: unknown directive 'keepalife' (did you mean 'keepalive'?)"]
warnings_found:
  description: What is doubtful, in the same form.
  type: list
  elements: str
  returned: always
  sample: []
action:
  description: What the daemon of this node needs, V(none), V(reload), V(restart) or V(start).
  type: str
  returned: always
  sample: restart
reasons:
  description: Why, for people.
  type: list
  elements: str
  returned: always
  sample: ["/etc/ha.d/ha.cf differs"]
prepare:
  description: What is missing beside the daemon.
  type: list
  elements: str
  returned: always
  sample: ["user hacluster"]
metrics:
  description: Why the service that writes metrics has to be changed.
  type: list
  elements: str
  returned: always
  sample: []
left:
  description: Files with metrics that nobody writes any more.
  type: list
  elements: str
  returned: always
  sample: []
hazards:
  description: Why nodes with the running and with the wanted configuration would not hear each other.
  type: list
  elements: str
  returned: always
  sample: []
departed:
  description: Nodes that the new configuration does not have any more, and their states as the daemon sees them.
  type: dict
  returned: always
  sample: {node3: active}
new_addresses:
  description: >-
    The VIPs that the present configuration does not have. Each has C(address), C(is_local) (in a network of the
    node), C(is_gateway), and the C(mac) that answers there, if any.
  type: list
  elements: dict
  returned: always
  sample: [{address: 192.0.2.10, is_local: true, is_gateway: false, mac: ""}]
ends:
  description: Addresses that this node holds and that nobody will have.
  type: list
  elements: str
  returned: always
  sample: []
foreign:
  description: Files that would be replaced, and that the role did not write.
  type: list
  elements: str
  returned: always
  sample: [/etc/ha.d/ha.cf]
migration:
  description: Which daemon runs, what it holds, and what becomes of each line of the files.
  type: dict
  returned: in a migration
  sample: {daemon: Linux-HA, is_done: false}
is_running:
  description: Whether a heartbeat daemon runs on the node, even if it does not answer.
  type: bool
  returned: always
  sample: true
configuration_hash:
  description: What the daemon will report as its C(configuration_hash) when it runs the wanted files. Empty on errors.
  type: str
  returned: always
  sample: 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
"""

import os

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.steadfast.ha.plugins.module_utils.common.refusal import NEEDS_ROOT
from ansible_collections.steadfast.ha.plugins.module_utils.heartbeat.control.client import ask
from ansible_collections.steadfast.ha.plugins.module_utils.heartbeat_cluster.trial import compare


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "authkeys": {"type": "str", "required": True, "no_log": True},
            "secret_ha_cf": {"type": "str", "default": "", "no_log": True},
            "secrets": {"type": "dict", "default": {}, "no_log": True},
            "draft": {"type": "dict", "required": True},
            "runtime_dir": {"type": "path", "default": "/run/heartbeat"},
        },
        supports_check_mode=True,
    )
    if os.geteuid():
        module.fail_json(msg=NEEDS_ROOT)
    given = module.params
    found = compare(
        lambda command: module.run_command(list(command), expand_user_and_vars=False),
        lambda: ask({"command": "status"}, given["runtime_dir"]),
        {**given["draft"], **{name: given[name] for name in ("authkeys", "secret_ha_cf", "secrets")}},
        is_installed=not module.check_mode,
    )
    differs = bool(found["prepare"] or found["metrics"] or found["action"] != "none")
    module.exit_json(changed=module.check_mode and differs, **found)


if __name__ == "__main__":
    main()
