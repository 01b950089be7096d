# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Our examples pass a rehearsal with the text that the docs print. ``examples/rehearsals`` has all that differs."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import zipfile
from pathlib import Path
from typing import TYPE_CHECKING

import pytest
import yaml
from steadfast_examples import EXAMPLES, HERE, ROOT, read_first_block

if TYPE_CHECKING:
    from tests.rehearsal.conftest import Site

pytestmark = pytest.mark.logged

SYSTEMS = [name for name in EXAMPLES if name != "readme"]
SHOP = {
    "WEB-INF/web.xml": """<web-app><distributable/>
        <servlet><servlet-name>cart</servlet-name><jsp-file>/index.jsp</jsp-file></servlet>
        <servlet-mapping><servlet-name>cart</servlet-name><url-pattern>/cart</url-pattern></servlet-mapping>
    </web-app>""",
    "index.jsp": "<%= session.getId() %>",
    "health.jsp": '<%@ page session="false" %>OK',
}


def add_stand_ins(site: Site) -> str:
    """Add the files that the optional file names, and return the option for the Debian release."""
    path = site.directory / "rehearsal.yml"
    settings = path.read_text(encoding="utf-8") if path.exists() else ""
    if ": shop.war" in settings:
        with zipfile.ZipFile(site.directory / "shop.war", "w") as archive:
            for name, text in SHOP.items():
                archive.writestr(name, text)
    if "elasticsearch.tar.gz" not in settings:
        return f"--release={os.environ.get('STEADFAST_RELEASE') or 'bookworm'}"
    source = json.loads(subprocess.check_output([HERE / "lab", "archive", "elasticsearch"]))
    shutil.copyfile(source["path"], site.directory / "elasticsearch.tar.gz")
    site.write("checksum", source["checksum"])
    return "--release=trixie"


def check_report(site: Site) -> None:
    report = site.read_report()
    assert {step["verdict"] for step in report["steps"]} == {"pass"}
    assert "power_off" in [run["fault"]["kind"] for run in report["runs"]]
    assert {run["verdict"] for run in report["runs"]} == {"pass"}


def test_the_example_of_the_readme_passes(site: Site) -> None:
    site.write_example("readme")
    assert site.rehearse() == 0
    check_report(site)
    *_stops, loss, back = runs = site.read_report()["runs"]
    assert [(run["fault"]["kind"], run["fault"]["target"]) for run in (loss, back)] == [
        ("power_off", "web1"),
        ("power_on", "web1"),
    ]
    (outage,) = loss["probes"][0]["outages"]
    assert outage["at_most_us"] >= 1_000_000, "no node takes over long before its deadtime"
    assert ("web1", "power_off") in {(event["node"], event["kind"]) for event in loss["events"]}
    output = (site.report_directory / "logs" / "drills-1.log").read_text(encoding="utf-8")
    # Each result is printed before the next drill begins.
    assert output.index(f"PASS  {loss['title']}: ") < output.index("gives web1 its power back")
    assert len(output.splitlines()) <= 60 * len(runs)


@pytest.mark.parametrize("example", [name for name in SYSTEMS if name != "pacemaker"])
def test_a_first_example_passes(site: Site, example: str) -> None:
    site.write_example(example)
    assert site.rehearse(add_stand_ins(site)) == 0
    check_report(site)


@pytest.mark.parametrize("release", ["bookworm", "trixie", "el9-stand-in"])
def test_pacemaker_passes_and_fences_by_ipmi(site: Site, release: str) -> None:
    site.write_example("pacemaker")
    assert site.rehearse(f"--release={release}") == 0
    check_report(site)
    report = site.read_report()
    assert ("They only stand in" in json.dumps(report)) == release.endswith("stand-in")
    [lost] = [run["fault"]["target"] for run in report["runs"] if run["fault"]["kind"] == "power_off"]
    assert f"{lost} on" in report["about"]["switched by IPMI"]


