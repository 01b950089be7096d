#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module pacemaker_step: the steps of the role pacemaker that run on a node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: pacemaker_step
short_description: Run a step of the role pacemaker on a node
version_added: 0.1.0
description:
  - Internal. The role C(pacemaker) uses it.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: steadfast.ha.pacemaker
attributes:
  check_mode:
    description: Changes nothing.
    support: partial
    details: Only the step V(password) runs.
  diff_mode:
    description: The plan shows the differences.
    support: none
options:
  step:
    description:
      - V(write) writes C(corosync.conf) and the key. While Pacemaker is stopped, it also renames nodes in the CIB.
      - V(keys) writes the keys of Pacemaker Remote and of C(fence_xvm).
      - V(stop) stops Pacemaker and corosync. V(reset) also disables them, and sets their files aside.
      - V(password) sets the password of O(user), and authenticates pcs on O(pcs_hosts).
      - V(write_sbd_disks) writes the header of SBD on O(disks). V(check_sbd_disks) fails unless they have these uuids.
      - V(meet) waits until corosync has its members and links.
      - V(note_maintenance) writes into the checkpoint that maintenance mode begins.
      - V(undo) takes the saved pushes of the CIB back. V(rename) gives a stopped node the names of C(corosync.conf).
    type: str
    choices:
      - write
      - keys
      - stop
      - reset
      - password
      - write_sbd_disks
      - check_sbd_disks
      - meet
      - note_maintenance
      - undo
      - rename
    required: true
  config:
    description: For V(keys), the result of M(steadfast.ha.cluster_render). It contains secrets.
    type: dict
  content:
    description: For V(write), the text of C(corosync.conf).
    type: str
  authkey:
    description: For V(write), the key of corosync in base64.
    type: str
  disks:
    description: Path of each disk of SBD, and the uuid that it must have now. An empty one means a blank disk.
    type: dict
  watchdog_timeout:
    description: For V(write_sbd_disks), in seconds.
    type: int
  user:
    description: For V(password), the system user.
    type: str
  password:
    description: For V(password), the password of that user.
    type: str
  arguments:
    description: For V(meet) and V(undo). See C(Meet) and C(Undo) in C(systems/pacemaker/change/phases.py).
    type: dict
  pcs_hosts:
    description: For V(password), name and address of each node.
    type: dict
    default: {}
"""

EXAMPLES = r"""
- name: Stop Pacemaker and corosync
  steadfast.ha.pacemaker_step:
    step: stop
"""

RETURN = r"""
uuids:
  description: The uuids of the new headers.
  type: list
  elements: str
  returned: for the step write_sbd_disks
stays:
  description: What was not taken back, one sentence each.
  type: list
  elements: str
  returned: for the step undo
copies:
  description: The dated copies of the files that were replaced or removed.
  type: list
  elements: str
  returned: for the steps write, keys, reset and rename
"""

from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.checkpoint.store import save_entry
from ansible_collections.steadfast.ha.plugins.module_utils.host.files import read_text
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.host.process import HostError
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker.change import (
    apply,
    keys,
    links,
    pcs,
    sbd_disks,
    undo,
)
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker.config.corosync.parser import ParseError
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker.config.layout import (
    LAYOUT_OPTION,
    complete_layout,
    get_config_path,
)
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker.read.cli import make_cli
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker.read.saved_change import (
    CHECKPOINT,
    MAINTENANCE_ENTRY,
)


def _write_corosync_files(module: NodeModule) -> None:
    params = module.params
    try:
        changed, copies = apply.write_files(params["layout"], params["content"], params["authkey"])
    except ParseError as error:
        module.fail_json(msg=f"The new corosync.conf is invalid in line {error.line}: {error}")
    else:
        module.exit_json(changed=changed, copies=copies)


def _write_keys(module: NodeModule) -> None:
    changed, copies = keys.write_keys(module.params["config"]["keys"], module.params["layout"])
    module.exit_json(changed=changed, copies=copies)


def _stop_cluster_services(module: NodeModule) -> None:
    apply.stop_services(make_cli(module), module.params["layout"], disable=False)
    module.exit_json(changed=True)


def _reset_node(module: NodeModule) -> None:
    """Stop and disable the cluster services, and replace the cluster's files by dated copies."""
    cli = make_cli(module)
    layout = module.params["layout"]
    apply.stop_services(cli, layout, disable=True)
    module.exit_json(changed=True, copies=apply.set_files_aside(layout))


