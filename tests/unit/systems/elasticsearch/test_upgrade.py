# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which upgrades are refused before a node stops."""

from __future__ import annotations

import pytest
from elasticsearch_world import FakeCluster
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.elasticsearch.config.upgrade import IndexSettings, check_upgrade_path, get_index_version


@pytest.mark.parametrize(
    ("current_version", "version", "message"),
    [
        ("", "7.17.29", ""),
        ("7.10.2", "7.17.29", ""),
        ("7.17.0", "8.15.3", ""),
        ("8.18.2", "9.0.4", ""),
        ("8.19.21", "9.5.3", ""),
        ("9.0.4", "9.5.3", ""),
        ("6.8.23", "7.17.29", "to 7.17 by hand first"),
        ("7.16.3", "8.15.3", "to 7.17 first"),
        ("7.17.28", "9.0.1", "to 8.19 first"),
        ("8.17.0", "9.0.4", "to 8.19 first"),
        ("8.18.2", "9.1.0", "to 8.19 first"),
        ("8.19.21", "9.0.4", "to 9.1 or later"),
        ("7.17.28", "7.17.27", "cannot go back"),
        ("9.5.3", "8.19.21", "cannot go back"),
    ],
)
def test_only_the_vendors_upgrade_paths_are_taken(current_version: str, version: str, message: str) -> None:
    assert [message in error for error in check_upgrade_path(version, current_version)] == [True] * bool(message)


@pytest.mark.parametrize(
    ("settings", "major"),
    [
        ({"version": {"created": "7172999"}}, 7),
        ({"version": {"created": "8537000"}}, 8),
        ({"version": {"created": "7172999"}, "verified_read_only": "true"}, 0),
        ({"version": {"created": "6082399", "compatibility": "8537000"}}, 8),
        ({}, 0),
    ],
)
def test_the_version_of_an_index_is_read_from_its_settings(settings: IndexSettings, major: int) -> None:
    assert get_index_version(settings) == major


def test_an_index_that_the_new_version_cannot_open_stops_the_upgrade() -> None:
    state = {"version": "8.19.21", "index_versions": {"old": 7, "new": 8, "read-only": 0}}
    FakeCluster(version="8.19.22").update_states(**state).check()
    with pytest.raises(ValidationError, match=r"created before version 8: old\. Reindex"):
        FakeCluster(version="9.5.3").update_states(**state).check()
