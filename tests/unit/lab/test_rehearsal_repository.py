# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a rehearsal takes for the user's repository, and what it copies."""

from __future__ import annotations

import os
import subprocess
from pathlib import Path

import pytest

from plugins.plugin_utils.lab import LabError
from plugins.plugin_utils.rehearsal import repository


@pytest.fixture
def home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    for name in ("SUDO_USER", *(name for name in os.environ if name.startswith("ANSIBLE_"))):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setenv("HOME", str(tmp_path))
    return tmp_path


def write_files(directory: Path, *names: str, text: str = "") -> None:
    for name in names:
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_text(text)


def list_files(directory: Path) -> dict[str, str]:
    return {str(path.relative_to(directory)): path.read_text() for path in directory.rglob("*") if not path.is_dir()}


@pytest.mark.parametrize(
    ("marker", "root"),
    [
        ("infra/.git/HEAD", "infra"),
        ("infra/ansible.cfg", "infra"),
        (".git/HEAD", "infra/hosts"),
        ("other", "infra/hosts"),
    ],
)
def test_the_repository_is_never_the_whole_home(home: Path, marker: str, root: str) -> None:
    write_files(home, "infra/hosts/production.yml", marker)
    inventory = repository.expand_path("~/infra/hosts/production.yml", Path("/"))
    assert repository.find_repository(inventory, None).root == home / root


def test_an_inventory_in_the_home_itself_is_refused(home: Path) -> None:
    write_files(home, "inventory.yml")
    with pytest.raises(LabError, match="a directory of their own"):
        repository.find_repository(home / "inventory.yml", None)


def test_ansible_cfg_names_roles_and_passwords(home: Path) -> None:
    config = "[defaults]\nroles_path = roles:~/shared\nvault_identity_list = prod@~/prod, missing@gone\n"
    write_files(
        home, "infra/ansible/ansible.cfg", "infra/ansible/hosts/all.yml", "infra/.git/HEAD", "prod", text=config
    )
    files = repository.find_repository(home / "infra/ansible/hosts", None)
    assert files.list_search_paths()["ANSIBLE_ROLES_PATH"] == [home / "infra/ansible/roles", home / "shared"]
    assert files.list_vault_files() == {"prod": home / "prod"}


def test_a_revision_has_its_own_files_and_those_that_git_ignores(home: Path) -> None:
    root = home / "infra"
    write_files(root, "site.yml", "gone.yml", text="old")
    write_files(root, ".gitignore", text="roles")
    git = ["git", "-C", root, "-c", "user.name=A", "-c", "user.email=a@example.org"]
    for words in (["init", "--quiet"], ["add", "--all"], ["commit", "--quiet", "--message=Old"]):
        subprocess.run([*git, *words], check=True)
    (root / "gone.yml").unlink()
    write_files(root, "site.yml", "added.yml", "roles/web.yml", text="new")
    os.mkfifo(root / "roles" / "control")
    repository.copy_revision(root, "HEAD", home / "copy")
    assert list_files(home / "copy") == {
        "site.yml": "old",
        "gone.yml": "old",
        ".gitignore": "roles",
        "roles/web.yml": "new",
    }
    with pytest.raises(LabError, match="no git revision main~7"):
        repository.copy_revision(root, "main~7", home / "other")


def test_a_revision_says_whether_the_files_differ_from_their_commit(home: Path) -> None:
    root = home / "infra"
    write_files(root, "site.yml", text="old")
    assert repository.read_revision(root) == {"commit": "", "subject": "", "is_modified": False}
    git = ["git", "-C", root, "-c", "user.name=A", "-c", "user.email=a@example.org"]
    for words in (["init", "--quiet"], ["add", "--all"], ["commit", "--quiet", "--message=Add the site"]):
        subprocess.run([*git, *words], check=True)
    commit = subprocess.check_output([*git, "rev-parse", "HEAD"], text=True).strip()
    installed = "collections/ansible_collections/vendor/web/MANIFEST.json"
    write_files(root, installed)
    assert repository.read_revision(root) == {"commit": commit, "subject": "Add the site", "is_modified": False}
    write_files(root, "site.yml", text="new")
    assert [repository.read_revision(root, name)["is_modified"] for name in ("", "HEAD")] == [True, False]
    repository.copy_revision(root, "HEAD", home / "copy")
    assert list_files(home / "copy") == {"site.yml": "old", installed: ""}
