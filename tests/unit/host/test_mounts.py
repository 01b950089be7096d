# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A directory in RAM is known by the nearest mount above it."""

from __future__ import annotations

import pytest
from module_utils.host import mounts

MOUNTS = r"""/dev/vda / ext4 rw 0 0
tmpfs /srv/a\040b tmpfs rw 0 0
tmpfs /srv/ram tmpfs rw 0 0
/dev/vdb /srv/ram/disk xfs rw 0 0
tmpfs /srv/hidden tmpfs rw 0 0
/dev/vdc /srv/hidden xfs rw 0 0
"""


@pytest.mark.parametrize(
    ("directory", "expected"),
    [
        ("/srv/ram/new/data", True),
        ("/srv/a b", True),
        ("/srv/ramp", False),
        ("/srv/ram/disk/x", False),
        ("/srv/hidden", False),
    ],
)
def test_the_nearest_mount_decides(directory: str, expected: bool, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(mounts, "read_text", lambda _path: MOUNTS)
    assert mounts.is_in_memory(directory) == expected
