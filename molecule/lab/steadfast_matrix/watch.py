# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Watches from outside whether two nodes have an address or run a unit. It asks their kernels, not their daemons."""

from __future__ import annotations

import collections
import ipaddress
import re
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from steadfast_examples import Example

from plugins.plugin_utils.lab.entering import list_cgroup_files

_INTERVAL_S = 0.1
_LOCAL_ADDRESS = re.compile(r"-- ([\d.]+)\n(?:.*(?:link|universe).*\n)* +/32 host LOCAL")


@contextmanager
def watch_holders(example: Example, unit: str) -> Iterator[dict[str, int]]:
    """Yield a dictionary that gets: an address or ``unit`` -> the longest time on two nodes, in milliseconds."""
    longest_ms: dict[str, int] = {}
    errors: list[Exception] = []
    has_ended = threading.Event()

    def watch() -> None:
        since: dict[str, float] = {}
        try:
            while not has_ended.wait(_INTERVAL_S):
                twice = _find_duplicates(example, unit)
                now = time.monotonic()
                since = {name: since.get(name, now) for name in twice}
                for name, began in since.items():
                    # Nodes are read one after the other. So a single reading may be a move, and proves nothing.
                    if now > began:
                        longest_ms[name] = max(longest_ms.get(name, 0), round(1000 * (now - began)))
        except Exception as error:
            errors.append(error)

    thread = threading.Thread(target=watch)
    thread.start()
    try:
        yield longest_ms
    finally:
        has_ended.set()
        thread.join()
    if errors:
        raise errors[0]


def _find_duplicates(example: Example, unit: str) -> list[str]:
    counts: collections.Counter[str] = collections.Counter()
    for node in example.lab.state.nodes.values():
        try:
            counts.update(read_holdings(node.pid, unit) if node.power == "on" else ())
        except OSError:
            continue  # The machine is just going down.
    return [name for name, count in counts.items() if count > 1]


def read_holdings(pid: int, unit: str) -> set[str]:
    """Return the addresses of the machine whose init is ``pid``, and ``unit`` if it has a process. Raises OSError."""
    network = Path(f"/proc/{pid}/net")
    ipv4 = _LOCAL_ADDRESS.findall((network / "fib_trie").read_text(encoding="ascii"))
    ipv6 = [bytes.fromhex(line[:32]) for line in (network / "if_inet6").read_text(encoding="ascii").splitlines()]
    addresses = [*map(ipaddress.ip_address, ipv4), *map(ipaddress.ip_address, ipv6)]
    holdings = {str(address) for address in addresses if not (address.is_loopback or address.is_link_local)}
    if unit:
        roots = [path.parent.parent for path in list_cgroup_files(pid) if path.parent.name == "init.scope"]
        groups = [root / "system.slice" / unit / "cgroup.procs" for root in roots[:1]]
        holdings.update(unit for group in groups if group.exists() and group.read_text(encoding="ascii"))
    return holdings
