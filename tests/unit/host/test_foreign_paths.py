# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Root works beside another account, which has set links, pipes and mounts in its way."""

from __future__ import annotations

import os
import struct
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from module_utils.daemon.cli.metrics import write_textfile
from module_utils.daemon.host.paths import open_path
from module_utils.host import files
from module_utils.host.accounts import Account, acting_as, build_command_as
from module_utils.host.claims import check_plain_paths, check_writable_directories
from module_utils.host.copies import copy_known_file
from module_utils.host.deletion import remove_file, remove_tree
from module_utils.host.includes import describe_unsafe_config
from module_utils.host.ownership import give_tree, set_owner
from module_utils.host.paths import UnsafePathError, make_directories
from module_utils.host.process import HostError
from module_utils.systems.keepalived.read.config_test import describe_unsafe_includes
from module_utils.trust.files import find_unsafe_part

pytestmark = [pytest.mark.needs_root, pytest.mark.skipif(os.geteuid() != 0, reason="changes owners")]
USER = Account(61001, 61001)


@pytest.fixture
def top() -> Iterator[Path]:
    """etc/ is root's. home/ is the user's, with links to etc/ and to its secret."""
    with tempfile.TemporaryDirectory(dir="/tmp") as name:
        directory = Path(name)
        for path in (directory, directory / "etc", directory / "home"):
            path.mkdir(exist_ok=True)
            path.chmod(0o755)
        files.write_atomically(f"{name}/etc/secret", b"secret", 0o600)
        files.write_atomically(f"{name}/etc/public", b"public")
        os.chown(directory / "home", USER.uid, USER.gid)
        with acting_as(USER):
            (directory / "home/etc").symlink_to("../etc")
            (directory / "home/secret").symlink_to(directory / "etc/secret")
        yield directory


def describe_tree(directory: Path) -> list[object]:
    return [(path, path.stat().st_ctime_ns, path.stat().st_uid) for path in (directory, *sorted(directory.iterdir()))]


CHANGES: dict[str, Callable[[Path], object]] = {
    "write": lambda home: files.write_atomically(f"{home}/etc/secret", b""),
    "mkdir": lambda home: make_directories(f"{home}/etc/a/b"),
    "chown directory": lambda home: set_owner(f"{home}/etc", USER.uid),
    "chown file": lambda home: set_owner(f"{home}/secret", USER.uid),
    "chown tree": lambda home: give_tree(f"{home}/etc", USER.uid),
    "unlink": lambda home: remove_file(f"{home}/etc/secret"),
    "remove": lambda home: remove_tree(f"{home}/etc/secret"),
    "metrics": lambda home: write_textfile(f"{home}/etc", ""),
    "log": lambda home: open_path(f"{home}/secret", os.O_WRONLY | os.O_TRUNC),
}


@pytest.mark.parametrize("change", CHANGES)
def test_no_change_follows_a_link_of_the_user_to_files_of_root(top: Path, change: str) -> None:
    before = describe_tree(top / "etc")
    with pytest.raises(OSError, match="is a link"):
        CHANGES[change](top / "home")
    assert describe_tree(top / "etc") == before


def test_links_in_a_tree_are_not_followed(top: Path) -> None:
    os.link(top / "etc/secret", top / "home/hard")
    give_tree(str(top / "home"), USER.uid)
    remove_tree(str(top / "home"))
    assert [path.stat().st_uid for path in top.rglob("*")] == [0, 0, 0]


def test_links_of_root_and_links_to_the_users_own_directory_work(top: Path) -> None:
    (top / "disk").symlink_to("home")
    with acting_as(USER):
        (top / "home/data").mkdir()
        (top / "home/current").symlink_to("data")
    files.write_atomically(f"{top}/disk/current/file", b"text", 0o600, USER.uid)
    assert files.read_text(f"{top}/disk/current/file") == "text"


def test_a_link_of_the_user_is_read_with_its_rights(top: Path) -> None:
    assert files.read_text(f"{top}/home/etc/public") == "public"
    for name in ("secret", "etc/secret"):
        with pytest.raises(PermissionError):
            files.read_text(f"{top}/home/{name}")
    assert files.read_text(f"{top}/etc/secret") == "secret"


@pytest.mark.parametrize("read", [files.read_text, files.hash_file])
def test_only_regular_files_of_a_bounded_size_are_read(top: Path, read: Callable[[str], str]) -> None:
    os.mkfifo(top / "pipe")
    (top / "zero").symlink_to("/dev/zero")
    (top / "large").touch()
    os.truncate(top / "large", files.MAX_ARCHIVE_BYTES + 1)
    for name in ("large", "pipe", "zero"):
        with pytest.raises(UnsafePathError, match=name):
            read(str(top / name))


