# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the end of one Tomcat must not take along: its peers, a session, or the files of a mount."""

from __future__ import annotations

import os
import re
import signal
import subprocess
from pathlib import Path
from typing import Any

import pytest
from module_utils.host.process import poll
from module_utils.systems.tomcat.read import sessions

pytestmark = pytest.mark.needs_root


def click(url: str, session_id: str, query: str = "") -> tuple[str, list[bytes]]:
    response = sessions.fetch(f"{url}/shop/?{query}", "", f"JSESSIONID={session_id}")
    return sessions.get_session_id(response, "JSESSIONID", session_id), sorted(response.body.split())


def test_a_session_goes_on_if_the_answer_with_its_new_route_is_lost(site: Any) -> None:
    first = click(site.url, "begin.app1", "write=a")[0]
    moved = click(f"http://{site.address}:18181", first, "write=b")[0]
    assert moved == first.replace(".app1", ".app2")
    assert click(site.url, first, "write=c") == (moved, [b"a", b"b", b"c"])
    assert click(site.url, moved) == (moved, [b"a", b"b", b"c"])
    click(site.url, moved, "logout")
    assert click(site.url, first)[1] == []


@pytest.mark.slow
def test_a_start_with_a_newer_archive_keeps_the_files_of_a_mount(site: Any, tmp_path: Path) -> None:
    node = site.tomcats["app3"]
    config = site.cluster.nodes["app3"].config["tomcat"]
    (tmp_path / "photo").touch()
    uploads = node.base / "webapps/shop/uploads"
    uploads.mkdir()
    subprocess.run(["mount", "--bind", tmp_path, uploads], check=True, timeout=60)
    try:
        node.stop(signal.SIGKILL)
        os.utime(config["installation"]["archives"]["shop"]["deployed"])
        for script in re.findall(r"(?m)^ExecStartPre=-/bin/sh -ec '(.*)'$", config["unit"]["text"]):
            paths = {"CATALINA_BASE": str(node.base), "CATALINA_HOME": f"{site.place}/home"}
            subprocess.run(["/bin/sh", "-ec", script.replace("$$", "$")], env=paths, check=True, timeout=60)
        node.start()
        assert poll(lambda: "Server startup" in node.read_log(), bool, 120, 0.2)
        assert (tmp_path / "photo").exists()
    finally:
        subprocess.run(["umount", uploads], check=True, timeout=60)


@pytest.mark.slow
@pytest.mark.parametrize("query", ["leak", "huge"])
def test_a_get_that_fills_the_heap_ends_only_one_tomcat(site: Any, query: str) -> None:
    session_id = click(site.url, "begin.app1", "write=a")[0]
    status = sessions.fetch(f"{site.url}/shop/?{query}", "", f"JSESSIONID={session_id}").status
    assert poll(lambda: not site.tomcats["app1"].pid, bool, 30, 0.1)
    assert [host for host, node in site.tomcats.items() if "OutOfMemoryError: " in node.read_log()] == ["app1"]
    assert ("a request has run out of memory" in site.tomcats["app1"].read_log()) or query == "leak"
    site.tomcats["app1"].start()
    assert (status, click(site.url, session_id)[1]) == (500, [b"a"])
