#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module keepalived_trial: compares a node with the files that it is to have, and says what the change would take."""

from __future__ import annotations

DOCUMENTATION = r"""
module: keepalived_trial
short_description: Compare a node with its new keepalived configuration
version_added: 0.1.0
description:
  - Gives the new configuration to C(keepalived --config-test) on the node, in a folder of its own.
  - Says whether the daemon there needs nothing, a start, a reload or a restart to run it.
  - Before the node joins a virtual router, listens for VRRP of others with the same id. Unicast between others cannot
    be heard.
  - Changes nothing. In check mode it reports C(changed) for a node that would change.
author: the steadfast.ha authors (@steadfast-ha)
attributes:
  check_mode:
    description: Runs in check mode as it does without.
    support: full
  diff_mode:
    description: Shows in check mode what would change in files, without passwords.
    support: full
options:
  config:
    description: The new configuration.
    type: str
    required: true
  draft:
    description: What else belongs to the draft of this node.
    type: dict
    default: {}
    suboptions:
      config_file:
        description: Where it belongs.
        type: path
        default: /etc/keepalived/keepalived.conf
      files:
        description: Files beside it, as M(steadfast.ha.node_files) takes them. A drop-in of the unit needs a restart.
        type: list
        elements: dict
        default: []
      settings:
        description: Names of kernel settings to their values.
        type: dict
        default: {}
      units:
        description: Units that have to run and to start at boot.
        type: list
        elements: str
        default: []
      services:
        description: Units that the configuration checks.
        type: list
        elements: str
        default: []
      addresses:
        description: The VIPs, without prefix lengths.
        type: list
        elements: str
        default: []
      user:
        description: The user that runs checks.
        type: str
        default: keepalived_script
      is_enabled:
        description: Whether keepalived is to start at boot.
        type: bool
        default: true
      package:
        description: Name of the package.
        type: str
        default: keepalived
      version:
        description: Its version. Empty for any.
        type: str
        default: ""
      watch:
        description: >-
          Virtual routers that the node takes part in, each with C(name), C(interface), C(family) and
          C(virtual_router_id).
        type: list
        elements: dict
        default: []
      group:
        description: Addresses of the group's members, whose adverts are no clash.
        type: list
        elements: str
        default: []
      seconds:
        description: How long to listen; V(0) for not at all. Routers speak once a second unless told otherwise.
        type: float
        default: 3.0
notes:
  - Needs root.
"""

EXAMPLES = r"""
- name: See whether this node could run this configuration
  steadfast.ha.keepalived_trial:
    config: "{{ lookup('ansible.builtin.file', 'keepalived.conf') }}"
  register: trial
"""

RETURN = r"""
is_installed:
  description: Whether there is a keepalived here that could test it.
  type: bool
  returned: always
  sample: true
objections:
  description: What makes the configuration unusable here, in keepalived's own words. Empty when it can be used.
  type: list
  elements: str
  returned: always
  sample: ["(Line 12) Unknown keyword 'prioritty'"]
strangers:
  description: A sentence per virtual router id that somebody outside of the group uses.
  type: list
  elements: str
  returned: always
  sample:
    - >-
      192.0.2.7, which is not in this group, advertises virtual_router_id 51 on eth0 with priority 100: web needs
      another
new_addresses:
  description: >-
    The VIPs that the present configuration does not have. Each has C(address), C(is_local) (in a network of the
    node), C(is_gateway), and the C(mac) that answers there, if any.
  type: list
  elements: dict
  returned: always
  sample: [{address: 192.0.2.10, is_local: true, is_gateway: false, mac: ""}]
unknown_services:
  description: A sentence per checked service that is not installed. In check mode these are warnings instead.
  type: list
  elements: str
  returned: always
  sample: []
warnings_found:
  description: What may be a mistake, but does not stop the run.
  type: list
  elements: str
  returned: always
  sample: []
action:
  description: What the daemon of this node needs, V(none), V(reload), V(restart) or V(start).
  type: str
  returned: always
  sample: reload
reasons:
  description: Why, for people.
  type: list
  elements: str
  returned: always
  sample: ["web changes priority"]
prepare:
  description: What is missing beside the daemon.
  type: list
  elements: str
  returned: always
  sample: ["file /etc/sysctl.d/60-steadfast-keepalived.conf"]
hazards:
  description: Why nodes with the present and with the new configuration would not hear each other.
  type: list
  elements: str
  returned: always
  sample: []
in_step:
  description: >-
    What of the change all nodes have to load at once, since their adverts would not fit each other's configuration.
  type: list
  elements: str
  returned: always
  sample: ["web changes virtual_ipaddress"]
keeps_copy:
  description: Whether the present file has something that the role did not write, so that a copy has to be kept.
  type: bool
  returned: always
  sample: false
"""

import os

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.steadfast.ha.plugins.module_utils.common.files import text_of
from ansible_collections.steadfast.ha.plugins.module_utils.common.refusal import NEEDS_ROOT
from ansible_collections.steadfast.ha.plugins.module_utils.keepalived.listen import taken
from ansible_collections.steadfast.ha.plugins.module_utils.keepalived.trial import compare


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "config": {"type": "str", "required": True, "no_log": True},
            "draft": {
                "type": "dict",
                "default": {},
                "apply_defaults": True,
                "options": {
                    "config_file": {"type": "path", "default": "/etc/keepalived/keepalived.conf"},
                    "files": {"type": "list", "elements": "dict", "default": []},
                    "settings": {"type": "dict", "default": {}},
                    "units": {"type": "list", "elements": "str", "default": []},
                    "services": {"type": "list", "elements": "str", "default": []},
                    "addresses": {"type": "list", "elements": "str", "default": []},
                    "user": {"type": "str", "default": "keepalived_script"},
                    "is_enabled": {"type": "bool", "default": True},
                    "package": {"type": "str", "default": "keepalived"},
                    "version": {"type": "str", "default": ""},
                    "watch": {"type": "list", "elements": "dict", "default": []},
                    "group": {"type": "list", "elements": "str", "default": []},
                    "seconds": {"type": "float", "default": 3.0},
                },
            },
        },
        supports_check_mode=True,
    )
    draft = {**module.params["draft"], "config": module.params["config"]}
    if os.geteuid():
        module.fail_json(msg=NEEDS_ROOT)
    found = compare(
        lambda command: module.run_command(list(command), expand_user_and_vars=False), draft, module.check_mode
    )
    try:
        strangers = taken(draft["watch"], text_of(draft["config_file"]), draft["group"], draft["seconds"])
    except OSError as error:
        module.fail_json(msg=f"cannot listen for VRRP: {error}. To go on without it, set keepalived_listen_seconds=0")
    differs = bool(found["prepare"]) or found["action"] != "none"
    module.exit_json(changed=module.check_mode and differs, strangers=strangers, **found)


if __name__ == "__main__":
    main()
