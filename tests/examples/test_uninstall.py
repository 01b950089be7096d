# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the machines before the first run and after the uninstall. Drills and verbs have run in between."""

from __future__ import annotations

import re

import pytest
from steadfast_user import UserExample

from .uninstalling import STOPPED_UNITS, check_machines, uninstall

pytestmark = pytest.mark.logged

WITH_DATA = ("redis_cluster", "elasticsearch", "tomcat")


def test_the_uninstall_leaves_the_machines_as_they_were(to_uninstall: UserExample) -> None:
    variables = {"ha_delete_data": to_uninstall.system} if to_uninstall.system in WITH_DATA else {}
    for system in to_uninstall.systems[1:]:
        to_uninstall.check_playbook(f"steadfast.ha.{system}_uninstall", "-e", "ha_confirm=yes")
    output = uninstall(to_uninstall, **variables)
    if to_uninstall.name in STOPPED_UNITS:
        assert re.search(r"\(nginx\S*\) stop, and do not start at boot", " ".join(output.split()))
    check_machines(to_uninstall, {node: run["before"] for node, run in to_uninstall.read_first_run().items()})
