# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs playbooks of the collection from a test."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from steadfast_playbooks import BY_SSH, ansible_playbook

from plugins.plugin_utils.lab import Lab

SCENARIO = Path(__file__).resolve().parents[1]
SSH = {**BY_SSH, "ansible_host": "{{ lab_addresses.service | default(inventory_hostname) }}"}


@pytest.fixture(scope="session")
def play(lab: Lab) -> Callable[..., str]:
    """``play(playbook, **variables)`` returns the output in one line. ``target`` may be an address."""

    def run(playbook: str | Path, by_ssh: bool = False, **variables: Any) -> str:
        sources = [lab.identity.directory / "inventory.yml", SCENARIO.parent / "lab/inventory", SCENARIO / "inventory"]
        sources += [f"{variables['target']},"] if "target" in variables else []
        name = playbook if isinstance(playbook, Path) else f"steadfast.ha.{playbook}"
        arguments = [*(f"--inventory={source}" for source in sources), name]
        return ansible_playbook(lab, *arguments, **{**(SSH if by_ssh else {}), **variables})

    return run
