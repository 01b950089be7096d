# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lab recognises the distribution of an image."""

from __future__ import annotations

import pytest

from plugins.plugin_utils.lab.errors import LabError
from plugins.plugin_utils.lab.other_images import Distribution, parse_os_release


@pytest.mark.parametrize(
    ("text", "release", "os_family"),
    [
        ('ID=debian\nVERSION_ID="13"\nVERSION_CODENAME=trixie\n', "trixie", "Debian"),
        ('ID=ubuntu\nID_LIKE=debian\nVERSION_ID="24.04"\nVERSION_CODENAME=noble\n', "ubuntu-24.04", "Debian"),
        ('ID="rocky"\nID_LIKE="rhel centos fedora"\nVERSION_ID="9.5"\n', "rocky-9", "RedHat"),
        ('ID="rhel"\nID_LIKE="centos fedora"\nVERSION_ID="10.0"\n', "rhel-10", "RedHat"),
    ],
)
def test_a_distribution_is_recognised(text: str, release: str, os_family: str) -> None:
    assert parse_os_release(text) == Distribution(release, os_family)


def test_another_family_is_refused() -> None:
    with pytest.raises(LabError, match="the distribution alpine"):
        parse_os_release("ID=alpine\nVERSION_ID=3.20.0\n")
