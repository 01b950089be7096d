# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""More users than the service has workers. Each asks a slow page again and again.

Settings: ``address``, ``port``, ``host``, ``path``, and the number of ``users``.
"""

from __future__ import annotations

import asyncio
import contextlib
import json
import resource
import sys
import time
from typing import Any

_RETRY_S = 0.2


async def _ask_again_and_again(settings: Any, answers: list[float]) -> None:
    request = f"GET {settings['path']} HTTP/1.0\r\nHost: {settings['host']}\r\n\r\n".encode()
    while True:
        with contextlib.suppress(OSError):
            reader, writer = await asyncio.open_connection(settings["address"], settings["port"])
            with contextlib.closing(writer):
                writer.write(request)
                if (await reader.read()).startswith(b"HTTP/1.1 200"):
                    answers.append(time.monotonic())
                    continue
        await asyncio.sleep(_RETRY_S)


async def main() -> None:
    """Run the load, and print the number of whole answers."""
    settings = json.loads(sys.stdin.readline())
    most_files = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (most_files, most_files))
    answers: list[float] = []
    users = [asyncio.create_task(_ask_again_and_again(settings, answers)) for _number in range(settings["users"])]
    print("ready", flush=True)
    await asyncio.to_thread(sys.stdin.read)
    for user in users:
        user.cancel()
    print(json.dumps({"answers": len(answers)}), flush=True)


if __name__ == "__main__":
    asyncio.run(main())
