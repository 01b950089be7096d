# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Machines of the lab keep what Python compiles out of the zip files that Ansible sends."""

from __future__ import annotations

import subprocess
import sys
import zipfile
from collections.abc import Callable
from pathlib import Path

import pytest

HERE = Path(__file__).resolve().parents[3] / "molecule" / "lab" / "inside"
RunModule = Callable[..., str]


@pytest.fixture(name="run_module")
def _run_module(tmp_path: Path) -> RunModule:
    """Run a module `words` of a given source out of a zip file; return its output."""

    def run_module(source: str, archive: str = "one.zip", directory: str = str(tmp_path)) -> str:
        with zipfile.ZipFile(tmp_path / archive, "w") as packed:
            packed.writestr("words.py", source)
        environment = {"PYTHONPATH": f"{HERE}:{tmp_path / archive}", "LAB_BYTECODE": directory}
        command = [sys.executable, "-c", "import words"]
        return subprocess.run(command, env=environment, check=True, capture_output=True, text=True).stdout

    return run_module


def list_cache_files(directory: Path) -> list[Path]:
    return sorted(directory.glob("words.py-*"))


def test_cached_bytecode_is_used_for_another_archive(run_module: RunModule, tmp_path: Path) -> None:
    assert run_module("print('first')") == "first\n"
    (file,) = list_cache_files(tmp_path)

    # Edit the cached file, to see that it is used.
    file.write_bytes(file.read_bytes().replace(b"first", b"again"))
    assert run_module("print('first')", archive="two.zip") == "again\n"
    assert list_cache_files(tmp_path) == [file]


def test_a_changed_source_is_compiled_again(run_module: RunModule, tmp_path: Path) -> None:
    assert run_module("print('first')") == "first\n"
    assert run_module("print('other')") == "other\n"
    assert len(list_cache_files(tmp_path)) == 2


def test_a_broken_file_is_written_again(run_module: RunModule, tmp_path: Path) -> None:
    run_module("print('first')")
    (file,) = list_cache_files(tmp_path)
    file.write_bytes(b"")
    assert run_module("print('first')") == "first\n"
    assert file.read_bytes()


@pytest.mark.parametrize("directory", ["", "/nonexistent"])
def test_nothing_is_cached_without_a_directory(run_module: RunModule, directory: str, tmp_path: Path) -> None:
    assert run_module("print('first')", directory=directory) == "first\n"
    assert list_cache_files(tmp_path) == []
