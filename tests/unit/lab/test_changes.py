# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The comparison of machines finds a planted change of each kind, and accepts what a plan names."""

from __future__ import annotations

import dataclasses
from collections.abc import Sequence
from typing import Optional

import pytest
from module_utils.pipeline.plan import Row, format_rows
from module_utils.uninstall.types import Footprint
from steadfast_changes import LANDMARKS, FirstRun, Snapshot, find_leftovers, find_unplanned

#: kind, name, and the new value or None
Edit = tuple[str, str, Optional[str]]
INSTALLED = "install installed 1"
FOOTPRINT = Footprint(
    units=["ha.service"], paths=["/etc/ha/*.conf", "/etc/ssh", "/etc/fstab"], addresses=["192.0.2.10"]
)
STEPS = [
    Row("web1, web2", "install ha", "missing; packages: ha-tools, rsync"),
    Row("web1", "install support files", "user ha; file /etc/default/ha"),
    Row("web1", "write the names of the members", "/etc/hosts differs"),
    Row("web1", "set the firewall openings", "missing"),
    Row("web1", "disable nginx.service at boot", "the cluster starts it"),
    Row("web1", "set kernel settings", "net.ipv6.ip_nonlocal_bind is 0, not 1"),
    Row("web2", "install telnet", "missing"),
]
NGINX_AT_BOOT = "/etc/systemd/system/multi-user.target.wants/nginx.service"
PLANNED: list[Edit] = [
    ("package", "ha", INSTALLED),
    ("package", "ha-tools", INSTALLED),
    ("account", "ha in passwd", "x"),
    ("file", "/etc/default/ha", "f"),
    ("hosts line", "192.0.2.11 web1", "1"),
    ("firewall", "table inet steadfast", 'udp dport 694 drop comment "steadfast: ha from others"'),
    ("file", NGINX_AT_BOOT, None),
    ("kernel setting", "/proc/sys/net/ipv6/ip_nonlocal_bind", "1"),
]
OWN: list[Edit] = [
    ("file", "/etc/ha", "d"),
    ("file", "/etc/ha/main.conf", "f"),
    ("file", "/etc/systemd/system/alias.service", "l 777 root root /lib/systemd/system/ha.service"),
    ("unit", "ha.service", "active"),
    ("port", "udp 0.0.0.0:694", "ha.service"),
    ("address", "192.0.2.10/24", "eth0"),
]
PLANTED: list[Edit] = [
    *((kind, name, value) for kind, name in LANDMARKS.items() for value in ("other", None)),
    *((kind, "new", "other") for kind in LANDMARKS),
    ("hosts line", "203.0.113.99 printer", "1"),
    ("hosts line", "192.0.2.11 web1 printer", "1"),
    ("firewall", "table inet steadfast", "tcp dport 5432 drop"),
    ("firewall", "table inet steadfast", "tcp dport 5432 accept"),
    ("unit", "systemd-journald.service", None),
    ("unit", "systemd-helper.service", "active"),
    ("dependency", "libc6", ""),
    ("file", "/etc/ha/undeclared", "f"),
    # A footprint does not make the role's own what was there.
    ("file", "/etc/fstab", "other"),
    ("file", "/etc/ssh/new", "f"),
    # in a directory that is an exception
    ("file", "/tmp/colleague-draft", None),
    # in the plan of another node; and a word of the plan that means no package
    ("package", "telnet", INSTALLED),
    ("package", "file", INSTALLED),
]


def make_snapshot(*edits: Edit) -> Snapshot:
    snapshot = {kind: {name: "1"} for kind, name in LANDMARKS.items()}
    snapshot.update(boot={"id": "1"}, dependency={"libha": ""}, package={"rsync": INSTALLED, "libc6": INSTALLED})
    snapshot["file"].update(
        dict.fromkeys(("/etc", "/etc/ssh", "/etc/fstab", "/tmp/colleague-draft", NGINX_AT_BOOT), "1")
    )
    snapshot["file"]["/usr/bin/tar"] = "f written 1"
    snapshot["unit"]["systemd-journald.service"] = "active"
    snapshot["process"]["ssh.service"] = "1"
    for kind, name, value in edits:
        if value is None:
            del snapshot[kind][name]
        else:
            snapshot[kind][name] = value
    return snapshot


def list_unplanned(*edits: Edit, steps: Sequence[Row] = STEPS, around_dpkg: Sequence[Snapshot] = ()) -> list[str]:
    run = FirstRun(
        node="web1",
        nodes=["web1", "web2"],
        output=f"TASK [Plan]\n{format_rows(steps)}\nok: [web1]\n\nTASK [install new, user new]\n",
        footprint=dataclasses.asdict(FOOTPRINT),
        before=make_snapshot(),
        around_dpkg=around_dpkg,
        after=make_snapshot(*edits),
    )
    return [change.name for change in find_unplanned(run)]


