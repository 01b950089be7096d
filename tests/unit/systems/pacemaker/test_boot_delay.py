# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A fenced node must not start Pacemaker before the others have a new membership."""

from __future__ import annotations

from pacemaker_simulator import Simulator


def test_the_delay_at_boot_covers_token_and_consensus() -> None:
    # 20 s, and 1.2 times that
    drop_in = Simulator(2, totem={"token": 20000}).check().configs["db1"]["boot_delay"]["content"]
    assert "|| sleep 44'" in drop_in
    assert "TimeoutStartSec=104" in drop_in
