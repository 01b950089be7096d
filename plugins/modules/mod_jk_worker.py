#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module mod_jk_worker: sets the activation of workers and waits until they are drained."""

from __future__ import annotations

DOCUMENTATION = r"""
module: mod_jk_worker
short_description: Activate, disable or stop workers of a mod_jk balancer
version_added: 0.1.0
description:
  - Runs on a balancer and changes its own Apache through the status worker. That of the role needs root for this.
  - A V(disabled) worker gets requests of its sessions only, a V(stopped) one none at all. Replicated sessions go on
    with another worker, others end.
  - A worker that is in several balancers is changed in each of them.
  - What is set here holds until Apache is reloaded or restarted. C(activation) in C(workers.properties) lasts.
  - A run of the role C(steadfast.ha.tomcat) keeps it, also if it reloads Apache.
author: the steadfast.ha authors (@steadfast-ha)
attributes:
  check_mode:
    description: Reports what it would do.
    support: full
  diff_mode:
    description: RV(workers) shows both states instead.
    support: none
options:
  names:
    description: Names of workers, which are the routes of Tomcat instances.
    type: list
    elements: str
    required: true
  missing_ok:
    description: Whether to skip names that this balancer does not have, instead of failing.
    type: bool
    default: false
  activation:
    description: Their new activation.
    type: str
    choices: [active, disabled, stopped]
    required: true
  spare_seconds:
    description:
      - Seconds to wait first, until each of their balancers has another member that is active and answers a ping.
      - Without one, fail and change nothing. A balancer that has no other active member is not waited for.
    type: int
    default: 0
  drain_seconds:
    description: Seconds to wait until they have no request in progress. Not for V(active).
    type: int
    default: 0
  quiet_seconds:
    description:
      - Also wait until they have had no request for this many seconds, within O(drain_seconds). This is for a
        V(disabled) worker, which still gets the requests of its sessions.
      - By default only requests that are under way are waited for.
    type: int
    default: 0
  idle_required:
    description: Whether to fail if they are not drained after O(drain_seconds).
    type: bool
    default: false
  temporary:
    description: Whether the next run of the role takes the change back. For the drains of the role. Needs root.
    type: bool
    default: false
  url:
    description: URL of the status worker.
    type: str
    default: http://127.0.0.1:8019/jk-status
"""

EXAMPLES = r"""
- name: Send no new users to web2, and wait up to half an hour for a minute without requests
  steadfast.ha.mod_jk_worker:
    names: [web2]
    activation: disabled
    drain_seconds: 1800
    quiet_seconds: 60
    idle_required: true

- name: Send no requests to web1, and let requests that are under way end
  steadfast.ha.mod_jk_worker:
    names: [web1]
    activation: stopped
    drain_seconds: 30
"""

RETURN = r"""
workers:
  description:
    - Worker to C(before) and C(after), its activations, and C(busy), the requests that are still under way.
    - With O(quiet_seconds), C(quiet) is whether there was no request for that time. It is false in check mode.
  type: dict
  returned: always
  sample: {web1: {before: active, after: stopped, busy: 0}}
"""

import time

from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.host.process import poll
from ansible_collections.steadfast.ha.plugins.module_utils.pipeline.errors import suggest
from ansible_collections.steadfast.ha.plugins.module_utils.programs.stored import NewerFormatError
from ansible_collections.steadfast.ha.plugins.module_utils.systems.tomcat.read import drains, status

INTERVAL_S = 0.2


def select_worker_names(module: NodeModule) -> list[str]:
    """Return the names to change. Fails for an unknown one, unless ``missing_ok`` is set."""
    known = sorted({member.name for member in status.read_members(module.params["url"])})
    for name in module.params["names"]:
        if name not in known and not module.params["missing_ok"]:
            module.fail_json(msg=f"this balancer has no worker {suggest(name, known)}")
    return [name for name in module.params["names"] if name in known]


