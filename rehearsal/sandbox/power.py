# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Switches the power of a host of the twin.

    power FILE HOST off|on                              for a drill
    power FILE HOST get power | set power 0|1 | set reset 1    for the simulator of a board

FILE has the URL of each host, and the token of the lab's power service.
"""

from __future__ import annotations

import json
import sys
import urllib.request
from pathlib import Path

#: the words of the simulator -> the action of the power service
_OF_A_BOARD = {"set power 0": "off", "set power 1": "on", "set reset 1": "cycle"}


def main() -> None:
    """Fails with a traceback if the service does."""
    path = Path(sys.argv[1])
    host = sys.argv[2]
    words = " ".join(sys.argv[3:])
    service = json.loads(path.read_text(encoding="utf-8"))

    def ask(method: str, action: str = "") -> str:
        headers = {"Authorization": f"Bearer {service['token']}"}
        request = urllib.request.Request(f"{service['urls'][host]}/{action}", headers=headers, method=method)
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=100) as answer:
            return str(answer.read().decode())

    if words == "get power":
        print(f"power:{int(json.loads(ask('GET'))['power'] != 'off')}")
    elif words in _OF_A_BOARD:
        ask("POST", _OF_A_BOARD[words])
        with path.with_suffix(".log").open("a", encoding="utf-8") as log:
            log.write(f"{host} {_OF_A_BOARD[words]}\n")
    else:
        print(ask("POST", words))


if __name__ == "__main__":
    main()