def test_the_plan_the_own_files_and_logs_are_accepted() -> None:
    assert list_unplanned(*PLANNED, *OWN, ("file", "/var/log/dpkg.log", "f")) == []


@pytest.mark.parametrize("edit", PLANTED, ids=str)
def test_a_planted_change_is_found(edit: Edit) -> None:
    assert list_unplanned(*PLANNED, *OWN, edit) == [edit[1]]


@pytest.mark.parametrize("edit", PLANNED, ids=str)
def test_a_usual_change_is_found_if_the_plan_does_not_name_it(edit: Edit) -> None:
    assert list_unplanned(edit, steps=[Row("web1", "start", "it does not run")]) == [edit[1]]


@pytest.mark.parametrize(
    ("edit", "is_accepted"),
    [
        (("package", "libha", INSTALLED), True),
        (("package", "libc6", "install installed 2"), True),
        (("account", "snmp in passwd", "x"), True),
        (("file", "/etc/alternatives/ha", "l"), True),
        (("package", "telnet", INSTALLED), False),
        (("package", "libc6", None), False),
        (("package", "rsync", "install installed 2"), False),
        (("process", "colleague.service", "2"), False),
    ],
    ids=str,
)
def test_what_a_planned_package_may_bring(edit: Edit, is_accepted: bool) -> None:
    around_dpkg = [make_snapshot(), make_snapshot(PLANNED[0], edit)]
    assert list_unplanned(PLANNED[0], edit, around_dpkg=around_dpkg) == ([] if is_accepted else [edit[1]])


def test_an_upgrade_that_no_new_package_needs_is_found() -> None:
    upgrade = ("package", "libc6", "install installed 2")
    assert list_unplanned(upgrade, around_dpkg=[make_snapshot(), make_snapshot(upgrade)]) == ["libc6"]


def test_a_dependency_that_no_new_package_needs_is_found() -> None:
    library = ("package", "libha", INSTALLED)
    assert list_unplanned(library, around_dpkg=[make_snapshot(), make_snapshot(library)]) == ["libha"]


@pytest.mark.parametrize("edit", [("file", "/usr/bin/tar", "f written 2"), ("process", "ssh.service", "2")], ids=str)
def test_a_first_run_may_not_rewrite_or_restart_what_upgrades_and_drills_may(edit: Edit) -> None:
    assert list_unplanned(edit) == [edit[1]]
    assert find_leftovers(make_snapshot(), make_snapshot(edit)) == []


def test_a_package_hides_no_change_before_or_after_it() -> None:
    by_role = ("file", "/etc/fstab", "of the role")
    by_package = ("file", "/etc/fstab", "of the package")
    installed = make_snapshot(PLANNED[0], by_package)
    assert list_unplanned(by_role, around_dpkg=[make_snapshot(), installed]) == ["/etc/fstab"]
    assert list_unplanned(by_package, around_dpkg=[make_snapshot(by_role), installed]) == ["/etc/fstab"]


@pytest.mark.parametrize("edit", [*PLANNED, *OWN, *PLANTED], ids=str)
def test_an_uninstall_may_leave_no_change(edit: Edit) -> None:
    assert [change.name for change in find_leftovers(make_snapshot(), make_snapshot(edit))] == [edit[1]]


def test_only_a_reboot_explains_systemds_socket_for_sshd() -> None:
    socket = ("unit", "sshd-unix-local.socket", "loaded active")
    assert find_leftovers(make_snapshot(), make_snapshot(socket))
    assert find_leftovers(make_snapshot(), make_snapshot(socket, ("boot", "id", "2"))) == []
    assert find_leftovers(make_snapshot(), make_snapshot(("unit", "ha.socket", "loaded active"), ("boot", "id", "2")))


def test_after_a_reboot_a_process_may_be_new_but_not_gone() -> None:
    reboot = ("boot", "id", "2")
    assert not find_leftovers(make_snapshot(), make_snapshot(reboot, ("process", "colleague.service", "2")))
    assert find_leftovers(make_snapshot(), make_snapshot(reboot, ("process", "colleague.service", None)))


@pytest.mark.parametrize("kind", LANDMARKS)
def test_two_empty_snapshots_are_not_equal_machines(kind: str) -> None:
    empty = {**make_snapshot(), kind: {}}
    with pytest.raises(ValueError, match=f"lacks the {kind}"):
        find_leftovers(empty, empty)


def test_a_run_without_a_plan_for_the_node_is_an_error() -> None:
    with pytest.raises(ValueError, match="no plan for web1"):
        list_unplanned(steps=STEPS[-1:])
