# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""An instance as the tutorials make it, with its redis.conf beside its data, gets all its files back."""

from __future__ import annotations

import os
from collections.abc import Sequence
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest
from module_utils.host import systemd
from module_utils.host.accounts import find_account
from module_utils.host.process import HostError
from module_utils.systems.redis_cluster.change.instance import adoption
from module_utils.systems.redis_cluster.config.parser import parse_config
from module_utils.systems.redis_cluster.read.found import FoundInstance
from module_utils.uninstall import apply, record
from module_utils.uninstall.removal import Uninstall
from module_utils.uninstall.types import Footprint


@pytest.mark.parametrize("starts", [True, False])
def test_an_uninstall_or_a_failed_start_brings_the_files_back(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, starts: bool
) -> None:
    data = tmp_path / "data"
    link = tmp_path / "7000"
    commands = []
    files = {"redis.conf": "mine", "nodes-7000.conf": "members", "dump.rdb": "keys"}
    data.mkdir()
    for name, text in files.items():
        (data / name).write_text(text)

    def run(command: Sequence[str]) -> tuple[int, str, str]:
        commands.append(" ".join(command))
        return 0, "[]" if command[0] == "ip" else "", ""

    def start() -> None:
        assert (link / "nodes.conf").read_text() == "members"
        (link / "redis.conf").write_text("of the role")
        if not starts:
            raise HostError("it did not start")

    monkeypatch.setattr(record, "RECORD_DIR", str(tmp_path / "record"))
    monkeypatch.setattr(systemd, "ADMIN_DIR", str(tmp_path))
    monkeypatch.setattr(adoption, "InstanceChange", lambda *_arguments: Mock(start=start))
    record.record_system(run, "redis_cluster", Footprint(secrets=[f"{link}/redis.conf"], data=[str(link)]))
    former = FoundInstance(parse_config(f"dir {data}\ncluster-config-file nodes-7000.conf"), 7000, "mine.service")
    node: Any = {"layout": {"service_name": "new", "unit_dir": str(tmp_path), "runtime_dir": str(tmp_path)}}
    former.account = find_account(os.getuid())
    node["server"] = {"user": former.account.name}
    instance: Any = {"required": {"dir": str(link)}, "unit": {"path": str(tmp_path / "new@7000.service")}}
    if starts:
        adoption.adopt_instance(run, node, instance, former)
        uninstall = Uninstall(run, record.read_record(), "redis_cluster", deletes_data=True)
        assert uninstall.list_resumed() == ["mine.service"]
        for _attempt in range(2):
            apply.remove_system(uninstall)
    else:
        with pytest.raises(HostError, match="did not start"):
            adoption.adopt_instance(run, node, instance, former)
        assert commands[-1] == "systemctl start mine.service"
    assert {path.name: path.read_text() for path in data.iterdir()} == files
    assert not Path(former.drop_in).exists()
    assert not link.exists()
