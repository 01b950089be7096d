# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The play in the README of each system's role, on new machines. With ``STEADFAST_KEEP=1`` they stay."""

from __future__ import annotations

import os
from collections.abc import Iterator

import pytest
import yaml
from steadfast_examples import EXAMPLES, ROOT, Example, read_first_block
from steadfast_verbs import has_changed


class ReadmeExample(Example):
    def read_inventory(self) -> str:
        """Only the groups: the play has all variables."""
        groups = {group: {"hosts": dict.fromkeys(hosts)} for group, hosts in self.groups.items()}
        return yaml.safe_dump({"all": {"children": groups}})


@pytest.fixture(params=[name for name in EXAMPLES if name != "readme"])
def example(request: pytest.FixtureRequest) -> Iterator[Example]:
    example = ReadmeExample(request.param, "alone")
    try:
        example.boot()
        yield example
    finally:
        if not os.environ.get("STEADFAST_KEEP"):
            example.remove()


def test_the_role_alone_builds_the_cluster_and_a_second_run_changes_nothing(example: Example) -> None:
    text = read_first_block(ROOT / "roles" / example.system / "README.md")
    [play] = yaml.safe_load(text)
    assert play["roles"] == [f"steadfast.ha.{example.system}"]
    (example.directory / "play.yml").write_text(example.replace_addresses(text), encoding="utf-8")

    assert has_changed(example.check_playbook("play.yml"))
    output = example.check_playbook("play.yml")
    assert not has_changed(output), output
    # In a user's play, a cluster that is not healthy is only a warning.
    assert "Nothing to do." in output, output
