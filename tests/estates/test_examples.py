# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The true findings of the first example of each system."""

from __future__ import annotations

import pytest
from steadfast_estates import run_checkup
from steadfast_examples import Example
from steadfast_verbs import open_example

#: These depend on the kernel, which containers share with their host. The tests of the estates check them.
OF_KERNEL = {"overcommit-off", "heap-can-swap"}
FINDINGS = {
    "redis_cluster": {"no-backup", "writes-without-replica"},
    "elasticsearch": {"no-backup"},
    "keepalived": {"arp-not-repeated"},
    "heartbeat": {"client-network-not-checked"},
    "pacemaker": {"single-link"},
    "tomcat": set(),
}


@pytest.mark.parametrize("system", FINDINGS)
def test_the_findings_of_an_example(system: str) -> None:
    with open_example(Example(system, purpose="checkup")) as example:
        assert set(run_checkup(example)) - OF_KERNEL == FINDINGS[system]
