# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the user's repository and its ``ansible.cfg``, and copies it. The original is only read."""

from __future__ import annotations

import configparser
import os
import pwd
import shutil
import tempfile
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from ...module_utils.drill.report.types import Revision
from ..lab.errors import LabError
from ..lab.identity import COLLECTION, find_checkout_root
from ..lab.run import run
from .settings import FILE_NAME

#: the key in ``ansible.cfg`` -> its environment variable, and Ansible's default
_SEARCH_PATHS = {
    "collections_path": ("ANSIBLE_COLLECTIONS_PATH", "~/.ansible/collections:/usr/share/ansible/collections"),
    "roles_path": ("ANSIBLE_ROLES_PATH", "~/.ansible/roles:/usr/share/ansible/roles:/etc/ansible/roles"),
    "callback_plugins": ("ANSIBLE_CALLBACK_PLUGINS", "~/.ansible/plugins/callback"),
}


def find_home() -> Path:
    """Return the home of the user, also below sudo."""
    user = os.environ.get("SUDO_USER")
    return Path(pwd.getpwnam(user).pw_dir) if user else Path.home()


def expand_path(text: str, directory: Path) -> Path:
    """Return an absolute path. make does not expand the tilde in ``INVENTORY=~/infra``."""
    if text == "~" or text.startswith("~/"):
        text = f"{find_home()}{text[1:]}"
    return Path(os.path.normpath(directory / text))


@dataclass(frozen=True)
class Repository:
    """The user's files. All paths are absolute, and stay the same in the sandbox."""

    root: Path
    inventory: Path
    #: None: the playbook ``steadfast.ha.site``
    playbook: Path | None

    @property
    def directory(self) -> Path:
        """Where Ansible runs: at the nearest ``ansible.cfg``."""
        return self._find_file("ansible.cfg", self.root / "ansible.cfg").parent

    def name_file(self, path: str) -> str:
        """Return a path as it is within the repository. The name of a collection's playbook stays."""
        return path.removeprefix(f"{self.root}/")

    def find_settings(self) -> Path | None:
        """Return the optional file, if there is one."""
        path = self._find_file(FILE_NAME, self.root / FILE_NAME)
        return path if path.is_file() else None

    def _find_file(self, name: str, default: Path) -> Path:
        # Ansible would take a file within an inventory directory for a part of the inventory.
        directories = [*self.inventory.parents, *(self.playbook.parents if self.playbook else ())]
        paths = [directory / name for directory in directories if directory.is_relative_to(self.root)]
        return next((path for path in paths if path.is_file()), default)

    def _read_option(self, key: str, variable: str, default: str = "") -> str:
        """Raises LabError."""
        parser = configparser.ConfigParser(interpolation=None, inline_comment_prefixes=[";"], strict=False)
        try:
            parser.read(self.directory / "ansible.cfg", encoding="utf-8")
        except (configparser.Error, ValueError) as error:
            raise LabError(f"{self.directory / 'ansible.cfg'} cannot be read: {error}") from None
        return os.environ.get(variable) or str(parser.get("defaults", key, fallback=default))

    def list_search_paths(self) -> dict[str, list[Path]]:
        """Return environment variable -> where the user's Ansible finds collections, roles and callbacks."""
        return {
            variable: [
                expand_path(text, self.directory) for text in self._read_option(key, variable, default).split(":")
            ]
            for key, (variable, default) in _SEARCH_PATHS.items()
        }

    def list_vault_files(self) -> dict[str, Path]:
        """Return Vault id -> its password file, as far as that exists."""
        identities = self._read_option("vault_identity_list", "ANSIBLE_VAULT_IDENTITY_LIST").split(",")
        names = {label.strip() or "default": name for label, _at, name in (text.rpartition("@") for text in identities)}
        if name := self._read_option("vault_password_file", "ANSIBLE_VAULT_PASSWORD_FILE"):
            names["default"] = name
        paths = {label: expand_path(name.strip(), self.directory) for label, name in names.items()}
        return {label: path for label, path in paths.items() if path.is_file()}


