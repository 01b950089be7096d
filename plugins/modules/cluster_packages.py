#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module cluster_packages: asks the package manager whether it can install packages."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_packages
short_description: Check that packages are available
version_added: 1.0.0
description:
  - Internal. M(steadfast.ha.cluster_render) runs it for the packages that a run is going to install.
  - Updates the package lists, and lets apt or dnf simulate the installation. Does neither if none is missing.
  - In check mode it updates a copy of the lists of apt.
author: the steadfast.ha authors (@steadfast-ha)
attributes:
  check_mode:
    description: Can run in check mode.
    support: full
  diff_mode:
    description: Shows what has changed.
    support: none
options:
  packages:
    description: Each package, and the variables that decide it.
    type: dict
    required: true
  repositories:
    description: Where the distribution has the packages. For dnf their IDs, for apt a component or a suite.
    type: list
    elements: str
    default: []
  repository_variable:
    description: The variable that replaces O(repositories) or O(url).
    type: str
    default: ""
  url:
    description: A repository that the machine does not have yet. Only this one is asked.
    type: str
    default: ""
  prepare:
    description: Fail if a package is not available. Enable one of O(repositories) for dnf, if the packages need it.
    type: bool
    default: false
notes:
  - Needs root.
"""

EXAMPLES = r"""
- name: Enable the repository that has qnetd
  steadfast.ha.cluster_packages:
    packages: {corosync-qnetd: pacemaker_qnetd_packages}
    repositories: [highavailability]
    prepare: true
"""

RETURN = r"""
missing:
  description: The packages that are not installed.
  type: list
  elements: str
  returned: success
availability:
  description: The list C(errors), the C(refresh_error) of the lists, and the C(repository) that has to be enabled.
  type: dict
  returned: success
"""


from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.host.availability import (
    PackageRequest,
    check_missing,
    find_manager,
)
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.host.package_managers import Dnf
from ansible_collections.steadfast.ha.plugins.module_utils.host.process import HostError


def main() -> None:
    """Run the module."""
    module = NodeModule(
        argument_spec={
            "packages": {"type": "dict", "required": True},
            "repositories": {"type": "list", "elements": "str", "default": []},
            "repository_variable": {"type": "str", "default": ""},
            "url": {"type": "str", "default": ""},
            "prepare": {"type": "bool", "default": False},
        },
        supports_check_mode=True,
    )

    try:
        manager = find_manager(module.run_command)
        request = PackageRequest(
            packages=module.params["packages"],
            repositories=module.params["repositories"],
            repository_variable=module.params["repository_variable"],
            url=module.params["url"],
        )
        missing, availability = check_missing(module.run_command, manager, request, is_check_mode=module.check_mode)
        if module.params["prepare"] and availability["errors"]:
            module.fail_json(msg=" ".join(availability["errors"]))
        is_enabling = module.params["prepare"] and bool(availability["repository"])
        if is_enabling and isinstance(manager, Dnf) and not module.check_mode:
            manager.enable(availability["repository"])
    except (HostError, OSError) as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=is_enabling, missing=missing, availability=availability)


if __name__ == "__main__":
    main()
