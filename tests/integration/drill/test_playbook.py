# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The whole drill through ansible-playbook: a power hook takes a service on loopback away and brings it back."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
import textwrap
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

SERVICE = """
import os, socket, sys
from pathlib import Path
here = Path(sys.argv[1])
listener = socket.socket()
listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
listener.bind(("127.0.0.1", int((here / "port").read_text() or 0)))
(here / "port").write_text(str(listener.getsockname()[1]))
listener.listen(64)
(here / "pid").write_text(str(os.getpid()))
while True:
    peer, _ = listener.accept()
    peer.recv(4096)
    peer.sendall(b"HTTP/1.1 200 OK\\r\\nContent-Length: 7\\r\\nConnection: close\\r\\n\\r\\nWelcome")
    peer.close()
"""

HOOK = """
import json, os, signal, subprocess, sys, time
from pathlib import Path
here, action, node = Path(sys.argv[1]), sys.argv[2], sys.argv[3]
t0 = time.time_ns()
(here / f"off-{node}").unlink(missing_ok=True)
if action == "off":
    (here / "holder").write_text("n2")
    (here / f"off-{node}").touch()
    (here / "fault_ns").write_text(str(t0))
    os.kill(int((here / "pid").read_text()), signal.SIGKILL)
    again = f"sleep 0.5; exec {sys.executable} {here}/service.py {here}"
    subprocess.Popen(["/bin/sh", "-c", again], start_new_session=True, stdin=subprocess.DEVNULL,
                     stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
print(json.dumps({"action": action, "node": node, "t0": {"wall_ns": t0, "monotonic_ns": 0}}))
"""


@pytest.fixture
def stage(tmp_path: Path) -> Iterator[Path]:
    """A directory with a running service and a hook that takes it away for a while."""
    (tmp_path / "service.py").write_text(SERVICE)
    (tmp_path / "hook.py").write_text(HOOK)
    (tmp_path / "port").write_text("")
    (tmp_path / "holder").write_text("n1")
    service = subprocess.Popen([sys.executable, str(tmp_path / "service.py"), str(tmp_path)])
    while not (tmp_path / "pid").exists() or not (tmp_path / "pid").read_text():
        assert service.poll() is None
        time.sleep(0.02)
    yield tmp_path
    service.kill()
    service.wait()
    try:
        os.kill(int((tmp_path / "pid").read_text()), 9)
    except ProcessLookupError:
        pass


def run_drill(
    project: Path, stage: Path, variables: dict[str, Any], *flags: str, playbook: str = "drill"
) -> subprocess.CompletedProcess[str]:
    """Run the playbook against three names for this machine."""
    (stage / "hosts.ini").write_text(
        textwrap.dedent(f"""
        client
        [pair]
        n1
        n2
        [all:vars]
        ansible_connection=local
        ansible_python_interpreter={sys.executable}
        """)
    )
    hook = f"{sys.executable} {stage}/hook.py {stage}"
    common = {
        "drill_client": "client",
        "drill_become": False,
        "__cluster_lock_dir": str(stage),
        "drill_nodes": "pair",
        "drill_probes": [
            {
                "name": "page",
                "kind": "http",
                "target": "127.0.0.1",
                "port": int((stage / "port").read_text()),
                "expect_body": "Welcome",
                "interval_ms": 10,
            }
        ],
        # A node that is off must not be asked: it would still report that it holds the service.
        "drill_holder_command": f"test {{{{ node }}}} = $(cat {stage}/holder) || test -e {stage}/off-{{{{ node }}}}",
        "drill_power_off_command": f"{hook} off {{{{ node }}}}",
        "drill_power_on_command": f"{hook} on {{{{ node }}}}",
        "drill_baseline_ms": 300,
        "drill_steady_ms": 1500,
        "drill_timeout_seconds": 60,
        "drill_report_dir": str(stage / "report"),
        "drill_log_command": 'date +"%s.%N event=looked reason=\\"asked twice\\" node=$NODE"',
        "drill_log_format": "plain",
    }
    (stage / "vars.json").write_text(json.dumps({**common, **variables}))
    program = Path(sys.executable).with_name("ansible-playbook")
    return subprocess.run(
        [
            str(program),
            "-i",
            str(stage / "hosts.ini"),
            f"playbooks/{playbook}.yml",
            "-e",
            f"@{stage}/vars.json",
            *flags,
        ],
        cwd=project,
        env={
            **os.environ,
            "ANSIBLE_COLLECTIONS_PATH": str(project / "collection"),
            "ANSIBLE_LOCAL_TEMP": str(stage / "tmp"),
            "ANSIBLE_NOCOLOR": "1",
        },
        capture_output=True,
        text=True,
        check=False,
        timeout=300,
    )


