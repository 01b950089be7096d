# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""For each variable of the role: what the plan says when it changes while the cluster serves.

The nodes are directories with the rendered files, and the role's own validation compares them.
"""

from __future__ import annotations

import copy
import re
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pytest
import yaml
from checkup_world import judge_states
from heartbeat_pair import VIP, Pair
from module_utils.daemon.config.fingerprint import hash_configuration
from module_utils.daemon.config.load import load_directory
from module_utils.daemon.protocol.labels import make_service_id
from module_utils.host import systemd
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.types import AnyCluster
from module_utils.systems.heartbeat.change import support, validate
from module_utils.systems.heartbeat.rules.node import Expected, find_node_problems
from module_utils.systems.heartbeat.system import HEARTBEAT
from pipeline_run import ROOT, consent, list_changing_rows, list_messages
from role_tasks import list_turn_tasks

WEB = {"node": "n1", "addresses": [{"ip": VIP}], "services": ["nginx"]}
RUNNING = {"vip_groups": [WEB], "key": "first-secret", "pings": ["192.0.2.1"]}
STOP = "heartbeat.service was stopped by hand"

NOTHING = "^$"
RELOAD = "^n2 reload: nothing; n1 reload: nothing$"
RESTART = f"n2 restart: nothing; n1 restart: {VIP} handed over; restart of nginx$"
INSTALL = "^(n. install support files: nothing(; |$))+$"
DEAF = "^refused: .*they do not hear each other"
#: A value that begins with ./ is a path on the node.
#: variable -> a new value and the plan. A third entry has more variables that the new value needs.
EFFECTS: dict[str, list[tuple[Any, ...]]] = {
    "members": [(["n1"], "^refused: .*no medium is configured")],
    "absent_members": [(["n2"], "^refused: .*no other node is ready", {"unit_extra": "Nice=1"})],
    "node_name": [("new", DEAF)],
    "links": [([{"type": "bcast"}], DEAF), ([{"type": "ucast"}, {"type": "bcast"}], RELOAD)],
    "link_addresses": [({"eth0": "192.0.2.99"}, DEAF), ({"eth0": "192.0.2.12"}, NOTHING)],
    "udpport": [(695, DEAF)],
    "vip_groups": [
        ([], f"{VIP}, nginx ends$"),
        ([{**WEB, "services": []}], "n1 reload: nginx ends$"),
        ([{**WEB, "services": ["systemd:nginx"]}], "n1 reload: .*nginx"),
        ([{**WEB, "addresses": [{"ip": "192.0.2.101"}]}], f"n1 reload: {VIP} ends; restart of nginx$"),
        ([{**WEB, "node": "n2"}], f"n1 reload: {VIP} moves to n2$"),
        ([{**WEB, "node": "n2"}], RELOAD, {"auto_failback": False}),
        ([{**WEB, "addresses": [{"ip": VIP, "prefix": 32, "device": "lo"}]}], f"n1 reload: {VIP} moves to lo$"),
        ([WEB, {"node": "n2", "addresses": [{"ip": "192.0.2.101"}]}], RELOAD),
    ],
    "auto_failback": [(False, RELOAD)],
    "key": [("second-secret", DEAF)],
    "key_id": [(2, DEAF)],
    "key_method": [("sha1", DEAF)],
    "extra_keys": [([{"id": 2, "secret": "second-secret"}], RELOAD)],
    "directives": [({"udpport": 695}, DEAF)],
    "ha_cf_extra": [("debug 1", RELOAD)],
    "keep_config": [(True, NOTHING)],
    "replace_config": [(True, NOTHING)],
    "config_dir": [("./other", "^refused: .*Copy them first")],
    "unit_dir": [("./other", "^refused: .*is running, but this role did not install it")],
    "service_name": [("other", "^refused: .*runs outside of other.service", {"classic_tools": "absent"})],
    "python": [("/usr/bin/python3.11", RESTART)],
    "zipapp_path": [("./other/heartbeat.pyz", RESTART)],
    "watchdog": [("/dev/watchdog", RESTART)],
    "logfile": [("/var/log/ha.log", RESTART)],
    "debugfile": [("/var/log/ha.log", RESTART)],
    "unit_extra": [("Nice=1", RESTART)],
    "hbctl_path": [("./other/hbctl", INSTALL)],
    "user": [("no-such-user", INSTALL)],
    "client_group": [("no-such-group", INSTALL)],
    "service_units": [(["boots.service"], "^(n. install support files: boots.service is disabled[^;]*(; |$))+$")],
    "notify_files": [([{"name": "token", "content": "abc"}], INSTALL)],
    "notify_hooks": [([{"name": "mail", "content": "#!/bin/sh"}], "install .*n1 reload: nothing$")],
    "metrics_textfile_directory": [("/srv/metrics", "^n1 change metrics: nothing; n2 change metrics: nothing$")],
    "metrics_interval": [(5, NOTHING)],
    "settle_timeout": [(300, NOTHING)],
}
#: The daemon loads these while it keeps its groups. Each node tells its peers which deadtime applies to it.
RELOADED = {
    "network_answers_arp": True,
    "keepalive": "0.5", "deadtime": "9", "warntime": "2", "initdead": "60", "deadping": "9", "monitor_interval": "9",
    "service_recovery_enabled": False, "service_restarts": 5, "on_stop_failure": "reset", "pings": ["192.0.2.2"],
    "ping_groups": [{"name": "routers", "members": ["192.0.2.2"]}], "ipfail_enabled": True, "enabled": False,
    "fence_devices": [{"type": "fence_dummy", "parameters": "a=b"}], "env": {"SITE": "a"}, "logfacility": "local1",
    "respawns": [{"user": "root", "command": "/bin/cat"}], "debug": 1, "log_badpack": False, "realtime": False,
    "rtprio": 5, "dialect": "auto", "msgfmt": "netstring", "compression": "zlib", "compression_threshold": 4,
    "traditional_compression": True, "max_rexmit_delay": 500, "hopfudge": 2, "hbgenmethod": "time", "uuidfrom": "file",
}  # fmt: skip
EFFECTS.update({name: [(value, RELOAD)] for name, value in RELOADED.items()})
#: variable -> why it needs no case here
OTHERS = {
    "group": "the default of members",
    "cluster_network_enabled": "adds or removes one of the links",
    "migration": "test_migration.py: it has a plan of its own",
    "classic_tools": "test_tools.py: only commands for operators",
    "firewall_openings": "planned by the role node",
    **dict.fromkeys(
        (f"{name}_template" for name in ("config", "haresources", "authkeys", "unit", "metrics_unit")),
        "the plan follows the rendered text, as in all cases here",
    ),
}


class ServingPair(Pair):
    """n1 holds the address and runs nginx."""

    def __init__(self, directory: Path, **variables: Any) -> None:
        super().__init__(directory=directory)
        self.running_variables = {**RUNNING, **variables}
        self.units = dict[str, Any]()
        self.change()
        for host, node in self.start_run().render().nodes.items():
            self._install(host, node.config)

    def _replace_node(self, monkeypatch: pytest.MonkeyPatch) -> None:
        monkeypatch.setattr(support.Tools, "list_pending", lambda _tools: [])
        monkeypatch.setattr(
            validate, "check_directory", lambda directory, name, **_options: load_directory(directory, name)
        )
        monkeypatch.setattr(validate, "hash_file", self.current["sha256"].get)
        monkeypatch.setattr(validate, "read_arguments", lambda _pid: ["--config-dir", self.current["config_dir"]])
        monkeypatch.setattr(
            systemd, "read_revision", lambda _pid: systemd.parse_revision(self.current["daemon_files"][0]["content"])
        )

    def change(self, **changes: Any) -> None:
        """Change variables of all hosts. The name and the address of a node change on n2 only."""
        paths = {"config_dir": "./etc", "unit_dir": "./units", "zipapp_path": "./lib/a.pyz", "hbctl_path": "./hbctl"}
        variables = {**paths, "user": "root", "client_group": "root", **self.running_variables, **changes}
        by_host = {
            host: {
                name: f"{self.directory}/{host}{value[1:]}" if str(value).startswith("./") else value
                for name, value in variables.items()
                if host == "n2" or name not in ("node_name", "link_addresses")
            }
            for host in self.members
        }
        self.members = changes.get("members", self.members)
        self.inventory = {"n2": {"link_addresses": {"eth0": "192.0.2.12"}}} if "absent_members" in changes else {}
        self.set_variables(by_host=by_host, absent_members=changes.get("absent_members", []))

    def _install(self, host: str, config: Any) -> None:
        for entry in (*config["support_files"], *config["daemon_files"]):
            for path in map(Path, entry["path"]):
                is_file = "content" in entry
                (path.parent if is_file else path).mkdir(parents=True, exist_ok=True)
                if is_file:
                    path.write_text(entry["content"])
                path.chmod(int(entry.get("mode", "0644" if is_file else "0755"), 8))
        status = self.states[host]["status"]
        status["configuration_hash"] = hash_configuration(load_directory(config["config_dir"], host).configuration)
        status["differences"] = []
        status["groups"][0]["addresses"] = [f"{VIP}/24 dev eth0"]
        status["groups"][0]["services"] = [{"name": "nginx", "id": make_service_id("nginx"), "state": "running"}]
        self.units[host] = {**config, "sha256": {config["zipapp_path"]: config["zipapp_sha256"]}}

    def stop(self, host: str, manual_stop: str = "") -> None:
        """Stop the daemon of a node that holds nothing."""
        self.states[host] = {**self.make_idle(host), "node": host, "manual_stop": manual_stop}
        for state in self.states.values():
            if state["running"]:
                state["status"]["peers"] = [{"name": host, "state": "dead"}]
                state["problems"] = find_node_problems(state["status"], Expected())

    def _validate(self, host: str, config: Any) -> Any:
        self.current = self.units[host]
        state = self.states[host]

        def run(command: Sequence[str]) -> tuple[int, str, str]:
            unit = "UnitFileState=enabled" if "boots.service" in command else "LoadState=loaded"
            if "heartbeat.service" in command and state["running"]:
                unit = f"ActiveState=active\nMainPID=7\nUnitFileState=enabled\nFragmentPath={self.current['unit_path']}"
            return 0, "[]" if command[0] == "ip" else unit, ""

        def ask(_request: object) -> Any:
            if not state["running"]:
                raise ConnectionError
            return state["status"]

        with pytest.MonkeyPatch.context() as monkeypatch:
            self._replace_node(monkeypatch)
            return validate.validate_node(run, ask, config, is_installed=True)

    def build_cluster(self, **request: Any) -> AnyCluster:
        """Return what the step plan gets, with the role's own validation."""
        cluster = super().build_cluster(**request)
        validations = {host: self._validate(host, node.config) for host, node in cluster.nodes.items()}
        return cluster.add_results(validation=validations)

    def describe_plan(self) -> str:
        """Return each step with what clients will notice, or the refusal."""
        try:
            plan = self.plan(acceptance=consent("service-ends"))
        except ValidationError as error:
            return f"refused: {error}"
        text = "; ".join(f"{step.node} {step.action}: {step.clients}" for step in list_changing_rows(plan))
        # Whatever the variable: consent is needed if, and only if, the plan ends something.
        assert any(finding.rule == "service-ends" for finding in plan.findings) == (" ends" in text)
        return text


