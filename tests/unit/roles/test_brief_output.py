# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The callback brief hides only what has nothing to say."""

from __future__ import annotations

from pathlib import Path

import pytest
from play_sandbox import conftest

PLAYBOOK = """
- hosts: all
  gather_facts: false
  tasks:
    - {name: Quiet, set_fact: {color: red}}
    - {name: Skipped, fail: , when: false}
    - {name: Paint, set_fact: {color: blue}, changed_when: true}
    - {name: Far, set_fact: {x: 1}, changed_when: true, delegate_to: "{{ item }}", loop: [b], run_once: true}
    - {name: Message, debug: {msg: "item {{ item }}"}, loop: [1], run_once: true}
    - {name: Variable, debug: {var: color}, run_once: true}
    - {name: Hidden, debug: {msg: "hunter{{ 1 + 1 }}"}, no_log: true}
    - {name: Warn, find: {paths: /no/such/directory}, run_once: true}
    - {name: Foreign, command: ls /no/such/file, ignore_errors: true, run_once: true}
    - block: [{validate_argument_spec: {argument_spec: {color: {type: int, description: "Skip{{ 'ped' }}"}}}}]
      rescue: [{set_fact: {color: 1}}]
    - block: [{steadfast.ha.cluster_stop: {msg: the disk is full}}]
      rescue: [{steadfast.ha.cluster_stop: {msg: "the disk is full.\\nFree it."}}]
"""


def test_changes_messages_warnings_and_errors_are_shown_and_a_stop_comes_last(tmp_path: Path) -> None:
    (tmp_path / "play.yml").write_text(PLAYBOOK)
    arguments = ["-i", "a,b", "-c", "local", "-e", "ansible_python_interpreter=/usr/bin/python3", "play.yml"]
    result = conftest.ansible_playbook(*arguments, cwd=tmp_path, ANSIBLE_STDOUT_CALLBACK="steadfast.ha.brief")
    assert result.returncode == 2
    assert result.stdout.startswith("changed: [a, b] Paint\nchanged: [b] Far\nitem 1\n")
    assert "color: blue" in result.stdout
    assert "/no/such/directory" in result.stderr
    assert "callback" not in result.stderr.lower()
    assert "a, b: Validation of arguments failed" in result.stdout
    assert "No such file" in result.stdout
    assert result.stdout.endswith("the disk is full.\nFree it.\n")
    assert result.stdout.count("the disk is full") == 1
    assert not [word for word in ("hunter2", "Skipped", "ok: ", "has the reason") if word in result.stdout]


@pytest.mark.slow
def test_an_error_of_all_nodes_is_printed_once(tmp_path: Path) -> None:
    (tmp_path / "step.yml").write_text("- steadfast.ha.elasticsearch_step: {step: test}")
    (tmp_path / "play.yml").write_text(f"""
- hosts: all
  gather_facts: false
  vars: {{cluster_together_file: {tmp_path}/step.yml, cluster_hosts: [a, b], cluster_note: ""}}
  tasks:
    - include_role: {{name: steadfast.ha.cluster, tasks_from: together}}
""")
    arguments = ["-i", "a,b", "-c", "local", "-e", "ansible_python_interpreter=/usr/bin/python3", "play.yml"]
    result = conftest.ansible_playbook(*arguments, cwd=tmp_path, ANSIBLE_STDOUT_CALLBACK="steadfast.ha.brief")
    assert "on a, b: missing required" in result.stdout
    assert (result.stdout + result.stderr).count("missing required") == 1