SERIES = [{"title": "Crash of the holder", "fault": "power_off", "target": "holder", "budgets": {"page": 30_000}}]


def test_a_drill_over_its_budget_fails_the_play_and_keeps_the_report(project: Path, stage: Path) -> None:
    series = [{**SERIES[0], "budgets": {"page": 5}}]
    process = run_drill(project, stage, {"drill_series": series}, "-e", "drill_confirm=yes")
    assert process.returncode == 2
    assert "1 of 1 drills failed" in process.stdout + process.stderr
    report = json.loads((stage / "report" / "report.json").read_text())
    assert report["verdict"] == "fail"
    (crash,) = report["runs"]
    # The outage counts from the very moment that the hook has reported; one kernel, one clock.
    assert crash["fault"]["at_ns"] == int((stage / "fault_ns").read_text())
    # A request that is on its way at that moment is lost, too. So the outage may begin before it, but ends after it.
    assert crash["probes"][0]["outages"][0]["end_us"] > 0
    assert crash["fault"]["uncertainty_us"] == 0
    assert sorted(path.suffix for path in (stage / "report").glob("report.*")) == [
        ".html",
        ".json",
        ".md",
        ".txt",
        ".xml",
    ]
    assert len(list((stage / "report" / "samples").iterdir())) == 1


@pytest.mark.parametrize(
    ("variables", "flags", "message"),
    [
        (
            {"drill_probes": [{"name": "page", "kind": "http", "target": "127.0.0.1", "port": 1}]},
            ["-e", "drill_confirm=yes"],
            "page: connection refused at 127.0.0.1:1",
        ),
        ({}, [], "add -e drill_confirm=yes"),
        ({"drill_client": "nobody"}, ["-e", "drill_confirm=yes"], "drill_client: add the host to the inventory"),
        (
            {"drill_series": [{"fault": "power_off", "target": "n9"}]},
            ["-e", "drill_confirm=yes"],
            "use one of holder, other, last, n1, n2",
        ),
        (
            {"drill_holder_command": "true"},
            ["-e", "drill_confirm=yes"],
            "2 nodes hold the service (n1, n2), but it must be one",
        ),
        (
            {"drill_healthy_command": "test $NODE = n1", "drill_timeout_seconds": 1},
            ["-e", "drill_confirm=yes"],
            "healthy",
        ),
    ],
)
def test_it_refuses_before_it_breaks_anything(
    project: Path, stage: Path, variables: dict[str, Any], flags: list[str], message: str
) -> None:
    before = (stage / "pid").read_text()
    process = run_drill(project, stage, {"drill_series": SERIES, **variables}, *flags)
    assert process.returncode == 2
    assert message in " ".join((process.stdout + process.stderr).split())
    assert (stage / "pid").read_text() == before
    os.kill(int(before), 0)


def test_a_module_that_crashes_fails_the_drill(project: Path, stage: Path) -> None:
    copy = stage / "collection/ansible_collections/steadfast/ha"
    for name in ("meta", "playbooks", "plugins", "roles/cluster", "roles/drill"):
        shutil.copytree(project / name, copy / name)
    module = copy / "plugins/modules/drill_fault.py"
    module.write_text(module.read_text().replace("    main()\n", "    raise KeyError('a bug')\n"))
    (stage / "playbooks").symlink_to(copy / "playbooks")
    process = run_drill(stage, stage, {"drill_series": SERIES}, "-e", "drill_confirm=yes")
    assert process.returncode == 2
    assert "drill_fault has failed" in " ".join(process.stdout.split()), process.stdout
    assert "a bug" in " ".join(process.stdout.split())


def test_check_mode_breaks_nothing(project: Path, stage: Path) -> None:
    before = (stage / "pid").read_text()
    process = run_drill(project, stage, {"drill_series": SERIES}, "--check")
    assert process.returncode == 0, process.stdout[-3000:] + process.stderr
    assert (stage / "pid").read_text() == before
    assert not (stage / "report").exists()


def test_a_game_day_goes_on_where_it_has_stopped(project: Path, stage: Path) -> None:
    def run_gameday(budget_ms: int) -> subprocess.CompletedProcess[str]:
        (stage / "holder").write_text("n1")
        drills = [{"name": "crash", "steps": [{"fault": "power_off"}]}]
        variables = {"drill_gameday": drills, "drill_budget_ms": budget_ms, "drill_confirm": True}
        return run_drill(project, stage, variables, playbook="gameday")

    output = run_gameday(20).stdout
    assert "The same command goes on" in " ".join(output.split()), output
    day = (stage / "report" / "latest").resolve()
    assert run_gameday(30_000).returncode == 0
    assert (stage / "report" / "latest").resolve() == day
    assert [run["verdict"] for run in json.loads((day / "report.json").read_text())["runs"]] == ["pass"]
