# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Damaged files that could not be examined are not taken for empty ones."""

from __future__ import annotations

from pathlib import Path
from unittest import mock

import pytest
from module_utils.systems.redis_cluster.instance import data
from module_utils.systems.redis_cluster.instance.snapshot import LoadError
from module_utils.systems.redis_cluster.keys import format_keys
from module_utils.systems.redis_cluster.starts import Holder, plan_starts


@pytest.mark.parametrize("error", [OSError("No space left on device"), LoadError("Out Of Memory")])
def test_a_takeover_needs_consent_if_the_readable_keys_could_not_be_counted(tmp_path: Path, error: Exception) -> None:
    (tmp_path / "appendonly.aof").touch()
    config = mock.Mock(get={"dir": str(tmp_path), "appendonly": "yes"}.get, find_all=lambda _name: [])
    with mock.patch.object(data, "serve_files", side_effect=[LoadError("Bad file format"), error, error]):
        master = data.read_stopped_data("redis-server", "redis", config)
    replica = data.describe_member(())
    master.update({"id": "m", "ranges": "0-16383"})
    replica.update({"id": "r", "ranges": "0-16383", "master_id": "m", "keys": format_keys(["key"])})
    (refusal,) = plan_starts([Holder("m", "a:1", master), Holder("r", "b:1", replica)], ["takeover"]).errors
    assert str(error) in refusal
