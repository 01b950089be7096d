# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Two Tomcats and two balancers with their rendered files in a directory, read by the real reader.

Only systemd and the network are stand-ins.
"""

from __future__ import annotations

import contextlib
import dataclasses
import json
import tempfile
import zipfile
from collections.abc import Mapping, Sequence
from functools import partial
from pathlib import Path
from typing import Any, Optional
from unittest import mock

from checkup_world import build_machine
from module_utils.catalogue.facts import NODE_PARTS
from module_utils.host.inspection import Inspector
from module_utils.systems.tomcat.config.mod_jk.parser import parse_live_files
from module_utils.systems.tomcat.config.mod_jk.schema import REVISION_PROPERTY
from module_utils.systems.tomcat.read import ajp, balancer, copies, daemons, drains, sessions, status
from module_utils.systems.tomcat.read.state import Query, read_state
from pipeline_run import ROOT, AnyCluster
from tomcat_cluster import SAME_KEY, UNCHANGED, make_run

#: No process has it.
PID = 2**22 + 1
KEY = "0" * 36
VIP = "192.0.2.10"
TEMPLATES = {
    "config_template": "tomcat/templates/server.xml.j2",
    "mod_jk_workers_template": "mod_jk/templates/workers.properties.j2",
}


def write_archive(path: Path, web_xml: str = "<distributable/>") -> str:
    with zipfile.ZipFile(path, "w") as archive:
        archive.writestr(zipfile.ZipInfo("WEB-INF/web.xml"), f"<web-app>{web_xml}</web-app>")
    return str(path)


class Nodes:
    """A cluster that runs what its variables say. Its attributes spoil it."""

    def __init__(
        self,
        directory: Path,
        *,
        tomcats: Sequence[str] = ("app1", "app2"),
        balancers: Sequence[str] = ("lb1", "lb2"),
        by_host: Optional[Mapping[str, Mapping[str, Any]]] = None,
        edits: Optional[Mapping[str, str]] = None,
        **variables: Any,
    ) -> None:
        """``edits``: replacements in the role's templates of server.xml and workers.properties."""
        self.root = Path(tempfile.mkdtemp(dir=directory))
        self.machines = {host: build_machine(host, number) for number, host in enumerate((*tomcats, *balancers), 1)}
        self.addresses = {host: machine["interfaces"]["eth0"][0]["address"] for host, machine in self.machines.items()}
        self.holder = balancers[0]
        self.crashed: set[str] = set()
        self.stopped_by_hand: set[str] = set()
        self.masked: set[str] = set()
        self.hanging: set[str] = set()
        self.absent: list[str] = []
        self.drained: list[str] = []
        #: worker -> the fields of its ``Member`` in the status worker
        self.workers: dict[str, dict[str, str]] = {}
        self.page_status = 200
        self.status_without_secret = 403
        self.is_sticky = True
        self.shares_sessions = True
        self.has_firewall = True
        self.cookie = "JSESSIONID"
        self.log = ""
        #: host -> the further words of ``ReadWritePaths`` in its unit
        self.writable_dirs: dict[str, list[str]] = {}
        #: host -> what its Tomcat finds when it compares its sessions
        self.comparisons: dict[str, str] = {}

        places = {
            host: {
                "address": self.addresses[host],
                "base_dir": f"{self.root}/{host}",
                "application_dir": f"{self.root}/{host}-archives",
                "mod_jk_layout": {"config_dir": f"{self.root}/{host}-apache"},
                **(by_host or {}).get(host, {}),
            }
            for host in self.machines
        }
        shared = {"applications": [{"name": "shop", "file": write_archive(self.root / "shop.war")}], **variables}
        for variable, name in TEMPLATES.items():
            text = original = (ROOT / "roles" / name).read_text()
            for old, new in (edits or {}).items():
                text = text.replace(old, new)
            if text != original:
                shared[variable] = str(self._write(f"{self.root}/{variable}.j2", text))
        run = make_run(
            {host: places[host] for host in tomcats},
            balancer_hosts={host: places[host] for host in balancers},
            node_files=SAME_KEY,
            **shared,
        )
        self.variables = run.hosts
        self.cluster = run.render()
        self.expected = {host: node.config["expected"] for host, node in self.cluster.nodes.items()}
        for host in tomcats:
            self._install_tomcat(host)
        for host in balancers:
            self._install_apache(host)

    def _write(self, path: str, text: str) -> Path:
        Path(path).parent.mkdir(parents=True, exist_ok=True)
        Path(path).write_text(text)
        return Path(path)

    def _install_tomcat(self, host: str) -> None:
        config = self.cluster.nodes[host].config["tomcat"]
        instance = config["instances"]["main"]
        for file in (instance["server_xml"], instance["environment"], *instance["contexts"].values()):
            self._write(file["path"], file["content"])
        for archive in config["installation"]["archives"].values():
            self._write(archive["path"], "").write_bytes(Path(archive["file"]).read_bytes())
        peers = [peer for peer in self.expected[host]["peers"] if peer["id"] != f"{host}/main"]
        members = "".join(f"member {peer['address']} {peer['port']}\n" for peer in peers)
        self.write_members(host, f"pid {{}}\nkey {KEY}\n{members}")

    def _install_apache(self, host: str) -> None:
        config = self.cluster.nodes[host].config["balancer"]
        files = config["steps"][0]
        included = [files["load"], files["conf"], *files["sites"]]
        for file in (*included, files["workers"], files["uri_map"]):
            self._write(file["path"], file["content"])
        lines = [f"JkWorkerProperty {REVISION_PROPERTY}=1", *(f"Include {file['path']}" for file in included)]
        self._write(config["layout"]["main_file"], "\n".join(lines))

    def write_members(self, host: str, text: str) -> None:
        """Write what a Tomcat reports. ``{}`` becomes its process."""
        self._write(f"{self.root}/{host}/main/work/members", text.format(PID))

    def _is_up(self, host: str) -> bool:
        return host not in (*self.crashed, *self.stopped_by_hand)

    def _run(self, host: str, command: Sequence[str]) -> tuple[int, str, str]:
        if command[0] == "journalctl":
            return 0, self.log, ""
        is_tomcat = bool(self.cluster.nodes[host].config["tomcat"])
        unit = "steadfast-tomcat@main.service" if is_tomcat else "apache2.service"
        if list(command[:2]) != ["systemctl", "show"] or command[2][:6] != unit[:6] or not self.expected[host]:
            return 0, "", ""
        stopped = "failed" if host in self.crashed else "inactive"
        properties = {
            "Id": unit,
            "ActiveState": "active" if self._is_up(host) else stopped,
            "MainPID": PID,
            "UnitFileState": "enabled",
            "EnvironmentFiles": f"{self.root}/{host}/main/conf/environment",
        }
        properties["ReadWritePaths"] = " ".join([f"{self.root}/{host}/main", *self.writable_dirs.get(host, ())])
        if host in self.masked:
            properties.update(UnitFileState="masked", EnvironmentFiles="")
        return 0, "".join(f"{name}={value}\n" for name, value in properties.items()), ""

    def _ping(self, reader: str, address: str, _port: int, timeout: float = 0) -> None:
        answering = [self.addresses[host] for host in self.addresses if self._is_up(host) and host not in self.hanging]
        is_closed = (
            self.has_firewall and self.cluster.nodes[reader].config["tomcat"] and address != self.addresses[reader]
        )
        if address not in answering or is_closed:
            raise ajp.AjpError("timed out")

    def _get_status(self, _address: str, _port: int, _path: str, secret: str, *_more: Any, **_options: Any) -> int:
        return self.page_status if secret else self.status_without_secret

    def _get(self, address: str, _port: int, path: str, *_arguments: Any, **_options: Any) -> ajp.Response:
        if path == copies.PAGE:
            lines = [text for host, text in self.comparisons.items() if self.addresses[host] == address]
            return ajp.Response(200, (), "\n".join(["", *lines, "resends", "end"]).encode())
        name = "1" if self.shares_sessions else address.replace(".", "")
        return ajp.Response(self.page_status, (f"JSESSIONID={name}.route",))

    def _fetch(self, _url: str, _host: str = "", cookie: str = "") -> ajp.Response:
        route = cookie.partition(".")[2] if self.is_sticky else "other"
        return ajp.Response(self.page_status, (f"{self.cookie}=1.{route}",))

    def _read_members(self, host: str, _url: str) -> Optional[list[status.BalancerMember]]:
        if not self._is_up(host) or host in self.hanging:
            return None
        file = parse_live_files(self.cluster.nodes[host].config["balancer"]["layout"]).workers
        members = [
            status.BalancerMember(name, pool.name, "OK", file.workers[name].activation, 0, 0, 0, 0)
            for pool in file.workers.values()
            if pool.type == "lb"
            for name in file.list_members(pool.name)
        ]
        return [dataclasses.replace(member, **self.workers.get(member.name, {})) for member in members]

    def read_state(self, host: str) -> dict[str, Any]:
        """Return the state of a host, with all parts."""
        machine = json.loads(json.dumps(self.machines[host]))
        machine["exposures"] = {"replication-open tcp/4000": "closed", **machine["exposures"]}
        if host == self.holder:
            machine["interfaces"]["eth0"].append({"address": VIP, "prefix": 24, "scope": "global", "label": "eth0"})
        node = Inspector(partial(self._run, host), "salt")
        node.interfaces = machine["interfaces"]
        node.listeners = []
        patches = [
            mock.patch.multiple(ajp, cping=partial(self._ping, host), get_status=self._get_status, get=self._get),
            mock.patch.object(sessions, "fetch", self._fetch),
            mock.patch.object(status, "try_read_members", partial(self._read_members, host)),
            mock.patch.object(balancer, "read_tcp_listeners", return_value=[]),
            mock.patch.object(drains, "TEMPORARY_FILE", f"{self.root}/drains.json"),
            mock.patch.multiple(daemons, _test_apache=lambda *_arguments: None, _read_version=lambda _home: "10.1"),
        ]
        with contextlib.ExitStack() as stack:
            for patch in patches:
                stack.enter_context(patch)
            state = read_state(node, Query(self.expected[host], self.absent, drained=self.drained, parts=NODE_PARTS))
        return {**json.loads(json.dumps(state)), "parts": list(NODE_PARTS), "machine": machine}

    def read_states(self) -> dict[str, Any]:
        return {host: self.read_state(host) for host in self.machines}

    def build_cluster(self) -> AnyCluster:
        """Return the cluster as the step plan gets it."""
        validations = dict.fromkeys(self.machines, UNCHANGED)
        return self.cluster.add_results(state=self.read_states(), validation=validations)
