# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs on the lab's client, which is in no inventory: ``client.py ACTION ARGUMENT...``. Prints a list as JSON.

The actions for data write the numbers below COUNT, and return those that they can read.
"""

from __future__ import annotations

import base64
import json
import socket
import ssl
import sys
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

COUNT = 60
PASSWORD = Path("/root/password")
SESSIONS = Path("/root/sessions")


def is_reachable(endpoint: str) -> bool:
    address, port = endpoint.split(":")
    with socket.socket() as client:
        client.settimeout(3)
        return client.connect_ex((address, int(port))) == 0


def list_reachable(*endpoints: str) -> list[str]:
    with ThreadPoolExecutor(len(endpoints)) as pool:
        results = {endpoint: pool.submit(is_reachable, endpoint) for endpoint in endpoints}
    return [endpoint for endpoint, result in results.items() if result.result()]


def ask_redis(endpoint: str, command: str) -> str:
    address, port = endpoint.split(":")
    with socket.create_connection((address, int(port)), timeout=30) as client:
        client.sendall(f"AUTH {PASSWORD.read_text().strip()}\r\n{command}\r\nQUIT\r\n".encode())
        reply = client.makefile().read().splitlines()[-2]
    return ask_redis(reply.split()[-1], command) if reply.startswith("-MOVED") else reply


def ask_http(url: str, body: str = "", cookie: str = "") -> str:
    headers = {"Content-Type": "application/json", "Cookie": cookie}
    context = None
    if url.startswith("https:"):
        headers["Authorization"] = "Basic " + base64.b64encode(b"elastic:" + PASSWORD.read_bytes()).decode()
        context = ssl.create_default_context(cafile="/root/ca.crt")
    request = urllib.request.Request(url, body.encode() or None, headers)
    with urllib.request.urlopen(request, timeout=90, context=context) as reply:
        return str(reply.read().decode())


def use_keys(mode: str, address: str) -> list[int]:
    if mode == "write":
        for number in range(COUNT):
            ask_redis(f"{address}:7000", f"SET before:{number} {number}")
    return [number for number in range(COUNT) if ask_redis(f"{address}:7000", f"GET before:{number}") == str(number)]


def use_documents(mode: str, address: str) -> list[int]:
    url = f"https://{address}:9200/before"
    if mode == "write":
        lines = [f'{{"index": {{}}}}\n{{"number": {number}}}\n' for number in range(COUNT)]
        ask_http(f"{url}/_bulk?refresh=true&wait_for_active_shards=all", "".join(lines))
    return sorted(hit["_source"]["number"] for hit in json.loads(ask_http(f"{url}/_search?size=999"))["hits"]["hits"])


def use_sessions(mode: str, address: str) -> list[int]:
    url = f"http://{address}/shop"
    if mode == "write":
        pages = [ask_http(f"{url}/count?n={number}") for number in range(COUNT)]
        SESSIONS.write_text(" ".join(page.partition("session ")[2].split()[0] for page in pages))
    pages = [ask_http(f"{url}/numbers", cookie=f"JSESSIONID={name}") for name in SESSIONS.read_text().split()]
    return [int(page) for page in pages if page]


if __name__ == "__main__":
    ACTIONS = {
        "reach": list_reachable,
        "redis_cluster": use_keys,
        "elasticsearch": use_documents,
        "tomcat": use_sessions,
    }
    print(json.dumps(ACTIONS[sys.argv[1]](*sys.argv[2:])))
