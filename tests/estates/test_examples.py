# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The true findings of the first example of each system."""

from __future__ import annotations

import pytest
from steadfast_estates import run_checkup
from steadfast_examples import Example
from steadfast_verbs import open_example

FINDINGS = {
    "keepalived": {"arp-not-repeated"},
    "heartbeat": {"single-link", "client-network-not-checked"},
    "pacemaker": {"single-link"},
    "tomcat": set(),
}


@pytest.mark.parametrize("system", FINDINGS)
def test_the_findings_of_an_example(system: str) -> None:
    with open_example(Example(system, purpose="checkup")) as example:
        assert set(run_checkup(example)) == FINDINGS[system]
