# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The login options and the error handling that the Elasticsearch modules share."""

from __future__ import annotations

import os
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from ....host.process import NEEDS_ROOT, HostError
from ....pipeline.errors import ValidationError
from ....pipeline.types import Arguments
from ..config.service import Service
from .api import ApiError
from .local import LocalNode, locate_node
from .secrets import add_generated_login

if TYPE_CHECKING:
    from ansible.module_utils.basic import AnsibleModule

LOGIN = {
    "user": {"type": "str", "default": "elastic"},
    "password": {"type": "str", "no_log": True},
    "service_name": {"type": "str", "default": Service.service_name},
    "service_user": {"type": "str", "default": Service.service_user},
}


def open_node(module: AnsibleModule, options: Any) -> LocalNode:
    """Return the node of this machine. ``options`` has the keys of ``LOGIN``. Raises what ``run_on_node`` catches."""
    node = LocalNode(module.run_command, options["user"], options["password"] or "", Service.from_options(options))
    # A step that writes files keeps to the unit of the variables.
    return add_generated_login(locate_node(node, options.get("config_dir", "")))


def run_on_node(module: AnsibleModule, work: Callable[[LocalNode], Arguments]) -> None:
    """End a module with what ``work`` returns for the node of this machine. That must contain no secret."""
    if os.geteuid():
        module.fail_json(msg=NEEDS_ROOT)
    try:
        result = work(open_node(module, module.params.get("config", module.params)))
    except (ValidationError, ApiError, HostError, OSError) as error:
        result = {"failed": True, "msg": str(error)}
    # With the password "elastic", Ansible would turn every path into /var/lib/********search.
    module.no_log_values.clear()
    module.exit_json(**{"changed": False, **result, "invocation": {}})
