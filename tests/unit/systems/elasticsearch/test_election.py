# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The move of the elected master."""

from __future__ import annotations

from typing import Any
from unittest.mock import Mock

from module_utils.systems.elasticsearch.change.allocation import elect_master
from module_utils.systems.elasticsearch.read.api import ApiError


def test_it_waits_while_there_is_no_master() -> None:
    masters = Mock(side_effect=[ApiError("GET", 500, "null_pointer_exception"), [{"node": "es1"}]])
    client: Any = Mock(call=lambda _method, path, **_options: masters() if path == "/_cat/master" else {})
    assert elect_master(client, "es1", ["es2", "es3"])
    assert masters.call_count == 2
