# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Three real Tomcats behind a real Apache on loopback. The role's own code plans and carries out each change.

Only systemd and Ansible's task loop have stand-ins, so that a rolling change takes seconds.
"""

from __future__ import annotations

import contextlib
import dataclasses
import os
import signal
import subprocess
import sys
import tempfile
import threading
import zipfile
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

import pytest
from module_utils.catalogue.output import format_findings
from module_utils.catalogue.rule import Results, apply_rules
from module_utils.host.inspection import Inspector
from module_utils.host.process import poll
from module_utils.pipeline.plan import Plan, describe_steps
from module_utils.pipeline.planning.assessment import collect_facts
from module_utils.pipeline.planning.policy import list_warnings
from module_utils.pipeline.refusal import Verdict
from module_utils.pipeline.types import Request
from module_utils.systems.tomcat.change import validate
from module_utils.systems.tomcat.change.catalina import service
from module_utils.systems.tomcat.change.mod_jk.service import Apache
from module_utils.systems.tomcat.config.catalina.encryption import KEY_FILE
from module_utils.systems.tomcat.config.catalina.parser import parse_environment
from module_utils.systems.tomcat.read import drains, status
from module_utils.systems.tomcat.read.state import Query, read_state
from module_utils.systems.tomcat.system import TOMCAT
from steadfast_lab.tomcat import ensure_archive

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "unit"))

from checkup_world import judge_states
from pipeline_run import consent, decide
from tomcat_cluster import make_run

HOSTS = ("app1", "app2", "app3")
#: An address of this process, so that two test runs do not share ports.
ADDRESS = "127." + ".".join(map(str, (os.getpid() + 2**23).to_bytes(3, "big")))
TIMEOUT_S = 120
APACHE_CONF = """ServerName test.invalid
User nobody
Group nogroup
PidFile {place}/pid
ErrorLog {place}/error.log
DefaultRuntimeDir {place}
DocumentRoot {place}/etc/mods-available
IncludeOptional mods-enabled/*.load
IncludeOptional mods-enabled/*.conf
IncludeOptional sites-enabled/*.conf
"""
#: In the order in which Apache has to load them.
MODULES = ("proxy", "proxy_balancer", "proxy_http", "lbmethod_byrequests", "slotmem_shm")


class Node:
    """A host with one service. ``run`` answers for systemd, and runs all other commands."""

    def __init__(self, place: Path, unit: str) -> None:
        self.place = place
        self.unit = unit
        self.base = place / "instances/main"
        self.process: subprocess.Popen[bytes] | None = None
        self.expected: Any = None
        self.is_wanted = False
        self.own_restarts = 0
        place.mkdir()
        (place / "log").touch()

    @property
    def pid(self) -> int:
        return self.process.pid if self.process and self.process.poll() is None else 0

    def read_log(self) -> str:
        return (self.place / "log").read_text()

    def run(self, command: Sequence[str]) -> tuple[int, str, str]:
        if command[:2] == ["systemctl", "show"]:
            is_known = self.process and command[2][:6] == self.unit[:6]
            is_asked = is_known or (command[2][:6] == self.unit[:6] and "*" not in command[2])
            properties = {
                "Id": self.unit,
                "ActiveState": "active" if self.pid else "inactive" if self.process else "failed",
                "MainPID": self.pid,
                "UnitFileState": "enabled",
                "EnvironmentFiles": f"{self.base}/conf/environment",
            }
            return 0, "".join(f"{name}={value}\n" for name, value in properties.items()) if is_asked else "", ""
        if command[0] == "journalctl":
            return 0, self.read_log(), ""
        if command[0] == "systemctl":
            actions = {"start": self.start, "stop": self.stop, "reload": lambda: self.send(signal.SIGUSR1)}
            actions.get(command[1], lambda: None)()
            return 0, "", ""
        result = subprocess.run(command, capture_output=True, text=True, check=False)
        return result.returncode, result.stdout, result.stderr

    def start(self) -> None:
        environment = dict(os.environ)
        if self.unit == "apache2.service":
            command = ["/usr/sbin/apache2", "-d", f"{self.place}/etc", "-f", "apache2.conf", "-D", "FOREGROUND"]
        else:
            assignments = parse_environment((self.base / "conf/environment").read_text())
            environment.update({name: assignment.value for name, assignment in assignments.items()})
            command = [f"{environment['CATALINA_HOME']}/bin/catalina.sh", "run"]
        with (self.place / "log").open("wb") as log:
            self.process = subprocess.Popen(command, env=environment, stdout=log, stderr=log, start_new_session=True)
        self.is_wanted = True
        if self.unit != "apache2.service":
            threading.Thread(target=self._start_again, args=[self.process], daemon=True).start()

    def _start_again(self, process: subprocess.Popen[bytes]) -> None:
        """Do what ``Restart=always`` does for a Tomcat that ends by itself. A test starts one that it has killed."""
        if process.wait() == 0 and self.is_wanted:
            self.own_restarts += 1
            self.start()

    def send(self, number: signal.Signals) -> None:
        if self.process:
            self.process.send_signal(number)

    def stop(self, number: signal.Signals = signal.SIGTERM) -> None:
        self.is_wanted = False
        if self.process:
            self.send(number)
            self.process.wait(TIMEOUT_S)


class Site:
    """The nodes, and what the playbook does with them."""

    def __init__(self, place: Path) -> None:
        self.place = place
        self.address = ADDRESS
        self.url = f"http://{ADDRESS}:18080"
        self.status_url = f"http://{ADDRESS}:18019/jk-status"
        self.tomcats = {host: Node(place / host, "steadfast-tomcat@main.service") for host in HOSTS}
        self.nodes = {**self.tomcats, "lb": Node(place / "lb", "apache2.service")}
        self.layout = {"config_dir": f"{place}/lb/etc", "log_dir": f"{place}/lb", "shm_file": f"{place}/lb/shm"}
        self.variables: dict[str, Any] = {}
        self.planned: dict[str, Any] = {}
        self.cluster: Any = None
        self._install()

    def _install(self) -> None:
        (self.place / "home").mkdir()
        archive = ensure_archive()["path"]
        subprocess.run(["tar", "-xf", archive, "--strip-components=1", "-C", self.place / "home"], check=True)
        with zipfile.ZipFile(self.place / "shop.war", "w") as war:
            war.writestr("WEB-INF/web.xml", "<web-app><distributable/></web-app>")
            war.write(Path(__file__).with_name("index.jsp"), "index.jsp")
            war.writestr("cart.jsp", '<% session.setAttribute("cart", true); %>')
        etc = self.place / "lb/etc"
        load = "LoadModule {0}_module /usr/lib/apache2/modules/mod_{0}.so\n"
        (etc / "mods-available").mkdir(parents=True)
        always = "".join(map(load.format, ("mpm_event", "authz_core", "authz_host")))
        (etc / "apache2.conf").write_text(always + APACHE_CONF.format(place=self.place / "lb"))
        for name in MODULES:
            (etc / f"mods-available/{name}.load").write_text(load.format(name))

    def read_states(self, absent: Sequence[str] = ()) -> dict[str, Any]:
        return {
            host: read_state(Inspector(node.run), Query(node.expected, absent)) for host, node in self.nodes.items()
        }

    def verify(self, absent: Sequence[str] = ()) -> Verdict:
        return judge_states(TOMCAT, self.read_states(absent))

    def apply_rules(self) -> Results:
        return apply_rules(TOMCAT.rules, collect_facts(TOMCAT, self.read_states()))

    def list_errors(self, absent: Sequence[str] = ()) -> list[str]:
        return format_findings(self.verify(absent).errors)

    def wait_until_healthy(self, absent: Sequence[str] = ()) -> list[str]:
        """Return the warnings."""

        def read_health() -> tuple[list[Any], Verdict]:
            states = self.read_states(absent)
            verdict = judge_states(TOMCAT, states)
            problems = [problem for state in states.values() for problem in state["problems"]]
            return [*problems, *verdict.errors, *verdict.unverified], verdict

        problems, verdict = poll(read_health, lambda health: not health[0], TIMEOUT_S, 0.2)
        assert problems == []
        return list_warnings(verdict)

    def plan(self, site: dict[str, Any] | None = None, accept: Sequence[str] = (), **variables: Any) -> Plan:
        """Plan a change. ``site`` and ``variables`` are added to those of the last change that was applied."""
        usual = {"name": "shop", "address": ADDRESS, "port": 18080, "mounts": ["/*"]}
        sites = [{**self.variables.get("mod_jk_sites", [usual])[0], **(site or {})}]
        self.planned = {**self.variables, **variables, "mod_jk_sites": sites}
        hosts = {
            host: {
                "address": ADDRESS,
                "ports": {"http": 18180 + number, "ajp": 18209 + number, "cluster": 14200 + number},
                **dict.fromkeys(("config_dir", "unit_dir", "application_dir"), f"{node.place}/files"),
                "base_dir": str(node.base.parent),
            }
            for number, (host, node) in enumerate(self.tomcats.items())
        }
        shared = {
            "applications": [{"name": "shop", "file": f"{self.place}/shop.war"}],
            "user": "root",
            "ajp_secret": "stored",
            "version": 9,
            "home": f"{self.place}/home",
            "skeleton_dir": f"{self.place}/home/conf",
            "http_address": ADDRESS,
            "java_options": "-Xmx64m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Duser.language=en "
            "-Dtomcat.util.scan.StandardJarScanFilter.jarsToSkip=*",
            "record_file": f"{self.place}/expected.json",
            "mod_jk_status": {"address": ADDRESS, "port": 18019},
            "mod_jk_layout": self.layout,
            "mod_jk_balancer_options": {"recover_time": 1},
            "mod_jk_maintain_seconds": 1,
        }
        keys = {host: node.place / "files" / KEY_FILE for host, node in self.tomcats.items()}
        files = {host: {str(path): path.read_bytes()} for host, path in keys.items() if path.exists()}
        cluster = make_run(hosts, self.read_states(), files, **{**shared, **self.planned}).render()
        for config in filter(None, (node.config["tomcat"] for node in cluster.nodes.values())):
            for path in (path for entry in config["installation"]["directories"] for path in entry["path"]):
                os.makedirs(path, exist_ok=True)
            for entry in config["installation"]["archives"].values():
                Path(entry["path"]).write_bytes(Path(entry["file"]).read_bytes())
        validations = {
            host: validate.validate(node.run, cluster.nodes[host].config) for host, node in self.nodes.items()
        }
        self.cluster = dataclasses.replace(
            cluster.add_results(validation=validations), request=Request(consent(*accept))
        )
        return decide(TOMCAT, self.cluster).plan

    def run_task(self, phase: str, host: str, arguments: Any, timeout_s: float = TIMEOUT_S) -> str:
        """Do what the tasks of a phase do on one host. Return why it failed, or ''."""
        run = self.nodes[host].run
        config = self.cluster.nodes[host].config
        if phase == "wait_members":
            check = arguments.get("copy_check")
            return "; ".join(service.wait_for_members(run, "steadfast-tomcat", arguments["peers"], timeout_s, check))
        if phase == "drain":
            self._drain(arguments)
        if phase == "restart":
            return service.restart_instances(run, config["tomcat"], arguments["instances"], timeout_s)
        if phase in ("load_apache", "activate"):
            index = arguments["files_index" if phase == "load_apache" else "index_on_success"]
            return Apache(run, config["balancer"], index).apply()[1]
        return ""

    def _drain(self, arguments: Any) -> None:
        url = arguments["url"]
        names = arguments["names"]

        def read_own() -> list[status.BalancerMember]:
            return [member for member in status.read_members(url) if member.name in names]

        assert poll(
            lambda: not status.find_balancers_without_spare(status.read_members(url), names), bool, TIMEOUT_S, 0.1
        )
        drains.record_activation_change(read_own(), is_temporary=True)
        for member in read_own():
            status.set_activation(url, member, arguments["activation"])
        poll(lambda: not any(member.busy for member in read_own()), bool, arguments["drain_seconds"], 0.1)

    def apply(self, plan: Plan) -> None:
        for turn in describe_steps(plan.steps, self.nodes)["turns"]:
            # A host with a Tomcat comes before the balancer.
            for host, steps in turn["steps"].items():
                for phase, arguments in steps.items():
                    assert self.run_task(phase, host, arguments) == ""
        self.variables = self.planned
        for host, node in self.nodes.items():
            node.expected = self.cluster.nodes[host].config["expected"]


@pytest.fixture(scope="session")
def running_site() -> Iterator[Site]:
    with contextlib.ExitStack() as stack:
        place = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        place.chmod(0o755)
        patch = stack.enter_context(pytest.MonkeyPatch.context())
        patch.setattr(drains, "TEMPORARY_FILE", f"{place}/drains.json")
        # The private Tomcat would double the time of each start. The scenarios run it.
        patch.setattr(validate, "try_instance", lambda *_arguments: None)
        site = Site(place)
        stack.callback(site.nodes["lb"].stop)
        for node in site.tomcats.values():
            stack.callback(node.stop, signal.SIGKILL)
        site.apply(site.plan())
        yield site


@pytest.fixture
def site(running_site: Site) -> Site:
    """The cluster, healthy. All tests share it."""
    running_site.wait_until_healthy()
    return running_site