def test_heartbeat_passes_and_fences_by_ipmi(site: Site) -> None:
    site.write_example("readme")
    devices = [
        {"type": "fence_ipmilan", "node": node, "parameters": f"ip={board} username=fence password=stand-in-1"}
        for node, board in (("web1", "203.0.113.12"), ("web2", "203.0.113.11"))
    ]
    packages = ["fence-agents-ipmilan", "ipmitool"]
    site.write("group_vars/all.yml", {"heartbeat_fence_devices": devices, "node_packages": packages})
    site.write("rehearsal.yml", {"networks": [{"subnet": "198.51.100.0/29"}]})  # A small network, on the side.
    assert site.rehearse("--release=trixie") == 0
    check_report(site)
    assert "web1 on" in site.read_report()["about"]["switched by IPMI"]


def test_web_stack_passes(site: Site) -> None:
    """Elastic's repository cannot be reached, so Elasticsearch is installed as in its first example."""
    shutil.copytree(ROOT / "examples" / "web_stack", site.directory, dirs_exist_ok=True)
    shutil.copytree(ROOT / "inventories" / "web_stack", site.directory, dirs_exist_ok=True)
    (site.directory / "hosts.yml").rename(site.directory / "inventory.yml")
    settings = yaml.safe_load((site.directory / "rehearsal.yml").read_text(encoding="utf-8"))
    of_archive = yaml.safe_load((ROOT / "examples/rehearsals/elasticsearch.yml").read_text(encoding="utf-8"))
    site.write("rehearsal.yml", {**settings, "variables": {**settings["variables"], **of_archive["variables"]}})
    assert site.rehearse(add_stand_ins(site)) == 0
    check_report(site)


@pytest.mark.parametrize("page", ["haproxy", "java_apps", "large_redis", "mariadb", "postgresql"])
def test_a_worked_example_passes(site: Site, page: str) -> None:
    shutil.copytree(ROOT / "examples" / page, site.directory, dirs_exist_ok=True)
    assert site.rehearse() == 0
    check_report(site)
    runs = site.read_report()["runs"]
    assert runs[-1]["fault"]["kind"] == "power_on"
    assert ("freeze" in [run["fault"]["kind"] for run in runs]) == (page not in ("large_redis", "postgresql"))
    if page in ("mariadb", "postgresql"):
        assert {run["probes"][0]["measures"]["lost_writes"] for run in runs} == {0}


def test_lvs_passes(site: Site) -> None:
    """Without ip_vs, it takes the advice of the refusal, and rehearses only the VIPs."""
    shutil.copytree(ROOT / "examples" / "lvs", site.directory, dirs_exist_ok=True)
    if not Path("/proc/net/ip_vs").exists():
        assert site.rehearse() != 0
        assert "keepalived_virtual_servers: []" in " ".join(site.output.split())
        settings = yaml.safe_load((site.directory / "rehearsal.yml").read_text(encoding="utf-8"))
        site.write("rehearsal.yml", {**settings, "variables": {"keepalived_virtual_servers": []}})
    assert site.rehearse() == 0
    report = site.read_report()
    assert "fail" not in {step["verdict"] for step in report["steps"]}
    assert [run["fault"]["kind"] for run in report["runs"]][-2:] == ["power_off", "power_on"]


@pytest.mark.parametrize("system", SYSTEMS)
def test_the_play_of_a_role_runs_twice(site: Site, system: str) -> None:
    text = read_first_block(ROOT / "roles" / system / "README.md")
    [play] = yaml.safe_load(text)
    assert play["roles"] == [f"steadfast.ha.{system}"]
    site.write_groups(system)
    site.write("site.yml", text)
    if system == "pacemaker":
        # Its web server needs nginx, and only the role node would install node_packages.
        site.write(
            "nginx.yml", [{"hosts": "all", "become": True, "tasks": [{"apt": {"name": "nginx", "policy_rc_d": 101}}]}]
        )
        site.write("rehearsal.yml", (site.directory / "rehearsal.yml").read_text() + "prepare: nginx.yml\n")
    assert site.rehearse(add_stand_ins(site), "--only-runs") == 0
    assert {step["verdict"] for step in site.read_report()["steps"]} == {"pass"}