def change_workers(module: NodeModule) -> None:
    """Set the activation, wait for the drain, and end the module. Raises OSError or ValueError."""
    params = module.params
    names = select_worker_names(module)
    url = params["url"]
    activation = params["activation"]
    drain = status.Drain(params["quiet_seconds"])

    def read_selected_members() -> list[status.BalancerMember]:
        return [member for member in status.read_members(url) if member.name in names]

    def read_progress() -> tuple[list[status.BalancerMember], list[str]]:
        members = read_selected_members()
        return members, [] if activation == "active" else drain.find_in_use(members, time.monotonic())

    def has_spare() -> bool:
        return not status.find_balancers_without_spare(status.read_members(url), names)

    # For a member of several balancers, the result shows one in which it changes.
    members = sorted(read_selected_members(), key=lambda member: member.activation != activation)
    workers = {
        member.name: {"before": member.activation, "after": activation, "busy": member.busy} for member in members
    }
    if params["quiet_seconds"] and activation != "active":
        workers = {name: {**worker, "quiet": False} for name, worker in workers.items()}
    pending = [member for member in members if member.activation != activation]
    if module.check_mode:
        module.exit_json(changed=bool(pending), workers=workers)
    if params["spare_seconds"] and not poll(has_spare, bool, params["spare_seconds"], INTERVAL_S):
        module.fail_json(
            msg=f"{', '.join(names)}: not drained, because this balancer reaches no other Tomcat. "
            "Bring one back, or check the firewall, and run this again."
        )
    try:
        drains.record_activation_change(members, params["temporary"])
    except NewerFormatError as error:
        module.fail_json(msg=str(error))
    except OSError as error:
        module.fail_json(msg=f"cannot write {drains.TEMPORARY_FILE}: {error}. Run this as root.")
    for member in pending:
        status.set_activation(url, member, activation)
    members, in_use = poll(read_progress, lambda progress: not progress[1], params["drain_seconds"], INTERVAL_S)
    unchanged = sorted({member.name for member in members if member.activation != activation})
    if unchanged:
        module.fail_json(
            msg=f"{', '.join(unchanged)}: activation not changed. Is the status worker read-only?", workers=workers
        )
    for name, worker in workers.items():
        worker["busy"] = max((member.busy for member in members if member.name == name), default=0)
        if "quiet" in worker:
            worker["quiet"] = name not in in_use
    if in_use and params["idle_required"]:
        busy = ", ".join(name for name in in_use if workers[name]["busy"])
        message = f"requests are still in progress at {busy}" if busy else f"{', '.join(in_use)} still got requests"
        module.fail_json(msg=f"the drain timed out: {message}. Raise drain_seconds", workers=workers)
    module.exit_json(changed=bool(pending), workers=workers)


def main() -> None:
    module = NodeModule(
        argument_spec={
            "names": {"type": "list", "elements": "str", "required": True},
            "missing_ok": {"type": "bool", "default": False},
            "activation": {"type": "str", "choices": ["active", "disabled", "stopped"], "required": True},
            "spare_seconds": {"type": "int", "default": 0},
            "drain_seconds": {"type": "int", "default": 0},
            "quiet_seconds": {"type": "int", "default": 0},
            "idle_required": {"type": "bool", "default": False},
            "temporary": {"type": "bool", "default": False},
            "url": {"type": "str", "default": "http://127.0.0.1:8019/jk-status"},
        },
        supports_check_mode=True,
    )
    params = module.params
    if params["activation"] != "active" and params["quiet_seconds"] > params["drain_seconds"]:
        module.fail_json(msg="quiet_seconds must not be more than drain_seconds")
    try:
        change_workers(module)
    except OSError as error:
        module.fail_json(msg=f"the status worker at {params['url']} does not answer: {error}")
    except ValueError as error:
        module.fail_json(msg=f"cannot read the status worker at {params['url']}: {error}")


if __name__ == "__main__":
    main()
