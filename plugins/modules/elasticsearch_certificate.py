#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module elasticsearch_certificate: creates the CA of a cluster, and the certificates of its nodes."""

from __future__ import annotations

DOCUMENTATION = r"""
module: elasticsearch_certificate
short_description: Create the CA of an Elasticsearch cluster, and the certificates of its nodes
version_added: 0.1.0
description:
  - Keeps C(ca.crt) and C(ca.key) in a directory, with C(NAME.crt) and C(NAME.key) for each node. Valid files are
    kept. A C(.gitignore) there hides the keys from git. Meant to run on the controller, with C(openssl).
author: the steadfast.ha authors (@steadfast-ha)
attributes:
  check_mode:
    description: Reports what it would do.
    support: full
  diff_mode:
    description: RV(reasons) explains a change. Keys are never shown.
    support: none
options:
  directory:
    description: Directory of these files. Protect it, because C(ca.key) is enough to add a node to the cluster.
    type: path
    required: true
  cluster:
    description: Name of the cluster, for the name of the CA.
    type: str
    required: true
  name:
    description: Name of the node.
    type: str
    required: true
  names:
    description: Host names and addresses that the node has.
    type: list
    elements: str
    default: []
  days:
    description: Days that a node's certificate lasts. It is renewed in its last 30 days.
    type: int
    default: 730
  stage:
    description: Internal, for the playbook C(elasticsearch_rotate). The node gets a new key in each stage.
    type: str
    choices: [renew, add_ca, switch_ca, drop_ca]
"""

EXAMPLES = r"""
- name: Create the certificate of a node
  steadfast.ha.elasticsearch_certificate:
    directory: "{{ inventory_dir }}/authority"
    cluster: logs
    name: es1
    names: [es1, 192.0.2.21]
  delegate_to: localhost
"""

RETURN = r"""
reasons:
  description: Why a certificate was made, one phrase each.
  type: list
  elements: str
  returned: always
  sample: ["it ends soon"]
"""

from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.host.git import ignore_in_git, is_ignored_by_git
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.pipeline.errors import ValidationError
from ansible_collections.steadfast.ha.plugins.module_utils.systems.elasticsearch.config.certificate import (
    KEY_FILES,
    issue_certificate,
    list_renewal_reasons,
    rotate_certificate,
)


def main() -> None:
    """Run the module."""
    module = NodeModule(
        argument_spec={
            "directory": {"type": "path", "required": True},
            "cluster": {"type": "str", "required": True},
            "name": {"type": "str", "required": True},
            "names": {"type": "list", "elements": "str", "default": []},
            "days": {"type": "int", "default": 730},
            "stage": {"type": "str", "choices": ["renew", "add_ca", "switch_ca", "drop_ca"]},
        },
        supports_check_mode=True,
    )
    try:
        reasons = list_renewal_reasons(module.params["directory"], module.params["name"], module.params["names"])
        stage = module.params.pop("stage")
        reasons += ["a rotation"] if stage else []
        if stage and not module.check_mode:
            rotate_certificate(**module.params, stage=stage)
        elif reasons and not module.check_mode:
            issue_certificate(**module.params)
        is_exposed = not is_ignored_by_git(module.params["directory"], KEY_FILES)
        if is_exposed and not module.check_mode:
            ignore_in_git(module.params["directory"], KEY_FILES)
        module.exit_json(changed=bool(reasons) or is_exposed, reasons=reasons)
    except (ValidationError, OSError) as error:
        module.fail_json(msg=str(error))


if __name__ == "__main__":
    main()