@pytest.fixture(scope="module")
def unchanged_pair(tmp_path_factory: pytest.TempPathFactory) -> ServingPair:
    return ServingPair(tmp_path_factory.mktemp("nodes"))


def test_every_variable_has_a_case() -> None:
    specs = yaml.safe_load((ROOT / "roles/heartbeat/meta/argument_specs.yml").read_text(encoding="utf-8"))
    variables = [name.removeprefix("heartbeat_") for name in specs["argument_specs"]["variables"]["options"]]
    assert sorted([*EFFECTS, *OTHERS]) == sorted(variables)


@pytest.mark.parametrize(
    ("variable", "case"), [pytest.param(name, case, id=name) for name, cases in EFFECTS.items() for case in cases]
)
@pytest.mark.needs_root
def test_a_change(variable: str, case: tuple[Any, ...], unchanged_pair: ServingPair) -> None:
    pair = copy.deepcopy(unchanged_pair)
    pair.change(**{variable: case[0]}, **dict(*case[2:]))
    assert re.search(case[1], pair.describe_plan(), re.DOTALL), pair.describe_plan()


@pytest.mark.needs_root
def test_failback_that_is_switched_on_moves_a_group_home(tmp_path: Path) -> None:
    pair = ServingPair(tmp_path, vip_groups=[{**WEB, "node": "n2"}], auto_failback=False)
    pair.change(auto_failback=True)
    assert pair.describe_plan() == f"n2 reload: nothing; n1 reload: {VIP} moves to n2"


