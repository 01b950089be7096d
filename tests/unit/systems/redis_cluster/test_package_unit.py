# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The stopped server of the package may be somebody else's."""

from __future__ import annotations

from typing import Any

import pytest
from module_utils.systems.redis_cluster.change import validate
from module_utils.uninstall.record import Record

BROUGHT = Record(requested_packages=["redis-server"])
FOUND = Record(requested_packages=["redis-server"], foreign_packages=["redis-server"])


@pytest.mark.parametrize(
    ("port", "record", "is_new", "is_disabled"),
    [
        (6379, Record(), True, False),
        (6379, FOUND, True, False),
        (6379, BROUGHT, False, False),
        (6379, BROUGHT, True, True),
        (7000, FOUND, False, True),
    ],
)
def test_it_is_disabled_only_on_our_port_or_after_an_interrupted_installation(
    monkeypatch: pytest.MonkeyPatch, port: int, record: Record, is_new: bool, is_disabled: bool
) -> None:
    monkeypatch.setattr(validate, "read_text", {"/etc/redis/redis.conf": f"port {port}\n# port 7000\n"}.get)
    monkeypatch.setattr(validate, "read_record", lambda: record)
    config: Any = {"server": {"package_unit": "redis-server.service"}, "instances": [{"port": 7000}]}
    assert validate.must_disable_package_unit(config, is_new) == is_disabled
