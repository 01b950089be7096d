# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The sandbox of the unit. The test node runs with the same unit."""

from __future__ import annotations

from elasticsearch_world import World


def test_java_may_call_chown_to_attach_the_entitlement_agent() -> None:
    filters = [line for line in World().file(".service").splitlines() if line.startswith("SystemCallFilter=")]
    # Later lines win, and @privileged contains @chown.
    assert filters[-2:] == ["SystemCallFilter=~@privileged", "SystemCallFilter=@chown"]
