# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The last task of a turn does not fail by itself. Its result has to stop the run."""

from __future__ import annotations

from typing import Any

import pytest

from plugins.filter.cluster_failures import list_failures


@pytest.mark.parametrize(
    ("result", "count"),
    [
        ({"changed": True, "failed": False}, 0),
        ({"failed": False, "msg": "app2 is no member"}, 1),
        # what ansible-core 2.19 registers for a module that has crashed
        ({"failed": False, "failed_when_suppressed_exception": "(traceback unavailable)"}, 1),
    ],
)
def test_a_turn_fails_also_if_its_module_gave_no_reason(result: dict[str, Any], count: int) -> None:
    hostvars: Any = {"app1": {"__cluster_failure": "", "__cluster_turn_result": result}}
    assert len(list_failures(["app1"], ["app1"], hostvars)) == count
