# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_stop: fail on every host, and print the reason once, as the last message.

Every host has to fail, so that a rescue goes on with all of them. With ``run_once``, Ansible would drop the others.
"""

from __future__ import annotations

import os
import time
from typing import NoReturn, Optional, TypedDict
from urllib.parse import quote

from ansible import constants
from ansible.errors import AnsibleActionFail
from ansible.plugins.action import ActionBase

from ..module_utils.pipeline.maintenance import Stage, list_batch
from ..plugin_utils.output import STOPS_ON_ALL_HOSTS

_PlayVariables = TypedDict(
    "_PlayVariables",
    {"inventory_hostname": str, "ansible_play_batch": list[str], "__maintain_stage": Stage},
    total=False,
)

#: Ansible starts the hosts one after the other, and prints results as they come. So the first host waits.
_DELAY_PER_HOST_S = 0.3
_LONGEST_DELAY_S = 5.0


class StopError(AnsibleActionFail):
    """Since version 2.19, ansible-core prints a failure a second time, with an excerpt of our task file."""

    omit_exception_key = True


class ActionModule(ActionBase):
    _requires_connection = False

    def run(self, tmp: Optional[str] = None, task_vars: Optional[_PlayVariables] = None) -> NoReturn:
        """Raise AnsibleActionFail."""
        super().run(tmp, task_vars)
        reason = self.validate_argument_spec(argument_spec={"msg": {"type": "str", "required": True}})[1]["msg"]
        if task_vars is None:
            raise StopError(reason)
        host = task_vars["inventory_hostname"]
        batch = list_batch(task_vars["ansible_play_batch"], task_vars.get("__maintain_stage"))
        first_host, *other_hosts = batch or [host]
        first_host = self._agree_on_host(host, first_host)
        for member in batch:
            self._agree_on_host(member, first_host)
        if host != first_host:
            raise StopError(f"{STOPS_ON_ALL_HOSTS} {first_host} has the reason.")
        time.sleep(min(_DELAY_PER_HOST_S * len(other_hosts), _LONGEST_DELAY_S))
        raise StopError(reason)

    def _agree_on_host(self, host: str, proposal: str) -> str:
        """Return the host that prints the reason for ``host``: the one that was proposed first in this task.

        A host that has waited for a free fork sees another batch: the hosts that have failed are gone from it.
        Ansible removes the directory at the end of the run.
        """
        link = os.path.join(constants.DEFAULT_LOCAL_TMP, f"steadfast-stop-{self._task._uuid}-{quote(host, safe='')}")
        try:
            os.symlink(proposal, link)
        except FileExistsError:
            return os.readlink(link)
        return proposal
