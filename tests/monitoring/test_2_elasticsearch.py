# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The test write in Elasticsearch."""

from __future__ import annotations

import json

import pytest
from steadfast_examples import format_elasticsearch_request

from tests.monitoring.cluster import MonitoredExample, wait_for

pytestmark = pytest.mark.only_for("elasticsearch")


def ask(example: MonitoredExample, path: str, body: object = None, method: str | None = None) -> str:
    return example.run(example.nodes[0], format_elasticsearch_request(path, json.dumps(body) if body else "", method))


def wait_for_document(example: MonitoredExample) -> None:
    search = "steadfast-verify-*/_search?expand_wildcards=all"
    wait_for(lambda: "steadfast-verify-health" in ask(example, search), "the test document")


def test_clients_do_not_find_the_test_document(example: MonitoredExample) -> None:
    wait_for_document(example)
    assert "steadfast-verify" not in ask(example, "_search?q=number:1")


def test_a_write_that_fails_without_a_block_fires(example: MonitoredExample) -> None:
    """All indices name a pipeline that does not exist."""
    wait_for_document(example)
    settings = "*,-.*/_settings?expand_wildcards=all"
    ask(example, settings, {"final_pipeline": "missing"}, "PUT")
    try:
        assert all(code == 2 and "write-fails" in text for code, text in example.ask_nodes().values())
        wait_for(lambda: example.query('ALERTS{alertname="SteadfastNotServed",alertstate="firing"}'), "the alert")
    finally:
        ask(example, settings, {"final_pipeline": None}, "PUT")
    example.wait_until_calm()
