# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What people copy from the docs has to work: YAML loads, links lead somewhere, playbooks exist."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
import yaml

ROOT = Path(__file__).resolve().parents[3]
PAGES = [ROOT / "README.md", ROOT / "CONTRIBUTING.md", *sorted((ROOT / "docs").rglob("*.md"))]
BLOCK = re.compile(r"^```(\w+)\n(.*?)^```", re.MULTILINE | re.DOTALL)
LINK = re.compile(r"\]\((?!https?:)([^)#\s]+)(#[^)\s]+)?\)")
PLAYBOOK = re.compile(r"steadfast\.ha\.([a-z_]+)")


class Loader(yaml.SafeLoader):
    """Knows the tags of Ansible."""


for tag in ("!unsafe", "!vault"):
    Loader.add_constructor(tag, lambda loader, node: loader.construct_scalar(node))  # type: ignore[type-var]


def list_anchors(page: Path) -> set[str]:
    """Return the link anchors of a page's headings."""
    headings = re.findall(r"^#+ (.+)$", page.read_text(encoding="utf-8"), re.MULTILINE)
    return {"#" + re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings}


@pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(ROOT)))
def test_what_a_page_shows_can_be_copied(page: Path) -> None:
    text = page.read_text(encoding="utf-8")
    errors = []
    for language, block in BLOCK.findall(text):
        if language == "yaml":
            try:
                list(yaml.load_all(block, Loader))
            except yaml.YAMLError as error:
                errors.append(f"{block.splitlines()[0]}: {error}")
        if language == "console":
            commands = [line for line in block.splitlines() if "ansible-playbook" in line]
            errors += [
                f"no playbook {name}"
                for name in PLAYBOOK.findall("\n".join(commands))
                if not (ROOT / "playbooks" / f"{name}.yml").exists()
            ]
    for target, heading in LINK.findall(text):
        target_path = (page.parent / target).resolve()
        if not target_path.exists():
            errors.append(f"no file {target}")
        elif heading and target_path.suffix == ".md" and heading not in list_anchors(target_path):
            errors.append(f"no heading {target}{heading}")
    assert errors == []
