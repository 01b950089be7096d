# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The zipapp compiles its modules once, and trusts only what it has written itself."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

from module_utils.systems.heartbeat.config.zipapp import build_zipapp, find_sources


def test_only_missing_damaged_outdated_and_exposed_files_are_compiled_again(tmp_path: Path) -> None:
    zipapp = build_zipapp(find_sources())
    (tmp_path / "heartbeat.pyz").write_bytes(zipapp.content)

    def start() -> dict[Path, int]:
        # Without a runtime directory, the failed start does not look for addresses to remove.
        options = ["--config-dir=.", "--state-dir=.", "--runtime-dir=/dev/null/none"]
        result = subprocess.run(
            [sys.executable, "heartbeat.pyz", "run", *options], cwd=tmp_path, capture_output=True, check=False
        )
        assert result.returncode == 6, result.stderr
        return {path: path.stat().st_mtime_ns for path in (tmp_path / "bytecode").iterdir()}

    before = start()
    missing, damaged, outdated, exposed = sorted(before)[:4]
    missing.unlink()
    damaged.write_bytes(damaged.read_bytes()[:-1])
    outdated.write_bytes(outdated.read_bytes().replace(b" ", b" 0", 1))
    exposed.chmod(0o666)
    before.update({path: path.stat().st_mtime_ns for path in (damaged, outdated)})
    assert {path for path, written in start().items() if written != before[path]} == {
        missing,
        damaged,
        outdated,
        exposed,
    }