@pytest.mark.parametrize(
    ("script", "path", "expected"),
    [
        ("true", "etc/public", ""),
        ("true", "etc/missing/file", ""),
        ("chmod g+w etc", "etc/public", ""),
        ("true", "home/etc/public", "home"),
        ("true", "home/missing", "home"),
        ("ln -s ../home/secret etc/link", "etc/link", "home"),
        ("chmod o+w etc/public", "etc/public", "etc/public"),
        ("chmod 1666 etc/public", "etc/public", "etc/public"),
        ("chgrp 61001 etc; chmod g+w etc", "etc/public", "etc"),
        ("chmod 1777 etc", "etc/public", ""),
        ("chmod 1777 etc", "etc/missing", "etc"),
        ("chmod 1777 etc; ln -s missing etc/link", "etc/link", "etc"),
        ("chmod 1777 etc; ln -s public etc/link; chown -h 61001 etc/link", "etc/link", "etc/link"),
    ],
)
def test_each_way_to_change_a_file_is_seen(top: Path, script: str, path: str, expected: str) -> None:
    subprocess.run(["sh", "-ec", script], cwd=top, check=True)
    assert find_unsafe_part(str(top / path)) == (expected and str(top / expected))


def test_an_access_control_list_is_seen(top: Path) -> None:
    entries = [(0x01, 6, -1), (0x02, 6, USER.uid), (0x04, 4, -1), (0x10, 6, -1), (0x20, 4, -1)]
    acl = struct.pack("<I", 2) + b"".join(struct.pack("<HHi", *entry) for entry in entries)
    os.setxattr(top / "etc/public", "system.posix_acl_access", acl)
    assert find_unsafe_part(str(top / "etc/public"))


@pytest.mark.parametrize(
    "line",
    [
        "IncludeOptional home/*.conf",
        'Include "*/a b.conf"',
        "Define D home\nInclude \\\n ${D}",
        "LoadModule a_module home/a.so",
        "http { include home/a; }",
    ],
)
def test_what_a_web_server_includes_counts(top: Path, line: str) -> None:
    main = top / "etc/main"
    main.write_text("Include etc/*\n# Include home/*\n")
    assert not describe_unsafe_config(str(main), str(top), {})
    (top / "etc/public").write_text(line)
    assert describe_unsafe_config(str(main), str(top), {}).endswith("/home")


def test_what_keepalived_includes_counts(top: Path) -> None:
    assert not describe_unsafe_includes("include *.conf\n", f"{top}/etc/main", "a")
    assert describe_unsafe_includes(f"include {top}/home/*.conf\n", f"{top}/etc/main", "a")


def test_a_command_of_an_account_has_nothing_of_root(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PASSWORD", "secret")
    command = build_command_as(USER, ["sh", "-c", "id -ru; id -G; echo $PASSWORD"])
    assert subprocess.check_output(command, text=True).split() == ["61001", "61001"]


def test_any_depth_of_directories_is_handled(top: Path) -> None:
    subprocess.run(["mkdir", "-p", "a/" * 2500], cwd=top / "home", check=True)
    give_tree(str(top / "home"), USER.uid)
    remove_tree(str(top / "home"))
    assert os.listdir(top) == ["etc"]


@pytest.mark.parametrize("path", ["etc", "etc/new/a.service.d", "home/etc/new", "home/new/../../etc", "/tmp"])
def test_an_adoption_gives_an_account_no_directory_that_it_has_only_named(top: Path, path: str) -> None:
    check_writable_directories([f"{top}/home", f"{top}/home/new/data"], USER)
    with pytest.raises(HostError, match="not a directory of the user"):
        check_writable_directories([str(top / path)], USER)


@pytest.mark.parametrize(
    "path", ["+/opt/a", "/opt/a ; +/opt/b", "/opt/a\nUser=root", "/opt/a\\", "/opt/%h", "/proc/7/cwd"]
)
def test_an_adoption_writes_no_command_into_a_unit(path: str) -> None:
    check_plain_paths(["/opt/jdk-21.0.2+13"])
    with pytest.raises(HostError):
        check_plain_paths([path])


def test_an_archive_that_the_account_has_replaced_is_not_copied(top: Path) -> None:
    checksum = files.hash_file(f"{top}/etc/public")
    copy_known_file(f"{top}/home/etc/public", f"{top}/copy", checksum)
    for source in (f"{top}/home/secret", "/dev/zero", __file__):
        with pytest.raises(OSError, match=source):
            copy_known_file(source, f"{top}/copy", checksum)
    assert files.read_text(f"{top}/copy") == "public"


def test_a_link_in_proc_is_that_of_the_user_of_its_process(top: Path) -> None:
    # After setuid, /proc/PID/fd belongs to root.
    script = f"import os; number = os.open('.', 0); os.setuid({USER.uid}); print(number); os.read(0, 1)"
    command = [sys.executable, "-uc", script]
    with subprocess.Popen(command, cwd=top / "etc", stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        link = f"/proc/{process.pid}/fd/{int(process.stdout.readline())}"
        with pytest.raises(UnsafePathError):
            make_directories(f"{link}/new")
        with pytest.raises(PermissionError):
            files.read_text(f"{link}/secret")
    assert files.read_text(f"/proc/{os.getpid()}/root{top}/etc/secret") == "secret"
