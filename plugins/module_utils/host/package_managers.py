# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Asks apt and dnf what they could install. Only ``Dnf.enable`` changes more than their lists."""

from __future__ import annotations

import glob
import os
import re
import shutil
from collections.abc import Sequence
from typing import NamedTuple, Optional

from ..parsing.text import encode_text
from .files import read_exact_text, read_text, write_atomically
from .process import Run, poll, run_checked

APT_LISTS = "/var/lib/apt/lists"
DNF_REPOSITORIES = "/etc/yum.repos.d"
#: A machine that has just booted updates its lists by itself.
_LOCK_TIMEOUT_S = 120.0
_SECTION = re.compile(r"(?ms)^\[(?P<name>[^\]\n]+)\].*?(?=^\[|\Z)")
_DISABLED = re.compile(r"(?mi)^(enabled[ \t]*=[ \t]*)(?:0|no|false|off)[ \t]*$")


def _summarize(output: str) -> str:
    """Return an error output as one short line, without the logins in its URLs."""
    return " ".join(re.sub(r"://[^/\s]*@", "://", output).split())[:400].rstrip(".") or "it gave no reason"


class Apt:
    """The package manager of Debian and Ubuntu."""

    name = "apt"

    def __init__(self, run: Run) -> None:
        """``run`` has to give English output."""
        self._run = run
        # Otherwise a name with a dot or a plus is tried as a regular expression.
        self._options = ["--option=APT::Cmd::Pattern-Only=true"]
        self._url = ""

    def use_private_lists(self, directory: str, url: str = "") -> None:
        """Leave the lists of the machine as they are. With ``url``, ask only that repository."""
        os.chmod(directory, 0o755)  # noqa: S103 - new; apt reads it as its own user
        lines = [f'Dir::State::lists "{directory}/lists";', f'Dir::Cache "{directory}";']
        lines += ["#clear APT::Update::Post-Invoke;", "#clear APT::Update::Post-Invoke-Success;"]
        if url:
            # Nothing is installed from these lists. The installation checks the signature.
            write_atomically(f"{directory}/sources.list", f"deb [trusted=yes] {url} stable main\n".encode())
            lines += [f'Dir::Etc::sourcelist "{directory}/sources.list";', 'Dir::Etc::sourceparts "-";']
        elif os.path.isdir(APT_LISTS):
            shutil.copytree(APT_LISTS, f"{directory}/lists", ignore=shutil.ignore_patterns("lock", "partial"))
        os.makedirs(f"{directory}/lists/partial", exist_ok=True)
        write_atomically(f"{directory}/apt.conf", "\n".join([*lines, ""]).encode())
        self._options.append(f"--config-file={directory}/apt.conf")
        self._url = url

    def refresh(self) -> str:
        """Update the lists. Return why that has failed for a repository, or ''."""
        code, _output, error_output = poll(
            lambda: self._run(["apt-get", *self._options, "update"]),
            lambda result: "Could not get lock" not in result[2],
            _LOCK_TIMEOUT_S,
            2.0,
        )
        # A repository that cannot be reached is only a warning to apt.
        failures = re.findall(r"(?m)^[WE]: (Failed to fetch .*)", error_output)
        return _summarize(failures[0] if failures else error_output) if code or failures else ""

    def wait_for_lock(self, timeout_s: float = _LOCK_TIMEOUT_S) -> str:
        """Wait until no other program installs packages. Return an error that names the one that still does, or ''."""
        error_output = poll(
            lambda: self._run(["apt-get", "check"])[2], lambda text: "Could not get lock" not in text, timeout_s, 2.0
        )
        lock = re.search(r"Could not get lock.*", error_output)
        return f"apt is busy: {_summarize(lock[0])}. Run this again when that process has ended" if lock else ""

    def simulate(self, names: Sequence[str]) -> str:
        """Return why these packages cannot be installed together, or ''."""
        # The dependencies of a package at a URL are in other repositories.
        action = ["download", "--print-uris"] if self._url else ["install", "--simulate", "--no-install-recommends"]
        code, output, error_output = self._run(["apt-get", *self._options, *action, *names])
        unmet = output.partition("unmet dependencies:")[2]
        return _summarize(unmet or error_output.replace("\nE: ", "; ").replace("E: ", "")) if code else ""

    def list_enabled(self) -> list[str]:
        """Return each source as SUITE/COMPONENT."""
        query = ["indextargets", "--no-release-info", "--format", "$(RELEASE)/$(COMPONENT)", "Created-By: Packages"]
        return list(dict.fromkeys(self._run(["apt-get", *self._options, *query])[1].split()))


