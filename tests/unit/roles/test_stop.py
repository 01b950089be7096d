# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A stop reaches every host, also one that has waited for a fork, and each batch prints its reason once."""

from __future__ import annotations

import re
from pathlib import Path

from play_sandbox import conftest

PLAYBOOK = """
- hosts: all
  gather_facts: false
  serial: 2
  tasks:
    - block: [{steadfast.ha.cluster_stop: {msg: "{{ inventory_hostname }} is full"}}]
      rescue: [{set_fact: {is_rescued: true}}]
"""


def test_each_batch_prints_its_own_reason(tmp_path: Path) -> None:
    (tmp_path / "play.yml").write_text(PLAYBOOK)
    result = conftest.ansible_playbook("-i", "a,b,c,d", "--forks=1", "play.yml", cwd=tmp_path)
    assert re.findall(r"(\w) (is full|has the reason)", result.stdout) == [
        (host, text) for host in "ac" for text in ("is full", "has the reason")
    ]


def test_no_stop_looks_for_errors_among_the_hosts_that_it_removes(project: Path) -> None:
    """A host that has waited for a fork would not find them any more, and would go on alone."""
    paths = [*project.glob("roles/*/tasks/*.yml"), *project.glob("playbooks/**/*.yml")]
    stops = [task for path in paths for task in path.read_text().split("- name: ") if ".cluster_stop:" in task]
    assert len(stops) > 10
    assert [task for task in stops if re.search(r"ansible_play_(hosts|batch) [|].*'extract'", task)] == []
