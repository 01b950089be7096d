# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every example inventory enables pipelining."""

from __future__ import annotations

import re
from pathlib import Path

import yaml

ROOT = Path(__file__).resolve().parents[3]


def test_every_example_lets_ansible_use_one_ssh_call_for_a_task() -> None:
    texts = {str(path.relative_to(ROOT)): path.read_text() for path in ROOT.glob("inventories/*/*.yml")}
    blocks = re.findall(r"```yaml\n(.*?)```", (ROOT / "README.md").read_text(), re.DOTALL)
    texts.update({f"README.md, block {number}": block for number, block in enumerate(blocks)})
    inventories = {
        name: inventory["all"]
        for name, text in texts.items()
        if isinstance(inventory := yaml.safe_load(text), dict) and "all" in inventory
    }
    assert any(name.startswith("README") for name in inventories)
    assert [
        name
        for name, inventory in inventories.items()
        if inventory.get("vars", {}).get("ansible_pipelining") is not True
    ] == []
