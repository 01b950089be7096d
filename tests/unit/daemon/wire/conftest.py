# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fixtures for the tests of the whole pipeline."""

from __future__ import annotations

import pytest
from module_utils.daemon.wire.endpoint import Endpoint

from .endpoints import list_messages, make_endpoint, send


@pytest.fixture
def pair() -> tuple[Endpoint, Endpoint]:
    """n1 and n2, which know each other."""
    n1 = make_endpoint("n1")
    n2 = make_endpoint("n2")
    for sender, receiver in ((n1, n2), (n2, n1)):
        assert list_messages(receiver.receive(send(sender), "eth1", 0))
    return n1, n2
