# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The command from its options to its files. Only the reading of a cluster is replaced."""

from __future__ import annotations

import json
import os
import subprocess
import sys
import time
from pathlib import Path
from typing import Any

import pytest
from health_results import build_cluster, build_finding
from module_utils.health import cli, layout, node
from module_utils.health.judge import Judgement
from module_utils.health.plan import list_files
from module_utils.health.settings import Settings, format_settings, get_settings_path
from module_utils.host.files import decode_content
from module_utils.host.process import HostError
from module_utils.pipeline.inventory.clusters import ROLES

# The command has no threads. A worker of pytest-xdist has one.
pytestmark = pytest.mark.filterwarnings("ignore:This process .* is multi-threaded:DeprecationWarning")


def check_cluster(settings: Settings) -> Judgement:
    arguments = settings["arguments"]
    time.sleep(arguments.get("seconds", 0))
    if "error" in arguments:
        raise HostError(arguments["error"])
    verdict: Any = build_cluster("web1", arguments.get("findings", ()))["verdict"]
    return Judgement(arguments.get("status", "ok"), verdict, "")


class Node:
    """Runs the command in this process."""

    def __init__(self, settings: Settings, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch) -> None:
        self._settings = settings
        self._capsys = capsys
        self._monkeypatch = monkeypatch
        monkeypatch.setattr(node, "check_cluster", check_cluster)
        monkeypatch.setattr(os, "environ", {})
        monkeypatch.chdir(".")
        os.makedirs(layout.SETTINGS_DIR)

    def add(self, system: str = "keepalived", **arguments: object) -> Path:
        path = Path(get_settings_path(system))
        path.write_text(format_settings({**self._settings, "system": system, "arguments": arguments}))
        return path

    def run(self, *arguments: str, uid: int = 0) -> tuple[int, str]:
        with self._monkeypatch.context() as patch:
            patch.setattr(cli, "os", type("Os", (), {**vars(os), "geteuid": lambda: uid}))
            code = cli.run_command_line(list(arguments))
        return code, "".join(self._capsys.readouterr())


@pytest.fixture
def machine(settings: Settings, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch) -> Node:
    return Node(settings, capsys, monkeypatch)


@pytest.mark.parametrize(("code", "status"), list(enumerate(["ok", "warning", "critical", "unknown"])))
def test_the_first_line_and_the_exit_code_are_those_of_nagios(machine: Node, code: int, status: str) -> None:
    machine.add(status=status)
    assert machine.run() == (
        code,
        f"STEADFAST {status.upper()} - keepalived web: web1 does not serve, and could take over\n",
    )
    assert not os.path.exists(layout.RESULT)


def test_a_text_of_a_user_is_no_performance_data_and_steers_no_terminal(machine: Node) -> None:
    machine.add(status="critical", findings=[{**build_finding("a"), "message": "grep x | y\n\x1b[2J\udcff"}])
    assert machine.run()[1].splitlines()[1:] == ["- grep x \N{BROKEN BAR} y ?[2J?"]
    assert json.loads(machine.run("--json")[1])["clusters"][0]["verdict"]["findings"][0]["message"].startswith(
        "grep x | y\n"
    )


def test_a_cluster_that_hangs_or_fails_is_unknown_and_hides_no_other(
    machine: Node, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(layout, "TIME_LIMIT_S", 2)
    machine.add("heartbeat", seconds=600)
    machine.add("keepalived")
    machine.add("pacemaker", error="no CIB")
    machine.add("redis_cluster").write_text("[")
    machine.add("tomcat").write_text('{"format": 2}')
    code, text = machine.run("--json")
    errors = {cluster["system"]: (cluster["status"], cluster["error"]) for cluster in json.loads(text)["clusters"]}
    assert (code, errors.pop("keepalived")) == (3, ("ok", ""))
    words = {
        "heartbeat": "has not ended",
        "pacemaker": "no CIB",
        "redis_cluster": "damaged",
        "tomcat": "a newer version",
    }
    assert {system: (status, words[system] in error) for system, (status, error) in errors.items()} == dict.fromkeys(
        words, ("unknown", True)
    )
    machine.add("heartbeat", status="critical")
    assert machine.run()[0] == 2


def test_a_node_without_a_cluster_is_unknown(machine: Node) -> None:
    code, text = machine.run()
    assert (code, "names no cluster" in text) == (3, True)


def test_the_timer_prints_nothing_and_any_user_reads_its_result(machine: Node, root: Path) -> None:
    machine.add(status="critical")
    assert machine.run("--write") == (0, "")
    machine.add(status="ok")
    assert [machine.run(uid=1000)[0], machine.run("--last")[0], machine.run()[0]] == [2, 2, 0]
    assert [" s ago" in text for _code, text in (machine.run(uid=1000), machine.run())] == [True, False]
    (metrics,) = (root / "metrics").iterdir()
    assert 'steadfast_health_status{system="keepalived",cluster="web",node="web1"} 2\n' in metrics.read_text()
    assert {os.stat(path).st_mode & 0o777 for path in (metrics, layout.RESULT)} == {0o644}


def test_what_is_unknown_has_no_metric_that_says_that_it_serves(machine: Node, root: Path) -> None:
    machine.add(error="no answer")
    machine.run("--write")
    text = (root / "metrics" / "steadfast-keepalived.prom").read_text()
    assert ('node="web1"} 3\n' in text, "serves" in text, "ready" in text) == (True, False, False)


def test_a_missing_directory_is_named_and_the_result_is_still_written(machine: Node, root: Path) -> None:
    machine.add()
    (root / "metrics").rmdir()
    code, text = machine.run("--write")
    assert (code, f"cannot write {root}/metrics/" in text, machine.run("--last")[0]) == (3, True, 0)


@pytest.mark.parametrize("age_s", [None, layout.MAX_AGE_S + 5, -layout.MAX_AGE_S - 5])
def test_a_result_that_is_missing_or_old_is_unknown(machine: Node, age_s: int | None) -> None:
    if age_s:
        Path(layout.RESULT).write_text(json.dumps({"time": time.time() - age_s, "status": "ok", "clusters": []}))
    code, text = machine.run(uid=1000)
    assert (code, text.startswith("STEADFAST UNKNOWN - "), "systemctl status" in text) == (3, True, True)


@pytest.mark.parametrize(
    ("arguments", "uid"), [(["--jsn"], 0), (["--help"], 0), (["--write", "--json"], 0), (["--write"], 1000)]
)
def test_a_wrong_call_prints_the_usage_and_does_nothing(machine: Node, arguments: list[str], uid: int) -> None:
    machine.add()
    code, text = machine.run(*arguments, uid=uid)
    assert (code, "usage:" in text, os.path.exists(layout.RESULT)) == (3, True, False)


def test_the_packed_program_needs_only_the_standard_library(tmp_path: Path) -> None:
    program = tmp_path / "steadfast-health"
    program.write_bytes(decode_content(list_files()[0]))
    script = (
        f"import sys; sys.path.insert(0, {str(program)!r}); import module_utils.health.cli\n"
        f"from module_utils.health.reading import load_monitor; [load_monitor(name) for name in {list(ROLES)}]\n"
        "from module_utils.systems.pacemaker.config.cib.constraints import _build_expression as build\n"
        "build('rule', {'date': {'operation': 'gt', 'start': '2030-01-01'}}, 'id')"
    )
    result = subprocess.run([sys.executable, "-IS", "-c", script], capture_output=True, text=True, check=False)
    assert (result.returncode, result.stderr) == (0, "")
