# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The reason of a failed test start, from the server's log."""

from __future__ import annotations

import pytest
from module_utils.systems.redis_cluster.change.instance.sandbox import _parse_log
from module_utils.systems.redis_cluster.config.parser import parse_config

LOGS = {
    "7": "Reading the configuration file, at line 1\n>>> 'masterath s3cr3t'\nBad directive",
    "8": "1:M # Unresolved Configuration(s) Detected:\n1:M #  >>> 'masterath s3cr3t'\n1:M # aborting.",
}


@pytest.mark.parametrize("version", LOGS)
def test_a_misspelt_directive_is_named_without_its_value(version: str) -> None:
    error = _parse_log(LOGS[version], parse_config("# a comment\nmasterath s3cr3t\n"))
    assert (error.line, error.message[:24]) == (2, "masterath: Bad directive")
    assert "s3cr3t" not in error.message
