# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Starts and ends the programs in ``clients``."""

from __future__ import annotations

import json
import subprocess
import sys
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import Any

from steadfast_examples import HERE, Example, read_elasticsearch_password

#: the name of the site in Tomcat's example
SHOP = "shop.example.org"


@contextmanager
def run_client(example: Example, program: str, settings: Mapping[str, object]) -> Iterator[Any]:
    """Yield a dictionary that gets the result at the end. Its errors go to ``client.log``. Raises RuntimeError."""
    network = ["nsenter", "--net", f"--target={example.lab.state.nodes['client'].pid}"]
    command = [*network, sys.executable, "-m", f"steadfast_matrix.clients.{program}"]
    path = example.directory / "client.log"
    result: dict[str, int] = {}
    with (
        path.open("a", encoding="utf-8") as log,
        subprocess.Popen(
            command, cwd=HERE, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log, text=True
        ) as client,
    ):
        assert client.stdin
        assert client.stdout
        print(json.dumps(settings), file=client.stdin, flush=True)
        if client.stdout.readline() != "ready\n":
            raise RuntimeError(f"The client {program} has not started. See {path}")
        yield result
        output = client.communicate()[0]
    if client.returncode:
        raise RuntimeError(f"The client {program} has failed. See {path}")
    result.update(json.loads(output))


def choose_client(example: Example) -> tuple[str, dict[str, object]]:
    """Return the program and the settings for the load of a system."""
    addresses = [example.find_address(node) for node in example.nodes]
    if example.system == "redis_cluster":
        password = example.lab.execute(example.nodes[0], "cat", "/etc/steadfast-redis/password")[1].strip()
        return "keys", {"addresses": addresses, "password": password}
    if example.system == "elasticsearch":
        return "documents", {"addresses": addresses, "password": read_elasticsearch_password(example)}
    if example.system == "tomcat":
        return "sessions", {"url": f"http://{find_vip(example)}/shop/", "host": SHOP}
    return "web", {"url": f"http://{find_vip(example)}/"}


def find_vip(example: Example) -> str:
    """Return the address that the lab has given to the VIP of the examples."""
    return example.replace_addresses("192.0.2.10")
