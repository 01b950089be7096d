# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The real apt and dnf, each with a root directory and small repositories of its own."""

from __future__ import annotations

import fcntl
import os
import subprocess
from collections.abc import Sequence
from pathlib import Path

import pytest
from module_utils.host import package_managers
from module_utils.host.availability import Manager, build_request, check_availability
from module_utils.host.package_managers import Apt, Dnf
from module_utils.host.process import Run

MODULE_STREAM = """---
document: modulemd
version: 2
data:
  name: redis
  stream: "7"
  version: 1
  context: c0ffee42
  arch: noarch
  summary: s
  description: d
  license: {module: [MIT]}
  profiles: {default: {rpms: [redis]}}
  artifacts: {rpms: ["redis-0:7.2-1.noarch"]}
...
---
document: modulemd-defaults
version: 1
data: {module: redis, profiles: {"7": [default]}}
...
"""


def make_run(*dnf_options: str, **environment: str) -> Run:
    def run(command: Sequence[str]) -> tuple[int, str, str]:
        command = ["dnf", *dnf_options, *command[1:]] if command[0] == "dnf" else command
        variables = {**os.environ, "LC_ALL": "C", **environment}
        result = subprocess.run(command, capture_output=True, text=True, check=False, env=variables)
        return result.returncode, result.stdout, result.stderr

    return run


def ask(manager: Manager, *names: str, repositories: Sequence[str] = (), url: str = "") -> str:
    """Return the errors."""
    request = build_request((names, "web_packages"), repositories=repositories, url=url)
    return " ".join(check_availability(manager, request)["errors"])


def publish_debs(directory: Path, *stanzas: str) -> None:
    path = directory / "dists/stable/main/binary-amd64/Packages"
    path.parent.mkdir(parents=True, exist_ok=True)
    rest = f"Architecture: all\nFilename: a.deb\nSize: 1\nSHA256: {'0' * 64}\n\n"
    path.write_text("".join(f"Package: {stanza}\n{rest}" for stanza in stanzas))


