# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""One twin, and the tries of an afternoon on it."""

from __future__ import annotations

import re
import subprocess
import time
from collections.abc import Iterator
from typing import TYPE_CHECKING, Any

import pytest

if TYPE_CHECKING:
    from tests.rehearsal.conftest import Site

pytestmark = pytest.mark.logged

#: what a run may take beside its playbook
OVERHEAD_SECONDS = 15


@pytest.fixture
def twin(site: Site) -> Iterator[str]:
    site.write_example("keepalived")
    site.write("site.yml", [{"import_playbook": "steadfast.ha.site"}])
    site.commit()
    with site.start("--keep", "--only-runs") as process:
        output = process.communicate()[0]
    name = f"rehearsal-{process.pid}"
    try:
        assert (process.returncode, f"The twin {name} stays" in output) == (0, True), output
        yield name
    finally:
        site.call("remove", name)
    assert site.list_leftovers(process.pid) == []


def run(site: Site, twin: str, *words: str) -> tuple[int, Any]:
    """Return the exit code and the report. A user who edits in between does not wait for the last command."""
    for _try in range(120):
        if re.search(rf"{twin} +ready", subprocess.check_output([site.program, "list"], text=True)):
            break
        time.sleep(1)
    started = time.monotonic()
    code = site.call("run", *words, f"--report-dir={site.report_directory}")
    seconds = time.monotonic() - started
    report = site.read_report()
    assert seconds - report["steps"][-1]["seconds"] < OVERHEAD_SECONDS
    return code, report


def test_a_kept_twin_takes_edits_verbs_and_drills(site: Site, twin: str) -> None:
    note = {"name": "Write a note", "copy": {"dest": "/etc/note", "content": "token {{ api_token }}\n"}}
    site.write("note.yml", [{"hosts": "all", "become": True, "gather_facts": False, "tasks": [note]}])
    site.write("group_vars/all.yml", {"api_token": "of-the-shop"})
    code, report = run(site, twin, "note.yml")
    [task] = report["change"]["tasks"]
    assert (code, task["name"], len(task["hosts"]), report["change"]["after"]["is_modified"]) == (
        0,
        note["name"],
        2,
        True,
    )
    assert "+token ***" in task["diffs"][0]["text"]
    assert [event["text"] for event in report["runs"][0]["events"]] == [note["name"]]
    assert not [path for path in site.report_directory.rglob("*.*") if "of-the-shop" in path.read_text()]
    first = task["hosts"][0]
    assert (site.call("shell", first, "cat", "/etc/note"), site.output) == (0, "token of-the-shop\n")

    # The isolation is that of a whole rehearsal: no rights, and no file of the twin's record.
    look = {"shell": "test $(id -u) != 0 && ! ls /var/lib/steadfast-rehearsal && ! ls /run/podman"}
    site.write("look.yml", [{"hosts": "localhost", "gather_facts": False, "tasks": [look]}])
    code, report = run(site, twin, "look.yml")
    assert (code, report["steps"][0]["title"]) == (0, "Isolation")

    for verb in ("drain", "undrain"):
        code, report = run(site, twin, f"steadfast.ha.keepalived_{verb}", "-e", f"ha_node={first}")
        assert (code, [entry["verdict"] for entry in report["runs"]]) == (0, ["pass"])

    code, report = run(site, twin, "steadfast.ha.drill", "-e", "drill_fault=power_off")
    assert (code, report["runs"][0]["fault"]["kind"], "change" in report) == (0, "power_off", False)

    stop = {"name": "Stop it", "systemd_service": {"name": "keepalived", "state": "stopped"}}
    start = {"systemd_service": {"name": "keepalived", "state": "started"}}
    site.write("stop.yml", [{"hosts": "all", "become": True, "tasks": [stop, {"pause": {"seconds": 5}}, start]}])
    code, report = run(site, twin, "stop.yml")
    assert (code, "It began after 'Stop it'." in report["steps"][-1]["detail"]) == (1, True)
