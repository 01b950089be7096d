# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A directory in RAM is known by the nearest mount above it."""

from __future__ import annotations

from pathlib import Path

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
def test_the_nearest_mount_decides(
    directory: str, expected: bool, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    (tmp_path / "mounts").write_text(MOUNTS)
    monkeypatch.setattr(mounts, "_TABLE", tmp_path / "mounts")
    assert mounts.is_in_memory(directory) == expected