class Repository(NamedTuple):
    """A section in a file of dnf."""

    path: str
    is_enabled: bool


class Dnf:
    """The package manager of Enterprise Linux. The commands are those that dnf 4 and dnf 5 share."""

    name = "dnf"

    def __init__(self, run: Run, directory: str = DNF_REPOSITORIES) -> None:
        """``run`` has to give English output."""
        self._run = run
        self._directory = directory
        self._options: list[str] = []
        self._url = ""

    def use_private_lists(self, directory: str, url: str = "") -> None:
        """With ``url``, ask only that repository. The other lists are a cache, which dnf renews at any command."""
        if url:
            write_atomically(f"{directory}/asked.repo", f"[asked]\nbaseurl={url}\nskip_if_unavailable=0\n".encode())
            self._options = [f"--setopt=reposdir={directory}", f"--setopt=cachedir={directory}", "--repo=asked"]
            self._url = url

    def include(self, repository: str) -> None:
        """Let the next questions include a disabled repository."""
        self._options.append(f"--enablerepo={repository}")

    def refresh(self) -> str:
        """Update the lists. Return why that has failed, or ''."""
        code, _output, error_output = self._run(["dnf", *self._options, "makecache", "--refresh"])
        return _summarize(error_output) if code or "Failed to download metadata" in error_output else ""

    def simulate(self, names: Sequence[str]) -> str:
        """Return why these packages cannot be installed together, or ''."""
        if self._url:
            # The dependencies of a package at a URL are in other repositories.
            results = [self._run(["dnf", *self._options, "repoquery", "--quiet", name]) for name in names]
            return "" if all(output.strip() for _code, output, _error_output in results) else "No match"
        code, output, error_output = self._run(["dnf", *self._options, "install", "--assumeno", *names])
        is_refused = code and "Operation aborted" not in output + error_output
        return _summarize(error_output.split("Error: ", 1)[-1]) if is_refused else ""

    def list_enabled(self) -> list[str]:
        """Return the IDs of the repositories that are asked."""
        return [
            name
            for name, repository in self._read_repositories().items()
            if repository.is_enabled or f"--enablerepo={name}" in self._options
        ]

    def find_disabled(self, candidates: Sequence[str]) -> Optional[str]:
        """Return the first of these repositories that the machine knows, and that is disabled."""
        known = self._read_repositories()
        return next((name for name in candidates if name in known and not known[name].is_enabled), None)

    def enable(self, name: str) -> None:
        """Enable a repository for good, so that an update of the machine brings its fixes. Raises HostError."""
        path = self._read_repositories()[name].path
        if os.path.basename(path) == "redhat.repo":
            # It writes that file, and would undo an edit.
            run_checked(self._run, ["subscription-manager", "repos", f"--enable={name}"])
            return
        # 'dnf config-manager' is a plugin that a minimal installation lacks.
        text = _SECTION.sub(
            lambda section: _DISABLED.sub(r"\g<1>1", section[0]) if section["name"] == name else section[0],
            read_exact_text(path),
        )
        write_atomically(path, encode_text(text), mode=os.stat(path).st_mode & 0o777)

    def _read_repositories(self) -> dict[str, Repository]:
        return {
            section["name"]: Repository(path, not _DISABLED.search(section[0]))
            for path in sorted(glob.glob(f"{self._directory}/*.repo"))
            for section in _SECTION.finditer(read_text(path))
        }
