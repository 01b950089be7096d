# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Real servers with their watchers. Only the clock of the watchers is played."""

from __future__ import annotations

import contextlib
import json
import subprocess
from dataclasses import replace
from typing import Any

from module_utils.systems.redis_cluster.programs.handover.master import Instance, Master, read_lines
from module_utils.systems.redis_cluster.programs.handover.program import prepare_stop
from module_utils.systems.redis_cluster.programs.handover.watcher import Watcher

OPENSSL = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=test".split()


class Cluster:
    """Three machines with three shards, and the files that the role gives them."""

    def __init__(
        self, servers: Any, stack: contextlib.ExitStack, *, uses_tls: bool = False, replicas: int = 1, more: str = ""
    ) -> None:
        self.servers = servers
        self.desired = servers.declare("".join(sorted("abc" * (replicas + 1))), replicas=replicas)
        self.lock = servers.directory / "lock"
        self.now = 0
        self.instances: dict[str, Instance] = {}
        self.options: dict[str, list[str]] = {}
        servers.is_durable = True
        pem = f"{servers.directory}/tls.pem"
        if uses_tls:
            subprocess.run([*OPENSSL, "-keyout", pem, "-out", pem], capture_output=True, check=True, timeout=60)
            servers.credentials = replace(servers.credentials, uses_tls=True, ca_file=pem, cert_file=pem, key_file=pem)
        for member in self.desired.instances:
            directory = servers.get_data_dir(member.address)
            options = "--unixsocket socket --cluster-node-timeout 2000 --shutdown-timeout 1"
            if uses_tls:
                options += f" --port 0 --tls-port {member.port} --tls-cluster yes --tls-replication yes"
                options += f" --tls-cert-file {pem} --tls-key-file {pem} --tls-ca-cert-file {pem}"
            self.options[member.address] = f"{options} {more}".split()
            servers.start(member.address, more=self.options[member.address])
            directives = options.replace("--", "\n")
            (directory / "known.conf").write_text(f"dir {directory}\nmasterauth former\nappendonly yes{directives}\n")
            (directory / "1.conf").write_text(f"masterauth {servers.credentials.password}\n")
            self.instances[member.address] = Instance(directory / "1.conf", directory)
        self.switch_failback(is_enabled=True)
        servers.operate(self.desired)
        self.clients = {name: stack.enter_context(instance.connect()) for name, instance in self.instances.items()}
        self.watchers = {name: Watcher(instance, str(self.lock)) for name, instance in self.instances.items()}
        self.home = self.list_masters()
        self.master = self.home[0]
        self.replica = Master(self.instances[self.master], self.clients[self.master]).list_successors()[0].line.address

    def switch_failback(self, *, is_enabled: bool) -> None:
        for name, instance in self.instances.items():
            settings = {"failback_enabled": is_enabled, "machine": name.partition(":")[0], "may_be_master": True}
            (instance.runtime_dir / "1.json").write_text(json.dumps(settings))

    def list_masters(self) -> list[str]:
        return [name for name, client in self.clients.items() if read_lines(client)[0].slots]

    def watch(self, seconds: int) -> list[str]:
        for _step in range(seconds // 5):
            self.now += 5
            for name, watcher in self.watchers.items():
                watcher.check(self.clients[name], self.now)
        return self.list_masters()

    def stop(self, name: str) -> None:
        prepare_stop(self.instances[name], self.servers.directory / "stop-mark", 300)

    def wait_for_votes(self) -> None:
        def can_win() -> bool:
            master = Master(self.instances[self.replica], self.clients[self.replica])
            successors = master.list_successors()
            return bool(successors) and not master.estimate_wait_s(successors)

        self.servers.wait_until(can_win)
