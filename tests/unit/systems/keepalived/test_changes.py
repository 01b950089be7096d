# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a change of one node takes."""

from __future__ import annotations

import subprocess
from pathlib import Path
from typing import Any

import pytest
from keepalived_group import PATH, parse
from module_utils.host import systemd
from module_utils.systems.keepalived.change import validate
from module_utils.systems.keepalived.change.changes import RunningConfig, decide_change
from module_utils.systems.keepalived.read import config_test


def write(*lines: str) -> str:
    return "\n".join(["vrrp_instance web {", "interface eth0", *lines, "}"])


def decide(old: str, new: str) -> Any:
    return decide_change(RunningConfig(parse(old)), parse(new))


def test_the_least_that_is_enough_is_done() -> None:
    document = parse(write())
    assert decide_change(None, document)["action"] == "start"
    assert decide_change(RunningConfig(document), document)["action"] == "none"
    assert decide_change(RunningConfig(document, reload_reasons=["x"]), document)["action"] == "reload"
    assert decide_change(RunningConfig(document, restart_reasons=["x"]), document)["action"] == "restart"
    assert decide(write(), "")["reasons"] == ["web is removed"]
    assert decide(write(), write("version 2"))["action"] == "reload"


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [("notify_master /a", "notify_master /a", True), ("notify_master /a", "notify_master /b", False), ("", "", False)],
)
def test_a_service_may_be_slow_only_if_an_unchanged_notify_script_can_start_it(
    old: str, new: str, expected: bool
) -> None:
    assert decide(write(old), write(new, "priority 90"))["keeps_notify"] == expected


@pytest.mark.parametrize(
    ("new", "expected"),
    [
        (write("virtual_ipaddress {", "192.0.2.10/24", "192.0.2.11/24 dev eth1", "}"), False),
        (write("virtual_ipaddress {", "192.0.2.10/24 dev eth1", "}"), True),
        (write("virtual_ipaddress {", "192.0.2.10/24", "}").replace("eth0", "eth1"), True),
        (write("virtual_ipaddress {", "192.0.2.10/24", "}", "use_vmac"), True),
    ],
)
def test_a_vip_that_stays_can_get_another_interface(new: str, expected: bool) -> None:
    assert decide(write("virtual_ipaddress {", "192.0.2.10/24", "}"), new)["changes_interface"] == expected


def track(**commands: str) -> str:
    blocks = [f'vrrp_script {name} {{\nscript "{line}"\ninterval 2\nfall 3\n}}\n' for name, line in commands.items()]
    return "".join(blocks) + write("track_script {", *commands, "}")


@pytest.mark.parametrize(
    ("new", "trial_s"),
    [
        (track(a="/bin/false"), 8),
        (track(a="/bin/true", b="/bin/false"), 8),
        (track(a="/bin/true", firewall_check_web="/bin/false"), 3),
        (track(a="/bin/true") + "\nglobal_defs {\nscript_user other\n}", 8),
        (track(a="/bin/true") + "\nglobal_defs {\nrouter_id other\n}", 0),
        (track(a="/bin/false").replace("eth0", "eth1"), 8),
    ],
    ids=["changed", "new", "firewall", "other user", "same check", "restart"],
)
def test_a_change_gives_a_new_script_the_time_to_fail(new: str, trial_s: int) -> None:
    assert decide(track(a="/bin/true"), new)["trial_s"] == trial_s


def balance(*checks: str, settings: str = "") -> str:
    servers = [f"real_server 192.0.2.2{number} 80 {{\n{check}\n}}" for number, check in enumerate(checks)]
    return "\n".join(["virtual_server 192.0.2.10 80 {", "delay_loop 3", settings, *servers, "}"])


TCP = "TCP_CHECK {\n}"
OTHER_PORT = "TCP_CHECK {\nconnect_port 81\n}"


@pytest.mark.parametrize(
    ("new", "trial_s"),
    [
        (balance(OTHER_PORT, OTHER_PORT), 3 + 5 + 3 + 5),
        (balance("TCP_CHECK {\nconnect_timeout 1\nretry 0\n}", settings="connect_timeout 9"), 3 + 1),
        (balance("MISC_CHECK {\nmisc_path /bin/false\nretry 0\n}"), 3 + 3),
        (balance(TCP, TCP, settings="virtualhost shop"), 3 + 5 + 3 + 5),
        (balance(TCP, OTHER_PORT), 0),
        (balance(TCP, TCP, TCP), 0),
        (balance(f"weight 2\n{TCP}", f"weight 2\n{TCP}"), 0),
    ],
    ids=["all changed", "own timers", "script", "other host", "one stays", "one more", "weights"],
)
def test_a_reload_gives_the_new_checks_of_all_real_servers_the_time_to_fail(new: str, trial_s: int) -> None:
    assert decide(balance(TCP, TCP), new)["trial_s"] == trial_s


def test_a_reason_names_what_differs_but_no_value() -> None:
    assert decide(write(), write("priority 90", "debug 1"))["reasons"] == ["web changes priority, debug"]
    assert decide("a {\n x\n}\n", "b {\n x\n}\npassword x")["reasons"] == ["new b", "new password", "no a any more"]
    assert decide(write(), "# a comment\n" + write())["reasons"] == []


