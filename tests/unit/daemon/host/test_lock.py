# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lock keeps a second daemon out, and no user keeps the first one out."""

from __future__ import annotations

import fcntl
import hashlib
import os
import socket
from pathlib import Path

import pytest
from module_utils.daemon.host.lock import LOCK_NAME, AlreadyRunning, Lock

NODE = f"node-{os.getpid()}"
FORMER_NAME = b"\0heartbeat " + hashlib.sha256(NODE.encode()).digest()


def test_the_lock_keeps_a_second_one_out_and_names_the_first(tmp_path: Path) -> None:
    lock = Lock(str(tmp_path), NODE)
    with pytest.raises(AlreadyRunning, match=f"process {os.getpid()}$"):
        Lock(str(tmp_path), NODE)
    (tmp_path / LOCK_NAME).unlink()
    with pytest.raises(AlreadyRunning, match=rf"process {os.getpid()}\. .*this one was removed"):
        Lock(str(tmp_path), NODE)
    Lock(str(tmp_path), f"other-{NODE}").release()
    lock.release()
    Lock(str(tmp_path), NODE).release()


@pytest.mark.skipif(os.geteuid() != 0, reason="needs root")
@pytest.mark.parametrize("end", [b"", b" 1 00"])
def test_the_name_counts_only_if_root_has_it(tmp_path: Path, end: bytes) -> None:
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as other:
        other.bind(FORMER_NAME + end)
        with pytest.raises(AlreadyRunning):
            Lock(str(tmp_path), NODE)
        os.fchown(other.fileno(), 65534, 65534)
        Lock(str(tmp_path), NODE).release()


def test_no_file_counts_that_others_can_read(tmp_path: Path) -> None:
    with (tmp_path / "lock").open("w") as former_file:
        fcntl.flock(former_file, fcntl.LOCK_SH)
        Lock(str(tmp_path), NODE).release()
    assert (tmp_path / LOCK_NAME).stat().st_mode & 0o077 == 0
