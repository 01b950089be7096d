# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A node reads only a few others to find out whose ports it asks."""

from __future__ import annotations

import itertools
from typing import Any

from module_utils.catalogue.node_ports import list_endpoints, read_preceding_ports


def test_the_result_is_as_with_all_nodes_whichever_are_down_or_serve_nothing() -> None:
    for counts in itertools.product((None, 0, 1), repeat=5):
        ports: Any = {
            host: [{"address": host, "port": 1}] * count for host, count in zip("abcde", counts) if count is not None
        }
        for host in "abcde":
            by_host = {name: {name: ports[name]} if name in ports else {} for name in "cadbe"}
            few = read_preceding_ports(host, by_host, by_host.__getitem__)
            assert list_endpoints(host, few, None) == list_endpoints(host, ports, None)
            assert sum(map(bool, few.values())) <= 3