@pytest.mark.parametrize("keyword", ["interface", "use_vmac", "use_ipvlan", "vrf", "version", "virtual_router_id"])
def test_what_an_instance_is_bound_to_needs_a_restart(keyword: str) -> None:
    change = decide(write(f"{keyword} 2"), write(f"{keyword} 3"))
    assert (change["action"], change["reasons"]) == ("restart", [f"web changes {keyword}"])
    assert change["split_brain_risks"] == (change["reasons"] if keyword.startswith("v") and keyword != "vrf" else [])


def test_another_address_family_is_a_risk() -> None:
    assert decide(write("version 3"), write("native_ipv6"))["split_brain_risks"] == ["web changes address family"]


@pytest.mark.parametrize("layout", ["global_defs {{\n{} {}\n}}", "{} {}"])
@pytest.mark.parametrize(
    "keyword", ["net_namespace", "net_namespace_ipvs", "instance", "use_pid_dir", "nftables", "vrrp_notify_fifo"]
)
def test_what_is_read_only_at_the_start_needs_a_restart(layout: str, keyword: str) -> None:
    change = decide(layout.format(keyword, "a"), layout.format(keyword, "b"))
    assert (change["action"], change["reasons"]) == ("restart", [f"{keyword} is read only at the start"])


@pytest.mark.parametrize(
    ("old", "new", "keyword"),
    [
        ("virtual_ipaddress { 192.0.2.1 }", "virtual_ipaddress { 192.0.2.1\n192.0.2.2 }", "virtual_ipaddress"),
        ("virtual_ipaddress { 192.0.2.1/24 }", "virtual_ipaddress { 192.0.2.1/25 dev eth0 }", ""),
        ("advert_int 1", "advert_int 2", "advert_int"),
        ("version 3\nadvert_int 1", "version 3\nadvert_int 2", ""),
        ("", "advert_int 1\nversion 2", ""),
        ("priority 90", "priority 80", ""),
        (
            "authentication { auth_type PASS\nauth_pass a }",
            "authentication { auth_type PASS\nauth_pass b }",
            "authentication",
        ),
    ],
)
def test_a_change_of_the_adverts_has_to_be_synchronized(old: str, new: str, keyword: str) -> None:
    change = decide(write(old), write(new))
    assert change["synchronized_changes"] == ([f"web changes {keyword}"] if keyword else [])
    assert change["split_brain_risks"] == []


@pytest.mark.parametrize(
    ("code", "output", "errors"),
    [
        (0, "a warning", []),
        (5, "Non-existent interface", ["Non-existent interface"]),
        (5, "(Line 60) Rule has no preference specified - setting to 16384.", []),
        (5, "Rule has no preference specified\nUnknown keyword 'x'", ["Unknown keyword 'x'"]),
        (6, "", ["keepalived --config-test ended with 6 as exit code, and printed nothing"]),
        # as 2.2.7 ends when there are scripts
        (-15, "(x: Line 3) Warning - cannot track\n", []),
        (-15, "", []),
        (143, "", []),
        (-15, "(Line 7) Unknown keyword\n(keepalived.conf: Line 7) Unknown keyword\n", ["(Line 7) Unknown keyword"]),
    ],
)
def test_errors_of_the_config_test(code: int, output: str, errors: list[str]) -> None:
    assert config_test.parse_test_output(code, output) == errors


def test_a_check_of_an_unknown_service_is_found() -> None:
    output = "Id=a.service\nLoadState=loaded\n\nId=b.service\nLoadState=not-found\n"
    (message,) = validate.check_services(lambda _command: (0, output, ""), ["a", "b"])
    assert message.startswith("keepalived_scripts: b.service is not installed")


@pytest.mark.parametrize("loaded", ["Nice=1", "Nice=2"])
def test_a_unit_that_an_interrupted_run_has_written_needs_a_restart(loaded: str) -> None:
    old = systemd.add_revision(loaded)
    new = systemd.add_revision("Nice=2")
    config: Any = {
        "conf": {"path": PATH},
        "version": "",
        "lost_interfaces": [],
        "drop_in": {"path": ["/nonexistent"], "content": new},
    }
    command = ["/bin/sh", "-c", "echo; read line"]
    environment = {systemd.REVISION: systemd.parse_revision(old)}
    with subprocess.Popen(command, env=environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as daemon:
        assert daemon.stdout is not None
        daemon.stdout.readline()
        reasons = validate.list_restart_reasons(lambda _command: (0, "", ""), config, daemon.pid, PATH, 0)
    assert reasons == ([] if old == new else ["the settings of its unit have changed"])


@pytest.mark.parametrize("is_loaded", [False, True])
def test_a_unit_that_an_interrupted_run_has_repaired_needs_a_restart(is_loaded: bool, tmp_path: Path) -> None:
    path = tmp_path / "steadfast.conf"
    path.write_text("Nice=2")
    config: Any = {
        "conf": {"path": PATH},
        "version": "",
        "lost_interfaces": [],
        "drop_in": {"path": [str(path)], "content": "Nice=2"},
    }
    loaded_at = path.stat().st_mtime + (1 if is_loaded else -1)
    reasons = validate.list_restart_reasons(lambda _command: (0, "", ""), config, 0, PATH, loaded_at)
    assert reasons == ([] if is_loaded else [f"it has not loaded {path}"])
