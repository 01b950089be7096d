# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Only Elasticsearch has a secret in the settings of the command. The tests before this one need the generated one."""

from __future__ import annotations

import secrets

import pytest
from steadfast_examples import read_elasticsearch_password
from steadfast_verbs import run_verb

from tests.monitoring.cluster import MonitoredExample, wait_for


@pytest.mark.only_for("elasticsearch")
def test_it_has_your_own_password_after_a_rotation(built_example: MonitoredExample) -> None:
    example = built_example
    wait_for(example.is_green, "a healthy cluster")
    former = read_elasticsearch_password(example)
    example.keep_variables({"elasticsearch_password": secrets.token_hex(12)})
    run_verb(example, "rotate", ha_secrets="password", ha_confirm=True, elasticsearch_former_password=former)
    assert example.is_green(), example.describe_nodes()
