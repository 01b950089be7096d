# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which files another user can change. An approval from before the change must not outlast it."""

from __future__ import annotations

import os
import struct
import subprocess
from pathlib import Path

import pytest
from module_utils.trust import approval
from module_utils.trust.files import find_unsafe_part

pytestmark = pytest.mark.needs_root

SETUP = """umask 022; mkdir real links; cp /bin/true 'real/a b'
ln -s '../real/a b' links/next; ln -s "$PWD/links/next" program"""


def build_program(directory: Path) -> None:
    subprocess.run(["sh", "-ec", SETUP], cwd=directory, check=True, timeout=60)
    (directory / "run").mkdir()
    assert approval.main([f"{directory}/run/approval", f"{directory}/program"]) == 0


def is_approved(directory: Path, name: str = "program") -> bool:
    return subprocess.call(["sh", "-c", '. "$0"', f"{directory}/run/approval", f"{directory}/{name}"]) == 0


def may_run(directory: Path) -> bool:
    return is_approved(directory) or not find_unsafe_part(f"{directory}/program")


@pytest.mark.parametrize(
    ("change", "is_safe"),
    [
        ("true", True),
        ("chmod 1777 real", True),
        ("chmod g+w real", True),
        ("chgrp 65534 real", True),
        ("chown -h 65534 links/next", True),
        ("mv real other; ln -s other/ real", True),
        ("chmod o+w real/*", False),
        ("chmod 1777 real/*", False),
        ("chown 65534 real/*", False),
        ("chown 65534 real", False),
        ("chgrp 65534 real; chmod g+w real", False),
        ("chgrp 54321 real; chmod g+w real", False),
        ("chmod 777 links", False),
        ("chown 65534 links", False),
        ("chmod 1777 links; chown -h 65534 links/next", False),
        ("mkdir -m 777 open; mv real open; ln -s open/real real", False),
    ],
)
def test_a_program_behind_two_links(tmp_path: Path, change: str, is_safe: bool) -> None:
    build_program(tmp_path)
    subprocess.run(["sh", "-ec", change], cwd=tmp_path, check=True, timeout=60)
    assert may_run(tmp_path) == is_safe


@pytest.mark.parametrize("name", ["real", "real/a b"])
@pytest.mark.parametrize(("rights", "is_safe"), [(5, True), (7, False)])
def test_an_access_control_list(tmp_path: Path, name: str, rights: int, is_safe: bool) -> None:
    build_program(tmp_path)
    # the owner, the user 65534, the group, the mask, others
    entries = [(1, 7, -1), (2, rights, 65534), (4, 5, -1), (16, rights, -1), (32, 5, -1)]
    content = struct.pack("<I", 2) + b"".join(struct.pack("<HHi", *entry) for entry in entries)
    os.setxattr(tmp_path / name, "system.posix_acl_access", content)
    assert may_run(tmp_path) == is_safe


def test_an_approval_holds_for_its_own_command_until_a_file_changes(tmp_path: Path) -> None:
    build_program(tmp_path)

    def approve() -> bool:
        return approval.main([f"{tmp_path}/run/approval", f"{tmp_path}/program"]) == 0 and is_approved(tmp_path)

    # Another test may change /tmp in between.
    assert any(approve() for _try in range(50))
    assert not is_approved(tmp_path, "other")
    (tmp_path / "program").write_text("#!/tmp/python")
    assert not is_approved(tmp_path)
