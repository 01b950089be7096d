# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run installs steadfast-health, on stand-ins. ``tests/monitoring`` has the same on real nodes."""

from __future__ import annotations

import hashlib
import json
from collections import defaultdict
from pathlib import Path
from typing import Any

from module_utils.health import layout
from module_utils.health.installation import SERVICE_PATH, TIMER_PATH
from module_utils.health.settings import format_settings, get_settings_path
from module_utils.host.files import decode_content
from stand_in_clusters import Run, build_cluster, run_plays

PLAY = {"hosts": "all", "gather_facts": False, "roles": ["steadfast.ha.keepalived"]}
SETTINGS = get_settings_path("keepalived")


def read_digests(path: Path) -> dict[str, str]:
    """Return what a node has after the last run in this directory."""
    digests: dict[str, str] = defaultdict(str)
    if path.exists():
        arguments = json.loads(path.read_bytes())
        contents = {entry["path"][0]: decode_content(entry) for entry in arguments["files"]}
        contents[SETTINGS] = format_settings(arguments["settings"]).encode()
        digests.update({name: hashlib.sha256(content).hexdigest() for name, content in contents.items()})
    return {name: digests[name] for name in (layout.PROGRAM, SERVICE_PATH, TIMER_PATH, SETTINGS)}


def run(directory: Path, *arguments: str, results: Any = (), **variables: Any) -> Run:
    """With more ``results`` of modules, the standby needs a change."""
    hosts = build_cluster("keepalived", directory, changing="c1n2" if results else "")
    for name, host in hosts.items():
        installed = {
            "digests": read_digests(directory / f"{name}.health"),
            "accepted": [],
            "has_drill_record": True,
            "has_metrics_directory": False,
            "unsafe_paths": [],
            "errors": [],
        }
        host.results.update(results, node_info={**host.results["node_info"], "health_command": installed})
        host.variables.update(variables)
    result = run_plays(directory, hosts, [PLAY], *arguments)
    return result._replace(output=" ".join(result.output.split()))


def list_modules(result: Run) -> list[str]:
    return [call.split()[1] for call in result.journal if call.startswith("c1n1 ")]


def test_it_is_one_more_call_and_then_none(tmp_path: Path) -> None:
    first = run(tmp_path)
    assert (first.code, "install steadfast-health" in first.output) == (0, True), first.output
    # What -e accepts counts for one run, and must not silence an alert for good.
    second = run(tmp_path, "-e", "ha_accept=no-standby")
    assert "Nothing to do" in second.output
    assert sorted(list_modules(first)) == sorted([*list_modules(second), "lock", "health_command", "lock"])
    third = run(tmp_path, ha_accept=["no-standby"], ha_metrics_directory="/srv/metrics/")
    settings = json.loads((tmp_path / "c1n1.health").read_bytes())["settings"]
    assert (settings["accepted"], settings["metrics_directory"]) == (["no-standby"], "/srv/metrics")
    assert (settings["cluster"], settings["members"]) == ("keepalived", ["c1n1", "c1n2"])
    assert "/srv/metrics does not exist" in third.output


def test_a_change_that_is_taken_back_leaves_its_settings_alone(tmp_path: Path) -> None:
    result = run(tmp_path, results={"is_harmed": True})
    assert ("TAKEN BACK" in result.output, "health_command" in list_modules(result)) == (True, False), result.output


def test_a_failed_installation_takes_no_change_back(tmp_path: Path) -> None:
    result = run(tmp_path, results={"health_command": {"failed": True, "msg": "the file system is read-only"}})
    assert (result.code, "the file system is read-only" in result.output) == (2, True), result.output
    assert [call for call in result.journal if call.startswith("c1n2 checkpoint ")] == [
        "c1n2 checkpoint save",
        "c1n2 checkpoint drop",
    ]


def test_a_wrong_directory_is_refused(tmp_path: Path) -> None:
    result = run(tmp_path, ha_metrics_directory="metrics")
    assert (result.code, "ha_metrics_directory: 'metrics' is not an absolute path" in result.output) == (2, True)
