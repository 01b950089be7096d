# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Faults that other people have reported in public."""

from __future__ import annotations

import io
import signal
import socket
import zipfile
from pathlib import Path
from typing import Any

import pytest
from module_utils.host.process import poll
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.tomcat.change import validate
from module_utils.systems.tomcat.read import status

pytestmark = [pytest.mark.needs_root, pytest.mark.slow]


def test_a_post_is_not_sent_again_when_its_tomcat_dies(site: Any, tmp_path: Path) -> None:
    """tomcat-users, 2009-03-27, "mod_jk : recovery_options": three calls have created four items."""
    starts = tmp_path / "starts"
    starts.touch()
    with socket.create_connection((site.address, 18080), 60) as connection:
        connection.sendall(f"POST /shop/?hold={starts} HTTP/1.0\r\nContent-Length: 0\r\n\r\n".encode())
        assert poll(starts.read_text, bool, 30, 0.05)
        [node] = [site.tomcats[member.name] for member in status.read_members(site.status_url) if member.busy]
        node.stop(signal.SIGKILL)
        node.start()
        assert connection.recv(12) == b"HTTP/1.1 502"
    assert starts.read_text() == "started\n"


def test_a_library_that_switches_replication_off_is_refused(
    site: Any, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """JavaMelody, "tomcat 7 deltamanager": with one more library, Tomcat keeps the sessions to itself."""
    library = io.BytesIO()
    with zipfile.ZipFile(library, "w") as jar:
        jar.writestr("META-INF/web-fragment.xml", "<web-fragment/>")
    path = tmp_path / "shop.war"
    path.write_bytes((site.place / "shop.war").read_bytes())
    with zipfile.ZipFile(path, "a") as war:
        war.writestr("WEB-INF/lib/monitor.jar", library.getvalue())
    # The other tests skip all libraries, to start more quickly.
    variables = {
        "applications": [{"name": "shop", "file": str(path)}],
        "java_options": "-Xmx64m -XX:TieredStopAtLevel=1",
    }
    with pytest.raises(ValidationError, match=r"would lose its sessions: .*WEB-INF/lib/monitor\.jar"):
        site.plan(**variables)

    # Tomcat really does so, and the health check notices it.
    before = site.variables
    monkeypatch.setattr(validate, "_check_applications", lambda *_arguments: [])
    site.apply(site.plan(**variables))
    problems = poll(lambda: str(site.list_errors()), lambda text: "was lost" in text, 30, 0.5)
    assert "was lost" in problems
    site.variables = before
    site.apply(site.plan())
