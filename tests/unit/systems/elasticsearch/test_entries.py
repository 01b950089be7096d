# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The entries of a directory are not hidden in the output of a run."""

from __future__ import annotations

from typing import Any

from module_utils.systems.elasticsearch.config.entries import list_config_entries


def test_only_settings_that_name_files_become_entries() -> None:
    settings = {"a.ssl.key": "tls/a.key", "a.keystore.path": "b.p12", "a.password": "Zq7x", "a.api_key": "Zq7x"}
    config: Any = {"config_dir": "/etc/es", "settings": settings, "plugins": {}}
    assert {"tls", "b.p12", "Zq7x"}.intersection(list_config_entries(config)) == {"tls", "b.p12"}