@pytest.fixture
def apt(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Apt:
    """An apt without lists. Its one source is ``archive``."""
    for name in ("lists/partial", "cache", "private"):
        (tmp_path / name).mkdir(parents=True)
    (tmp_path / "status").touch()
    (tmp_path / "sources.list").write_text(f"deb [trusted=yes] copy:{tmp_path}/archive stable main\n")
    (tmp_path / "apt.conf").write_text(
        f'Dir::Etc "{tmp_path}"; Dir::State "{tmp_path}"; Dir::State::status "{tmp_path}/status";\n'
        f'Dir::Cache "{tmp_path}/cache"; APT::Architecture "amd64"; APT::Sandbox::User "root";\n'
    )
    monkeypatch.setattr(package_managers, "APT_LISTS", str(tmp_path / "lists"))
    publish_debs(
        tmp_path / "archive",
        "web\nVersion: 1:2.0-1\nProvides: httpd, mta",
        "mail\nVersion: 1\nProvides: mta",
        "broken\nVersion: 1\nDepends: gone",
    )
    return Apt(make_run(APT_CONFIG=str(tmp_path / "apt.conf")))


@pytest.mark.parametrize("name", ["web", "web=1:2.0-1", "web=1:2.0*", "we*", "httpd"])
def test_apt_finds_names_versions_patterns_and_virtual_packages(apt: Apt, name: str) -> None:
    assert ask(apt, name) == ""


@pytest.mark.parametrize("name", ["webs", "w.b", "web=2.1", "mta", "broken"])
def test_apt_names_only_the_package_that_it_cannot_install(apt: Apt, name: str) -> None:
    message = ask(apt, "mail", name)
    assert message.startswith(f"apt cannot install {name}: ")
    assert message.endswith(
        "Repositories asked: stable/main. Add a repository that has the packages, or change web_packages"
    )


def test_apt_names_the_component_that_is_off(apt: Apt) -> None:
    assert "Add the repository universe, or change web_packages" in ask(apt, "pcs", repositories=["universe"])
    assert "Add the repository" not in ask(apt, "pcs", repositories=["main"])


@pytest.mark.parametrize("is_check_mode", [False, True])
def test_apt_does_not_believe_old_lists(apt: Apt, tmp_path: Path, is_check_mode: bool) -> None:
    assert apt.refresh() == ""
    lists = {path: path.read_bytes() for path in tmp_path.glob("lists/*Packages*")}
    publish_debs(tmp_path / "archive", "new\nVersion: 1")
    os.utime(tmp_path / "archive/dists/stable/main/binary-amd64/Packages", (2**31, 2**31))
    if is_check_mode:
        apt.use_private_lists(str(tmp_path / "private"))
    assert ask(apt, "new") == ""
    assert "cannot install web" in ask(apt, "web")
    assert (lists == {path: path.read_bytes() for path in tmp_path.glob("lists/*Packages*")}) == is_check_mode


def test_apt_says_that_a_repository_cannot_be_reached_and_hides_its_login(apt: Apt, tmp_path: Path) -> None:
    url = "http://user:hunter2@127.0.0.1:1/apt"
    (tmp_path / "apt.conf").write_text((tmp_path / "apt.conf").read_text() + 'Acquire::Retries "0";')
    apt.use_private_lists(str(tmp_path / "private"), url)
    message = ask(apt, "web", url=url)
    assert "Their lists could not be updated: Failed to fetch http://127.0.0.1:1/" in message
    assert "hunter2" not in message


def test_apt_asks_a_repository_that_the_machine_does_not_have_yet(apt: Apt, tmp_path: Path) -> None:
    publish_debs(tmp_path / "vendor", "search\nVersion: 9.5.3\nDepends: web")
    url = f"copy:{tmp_path}/vendor"
    apt.use_private_lists(str(tmp_path / "private"), url)
    assert ask(apt, "search=9.5.3", url=url) == ""
    assert f"'9.5.4' for 'search' was not found. Repositories asked: {url}" in ask(apt, "search=9.5.4", url=url)
    assert list(tmp_path.glob("lists/*Packages*")) == []


@pytest.fixture(scope="module")
def rpms(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The repositories ``base`` and ``ha``."""
    top = tmp_path_factory.mktemp("rpms")
    packages = [
        ("base", "web", "2.0", "Provides: httpd"),
        ("base", "redis", "6.2", ""),
        ("base", "redis", "7.2", "ModularityLabel: redis:7:1:c0ffee42"),
        ("ha", "pacemaker", "3.0", "Requires: web"),
    ]
    for repository, name, version, extra in packages:
        header = f"Name: {name}\nVersion: {version}\nRelease: 1\nSummary: s\nLicense: MIT\nBuildArch: noarch\n{extra}"
        (top / "a.spec").write_text(f"{header}\n%description\nd\n%files\n")
        defines = [f"--define=_topdir {top}", f"--define=_rpmdir {top / repository}", f"--define=_dbpath {top}/db"]
        subprocess.run(["rpmbuild", "-bb", *defines, top / "a.spec"], check=True, capture_output=True)
    (top / "base" / "modules.yaml").write_text(MODULE_STREAM)
    for repository in ("base", "ha"):
        subprocess.run(["createrepo_c", top / repository], check=True, capture_output=True)
    return top


def make_dnf(root: Path, rpms: Path, file: str = "rocky.repo") -> Dnf:
    """Return a dnf on which ``base`` is enabled, and two others are not."""
    path = root / "etc/yum.repos.d" / file
    if not path.exists():
        path.parent.mkdir(parents=True)
        sections = [("base", "base", 1), ("highavailability", "ha", 0), ("highavailability-source", "gone", 0)]
        section = "[{}]\nname=a\ngpgcheck=0\nbaseurl=file://{}\nenabled = {}\n\n"
        path.write_text("".join(section.format(name, rpms / directory, flag) for name, directory, flag in sections))
    options = [f"--installroot={root}", "--releasever=9", "--setopt=module_platform_id=platform:el9"]
    return Dnf(make_run(*options, PATH=f"{root}:{os.environ['PATH']}"), str(path.parent))


@pytest.mark.slow
@pytest.mark.needs_root
class TestDnf:
    def test_a_disabled_repository_is_asked_and_then_enabled_for_good(self, tmp_path: Path, rpms: Path) -> None:
        request = build_request((["web", "pacemaker"], "web_packages"), repositories=["rhel-9", "highavailability"])
        dnf = make_dnf(tmp_path, rpms)
        path = tmp_path / "etc/yum.repos.d/rocky.repo"
        before = path.read_text()
        assert check_availability(dnf, request) == {"errors": [], "refresh_error": "", "repository": "highavailability"}
        assert path.read_text() == before
        dnf.enable("highavailability")
        assert path.read_text() == before.replace("enabled = 0", "enabled = 1", 1)
        assert check_availability(make_dnf(tmp_path, rpms), request)["repository"] == ""
        assert ask(make_dnf(tmp_path, rpms), "pacemaker") == ""

    def test_the_file_of_subscription_manager_is_left_to_it(self, tmp_path: Path, rpms: Path) -> None:
        (tmp_path / "subscription-manager").write_text(f'#!/bin/sh\necho "$@" >{tmp_path}/call\n')
        (tmp_path / "subscription-manager").chmod(0o755)
        make_dnf(tmp_path, rpms, "redhat.repo").enable("highavailability")
        assert (tmp_path / "call").read_text() == "repos --enable=highavailability\n"
        assert make_dnf(tmp_path, rpms, "redhat.repo").list_enabled() == ["base"]

    def test_versions_virtual_packages_and_module_streams_are_found(self, tmp_path: Path, rpms: Path) -> None:
        assert ask(make_dnf(tmp_path, rpms), "web-2.0", "httpd", "redis-7.2", "@redis:7") == ""
        assert ask(make_dnf(tmp_path, rpms), "redis-7.2").startswith("dnf cannot install redis-7.2: ")
        assert ask(make_dnf(tmp_path, rpms), "redis", "@redis:8").startswith("dnf cannot install @redis:8: ")

    def test_a_missing_package_and_an_unknown_repository_are_named(self, tmp_path: Path, rpms: Path) -> None:
        message = ask(make_dnf(tmp_path, rpms), "web", "pacemaker", repositories=["rhel-9"])
        assert message.startswith("dnf cannot install pacemaker: ")
        assert message.endswith("Repositories asked: base. Add the repository rhel-9, or change web_packages")

    def test_a_repository_that_cannot_be_read_is_named(self, tmp_path: Path, rpms: Path) -> None:
        message = ask(make_dnf(tmp_path, rpms), "pacemaker", repositories=["highavailability-source"])
        assert "Their lists could not be updated" in message

    def test_a_repository_that_the_machine_does_not_have_yet_is_asked(self, tmp_path: Path, rpms: Path) -> None:
        dnf = make_dnf(tmp_path, rpms)
        url = f"file://{rpms}/ha"
        dnf.use_private_lists(str(tmp_path), url)
        assert ask(dnf, "pacemaker-3.0", url=url) == ""
        assert f"pacemaker-3.1: No match. Repositories asked: {url}" in ask(dnf, "pacemaker-3.1", url=url)


def test_apt_names_the_process_that_has_its_lock(apt: Apt, tmp_path: Path) -> None:
    with (tmp_path / "lock-frontend").open("w") as lock:
        fcntl.lockf(lock, fcntl.LOCK_EX)
        assert f"It is held by process {os.getpid()}" in apt.wait_for_lock(0)
    assert apt.wait_for_lock(0) == ""
