# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each system under SELinux enforcing, on one emulated node with Debian's policy."""

from __future__ import annotations

import json
import re
import shlex
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import pytest
from steadfast_examples import HERE, ROOT
from steadfast_lab import Lab
from steadfast_lab.elasticsearch import ensure_archive
from steadfast_playbooks import BY_SSH, ansible_playbook

GUEST = "192.0.2.2"
ROUTER = "192.0.2.1"
VIP = "192.0.2.10"
SSH = f"ssh -q -o StrictHostKeyChecking=no -o ConnectTimeout=60 {GUEST}"
TOPOLOGY = {"lab": "selinux", "release": "bookworm", "nodes": {"client": {"groups": ["lab_clients"]}}}
#: Emulated, everything takes twenty times as long.
PATIENCE = {
    "ansible_ssh_timeout": 120,
    **{f"{role}_settle_timeout": 300 for role in ("node", "redis_cluster", "heartbeat", "keepalived", "pacemaker")},
    **{f"{role}_settle_timeout": 900 for role in ("mod_jk", "tomcat", "elasticsearch")},
}


@dataclass(frozen=True)
class Guest:
    lab: Lab
    directory: Path

    def run_on_client(self, script: str) -> str:
        code, output = self.lab.execute("client", "sh", "-c", f"({script}\n) 2>&1", timeout=3600)
        assert code == 0, output
        return output

    def run(self, script: str) -> str:
        return self.run_on_client(f"{SSH} {shlex.quote(script)}")

    def wait_for(self, script: str) -> None:
        self.run_on_client(f"for try in $(seq 300); do {SSH} {shlex.quote(script)} && exit; sleep 3; done; exit 1")

    def provision(self, playbook: str, groups: dict[str, list[str]], **variables: object) -> str:
        """``groups``: group -> its hosts. The client is the second node, where one is needed."""
        client = {"ansible_connection": "steadfast_lab", "ansible_become": False}
        hosts = {"guest": {**BY_SSH, "ansible_host": GUEST}, "client": client}
        children = {group: {"hosts": {name: hosts[name] for name in names}} for group, names in groups.items()}
        inventory = self.directory / "inventory.json"
        inventory.write_text(json.dumps({"all": {"children": children}}), encoding="utf-8")
        sources = (f"--inventory={path}" for path in (self.lab.identity.directory / "inventory.yml", inventory))
        return ansible_playbook(self.lab, *sources, f"steadfast.ha.{playbook}", **PATIENCE, **variables)

    def read_domain(self, unit: str) -> str:
        return self.run(f"cat /proc/$(systemctl show -P MainPID {unit})/attr/current").split(":")[2]

    def list_denials(self, domain: str) -> list[str]:
        """Return what a domain was denied, such as 'write var_run_t dir'."""
        log = self.run("journalctl --boot --no-pager --output=cat _TRANSPORT=audit + _TRANSPORT=kernel")
        contexts = rf"scontext=\w+:\w+:{domain}:.* tcontext=\w+:\w+:(\w+)"
        pattern = rf"denied +{{ (.*?) }}.* {contexts}.* tclass=(\w+) permissive=0"
        return sorted({" ".join(denial) for denial in re.findall(pattern, log)})


@pytest.fixture(scope="module")
def guest(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Guest]:
    directory = tmp_path_factory.mktemp("selinux")
    (directory / "lab.yml").write_text(json.dumps(TOPOLOGY), encoding="utf-8")
    subprocess.run([sys.executable, HERE / "lab", "up", directory / "lab.yml"], check=True)
    try:
        machine = Guest(Lab.open("selinux"), directory)
        machine.run_on_client(Path(__file__).with_name("guest").read_text(encoding="utf-8"))
        machine.wait_for("systemctl is-active multi-user.target")
        assert machine.run("getenforce") == "Enforcing"
        with pytest.MonkeyPatch.context() as patch:
            patch.setenv("ANSIBLE_COLLECTIONS_PATH", str(ROOT / "build" / "collections"))
            patch.setenv("PYTHONPATH", str(HERE), prepend=":")
            yield machine
    finally:
        subprocess.run([HERE / "lab", "down", "--lab", "selinux"], check=False)


def test_a_redis_cluster_runs_in_its_domain(guest: Guest) -> None:
    variables = {
        "redis_cluster_instances": [{"port": port} for port in (7000, 7001, 7002)],
        "redis_cluster_replicas": 0,
        "redis_cluster_node_timeout": 60000,
        "redis_cluster_maxmemory": "64mb",
    }
    guest.provision("redis_cluster", {"redis_cluster": ["guest"]}, **variables)
    assert guest.read_domain("steadfast-redis@7000") == "redis_t"
    units = "steadfast-redis@7000 steadfast-redis@7001 steadfast-redis@7002"
    # As after a boot: /run is empty.
    guest.run(f"systemctl stop {units} && rm -r /run/steadfast-redis && systemctl start {units}")
    client = "REDISCLI_AUTH=$(cat /etc/steadfast-redis/password) redis-cli -s /run/steadfast-redis/7000/socket"
    guest.wait_for(f"{client} cluster info | grep cluster_state:ok")
    assert guest.run(f"{client} save") == "OK"
    guest.run("systemctl stop 'steadfast-redis@*'")
    assert guest.list_denials("redis_t") == []


