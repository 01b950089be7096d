# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the host must have, what the driver changes on it, and how that is undone."""

from __future__ import annotations

import importlib.util
import json
import os
import shutil
import sys
from collections.abc import Mapping
from pathlib import Path

from .errors import LabError, log_progress
from .identity import get_cache_directory
from .state import write_private

# Command -> Debian package.
REQUIRED = {
    "runc": "runc",
    "mmdebstrap": "mmdebstrap",
    "ip": "iproute2",
    "nft": "nftables",
    "nsenter": "util-linux",
    "sysctl": "procps",
}
KEYRING = Path("/usr/share/keyrings/debian-archive-keyring.gpg")
# Every systemd takes some ten inotify instances, and all of root's share one limit (kernel default: 128).
# Elasticsearch refuses to start below the third, which a container cannot set for itself.
SYSCTLS = {
    "fs.inotify.max_user_instances": 1024,
    "fs.inotify.max_user_watches": 262144,
    "vm.max_map_count": 262144,
}


def require_root() -> None:
    """Raise LabError unless this process runs as root."""
    if os.geteuid() != 0:
        raise LabError("the lab makes network namespaces and system containers, which needs root; run it with sudo")


def list_missing_packages(more: Mapping[str, str] | None = None) -> list[str]:
    """Return the Debian packages that are needed and not there. `more` is as `REQUIRED`."""
    missing = {package for command, package in {**REQUIRED, **(more or {})}.items() if not shutil.which(command)}
    if not shutil.which("podman") and not shutil.which("docker"):
        missing.add("podman")
    if not KEYRING.exists():
        missing.add("debian-archive-keyring")
    return sorted(missing)


def check_host(more: Mapping[str, str] | None = None) -> None:
    """Raise LabError unless this process can build a lab, and has the commands of `more`."""
    require_root()
    if missing := list_missing_packages(more):
        raise LabError(
            "this machine lacks some programs. On Debian or Ubuntu, install them: "
            f"sudo apt-get install --no-install-recommends {' '.join(missing)}"
        )


def _get_sysctl_path(name: str) -> Path:
    return Path("/proc/sys") / name.replace(".", "/")


def _get_changes_file() -> Path:
    return get_cache_directory() / "host-changes.json"


def raise_limits() -> None:
    """Raise the host's limits where they are too low, and remember what they were."""
    try:
        changes: dict[str, dict[str, int]] = json.loads(_get_changes_file().read_text(encoding="utf-8"))
    except (FileNotFoundError, ValueError):
        changes = {}
    for name, wanted in SYSCTLS.items():
        path = _get_sysctl_path(name)
        present = int(path.read_text(encoding="ascii"))
        if present >= wanted:
            continue
        before = changes.get(name, {}).get("before", present)
        changes[name] = {"before": before, "set": wanted}
        # Recorded first: a change that is not on record could not be undone.
        write_private(_get_changes_file(), json.dumps(changes, indent=2) + "\n")
        try:
            path.write_text(str(wanted), encoding="ascii")
        except OSError as error:
            log_progress(
                f"cannot raise {name} from {present} ({error.strerror}); labs of more than a few nodes may not boot"
            )


def restore_limits() -> list[str]:
    """Undo `raise_limits`, except for settings that were changed again. Return a message per setting."""
    try:
        changes = json.loads(_get_changes_file().read_text(encoding="utf-8"))
    except (FileNotFoundError, ValueError):
        return []
    messages = []
    for name, change in changes.items():
        path = _get_sysctl_path(name)
        if int(path.read_text(encoding="ascii")) == change["set"]:
            path.write_text(str(change["before"]), encoding="ascii")
            messages.append(f"{name} is {change['before']} again")
        else:
            messages.append(f"{name} was changed outside the lab and stays as it is")
    _get_changes_file().unlink()
    return messages


def list_python_directories() -> list[Path]:
    """Return the environment, the installation, and the directory of each link from the one to the other."""
    directories = [Path(sys.prefix), Path(sys.base_prefix)]
    program = Path(sys.executable)
    while program.is_symlink():
        program = Path(os.path.normpath(program.parent / program.readlink()))
        directories.append(program.parent)
    return directories


def find_ansible_parent() -> Path | None:
    """Return the directory that contains the controller's package `ansible`, or None."""
    spec = importlib.util.find_spec("ansible")
    return Path(spec.origin).parents[1] if spec and spec.origin else None
