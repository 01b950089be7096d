# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Messages name the cause, and what to do."""

from __future__ import annotations

from elasticsearch_world import FakeCluster
from module_utils.catalogue.output import format_findings
from module_utils.systems.elasticsearch.read.local import find_cause


def test_an_exception_is_not_joined_to_the_message_before_it() -> None:
    log = (
        "[ERROR][o.e.b] fatal exception while booting Elasticsearchjava.lang.IllegalArgumentException: unknown setting"
    )
    assert find_cause(log) == "unknown setting"


def test_an_expired_certificate_names_the_playbook_that_renews_it() -> None:
    verdict = FakeCluster().update_states(certificate_error="certificate has expired").verify()
    assert "run steadfast.ha.elasticsearch" in format_findings(verdict.errors)[0]