def test_keepalived_runs_its_check_and_sees_its_maintenance_file(guest: Guest) -> None:
    instance = {"name": "web", "virtual_router_id": 51, "addresses": [{"ip": VIP}], "track_scripts": ["nginx"]}
    script = {"name": "nginx", "service": "nginx.service", "interval": 10, "timeout": 60}
    variables = {"keepalived_instances": [instance], "keepalived_scripts": [script]}
    guest.run("systemctl start nginx")
    guest.provision("keepalived", {"keepalived": ["guest"]}, **variables)
    guest.run("systemctl stop nginx")
    guest.wait_for(f"systemctl is-active nginx && ip address | grep -F {VIP}/")
    guest.run("echo 1 >/etc/keepalived/maintenance")
    guest.wait_for(f"! ip address | grep -F {VIP}/")
    domain = guest.read_domain("keepalived")
    guest.run("systemctl stop keepalived nginx")
    assert guest.list_denials(domain) == []


def test_apache_reaches_a_tomcat_from_its_domain(guest: Guest) -> None:
    sites = [{"name": "shop", "port": 8090, "mounts": ["/*"]}]
    variables = {"tomcat_java_options": "-Xmx96m -XX:+UseSerialGC -XX:TieredStopAtLevel=1", "mod_jk_sites": sites}
    guest.provision("tomcat", {"tomcat": ["guest"], "mod_jk": ["guest"]}, tomcat_cluster_enabled=False, **variables)
    assert guest.read_domain("apache2") == "httpd_t"
    request = (
        f"import http.client; client = http.client.HTTPConnection('{GUEST}', 8090); "
        "client.request('GET', '/x'); print(client.getresponse().read())"
    )
    assert "HTTP Status 404" in guest.run_on_client(f"python3 -c {shlex.quote(request)}"), "Tomcat's own page"
    tomcat_domain = guest.read_domain("'steadfast-tomcat@*'")
    guest.run("systemctl stop apache2 'steadfast-tomcat@*'")
    assert guest.list_denials(f"(?:httpd_t|{tomcat_domain})") == []


def test_heartbeat_takes_over_an_address_and_a_service(guest: Guest) -> None:
    variables = {
        "heartbeat_links": [{"type": "ucast", "network": "192.0.2.0/24"}],
        "heartbeat_vip_groups": [{"node": "client", "addresses": [{"ip": VIP, "prefix": 24}], "services": ["nginx"]}],
        "heartbeat_keepalive": "2",
        "heartbeat_deadtime": "30",
    }
    guest.run_on_client("apt-get install --yes --quiet nginx-light && systemctl disable --now nginx")
    guest.provision("heartbeat", {"heartbeat": ["client", "guest"]}, **variables)
    guest.run_on_client("systemctl stop heartbeat")
    guest.wait_for(f"systemctl is-active nginx && ip address | grep -F {VIP}/")
    domain = guest.read_domain("heartbeat")
    guest.run(f"systemctl stop heartbeat && ! ip address | grep -F {VIP}/")
    assert guest.list_denials(domain) == []


def test_pacemaker_starts_an_address(guest: Guest) -> None:
    variables = {
        "pacemaker_without_fencing": "I accept that data may be lost",
        "pacemaker_manage_pcs": False,
        "pacemaker_agent_packages": ["resource-agents"],
        "pacemaker_manage_time_sync": False,
        "pacemaker_web_servers": [{"name": "web", "address": f"{VIP}/24", "unit": "nginx.service"}],
    }
    guest.provision("pacemaker", {"pacemaker": ["guest"]}, **variables)
    guest.run(f"ip address | grep -F {VIP}/")
    assert [guest.read_domain(unit) for unit in ("corosync", "pacemaker")] == ["corosync_t", "pacemaker_t"]
    guest.run("systemctl stop pacemaker corosync")
    assert guest.list_denials("(?:corosync|pacemaker)_t") == []


def test_elasticsearch_forms_a_cluster_of_one_node(guest: Guest) -> None:
    # Version 7 starts fastest. The unit is the same for all versions.
    archive = ensure_archive("7")
    variables = {
        "elasticsearch_cluster_name": "selinux",
        "elasticsearch_version": archive["version"],
        "elasticsearch_install": "archive",
        "elasticsearch_source": {"file": archive["path"], "checksum": archive["checksum"]},
        "elasticsearch_java_packages": ["default-jre-headless"],
        "elasticsearch_heap": "384m",
    }
    guest.provision("elasticsearch", {"elasticsearch": ["guest"]}, **variables)
    domain = guest.read_domain("elasticsearch")
    guest.run("systemctl stop elasticsearch")
    assert guest.list_denials(domain) == []
