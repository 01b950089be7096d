# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What may be in the artefact, and what must be."""

from __future__ import annotations

import io
import json
import re
import tarfile
from pathlib import Path

import artefact
import pytest
import yaml
from ansible.utils.version import SemanticVersion
from module_utils import daemon, drill

GOOD = [*sorted(artefact.REQUIRED), "plugins", "roles/heartbeat/tasks/main.yml", "tests/config.yml", "tests/sanity"]


def test_a_valid_artefact_has_no_errors() -> None:
    assert artefact.check_contents(GOOD) == []


@pytest.mark.parametrize(
    "name",
    [
        "plugins/module_utils/daemon/__pycache__/node.cpython-311.pyc",
        "docs/.cache/x",
        "plugins/module_utils/daemon/__main__.py",
        "tests/unit/test_x.py",
        "site.retry",
        "molecule/lab/lab",
        "build",
    ],
)
def test_what_does_not_belong_is_found(name: str) -> None:
    assert artefact.check_contents([*GOOD, name])


@pytest.mark.parametrize("name", sorted(artefact.REQUIRED))
def test_what_is_missing_is_found(name: str) -> None:
    assert artefact.check_contents([other for other in GOOD if other != name]) == [f"{name}: missing from the artefact"]


@pytest.mark.parametrize(("extra_names", "code"), [([], 0), (["molecule/lab/lab"], 1)])
def test_an_artefact_with_something_wrong_is_not_installed(
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
    extra_names: list[str],
    code: int,
) -> None:
    path = tmp_path / "steadfast-ha-0.tar.gz"
    with tarfile.open(path, "w:gz") as archive:
        for name in [*GOOD, *extra_names]:
            archive.addfile(tarfile.TarInfo(name))
    installed: list[Path] = []
    monkeypatch.setattr(artefact, "ROOT", tmp_path)
    monkeypatch.setattr(artefact, "BUILD", tmp_path / "build")
    monkeypatch.setattr(artefact, "build_artefact", lambda: path)
    monkeypatch.setattr(
        artefact, "install_artefact", lambda tarball: installed.append(tarball) or tmp_path / "installed"
    )
    assert artefact.main(["build"]) == code
    assert installed == ([] if code else [path])
    assert bool(capsys.readouterr().err) == bool(code)


def test_every_build_is_newer_than_the_one_before_and_older_than_the_release() -> None:
    """By the comparison with which ansible-galaxy decides whether there is something to install."""
    clean = [artefact.make_dev_version("0.2.0", commit, True, 9e9) for commit in ("1700000000", "1700000001")]
    now = [artefact.make_dev_version("0.2.0", commit, False, 1700000002) for commit in ("1700000001", "")]
    assert now[0] == now[1]
    versions = ["0.1.0", *clean, now[0], "0.2.0"]
    assert sorted(set(versions), key=SemanticVersion) == versions


def test_a_build_gets_its_version(tmp_path: Path) -> None:
    old = tmp_path / "steadfast-ha-0.2.0.tar.gz"
    files = {"MANIFEST.json": '{"collection_info": {"name": "ha", "version": "0.2.0"}}', "README.md": "text"}
    with tarfile.open(old, "w:gz") as archive:
        for name, text in files.items():
            member = tarfile.TarInfo(name)
            member.size = len(text)
            archive.addfile(member, io.BytesIO(text.encode()))
    new = artefact.set_version(old, "0.2.0-dev.1")
    assert [path.name for path in tmp_path.iterdir()] == ["steadfast-ha-0.2.0-dev.1.tar.gz"]
    with tarfile.open(new) as archive:
        contents = {name: archive.extractfile(name).read().decode() for name in archive.getnames()}
    assert contents.pop("README.md") == "text"
    assert json.loads(contents["MANIFEST.json"]) == {"collection_info": {"name": "ha", "version": "0.2.0-dev.1"}}


def test_collection_daemon_and_drills_have_one_version(project: Path) -> None:
    version = yaml.safe_load((project / "galaxy.yml").read_text())["version"]
    assert [daemon.__version__, drill.__version__] == [version] * 2


def test_no_upper_bound_and_no_dependencies(project: Path) -> None:
    bound = yaml.safe_load((project / "meta" / "runtime.yml").read_text())["requires_ansible"]
    assert "<" not in bound
    assert "!" not in bound
    assert yaml.safe_load((project / "galaxy.yml").read_text())["dependencies"] == {}


def test_the_install_commands_in_the_docs_need_no_published_collection(project: Path) -> None:
    pages = [project / "README.md", *project.glob("docs/*.md")]
    sources = [
        arguments.split()
        for page in pages
        for arguments in re.findall(r"(?m)^(?:\$ )?ansible-galaxy collection install (.*)", page.read_text())
    ]
    assert sources
    assert all("steadfast.ha" not in arguments for arguments in sources)


def test_a_link_that_leaves_the_artefact_is_dead(tmp_path: Path) -> None:
    root = tmp_path / "ha"
    root.mkdir()
    (tmp_path / "outside.md").touch()
    (root / "page.md").write_text("[a](page.md#top) [b](https://example.org/) [c](tests/x.py) [d](../outside.md)")
    assert [error.split()[4] for error in artefact.find_dead_links(root)] == ["tests/x.py", "../outside.md"]
