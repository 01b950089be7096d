# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Health checks, cloud addresses and the user's scripts: from the variables to the daemon, and back to verify."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from heartbeat_pair import GROUP, VIP, Pair
from module_utils.daemon.config.ha_cf import parse_ha_cf
from module_utils.daemon.config.load import LoadResult
from module_utils.daemon.config.model import CloudCommand, Configuration, Group, HealthCheck, KeyRing, Respawn, Settings
from module_utils.daemon.host.process.worker import Outcome, ScriptFailures
from module_utils.systems.heartbeat.change.scripts import find_hidden_scripts
from module_utils.systems.heartbeat.read.checks import add_checks

SETTINGS = Settings(("n1",), ())


def test_the_daemon_reads_what_the_variables_say() -> None:
    command = {"command": "/bin/sh -c 'a  b'", "user": "postgres", "primary_only": True, "interval": 0.5}
    groups = [
        {**GROUP, "health_checks": [{"url": "http://[::1]/?a=b"}, {"tcp": "5432", "start_period": 0}, command]},
        {"node": "n2", "cloud_address": {"assign_command": "/bin/assign 1", "status_command": "/bin/has"}},
    ]
    rendered = Pair(vip_groups=groups, network_answers_arp=True).build_cluster().nodes["n1"].config["rendered"]
    settings = parse_ha_cf(rendered["ha.cf"]["text"]).draft
    assert settings.network_answers_arp
    assert settings.health_checks == (
        HealthCheck(VIP, "url", ("http://[::1]/?a=b",)),
        HealthCheck(VIP, "tcp", ("127.0.0.1", "5432"), start_period_ms=0),
        HealthCheck(VIP, "command", ("/bin/sh", "-c", "a  b"), 500, primary_only=True, user="postgres"),
    )
    assert settings.cloud_commands == (
        CloudCommand("CloudAddress::2", "assign", ("/bin/assign", "1")),
        CloudCommand("CloudAddress::2", "status", ("/bin/has",)),
    )
    assert rendered["haresources"]["text"].endswith("\nn2 CloudAddress::2\n")


@pytest.mark.parametrize(
    ("line", "error"),
    [
        ("health_check 192.0.2.77 tcp 80", "haresources has no such group"),
        (f"health_check {VIP} fal=2 tcp 80", "did you mean 'fall'"),
        (f"health_check {VIP} url http://me:s3cr@localhost/", "without a password"),
        (f"cloud_address {VIP} assign aws s3cr", "full path"),
        (f"cloud_address {VIP} status /bin/has", "one line with assign"),
    ],
)
def test_a_wrong_line_is_refused(line: str, error: str) -> None:
    refusal = Pair(ha_cf_extra=line).get_refusal()
    assert error in refusal
    assert "s3cr" not in refusal


@pytest.mark.parametrize(
    ("kinds", "code", "error"),
    [
        ("assign", 0, None),
        ("assign status", 0, ""),
        ("assign status", 1, "status_command says that it is routed elsewhere"),
    ],
)
def test_verify_asks_the_status_command(kinds: str, code: int, error: str | None) -> None:
    commands = tuple(CloudCommand("web", kind, ("/bin/sh", "-c", f"exit {code}")) for kind in kinds.split())
    loaded = LoadResult(None, (), replace(SETTINGS, cloud_commands=commands), (Group("web", "n1", ()),))
    state: Any = {"status": {}, "held_here": ["web"]}
    add_checks(state, loaded, "/etc", asks_provider=True)
    assert state["cloud_errors"] == {"web": error}


def test_a_hook_stays_failed_until_it_succeeds_for_the_same_event() -> None:
    failures = ScriptFailures()
    failures.record("/mail", "handed", Outcome(1))
    failures.record("/mail", "link-up", Outcome(0))
    assert [(entry["script"], entry["user"]) for entry in failures.list_latest()] == [("/mail", "root")]
    failures.record("/mail", "handed", Outcome(0))
    assert not failures.list_latest()


@pytest.mark.parametrize(("unit", "count"), [("ProtectHome=true", 2), ("ProtectHome=true\nProtectHome=false", 0)])
def test_the_run_names_the_scripts_that_the_sandbox_hides(tmp_path: Path, unit: str, count: int) -> None:
    (tmp_path / "notify.d").mkdir()
    (tmp_path / "notify.d" / "mail").symlink_to("/home/me/mail")
    clients = (Respawn("root", "/root/watch -v"), Respawn("root", "/usr/bin/watch"))
    configuration = Configuration(replace(SETTINGS, respawns=clients), KeyRing(0, ()), ())
    assert len(list(find_hidden_scripts(configuration, str(tmp_path), unit))) == count
