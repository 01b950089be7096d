# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A cluster of real servers that holds keys."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

LIBRARY = "#!lua name=greetings\nredis.register_function('hello', function() return 'hi' end)"
KEYS = [f"key:{number}" for number in range(300)] + ["bin:\udcff{x}\r\n"]


class Cluster:
    """Six instances with keys and a function, on disk."""

    def __init__(self, servers: Any) -> None:
        servers.is_durable = True
        self.servers = servers
        self.desired = servers.declare("aabbcc")
        self.addresses = [member.address for member in self.desired.instances]
        servers.start(*self.addresses)
        servers.operate(self.desired)
        now = servers.topology(self.desired)
        self.masters = now.list_serving_masters()
        self.replicas = [now.list_replicas(member.id)[0] for member in self.masters]
        for member in self.masters:
            servers.ask(member.address, "FUNCTION", "LOAD", LIBRARY)
        for key in KEYS:
            self.send("SET", key, key)
        servers.wait_for_replication(self.desired)

    def send(self, *words: Any) -> Any:
        return self.servers.route_when_up(next(iter(self.servers.processes)), *words)

    def run(self, *allowed_repairs: str, timeout: float = 40) -> Any:
        """Instances that do not run are declared as down."""
        instances = tuple(
            replace(member, is_down=member.address not in self.servers.processes) for member in self.desired.instances
        )
        return self.servers.operate(
            replace(self.desired, instances=instances, allowed_repairs=frozenset(allowed_repairs)), timeout=timeout
        )

    def has_everything(self) -> None:
        assert [self.send("GET", key) for key in KEYS] == KEYS
        assert {self.send("FCALL", "hello", 1, key) for key in KEYS[:30]} == {"hi"}
        assert self.run().plan == []

    def lose_nodes_conf(self, *addresses: str) -> None:
        for address in addresses:
            if address in self.servers.processes:
                self.servers.kill(address)
            (self.servers.get_data_dir(address) / "nodes.conf").write_text("")
        self.servers.start(*addresses)
