# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The user's playbook runs as the drill does."""

from __future__ import annotations

from pathlib import Path

import pytest

from plugins.module_utils.pipeline.errors import ValidationError
from plugins.plugin_utils.drill.rejoin import build_command, find_playbook


def test_it_gets_the_options_that_reach_the_hosts_and_none_that_skips_tasks() -> None:
    options = {"inventory": ("a.yml", "b"), "extra_vars": ["@x.yml"], "remote_user": "ann", "tags": ["drill"]}
    assert build_command("/rebuild.yml", {"lost_node": "db1"}, options.get)[4:] == [
        *("--inventory=a.yml", "--inventory=b", "--extra-vars=@x.yml", "--user=ann"),
        *('--extra-vars={"lost_node": "db1"}', "/rebuild.yml"),
    ]


@pytest.mark.parametrize(
    ("name", "options", "advice"),
    [
        ("rebuilt.yml", {}, "does not exist"),
        ("rebuild.yml", {"become_ask_pass": True}, "--become-password-file"),
        ("rebuild.yml", {"vault_ids": ["shop@prompt"]}, "--vault-id with a file"),
    ],
)
def test_what_could_not_run_is_refused(tmp_path: Path, name: str, options: dict[str, object], advice: str) -> None:
    (tmp_path / "rebuild.yml").touch()
    with pytest.raises(ValidationError, match=advice):
        find_playbook(str(tmp_path / name), options.get)
