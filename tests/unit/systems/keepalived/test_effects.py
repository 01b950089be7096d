# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""For each variable of the role: what the plan says when it changes while the group serves.

The role's own validation compares the new files with those that the nodes run.
"""

from __future__ import annotations

import copy
import re
from collections.abc import Sequence
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest
import yaml
from checkup_world import judge_states
from keepalived_group import VIP, WEB, Group, make_idle
from module_utils.host import systemd
from module_utils.host.listeners import build_offer
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.keepalived.change import validate
from module_utils.systems.keepalived.config.options import Options
from module_utils.systems.keepalived.rules import runtime
from module_utils.systems.keepalived.system import KEEPALIVED
from pipeline_run import ROOT, collect_configs, list_changing_rows
from role_tasks import list_turn_tasks

CHECK = {"name": "check", "service": "nginx.service"}
SERVER = {"ip": VIP, "port": 80, "real_servers": [{"ip": "192.0.2.21", "port": 80}, {"ip": "192.0.2.22", "port": 80}]}
SERVERS = [SERVER, {"group": "ports", "real_servers": SERVER["real_servers"][:1]}]
INSTANCE = {
    **WEB, "track_scripts": ["check"], "track_files": ["file"], "track_processes": ["process"], "track_bfds": ["bfd"],
    "virtual_routes": ["198.51.100.0/24 dev eth0"], "virtual_rules": ["from 198.51.100.1 table 7"], "preempt": True,
    "excluded_addresses": [{"ip": "192.0.2.110"}],
}  # fmt: skip
#: A value that begins with ./ is a path on the node.
RUNNING = {
    "instances": [INSTANCE], "scripts": [CHECK], "track_files": [{"name": "file", "file": "/run/a"}],
    "track_processes": [{"name": "process", "process": "nginx"}], "virtual_servers": SERVERS,
    "bfd_instances": [{"name": "bfd", "neighbor_ip": "192.0.2.1"}], "script_user": "root", "binary": "/bin/sh",
    "virtual_server_groups": [{"name": "ports", "members": [f"{VIP} 81", f"{VIP} 82"]}], "sysctl": {},
    "config_dir": "./etc", "script_dir": "/usr", "unit_dir": "./units", "runtime_dir": "/run", "listen_seconds": 0,
    "sysctl_path": "./sysctl.conf", "tmpfiles_path": "./tmpfiles.conf",
}  # fmt: skip
STOP = "keepalived.service was stopped by hand"

NOTHING = "^$"
RELOAD = "^n2 reload: nothing; n1 reload: nothing$"
AT_ONCE = "^n2 reload, all at once: nothing; n1 reload, all at once: nothing$"
RESTART = "n2 restart: nothing; n1 restart: web moves, up to"
NEW_CHECK = "n2 (reload|restart): nothing; n1 .*web moves if its new check fails$"
INSTALL = "^(n. install support files: nothing(; |$))+$"
WITH_TIMERS = "^n2 set a timer .*; n1 reload: nothing; n2 stop the timer: nothing; n1 stop the timer: nothing$"
DEAF = "^refused: .*they do not hear each other"
#: key of an instance -> its new value, and the plan
INSTANCE_EFFECTS: dict[str, tuple[Any, str]] = {
    "name": ("other", "n1 restart: web moves"),
    "virtual_router_id": (52, DEAF),
    "addresses": ([{"ip": "192.0.2.101"}], f"n1 reload, all at once: {VIP} ends$"),
    "excluded_addresses": ([], "n1 reload: 192.0.2.110 ends$"),
    "interface": ("eth7", "^refused: .*eth7"),
    "network": ("203.0.113.0/24", "^refused: .*203.0.113.0"),
    "mode": ("multicast", DEAF),
    "version": (3, DEAF),
    "advert_interval": (2, AT_ONCE),
    "auth": ({"password": "secret"}, AT_ONCE),
    "preferred": ("n2", "n1 reload: web moves$"),
    "priorities": ({"n2": 200}, "n1 reload: web moves$"),
    "preempt": (False, RELOAD),
    "preempt_delay": (5, RELOAD),
    "arp_check": (False, RELOAD),
    "firewall_check": (True, NEW_CHECK),
    "health_checks": ([{"tcp": "80"}], NEW_CHECK),
    "cloud_address": ({"assign_command": "/bin/true"}, WITH_TIMERS),
    "garp": ({"master_refresh": 5}, RELOAD),
    "virtual_routes": ([], "n1 reload: route 198.51.100.0/24 dev eth0 ends; n2 stop"),
    "virtual_rules": ([], "n1 reload: rule from 198.51.100.1 table 7 ends; n2 stop"),
    "track_interfaces": (["lo"], NEW_CHECK),
    **dict.fromkeys(("track_scripts", "track_files", "track_processes", "track_bfds"), ([], RELOAD)),
    # Root runs it here, and gets its home directory.
    "notify": ({"master": "/bin/true"}, RESTART),
    "smtp_alert": (False, RELOAD),
    "options": ({"use_vmac": True}, RESTART),
    "extra": ("virtual_ipaddress {\n192.0.2.101\n}", AT_ONCE),
}
#: variable -> a new value and the plan. A third entry has more variables that the new value needs.
EFFECTS: dict[str, list[tuple[Any, ...]]] = {
    "instances": [
        ([], "web, .* end;"),
        *(([{**INSTANCE, key: value}], plan) for key, (value, plan) in INSTANCE_EFFECTS.items()),
    ],
    "members": [
        (["n1"], r"^n2 stop keepalived \(cannot be undone\): nothing"),
        (["n2"], "^n1 stop keepalived .*: web moves;"),
    ],
    "absent_members": [(["n2"], "^refused: .*no standby can try it first", {"scripts": [{**CHECK, "user": "a"}]})],
    "addresses": [({"web": "192.0.2.99"}, "^refused: ")],
    "priority_start": [(200, "n1 reload: web moves")],
    "priority_step": [(5, RELOAD)],
    "sync_groups": [([{"name": "all", "instances": ["web"], "track_interfaces": ["lo"]}], NEW_CHECK)],
    "scripts": [([{"name": "check", "command": "/bin/false"}], NEW_CHECK), ([{**CHECK, "fall": 5}], RELOAD)],
    "track_files": [([{"name": "file", "file": "/run/b"}], NEW_CHECK)],
    "track_processes": [([{"name": "process", "process": "ngnix"}], NEW_CHECK)],
    "bfd_instances": [([{"name": "bfd", "neighbor_ip": "192.0.2.2"}], NEW_CHECK)],
    "virtual_server_groups": [
        ([{"name": "ports", "members": [f"{VIP} 81"]}], f"n1 reload: virtual_server {VIP} 82 ends$")
    ],
    "virtual_servers": [
        (SERVERS[1:], f"n1 reload: .*virtual_server {VIP} 80 end$"),
        (
            [{**SERVER, "real_servers": SERVER["real_servers"][:1]}, SERVERS[1]],
            "n1 reload: real_server 192.0.2.22 80 ends$",
        ),
    ],
    "mail": [({"to": ["ops@example.com"]}, RELOAD)],
    "notify_fifo": [({"path": "/run/fifo"}, RESTART)],
    "router_id": [("other", RELOAD)],
    "global_options": [({"vrrp_priority": -20}, RELOAD), ({"nftables": True}, RESTART)],
    "global_extra": [("vrrp_mcast_group4 224.0.0.81", RELOAD)],
    "extra": [("static_routes {\n203.0.113.0/24 dev eth0\n}", WITH_TIMERS)],
    "host_extra": [("static_routes {\n203.0.113.0/24 dev eth0\n}", WITH_TIMERS)],
    "script_user": [("daemon", NEW_CHECK)],
    "script_security_enabled": [(False, "install support files: nothing; n2 reload: nothing; n1 reload: nothing$")],
    "script_dir": [("/usr/local", NEW_CHECK)],
    "maintenance_file": [("/run/drained", NEW_CHECK)],
    "config_dir": [("./other", RESTART)],
    "version": [("9.9", r"n2 restart \(cannot be undone\): nothing; n1 restart \(cannot be undone\): web moves")],
    "sandbox_enabled": [(False, RESTART)],
    "unit_extra": [("Nice=1", RESTART)],
    "binary": [("/bin/cat", RESTART)],
    "service_name": [("other", "^refused: .*but not in other.service")],
    "enabled": [(False, INSTALL)],
    "sysctl": [({"net.ipv4.ip_nonlocal_bind": 1}, INSTALL)],
    "runtime_dir": [("/nonexistent", INSTALL)],
    "sysctl_path": [("./other.conf", INSTALL)],
    "tmpfiles_path": [("./other.conf", INSTALL)],
    "unit_dir": [("./other", "install .*n1 reload: nothing$")],
    "packages": [(["keepalived", "ipvsadm"], NOTHING)],
    "replace_config": [(True, NOTHING)],
    "settle_timeout": [(5, NOTHING)],
    "listen_seconds": [(1, NOTHING)],
}
#: variable -> why it needs no case here
OTHERS = {
    "group": "the default of members",
    "firewall_openings": "planned by the role node",
    **dict.fromkeys(
        ("config_template", "unit_template", "sysctl_template"),
        "the plan follows the rendered text, as in all cases here",
    ),
}


class ServingGroup(Group):
    """Two nodes, of which n1 is master."""

    def __init__(self, **variables: Any) -> None:
        super().__init__(2)
        self.running_variables = {**RUNNING, **variables}
        self.change()
        self.start()
        self.installed = collect_configs(self.make_run().render())
        for config in self.installed.values():
            conf = {"path": [config["conf"]["path"]], "content": config["conf"]["content"]}
            for entry in (conf, config["drop_in"], *config["support_files"]):
                self.files.update(dict.fromkeys(entry["path"], entry.get("content", "")))

    def _replace_node(self, monkeypatch: pytest.MonkeyPatch) -> None:
        for module in (validate, systemd):
            monkeypatch.setattr(module, "read_text", lambda path: self.files.get(path, ""))
        monkeypatch.setattr(validate, "find_differing", self._find_differing)
        monkeypatch.setattr(validate, "run_config_test", lambda *_arguments: [])
        monkeypatch.setattr(validate, "find_daemon", lambda _path: self.states[self.host]["pid"])
        monkeypatch.setattr(
            validate, "read_options", lambda *_arguments: Options(self.current["conf"]["path"], self.host)
        )
        monkeypatch.setattr(
            systemd, "read_revision", lambda _pid: systemd.parse_revision(self.current["drop_in"]["content"])
        )

    def _find_differing(self, entries: Sequence[Any]) -> list[str]:
        return [path for entry in entries for path in entry["path"] if self.files.get(path) != entry.get("content", "")]

    def change(self, **changes: Any) -> None:
        """Change variables of all hosts."""
        self.members = changes.get("members", self.members)
        by_host = {
            host: {
                name: f"{self.directory}/{host}{value[1:]}" if str(value).startswith("./") else value
                for name, value in {**self.running_variables, **changes}.items()
            }
            for host in self.members
        }
        self.inventory = (
            {"n2": {"addresses": {"web": "192.0.2.12"}, "group_names": ["keepalived"]}}
            if "absent_members" in changes
            else {}
        )
        self.set_variables(by_host=by_host, absent_members=changes.get("absent_members", []))

    def stop(self, host: str, manual_stop: str = "") -> None:
        """Stop the daemon of a node."""
        self.states[host] = {**make_idle(host), "manual_stop": manual_stop, "shared_hash": "1"}

    def _validate(self, host: str, config: Any) -> Any:
        self.host = host
        self.current = self.installed[host]

        def run(command: Sequence[str]) -> tuple[int, str, str]:
            is_stopped = "other.service" in command or (
                "keepalived.service" in command and not self.states[host]["pid"]
            )
            unit = "ActiveState=inactive" if is_stopped else "ActiveState=active\nMainPID=7"
            units = "\n\n".join(f"Id={name}\n{unit}\nUnitFileState=enabled" for name in command[2:-2])
            return 0, "[]" if command[0] == "ip" else units, ""

        with pytest.MonkeyPatch.context() as monkeypatch:
            self._replace_node(monkeypatch)
            return validate.validate_node(run, config, is_check_mode=False)

    def describe_plan(self) -> str:
        """Return each step with what clients will notice, or the refusal."""
        try:
            plan = self.plan("service-ends")
        except ValidationError as error:
            return f"refused: {error}"
        # Whatever the variable: consent is needed if, and only if, the plan ends an address or a virtual server.
        ending = r"(^(web|192[\d.]+)(, .*)?|virtual_server .*) ends?(;|$)"
        assert ("service-ends" in self.rules) == any(re.search(ending, step.clients) for step in plan.rows)
        return "; ".join(f"{step.node} {step.action}: {step.clients}" for step in list_changing_rows(plan))


@pytest.fixture(scope="module")
def unchanged_group() -> ServingGroup:
    return ServingGroup()


@pytest.fixture
def group(unchanged_group: ServingGroup) -> ServingGroup:
    return copy.deepcopy(unchanged_group)


def test_every_variable_has_a_case() -> None:
    specs = yaml.safe_load((ROOT / "roles/keepalived/meta/argument_specs.yml").read_text(encoding="utf-8"))
    options = specs["argument_specs"]["variables"]["options"]
    assert sorted([*EFFECTS, *OTHERS]) == sorted(name.removeprefix("keepalived_") for name in options)
    assert sorted(INSTANCE_EFFECTS) == sorted(options["keepalived_instances"]["options"])


@pytest.mark.parametrize(
    ("variable", "case"), [pytest.param(name, case, id=name) for name, cases in EFFECTS.items() for case in cases]
)
def test_a_change(variable: str, case: tuple[Any, ...], group: ServingGroup) -> None:
    group.change(**{variable: case[0]}, **dict(*case[2:]))
    assert re.search(case[1], group.describe_plan(), re.DOTALL), group.describe_plan()


def test_a_loop_of_includes_is_not_blamed_on_the_owner_of_the_file(group: ServingGroup, tmp_path: Path) -> None:
    loop = tmp_path / "loop.conf"
    loop.write_text(f"include {loop}\n")
    group.change(instances=[{**INSTANCE, "extra": f"include {loop}"}])
    refusal = group.describe_plan()
    assert "cannot be read to its end" in refusal
    assert "only root" not in refusal


def test_another_multicast_group_is_refused() -> None:
    group = ServingGroup(instances=[{**INSTANCE, "mode": "multicast"}])
    group.change(global_options={"vrrp_mcast_group4": "224.0.0.81"})
    assert re.search(DEAF, group.describe_plan())


def test_a_node_that_starts_and_preempts_is_named() -> None:
    group = ServingGroup(instances=[{**INSTANCE, "preferred": "n2"}])
    group.stop("n2")
    assert group.describe_plan() == (
        "n2 set a timer that undoes the next step after 45 s: nothing; n2 start: web moves; n2 stop the timer: nothing"
    )


def test_a_node_that_was_stopped_by_hand_gets_only_its_files(group: ServingGroup) -> None:
    group.stop("n2", STOP)
    assert (group.describe_plan(), judge_states(KEEPALIVED, group.states).errors) == ("", [])
    assert {"member-stopped", "no-standby"} <= set(group.rules)
    assert f"n2: {STOP}" in str(group.warnings)
    group.change(priority_step=5)
    assert group.describe_plan() == "n1 reload: nothing; n2 write: nothing"
    assert list_turn_tasks("keepalived", group.plan())[-1] == ["write", "load"]
    group.change(unit_extra="Nice=1")
    assert "no other node is ready to take over" in group.describe_plan()
    group.stop("n1", STOP)
    assert [finding.stake for finding in judge_states(KEEPALIVED, group.states).errors] == ["service"] * 2


@pytest.mark.parametrize("preempts", [False, True])
def test_a_restart_names_the_move_back(preempts: bool) -> None:
    group = ServingGroup(instances=[{**INSTANCE, "preempt": preempts}])
    group.change(unit_extra="Nice=1")
    assert group.describe_plan().endswith("then web moves back") == preempts


def test_the_diff_is_against_the_file_in_use(group: ServingGroup) -> None:
    group.installed["n1"]["conf"]["path"] = "/etc/site.conf"
    group.files["/etc/site.conf"] = "vrrp_instance old {\n}\n"
    diffs = "".join(group.build_cluster().nodes["n1"].validation["diffs"])
    assert "/etc/site.conf (in use now" in diffs
    assert "-vrrp_instance old" in diffs


@pytest.mark.parametrize(
    ("at_master", "at_backup", "is_ready"),
    [
        ("0.0.0.0", "0.0.0.0", True),
        ("0.0.0.0", "127.0.0.1", False),
        ("*", "192.0.2.12", False),
        (VIP, "192.0.2.12", True),
    ],
)
def test_a_backup_has_to_listen_like_the_master(at_master: str, at_backup: str, is_ready: bool) -> None:
    states = Group(2).start().states
    for host, key, address in (("n1", "offers", at_master), ("n2", "standby_offers", at_backup)):
        socket: Any = {"protocol": "tcp", "address": address, "port": 80, "owners": ["nginx"]}
        states[host][key] = [build_offer("web", [VIP], ["nginx"], [socket])]
    assert ("n2" in runtime.list_ready_nodes(states)) == (not judge_states(KEEPALIVED, states).errors) == is_ready


def test_direct_routing_gets_a_warning_about_arp(group: ServingGroup) -> None:
    for method, count in (("NAT", 0), ("DR", 1)):
        group.change(virtual_servers=[{**SERVER, "method": method}])
        group.plan()
        assert sum("arp_ignore=1" in warning for warning in group.warnings) == count


@pytest.mark.parametrize(("line", "action"), [("Nice=7", "restart"), ("# a remark", "reload")])
def test_an_edited_unit_is_repaired_in_the_process_too(group: ServingGroup, line: str, action: str) -> None:
    group.files[group.installed["n2"]["drop_in"]["path"][0]] += f"{line}\n"
    assert group.describe_plan() == f"n2 {action}: nothing"


def test_a_daemon_that_has_never_run_looks_at_its_network_although_its_file_is_there(
    group: ServingGroup, monkeypatch: pytest.MonkeyPatch
) -> None:
    survey = Mock(wraps=validate.survey_network)
    monkeypatch.setattr(validate, "survey_network", survey)
    group.stop("n2")
    group.plan()
    assert [len(call.args[3]) for call in survey.call_args_list] == [1, 0]


@pytest.mark.parametrize(
    ("check", "reason", "command"),
    [
        ({"url": "http://127.0.0.1/alive"}, "asks another URL", "/usr/bin/curl ... http://127.0.0.1/alive"),
        ({"command": "/bin/true"}, "runs another command", "/bin/true"),
    ],
)
def test_a_changed_check_is_plain_to_see(check: dict[str, str], reason: str, command: str) -> None:
    group = ServingGroup(instances=[{**INSTANCE, "health_checks": [{"url": "http://127.0.0.1/"}]}])
    group.change(instances=[{**INSTANCE, "health_checks": [check]}])
    validation = group.build_cluster().nodes["n1"].validation
    assert validation["reasons"] == [f"the check health_check_web_1 {reason}"]
    [diff] = [text for text in validation["diffs"] if "keepalived.conf" in text.splitlines()[0]]
    start = '    script "/usr/steadfast-run health ... --'
    assert [line for line in diff.splitlines()[2:] if line[0] in "-+"] == [
        f'-{start} /usr/bin/curl ... http://127.0.0.1/"',
        f'+{start} {command}"',
    ]
