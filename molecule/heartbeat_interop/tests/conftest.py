# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The pair that all tests of this scenario use."""

from __future__ import annotations

import pytest
from interop_pair import Pair

from plugins.plugin_utils.lab import Lab


@pytest.fixture(scope="session")
def pair(lab: Lab) -> Pair:
    """The two nodes and their client."""
    return Pair(lab)
