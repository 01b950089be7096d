# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What people see of a long command: what it does now, results, and after a failure the reason instead of the log."""

from __future__ import annotations

import io
import json
import os
import pty
import signal
import subprocess
import sys
import time
from pathlib import Path

import progress
import pytest

# Recorded from ansible-core 2.19 with callback_result_format = yaml, shortened.
DRILL = """
PLAY [Failover drill] **********************************************************

TASK [steadfast.ha.drill : Judge the outage] ***********************************
PASS  Crash of the holder: 4.7 s: heartbeat_deadtime is 5 s
ok: [localhost]

TASK [Show the verdict] ********************************************************
Crash of the holder  ping  4 700 ms  5 200 ms  PASS
ok: [localhost]
"""

FAILED = """
PLAY [Build the cluster] *******************************************************

TASK [Try what may fail] *******************************************************
[ERROR]: Task failed: Module failed: non-zero return code
Origin: /tmp/p.yml:5:7

 4   tasks:
 5     - name: Try what may fail
         ^ column 7

fatal: [node2]: FAILED! => 
    changed: false
    msg: non-zero return code
...ignoring

TASK [heartbeat : Install packages] ********************************************
[ERROR]: Task failed: Module failed: No package matching 'heartbeet' is available
fatal: [node1]: FAILED! => 
    changed: false
    msg: 'After crash the cluster is not healthy: the check failed on node1. The same
        command goes on.'
    stderr: |-
        first line

        E: Unable to locate package
    stderr_lines: <omitted>
fatal: [node2]: FAILED! => 
    changed: false
    msg: 'After crash the cluster is not healthy: the check failed on node1. The same
        command goes on.'
    stderr: |-
        first line

        E: Unable to locate package
    stderr_lines: <omitted>

PLAY RECAP *********************************************************************
node1                      : ok=6    changed=0    unreachable=0    failed=1    skipped=0    rescued=0    ignored=0   
node2                      : ok=6    changed=0    unreachable=0    failed=1    skipped=0    rescued=0    ignored=1   
"""  # noqa: W291

UNREACHABLE = """
TASK [Gather facts] ************************************************************
[ERROR]: Task failed: Failed to connect to the host via ssh: Connection refused
fatal: [away]: UNREACHABLE! => 
    changed: false
    msg: 'Task failed: Failed to connect to the host via ssh: ssh: connect to host 192.0.2.1
        port 22: Connection refused'
    unreachable: true

PLAY RECAP *********************************************************************
away                       : ok=0    changed=0    unreachable=1    failed=0    skipped=0    rescued=0    ignored=0   
"""  # noqa: W291

RESCUED = """
TASK [Fail inside a block] *****************************************************
fatal: [node1 -> client]: FAILED! => 
    changed: false
    msg: rescued failure

TASK [Go on] *******************************************************************
ok: [node1]

PLAY RECAP *********************************************************************
node1                      : ok=6    changed=0    unreachable=0    failed=0    skipped=0    rescued=1    ignored=0   
"""  # noqa: W291


def parse_output(text: str, size: int = 1_000_000) -> tuple[progress.OutputParser, list[str]]:
    """Feed a recording in pieces of so many bytes."""
    output = progress.OutputParser()
    data = text.encode()
    return output, [line for at in range(0, len(data), size) for line in output.feed(data[at : at + size])]


@pytest.mark.parametrize("size", [1, 7, 1_000_000])
def test_the_result_of_a_drill_is_shown_at_once(size: int) -> None:
    output, results = parse_output(DRILL, size)
    assert results == ["PASS  Crash of the holder: 4.7 s: heartbeat_deadtime is 5 s"]
    assert output.activity == "Show the verdict"


def test_a_last_line_without_a_newline_is_parsed() -> None:
    output, results = parse_output(DRILL[: DRILL.index("ok: [localhost]")].rstrip())
    assert results == []
    assert len(output.flush()) == 1
    output, _ = parse_output("no newline behind this")
    output.flush()
    assert output.describe_failure() == ["no newline behind this"]


def test_a_failure_names_task_hosts_and_message_but_nothing_that_was_ignored() -> None:
    assert parse_output(FAILED)[0].describe_failure() == [
        'Task "heartbeat : Install packages" on node1, node2:',
        "  After crash the cluster is not healthy: the check failed on node1. The same command goes on.",
        "  first line",
        "  E: Unable to locate package",
    ]


def test_an_unreachable_host_is_a_failure() -> None:
    task, reason = parse_output(UNREACHABLE)[0].describe_failure()
    assert task == 'Task "Gather facts" on away:'
    assert reason.endswith("ssh: connect to host 192.0.2.1 port 22: Connection refused")


def test_hidden_output_stays_hidden() -> None:
    hidden = "fatal: [n1]: FAILED! => \n    censored: 'the output has been hidden'\n    changed: false\n"
    assert parse_output(f"TASK [Set the password] ***\n{hidden}")[0].describe_failure() == [
        'Task "Set the password" on n1:',
        "  the output has been hidden",
    ]


def test_a_rescued_failure_is_dropped_and_one_of_an_earlier_run_is_kept() -> None:
    assert not [line for line in parse_output(RESCUED)[0].describe_failure() if "rescued failure" in line]
    # Molecule removes its lab after a failure
    lines = parse_output(FAILED + RESCUED.replace("node1", "node2"))[0].describe_failure()
    assert lines[0] == 'Task "heartbeat : Install packages" on node1, node2:'