def find_repository(inventory: Path, playbook: Path | None) -> Repository:
    """Return the git repository of these files, or else the directory that has both. Raises LabError."""
    for name, path in (("inventory", inventory), ("playbook", playbook)):
        if path and not path.exists():
            raise LabError(f"the {name} {path} does not exist. Correct the path")
    inventory = inventory.resolve()
    playbook = playbook.resolve() if playbook else None
    common = Path(os.path.commonpath([path.parent for path in (inventory, playbook) if path]))
    too_wide = [
        find_home(),
        *find_home().parents,
        Path(tempfile.gettempdir()),
        Path("/etc"),
        find_checkout_root(),
        COLLECTION,
    ]
    directories = [path for path in (common, *common.parents) if path not in too_wide]
    if common in too_wide:
        raise LabError(
            f"a rehearsal would copy all of {common}. Put inventory and playbook into a directory of their own"
        )
    roots = [path for name in (".git", "ansible.cfg") for path in directories if (path / name).exists()]
    return Repository(roots[0] if roots else common, inventory, playbook)


def copy_repository(root: Path, target: Path) -> None:
    """Copy files, directories and links. A socket may lead to a real host, so it is left out. Raises LabError."""

    def list_ignored(directory: str, names: Sequence[str]) -> list[str]:
        return [name for name in names if not _is_needed(Path(directory, name))]

    try:
        shutil.copytree(root, target, symlinks=True, ignore=list_ignored)
    except OSError as error:
        raise LabError(f"{root} cannot be copied: {error}") from None


def _is_needed(path: Path) -> bool:
    if path.is_symlink() or path.is_file():
        return True
    return path.is_dir() and not (path.name == ".git" or path == find_checkout_root() or (path / "pyvenv.cfg").exists())


def _format_git(root: Path) -> list[str]:
    """Without its locks, git writes nothing into the repository."""
    return ["git", "--no-optional-locks", "-c", "safe.directory=*", "-c", "core.fsmonitor=false", "-C", str(root)]


def _is_installed(name: str) -> bool:
    """Return whether ansible-galaxy has made a file. A repository may have forgotten to ignore these."""
    return "ansible_collections" in Path(name).parts


def read_revision(root: Path, revision: str = "") -> Revision:
    """Return the commit of a revision, or else that of the present files."""
    git = _format_git(root)
    log = [*git, "log", "-1", "--no-show-signature", "--format=%H %s", "--end-of-options", revision or "HEAD", "--"]
    output = run(log, check=False).stdout if (root / ".git").exists() else ""
    commit, _space, subject = output.strip().partition(" ")
    is_modified = False
    if commit and not revision:
        entries = run([*git, "status", "--porcelain", "-z", "--untracked-files=all"]).stdout.split("\0")
        is_modified = any(entry and not (entry.startswith("?? ") and _is_installed(entry[3:])) for entry in entries)
    return {"commit": commit, "subject": subject, "is_modified": is_modified}


def copy_revision(root: Path, revision: str, target: Path) -> None:
    """Write the files of a git revision. What git ignores, such as installed roles, stays as it is. Raises LabError."""
    git = _format_git(root)
    if not (root / ".git").exists():
        raise LabError(
            f"{root} is not a git repository, so it has no revision {revision}. Commit the former files there"
        )
    commit = run([*git, "rev-parse", "--verify", "--end-of-options", f"{revision}^{{commit}}"], check=False)
    if commit.returncode:
        raise LabError(f"{root} has no git revision {revision}. Name a branch, a tag or a commit of it")
    copy_repository(root, target)
    tracked = set(run([*git, "ls-files", "-z"]).stdout.split("\0"))
    for name in filter(
        None, run([*git, "ls-files", "-z", "--cached", "--others", "--exclude-standard"]).stdout.split("\0")
    ):
        if (name in tracked or not _is_installed(name)) and ((target / name).is_symlink() or (target / name).is_file()):
            (target / name).unlink()
    # Not git archive: it would leave out what .gitattributes does not export.
    with tempfile.TemporaryDirectory() as directory:
        index = {"GIT_INDEX_FILE": f"{directory}/index"}
        run([*git, "read-tree", commit.stdout.strip()], env=index)
        run([*git, "checkout-index", "--all", "--force", f"--prefix={target}/"], env=index, timeout=600)
