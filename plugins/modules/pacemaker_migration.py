# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module pacemaker_migration: one step of the playbook heartbeat_to_pacemaker on one node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: pacemaker_migration
short_description: Carry out one step from heartbeat to Pacemaker, or back (internal)
version_added: 1.0.0
description:
  - Internal. The playbook C(heartbeat_to_pacemaker) uses it.
author: the steadfast.ha authors (@steadfast-ha)
extends_documentation_fragment: steadfast.ha.pacemaker
attributes:
  check_mode:
    description: Only reports.
    support: full
options:
  step:
    description: The step. Without one, the node only reports.
    type: str
    default: ""
  resources:
    description: C(pacemaker_resources) and C(pacemaker_web_servers). Those of heartbeat's files count, too.
    type: list
    elements: dict
    default: []
  config_dir:
    description: The directory of heartbeat's files.
    type: path
    default: /etc/ha.d
  service_name:
    description: Name of heartbeat's systemd unit, without C(.service).
    type: str
    default: heartbeat
  timeout:
    description: Seconds to wait for Pacemaker.
    type: float
    default: 120
"""

EXAMPLES = r"""
- name: Report what runs on this node
  steadfast.ha.pacemaker_migration:
"""

RETURN = r"""
report:
  description: The units, addresses and mounts of the node, the problems of the cluster, and why the step has failed.
  type: dict
  returned: success
"""

from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.daemon.migrate.pacemaker import convert_files
from ansible_collections.steadfast.ha.plugins.module_utils.host.files import read_text
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.host.process import HostError
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker.config.layout import (
    LAYOUT_OPTION,
    complete_layout,
)
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker.read.cli import make_cli
from ansible_collections.steadfast.ha.plugins.module_utils.systems.pacemaker.verbs.migration.steps import (
    CHANGES,
    ConvertedNode,
    run_migration_step,
)


def main() -> None:
    """Run the module."""
    module = NodeModule(
        argument_spec={
            "step": {"type": "str", "default": ""},
            "resources": {"type": "list", "elements": "dict", "default": []},
            "config_dir": {"type": "path", "default": "/etc/ha.d"},
            "service_name": {"type": "str", "default": "heartbeat"},
            "layout": LAYOUT_OPTION,
            "timeout": {"type": "float", "default": 120},
        },
        supports_check_mode=True,
    )
    step = module.params["step"]
    directory = module.params["config_dir"]
    conversion = convert_files(read_text(f"{directory}/ha.cf"), read_text(f"{directory}/haresources"), ())
    resources = [*module.params["resources"], *conversion.variables.get("pacemaker_resources", ())]
    vips = [entry.get("vip", entry) for entry in resources]
    node = ConvertedNode(
        make_cli(module),
        complete_layout(module.params["layout"]),
        directory,
        addresses=[address for vip in vips if (address := vip if isinstance(vip, str) else vip.get("address"))],
        directories=[entry["filesystem"]["directory"] for entry in resources if "filesystem" in entry],
        timeout_s=module.params["timeout"],
        heartbeat_unit=f"{module.params['service_name']}.service",
    )
    try:
        report = run_migration_step(node, "" if module.check_mode and step in CHANGES else step)
    except HostError as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=step in CHANGES, report=report)


if __name__ == "__main__":
    main()