def test_other_output_is_summarised_by_its_last_lines() -> None:
    output, _ = parse_output(
        "".join(f"line {number}\n" for number in range(100)) + "lab    3.1s  powering on node1 …\n\n"
    )
    assert output.activity == "powering on node1 …"
    assert output.describe_failure()[-2:] == ["line 99", "powering on node1 …"]
    assert len(output.describe_failure()) < 10


def test_long_lines_colours_and_bytes_that_are_no_text_are_harmless() -> None:
    output = progress.OutputParser()
    output.feed(b"x" * 50_000_000)
    output.feed(b"y\n10 %\r20 %\r\n")
    assert output.activity == "20 %"
    assert all(len(line) <= 500 for line in output.describe_failure())
    output.feed(b"\x1b[31mred\x1b[0m \xff\xfe \x07 end\n")
    assert output.activity == "red �� " + "  end"


def test_a_silent_command_gives_a_sign_of_life_every_15_seconds_without_a_terminal() -> None:
    now = 0.0
    stream = io.StringIO()
    screen = progress.Screen(stream, lambda: now)
    for second in range(61):
        now = float(second)
        screen.show_status(f"{second}")
    assert stream.getvalue().split() == ["15", "30", "45", "60"]


def test_a_terminal_gets_one_line_that_changes() -> None:
    controller, terminal = pty.openpty()
    with open(terminal, "w", encoding="utf-8") as stream:
        screen = progress.Screen(stream)
        screen.show_status("a" * 1000)
        screen.print_line("done")
        shown = ""
        while "\n" not in shown:
            shown += os.read(controller, 10_000).decode()
    os.close(controller)
    assert shown.count("\n") == 1
    first, last = shown.split("\r\x1b[K")[1:]
    assert len(first) < 80
    assert last.strip() == "done"


@pytest.fixture
def screen(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> progress.Screen:
    """Return a screen without a terminal. Durations are saved in a temporary directory."""
    monkeypatch.setattr(progress, "LOCAL_DURATIONS", tmp_path / "measured.json")
    monkeypatch.setattr(progress, "DEFAULT_DURATIONS", tmp_path / "usual.json")
    return progress.Screen(io.StringIO())


def get_screen_text(screen: progress.Screen) -> str:
    assert isinstance(screen._stream, io.StringIO)
    return screen._stream.getvalue()


def test_a_failed_step_says_what_failed_and_where_the_log_is(tmp_path: Path, screen: progress.Screen) -> None:
    log = tmp_path / "log" / "x.log"
    step = progress.Step("Build it", ["sh", "-c", "echo to stdout; echo $WORD >&2; exit 3"], {"WORD": "to stderr"})
    assert progress.run_step(step, log, screen) == 3
    assert get_screen_text(screen).splitlines()[-5:] == [
        "",
        "Failed: Build it",
        "  to stdout",
        "  to stderr",
        f"Full log: {log}",
    ]
    assert log.read_text() == "\n=== Build it\nto stdout\nto stderr\n"
    assert log.stat().st_mode & 0o077 == 0
    assert progress.estimate_seconds(["Build it"]) is None


def test_a_service_that_is_left_behind_does_not_hold_up_the_step(tmp_path: Path, screen: progress.Screen) -> None:
    command = f"sleep 600 & echo $! > {tmp_path}/pid"
    assert progress.run_step(progress.Step("Start it", ["sh", "-c", command]), tmp_path / "log", screen) == 0
    os.kill(int((tmp_path / "pid").read_text()), signal.SIGKILL)  # raises if it has ended


def test_times_of_this_machine_count_more_than_committed_ones(screen: progress.Screen) -> None:
    progress.DEFAULT_DURATIONS.write_text(json.dumps({"a": 60, "b": 5}))
    assert progress.estimate_seconds(["a", "b"]) == 65
    progress.save_duration("a", 30)
    assert progress.estimate_seconds(["a", "b"]) == 35
    assert progress.estimate_seconds(["a", "c"]) is None


@pytest.mark.parametrize(("ending", "code"), [("exit 99", 99), ("exit 0", 130)])
def test_ctrl_c_waits_until_the_command_has_cleaned_up(tmp_path: Path, project: Path, ending: str, code: int) -> None:
    log = tmp_path / "log"
    # sleep in the background: a shell runs its trap only between two commands
    command = f"trap 'sleep 0.5; echo cleaned up; {ending}' INT; echo ready; while :; do sleep 0.1; done"
    script = "import sys, progress; from pathlib import Path; progress.save_duration = lambda *_: None; "
    script += (
        "sys.exit(progress.run_step(progress.Step('x', sys.argv[2:]), Path(sys.argv[1]), progress.Screen(sys.stdout)))"
    )
    with subprocess.Popen(
        [sys.executable, "-c", script, str(log), "bash", "-c", command],
        env={**os.environ, "PYTHONPATH": str(project / "collection" / "tools")},
        stdout=subprocess.PIPE,
        text=True,
        start_new_session=True,
    ) as process:
        while not log.exists() or "ready" not in log.read_text():
            assert process.poll() is None
            time.sleep(0.02)
        os.killpg(process.pid, signal.SIGINT)
        output, _ = process.communicate(timeout=60)
    assert process.returncode == code
    assert log.read_text().endswith("cleaned up\n")
    assert output.endswith("Interrupted.\n")
