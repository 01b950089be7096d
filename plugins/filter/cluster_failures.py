# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The filter cluster_failures."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Sequence
from typing import Any

DOCUMENTATION = r"""
name: cluster_failures
short_description: List why hosts have not finished their part of a change
version_added: 1.0.0
author: the steadfast.ha authors (@steadfast-ha)
description:
  - Internal. A rescue of the role C(cluster) records the failure of a host. An unreachable host leaves the play.
  - A task can also register C(__cluster_turn_result) with C(failure) or C(msg), and not fail.
    Then the reason is printed once.
positional: play_hosts, hostvars, roll_call
options:
  _input:
    description: The hosts that take part.
    type: list
    elements: str
    required: true
  play_hosts:
    description: The variable C(ansible_play_hosts).
    type: list
    elements: str
    required: true
  hostvars:
    description: The variable C(hostvars).
    type: dict
    required: true
  roll_call:
    description: The fact C(__cluster_roll_call) of a way back. The hosts that have answered it replace O(play_hosts).
    type: list
    elements: str
    default: []
"""

EXAMPLES = r"""
- name: Stop if a host has failed
  ansible.builtin.fail:
  when: cluster_hosts | steadfast.ha.cluster_failures(ansible_play_hosts, hostvars) | length > 0
"""

RETURN = r"""
_value:
  description: The reasons, each once. Each goes on from "The change failed".
  type: list
  elements: str
"""


def list_failures(
    hosts: Iterable[str], play_hosts: Collection[str], hostvars: Any, roll_call: Sequence[str] = ()
) -> list[str]:
    """Return the reasons, each once."""
    # Ansible loads all filter files of the collection in each task.
    from ..plugin_utils.steps.results import FAILURE, TURN, has_answered

    def find_reason(host: str) -> str:
        if not (has_answered(hostvars[host], roll_call) if roll_call else host in play_hosts):
            return f"because {host} is unreachable or has failed"
        result = hostvars[host].get(TURN.name) or {}
        reason = result.get("failure") or result.get("msg")
        # Since ansible-core 2.19, a module that has crashed has no msg.
        if not reason and "failed_when_suppressed_exception" in result:
            reason = "a module has crashed. Run again with -v to see which one"
        return str(hostvars[host][FAILURE]) or (f"on {host}: {reason}" if reason else "")

    hosts_by_reason: dict[str, list[str]] = {}
    for host in hosts:
        if reason := find_reason(host):
            text = reason.removeprefix(f"on {host}: ")
            hosts_by_reason.setdefault(text, []).extend([host] if text != reason else [])
    return [f"on {', '.join(names)}: {text}" if names else text for text, names in hosts_by_reason.items()]


class FilterModule:
    """The filters of this file."""

    def filters(self) -> dict[str, Callable[..., list[str]]]:
        """Return each filter by its name."""
        return {"cluster_failures": list_failures}
