# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds out before an installation whether the package manager has the packages, and says what to do if not."""

from __future__ import annotations

import re
import shutil
import tempfile
from collections.abc import Iterable, Sequence
from typing import TypedDict, Union

from .package_managers import Apt, Dnf
from .packages import detect_os_family, find_missing
from .process import HostError, Run

Manager = Union[Apt, Dnf]


class PackageRequest(TypedDict):
    """Packages that a run installs together. These are the arguments of the module cluster_packages."""

    #: each package as apt or dnf takes it -> the variables that decide it
    packages: dict[str, str]
    #: Where the distribution has them, if that may be off. For dnf: IDs, of which the role enables the first that the
    #: machine knows. For apt: a component or a suite, which the operator has to enable.
    repositories: list[str]
    #: the variable that replaces ``repositories`` or ``url``, if there is one
    repository_variable: str
    #: a repository that the role has yet to add; only that one is asked then
    url: str


class Availability(TypedDict):
    """The answer of the package manager."""

    errors: list[str]
    #: why the lists may be old; empty if they are fresh
    refresh_error: str
    #: the repository that has to be enabled first, or ''
    repository: str


def build_request(
    *groups: tuple[Iterable[str], str], repositories: Sequence[str] = (), repository_variable: str = "", url: str = ""
) -> PackageRequest:
    """Return a request. Each group has packages, and the variables that decide them."""
    packages = {name: variable for names, variable in groups for name in names}
    return PackageRequest(
        packages=packages, repositories=list(repositories), repository_variable=repository_variable, url=url
    )


def _in_english(run: Run) -> Run:
    return lambda command: run(["env", "LC_ALL=C", *command])


def find_manager(run: Run) -> Manager:
    """Return the package manager of this machine. Raises HostError."""
    if not (shutil.which("apt-get") or shutil.which("dnf")):
        raise HostError("This machine has neither apt nor dnf. Use Debian, Ubuntu or Enterprise Linux")
    return Apt(_in_english(run)) if detect_os_family() == "Debian" else Dnf(_in_english(run))


def check_missing(
    run: Run, manager: Manager, request: PackageRequest, *, is_check_mode: bool
) -> tuple[list[str], Availability]:
    """Return the packages that are not installed, and whether they can be. Raises HostError and OSError."""
    missing = find_missing(_in_english(run), request["packages"], detect_os_family())
    if not missing:
        return [], Availability(errors=[], refresh_error="", repository="")
    request = {**request, "packages": {name: request["packages"][name] for name in missing}}
    with tempfile.TemporaryDirectory(prefix="steadfast-packages-") as directory:
        if is_check_mode or request["url"]:
            manager.use_private_lists(directory, request["url"])
        availability = check_availability(manager, request)
    will_install = not is_check_mode and not availability["errors"]
    if will_install and isinstance(manager, Apt) and (error := manager.wait_for_lock()):
        availability["errors"].append(error)
    return missing, availability


def check_availability(manager: Manager, request: PackageRequest) -> Availability:
    """Refresh the lists, and simulate the installation."""
    names = list(request["packages"])
    refresh_error = manager.refresh()
    repository = ""
    reason = manager.simulate(names)
    # Only now: a machine with a mirror of its own may not reach the distribution's repository.
    if reason and isinstance(manager, Dnf) and (repository := manager.find_disabled(request["repositories"]) or ""):
        manager.include(repository)
        refresh_error = manager.refresh()
        reason = manager.simulate(names)
    errors = [_describe_failure(manager, request, reason, refresh_error)] if reason else []
    return Availability(errors=errors, refresh_error=refresh_error, repository=repository)


def _describe_failure(manager: Manager, request: PackageRequest, reason: str, refresh_error: str) -> str:
    """Return one message that names the packages, the repositories and the variables."""
    names = list(request["packages"])
    # With lists that cannot be read, each question would only wait for the same timeout again.
    if len(names) > 1 and not refresh_error:
        names = [name for name in names if manager.simulate([name])] or names
    enabled = [re.sub(r"://[^/]*@", "://", request["url"])] if request["url"] else manager.list_enabled()
    sentences = [
        f"{manager.name} cannot install {', '.join(names)}: {reason}",
        f"Repositories asked: {', '.join(enabled) or 'none'}",
    ]
    if refresh_error:
        sentences.append(f"Their lists could not be updated: {refresh_error}")
    known = {part for entry in enabled for part in entry.split("/")}
    if request["repositories"] and known.isdisjoint(request["repositories"]):
        advice = f"Add the repository {' or '.join(request['repositories'])}"
    else:
        advice = "Repair or reach the repositories" if refresh_error else "Add a repository that has the packages"
    variables = [*dict.fromkeys(request["packages"][name] for name in names), request["repository_variable"]]
    return ". ".join([*sentences, f"{advice}, or change {', '.join(filter(None, variables))}"])
