# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""One twin, and the tries of an afternoon on it."""

from __future__ import annotations

import re
import subprocess
import time
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any

import pytest
import yaml

if TYPE_CHECKING:
    from tests.rehearsal.conftest import Site

pytestmark = pytest.mark.logged

#: what a run may take beside its playbook
OVERHEAD_SECONDS = 15
VARIABLES = "group_vars/keepalived.yml"


@dataclass
class Twin:
    site: Site
    name: str
    count: int = 0
    #: for each run, the seconds beside its playbook
    overheads: list[float] = field(default_factory=list)

    def wait_until_ready(self) -> None:
        """Take the time in which a person reads the last report, and edits."""
        for _try in range(120):
            if re.search(rf"{self.name} +ready", subprocess.check_output([self.site.program, "list"], text=True)):
                return
            time.sleep(1)
        pytest.fail("The last command still uses the twin")

    def run(self, *words: str, at_once: bool = False) -> tuple[int, Any]:
        """Return the exit code and the report. ``at_once``, as in a script, it may have to wait for its client."""
        site = self.site
        if not at_once:
            self.wait_until_ready()
        self.count += 1
        site.report_directory = site.report_directory.with_name(f"kept-twin-{self.count}")
        started = time.monotonic()
        code = site.call("run", *words, f"--report-dir={site.report_directory}")
        seconds = time.monotonic() - started
        report = site.read_report()
        overhead = round(seconds - report["steps"][-1]["seconds"], 1)
        print(f"{words[0]} took {overhead} s more than its playbook{', and followed at once' * at_once}")
        self.overheads.append(overhead)
        return code, report

    def edit_instance(self, **changes: object) -> None:
        variables = yaml.safe_load((self.site.directory / VARIABLES).read_text())
        variables["keepalived_instances"][0].update(changes)
        self.site.write(VARIABLES, variables)


@pytest.fixture
def twin(site: Site) -> Iterator[Twin]:
    site.write_example("keepalived")
    settings = yaml.safe_load((site.directory / "rehearsal.yml").read_text())
    site.write("rehearsal.yml", {**settings, "networks": [{"subnet": "198.51.100.0/29"}]})
    site.write("site.yml", [{"import_playbook": "steadfast.ha.keepalived"}])
    site.commit()
    with site.start("--keep", "--only-runs") as process:
        output = process.communicate()[0]
    name = f"rehearsal-{process.pid}"
    try:
        assert (process.returncode, f"The twin {name} stays" in output) == (0, True), output
        yield Twin(site, name)
    finally:
        site.call("remove", name)
    assert site.list_leftovers(process.pid) == []
    assert (site.call("list"), name in site.output) == (0, False)


def test_a_kept_twin_takes_edits_verbs_and_drills(site: Site, twin: Twin) -> None:
    check_a_task_with_a_secret(site, twin)
    check_isolation(site, twin)
    check_an_edit_of_the_cluster(site, twin)
    check_operations(twin)
    assert site.call("list") == 0
    assert re.search(rf"{twin.name} +ready +2 ", site.output)
    check_an_outage(site, twin)
    check_a_change_that_is_taken_back(site, twin)
    assert max(twin.overheads) < OVERHEAD_SECONDS, twin.overheads


def check_a_task_with_a_secret(site: Site, twin: Twin) -> None:
    note = {"name": "Write a note", "copy": {"dest": "/etc/note", "content": "token {{ api_token }}\n"}}
    site.write("note.yml", [{"hosts": "all", "become": True, "gather_facts": False, "tasks": [note]}])
    site.write("group_vars/all.yml", {"api_token": "of-the-shop"})
    code, report = twin.run("note.yml")
    [task] = report["change"]["tasks"]
    assert (code, task["name"], task["hosts"]) == (0, note["name"], ["web1", "web2"])
    assert report["change"]["after"]["is_modified"]
    assert "+token ***" in task["diffs"][0]["text"]
    assert [event["text"] for event in report["runs"][0]["events"]] == [note["name"]]
    assert not [path for path in site.report_directory.rglob("*.*") if "of-the-shop" in path.read_text()]
    assert (site.call("shell", "web1", "cat", "/etc/note"), site.output) == (0, "token of-the-shop\n")


def check_isolation(site: Site, twin: Twin) -> None:
    """It is that of a whole rehearsal: no rights, and no file of the twin's record."""
    look = {"shell": "test $(id -u) != 0 && ! ls /var/lib/steadfast-rehearsal && ! ls /run/podman"}
    site.write("look.yml", [{"hosts": "localhost", "gather_facts": False, "tasks": [look]}])
    code, report = twin.run("look.yml")
    assert (code, report["steps"][0]["title"]) == (0, "Isolation")


def check_an_edit_of_the_cluster(site: Site, twin: Twin) -> None:
    twin.edit_instance(health_checks=[{"url": "http://127.0.0.1/?check"}])
    code, report = twin.run("site.yml")
    assert (code, [entry["verdict"] for entry in report["runs"]]) == (0, ["pass"])
    text = (site.report_directory / "report.md").read_text()
    assert "the check health_check_web_1 asks another URL" in report["change"]["plans"][0]["text"]
    assert "health ... -- /usr/bin/curl ... http://127.0.0.1/" in text
    assert "+# checksum" not in text


def check_operations(twin: Twin) -> None:
    for verb in ("drain", "undrain"):
        code, report = twin.run(f"steadfast.ha.keepalived_{verb}", "-e", "ha_node=web1", at_once=True)
        assert (code, [entry["verdict"] for entry in report["runs"]]) == (0, ["pass"])

    code, report = twin.run("steadfast.ha.maintain", "-e", "maintain_reboot=yes")
    assert (code, [entry["verdict"] for entry in report["runs"]]) == (0, ["pass"])

    code, report = twin.run("steadfast.ha.drill", "-e", "drill_fault=power_off")
    assert (code, report["runs"][0]["fault"]["kind"], "change" in report) == (0, "power_off", False)


def check_an_outage(site: Site, twin: Twin) -> None:
    stop = {"name": "Stop it", "systemd_service": {"name": "keepalived", "state": "stopped"}}
    start = {"systemd_service": {"name": "keepalived", "state": "started"}}
    site.write("stop.yml", [{"hosts": "all", "become": True, "tasks": [stop, {"pause": {"seconds": 5}}, start]}])
    code, report = twin.run("stop.yml")
    assert (code, "It began after 'Stop it'." in report["steps"][-1]["detail"]) == (1, True)
    assert "To accept it" in report["steps"][-1]["detail"]
    settings = yaml.safe_load((site.directory / "rehearsal.yml").read_text())
    site.write("rehearsal.yml", {**settings, "variables": {**settings["variables"], "drill_budget_ms": 60_000}})
    assert twin.run("stop.yml")[0] == 0


def check_a_change_that_is_taken_back(site: Site, twin: Twin) -> None:
    twin.edit_instance(interface="eth1")
    code, report = twin.run("site.yml", "-e", "ha_accept=vip-on-wrong-interface")
    assert (code, report["verdict"], report["change"]["is_taken_back"]) == (1, "fail", True)
    assert "the change did harm, and was taken back" in (site.report_directory / "report.md").read_text()
    assert "To accept" not in report["steps"][-1]["detail"]