def _set_password(module: NodeModule) -> None:
    """Set the password of a user if it differs, and authenticate pcs with it. No command line shows the password."""
    user = module.params["user"]
    password = module.params["password"]
    if not password or "\n" in password:
        module.fail_json(msg="password: must be one line, and not empty")
    is_new = not pcs.verify_password(password, pcs.read_password_hash(user))
    hosts = [word for name, address in module.params["pcs_hosts"].items() for word in (name, f"addr={address}")]
    if is_new and not module.check_mode:
        module.run_command(["chpasswd"], data=f"{user}:{password}", check_rc=True)
    if hosts and not module.check_mode:
        module.run_command(["pcs", "host", "auth", "-u", user, *hosts], data=password, check_rc=True)
    module.exit_json(changed=is_new or bool(hosts))


def _write_sbd_disks(module: NodeModule) -> None:
    uuids = sbd_disks.write_headers(make_cli(module).run, module.params["disks"], module.params["watchdog_timeout"])
    module.exit_json(changed=True, uuids=uuids)


def _check_sbd_disks(module: NodeModule) -> None:
    sbd_disks.confirm_headers(make_cli(module).run, module.params["disks"])
    module.exit_json(changed=False)


def _wait_for_peers(module: NodeModule) -> None:
    meet = module.params["arguments"]
    if missing := links.wait_for_peers(make_cli(module), meet["ids"], meet["links_down"], meet["timeout"]):
        module.fail_json(msg=f"after {meet['timeout']} s, {'; '.join(missing)}")
    module.exit_json(changed=False)


def _note_maintenance(module: NodeModule) -> None:
    save_entry(CHECKPOINT, MAINTENANCE_ENTRY, b"")
    module.exit_json(changed=False)


def _undo_pushes(module: NodeModule) -> None:
    arguments = module.params["arguments"]
    module.exit_json(changed=True, stays=undo.undo_pushes(make_cli(module), arguments["adopted"], arguments["timeout"]))


def _rename_nodes(module: NodeModule) -> None:
    layout = module.params["layout"]
    copies = apply.rename_nodes_on_disk(layout, read_text(get_config_path(layout)))
    module.exit_json(changed=bool(copies), copies=copies)


_STEPS = {
    "write": _write_corosync_files,
    "keys": _write_keys,
    "stop": _stop_cluster_services,
    "reset": _reset_node,
    "password": _set_password,
    "write_sbd_disks": _write_sbd_disks,
    "check_sbd_disks": _check_sbd_disks,
    "meet": _wait_for_peers,
    "note_maintenance": _note_maintenance,
    "undo": _undo_pushes,
    "rename": _rename_nodes,
}


def main() -> None:
    """Run the module."""
    module = NodeModule(
        argument_spec={
            "step": {"type": "str", "choices": list(_STEPS), "required": True},
            "config": {"type": "dict"},
            "content": {"type": "str"},
            "authkey": {"type": "str", "no_log": True},
            "disks": {"type": "dict"},
            "watchdog_timeout": {"type": "int"},
            "user": {"type": "str"},
            "password": {"type": "str", "no_log": True},
            "arguments": {"type": "dict"},
            "pcs_hosts": {"type": "dict", "default": {}},
            "layout": LAYOUT_OPTION,
        },
        required_if=[
            ("step", "keys", ("config",)),
            ("step", "write", ("content", "authkey")),
            ("step", "password", ("user", "password")),
            ("step", "write_sbd_disks", ("disks", "watchdog_timeout")),
            ("step", "check_sbd_disks", ("disks",)),
            ("step", "meet", ("arguments",)),
            ("step", "undo", ("arguments",)),
        ],
        supports_check_mode=True,
    )
    module.params["layout"] = complete_layout(module.params["layout"])
    step = module.params["step"]
    if module.check_mode and step != "password":
        module.exit_json(skipped=True, msg=f"The step {step} does not run in check mode.")
    try:
        _STEPS[step](module)
    except (HostError, OSError) as error:
        module.fail_json(msg=str(error))


if __name__ == "__main__":
    main()
