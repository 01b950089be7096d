# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lab's Elasticsearch archive without Maven: how it is packed, and what is changed in the server."""

from __future__ import annotations

import os
import zipfile
from pathlib import Path

import pytest
from steadfast_lab import elasticsearch

from plugins.plugin_utils.lab.errors import LabError


def test_an_archive_is_the_same_whenever_it_is_packed(tmp_path: Path) -> None:
    tree = tmp_path / "elasticsearch-1"
    tree.mkdir()
    (tree / "file").write_text("content")
    elasticsearch._pack_tree(tree, tmp_path / "first")
    os.utime(tree / "file", (1, 1))
    elasticsearch._pack_tree(tree, tmp_path / "second")
    assert (tmp_path / "first").read_bytes() == (tmp_path / "second").read_bytes()
    (tree / "file").write_text("other")
    elasticsearch._pack_tree(tree, tmp_path / "third")
    assert (tmp_path / "first").read_bytes() != (tmp_path / "third").read_bytes()


def test_the_error_for_missing_maven_names_the_package(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))
    monkeypatch.setenv("PATH", str(tmp_path))
    with pytest.raises(LabError, match="apt-get install maven"):
        elasticsearch.ensure_archive()


@pytest.mark.parametrize("count", [0, 1, 2])
def test_the_limit_of_open_files_is_lowered_only_if_it_is_found_once(tmp_path: Path, count: int) -> None:
    jar = tmp_path / "server.jar"
    limit = b"\x03\x00\x00\xff\xff"
    with zipfile.ZipFile(jar, "w") as packed:
        packed.writestr(elasticsearch._OPEN_FILES_CHECK, limit * count)
        packed.writestr("Other.class", limit)
    if count != 1:
        with pytest.raises(LabError, match="in another way"):
            elasticsearch.lower_open_files_check(jar)
        return
    elasticsearch.lower_open_files_check(jar)
    with zipfile.ZipFile(jar) as packed:
        assert [packed.read(name) for name in packed.namelist()] == [b"\x03\x00\x00\x27\x10", limit]
