# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""``look_around.py PROXY`` runs in the sandbox. It prints its interfaces, and each other way out, as JSON."""

from __future__ import annotations

import http.client
import json
import os
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

#: from the range for documentation, so no package source has it
_STRANGER = "192.0.2.255"


def find_leaks(proxy: str) -> Iterator[str]:
    """Yield what could lead to another machine, or to the rights of root."""
    status = dict(re.findall(r"(\w+):\s+(\w+)", Path("/proc/self/status").read_text(encoding="ascii")))
    if not os.getuid() or int(status["CapEff"], 16) or status["NoNewPrivs"] != "1":
        yield "it has privileges, or can gain them"
    # Only the package manager writes below /usr.
    search = ["find", "/", "(", "-path", "/proc", "-o", "-path", "/usr", ")", "-prune", "-o", "-type", "s", "-print"]
    for path in subprocess.run(search, capture_output=True, text=True, check=False).stdout.splitlines():
        yield f"it sees the socket {path}"
    for method, target in (("GET", f"http://{_STRANGER}/index"), ("CONNECT", f"{_STRANGER}:443")):
        connection = http.client.HTTPConnection(proxy, timeout=60)
        connection.request(method, target)
        if connection.getresponse().status != http.HTTPStatus.FORBIDDEN:
            yield f"the package cache takes {method} for any host"


if __name__ == "__main__":
    links = json.loads(subprocess.check_output(["ip", "-json", "link", "show"]))
    print(json.dumps({"links": links, "leaks": list(find_leaks(sys.argv[1]))}))
