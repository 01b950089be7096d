# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Redis 7.0 lists the commands of a user in another order in each process."""

from __future__ import annotations

import pytest
from module_utils.systems.redis_cluster.config.acl import find_user_changes

LINE = "user app on -@all +@write -del +info +cluster|slots"


@pytest.mark.parametrize(
    ("rules", "is_changed"),
    [
        ("+@write +cluster|slots +info -del", False),
        ("-del +@write +info +cluster|slots", True),
        ("+@write +del +info +cluster|slots", True),
    ],
)
def test_only_other_rights_are_a_change_by_hand(rules: str, is_changed: bool) -> None:
    assert bool(find_user_changes(LINE, LINE, [f"user app on -@all {rules}"], [LINE])) == is_changed