@pytest.mark.parametrize(("auto_failback", "effect"), [(True, f"{VIP} moves to n2"), (False, "nothing")])
@pytest.mark.needs_root
def test_a_group_that_has_failed_at_home_returns_after_a_reload(
    tmp_path: Path, auto_failback: bool, effect: str
) -> None:
    pair = ServingPair(tmp_path, vip_groups=[{**WEB, "node": "n2"}], auto_failback=auto_failback)
    pair.states["n2"]["status"]["groups"][0]["state"] = "failed"
    pair.change(pings=["192.0.2.2"])
    assert pair.describe_plan() == f"n2 reload: {effect}; n2 clear the failures of groups: nothing; n1 reload: nothing"


@pytest.mark.needs_root
def test_a_node_that_has_failed_is_started_and_gets_its_group(tmp_path: Path) -> None:
    pair = ServingPair(tmp_path, vip_groups=[{**WEB, "node": "n2"}])
    pair.stop("n2")
    assert pair.describe_plan() == f"n2 start: {VIP} moves to n2"
    assert {"peer-not-heard", "member-stopped"} <= {error.rule for error in judge_states(HEARTBEAT, pair.states).errors}


@pytest.mark.needs_root
def test_a_node_that_was_stopped_by_hand_gets_only_its_files(tmp_path: Path) -> None:
    pair = ServingPair(tmp_path, vip_groups=[{**WEB, "node": "n2"}])
    pair.stop("n2", STOP)
    verdict = judge_states(HEARTBEAT, pair.states)
    assert (pair.describe_plan(), verdict.errors) == ("", [])
    assert STOP in "".join(list_messages(pair.decide()))
    assert ("n2", STOP) in [(finding.host, finding.text) for finding in verdict.warnings]
    pair.change(deadtime="9")
    assert pair.describe_plan() == "n1 reload: nothing; n2 write: nothing"
    assert (list_turn_tasks("heartbeat", pair.plan())[-1], pair.plan().expected["n1"]) == (
        ["write", "load"],
        {"absent": ["n2"]},
    )
    pair.change(unit_extra="Nice=1")
    assert "no other node is ready to take over" in pair.describe_plan()
    pair.stop("n1", STOP)
    assert {error.rule for error in judge_states(HEARTBEAT, pair.states).errors} == {"member-stopped"}
