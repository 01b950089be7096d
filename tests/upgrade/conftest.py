# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The last release, from the history of git. So these tests need a full clone, and are not in CI."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.upgrade.former import unpack_release


@pytest.fixture(scope="session")
def former_release(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A directory with the files of the last release, as in a clone."""
    return unpack_release("3.0.0", tmp_path_factory.mktemp("former-release"))
