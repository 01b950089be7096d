# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each system under SELinux enforcing, on one emulated node with Debian's policy."""

from __future__ import annotations

import re
import shlex
from collections.abc import Iterator
from pathlib import Path

import pytest
from steadfast_guest import GUEST, VIP, Guest, open_guest
from steadfast_lab.elasticsearch import ensure_archive


def read_domain(guest: Guest, unit: str) -> str:
    return guest.run(f"cat /proc/$(systemctl show -P MainPID {unit})/attr/current").split(":")[2]


def list_denials(guest: Guest, domain: str) -> list[str]:
    """Return what a domain was denied, such as 'write var_run_t dir'."""
    log = guest.run("journalctl --boot --no-pager --output=cat _TRANSPORT=audit + _TRANSPORT=kernel")
    contexts = rf"scontext=\w+:\w+:{domain}:.* tcontext=\w+:\w+:(\w+)"
    pattern = rf"denied +{{ (.*?) }}.* {contexts}.* tclass=(\w+) permissive=0"
    return sorted({" ".join(denial) for denial in re.findall(pattern, log)})


@pytest.fixture(scope="module")
def guest(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Guest]:
    with open_guest("selinux", tmp_path_factory.mktemp("selinux")) as machine:
        assert machine.run("getenforce") == "Enforcing"
        yield machine


def test_a_redis_cluster_runs_in_its_domain(guest: Guest) -> None:
    variables = {
        "redis_cluster_instances": [{"port": port} for port in (7000, 7001, 7002)],
        "redis_cluster_replicas": 0,
        "redis_cluster_node_timeout": 60000,
        "redis_cluster_maxmemory": "64mb",
    }
    guest.provision("redis_cluster", {"redis_cluster": ["guest"]}, **variables)
    assert read_domain(guest, "steadfast-redis@7000") == "redis_t"
    units = "steadfast-redis@7000 steadfast-redis@7001 steadfast-redis@7002"
    # As after a boot: /run is empty.
    guest.run(f"systemctl stop {units} && rm -r /run/steadfast-redis && systemctl start {units}")
    client = "REDISCLI_AUTH=$(cat /etc/steadfast-redis/password) redis-cli -s /run/steadfast-redis/7000/socket"
    guest.wait_for(f"{client} cluster info | grep cluster_state:ok")
    assert guest.run(f"{client} save") == "OK"
    guest.run("systemctl stop 'steadfast-redis@*'")
    assert list_denials(guest, "redis_t") == []


def test_keepalived_runs_its_check_and_sees_its_maintenance_file(guest: Guest) -> None:
    instance = {"name": "web", "virtual_router_id": 51, "addresses": [{"ip": VIP}], "track_scripts": ["nginx"]}
    script = {"name": "nginx", "service": "nginx.service", "interval": 10, "timeout": 60}
    variables = {"keepalived_instances": [instance], "keepalived_scripts": [script], "ha_accept": ["vrrp-open"]}
    guest.run("systemctl start nginx")
    guest.provision("keepalived", {"keepalived": ["guest"]}, **variables)
    guest.run("systemctl stop nginx")
    guest.wait_for(f"systemctl is-active nginx && ip address | grep -F {VIP}/")
    guest.run("echo 1 >/etc/keepalived/maintenance")
    guest.wait_for(f"! ip address | grep -F {VIP}/")
    domain = read_domain(guest, "keepalived")
    guest.run("systemctl stop keepalived nginx")
    assert list_denials(guest, domain) == []


@pytest.fixture
def confined(guest: Guest) -> Iterator[Guest]:
    """The guest, in which keepalived is confined as on EL."""
    module = shlex.quote(Path(__file__).with_name("keepalived_el.cil").read_text(encoding="utf-8"))
    relabel = "restorecon -RF /usr/sbin/keepalived /usr/libexec/keepalived /opt/systemctl"
    # With its file, the role would leave it stopped.
    guest.run("systemctl stop keepalived && rm -f /etc/keepalived/* && mkdir -p /usr/libexec/keepalived")
    guest.run(f"cp /usr/bin/systemctl /opt && echo {module} >el.cil && semodule -i el.cil && {relabel}")
    yield guest
    guest.run(f"systemctl stop keepalived nginx && semodule -r el && {relabel}")


def test_a_confined_keepalived_runs_own_checks_and_stops_without_denials(confined: Guest) -> None:
    slow = {"interval": 10, "timeout": 60}
    scripts = [
        {"name": "unit", "command": "/opt/systemctl is-active 'nginx.service'", **slow},
        {"name": "signal", "command": "/usr/bin/killall -0 nginx", "user": "root", "weight": -10, **slow},
        # It runs when keepalived stops.
        {"name": "long", "command": "/usr/bin/sleep 9", **slow},
    ]
    instance = {
        "name": "web",
        "virtual_router_id": 51,
        "addresses": [{"ip": VIP}],
        "track_scripts": [script["name"] for script in scripts],
        "health_checks": [{"url": "http://127.0.0.1/", **slow}, {"tcp": "127.0.0.1:80", **slow}],
    }
    check = {"type": "MISC_CHECK", "options": {"misc_path": "/opt/systemctl is-active nginx", "misc_timeout": 60}}
    server = {"ip": VIP, "port": 8080, "protocol": "TCP", "scheduler": "rr", "method": "NAT", "delay_loop": 10}
    server["real_servers"] = [{"ip": GUEST, "port": 80, "checks": [check]}]
    variables = {"keepalived_scripts": scripts, "keepalived_virtual_servers": [server], "ha_accept": ["vrrp-open"]}
    confined.run("systemctl start nginx")
    confined.provision("keepalived", {"keepalived": ["guest"]}, keepalived_instances=[instance], **variables)
    assert read_domain(confined, "keepalived") == "keepalived_t"
    log = "journalctl --output=cat _SYSTEMD_INVOCATION_ID=$(systemctl show -P InvocationID keepalived)"
    assert "disabling" not in confined.run(log)
    for name in ("unit", "signal"):
        confined.wait_for(f"{log} | grep -F 'VRRP_Script({name}) succeeded'")
    for verb in ("reload", "stop"):
        confined.wait_for(f"pgrep -f '^/usr/bin/sleep 9' && systemctl {verb} keepalived")
    assert list_denials(confined, "keepalived_t") == []


def test_apache_reaches_a_tomcat_from_its_domain(guest: Guest) -> None:
    sites = [{"name": "shop", "port": 8090, "mounts": ["/*"]}]
    variables = {"tomcat_java_options": "-Xmx96m -XX:+UseSerialGC -XX:TieredStopAtLevel=1", "mod_jk_sites": sites}
    guest.provision("tomcat", {"tomcat": ["guest"], "mod_jk": ["guest"]}, tomcat_cluster_enabled=False, **variables)
    assert read_domain(guest, "apache2") == "httpd_t"
    request = (
        f"import http.client; client = http.client.HTTPConnection('{GUEST}', 8090); "
        "client.request('GET', '/x'); print(client.getresponse().read())"
    )
    assert "HTTP Status 404" in guest.run_on_client(f"python3 -c {shlex.quote(request)}"), "Tomcat's own page"
    tomcat_domain = read_domain(guest, "'steadfast-tomcat@*'")
    guest.run("systemctl stop apache2 'steadfast-tomcat@*'")
    assert list_denials(guest, f"(?:httpd_t|{tomcat_domain})") == []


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
    domain = read_domain(guest, "heartbeat")
    guest.run(f"systemctl stop heartbeat && ! ip address | grep -F {VIP}/")
    assert list_denials(guest, domain) == []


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
    assert [read_domain(guest, unit) for unit in ("corosync", "pacemaker")] == ["corosync_t", "pacemaker_t"]
    guest.run("systemctl stop pacemaker corosync")
    assert list_denials(guest, "(?:corosync|pacemaker)_t") == []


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
    domain = read_domain(guest, "elasticsearch")
    guest.run("systemctl stop elasticsearch")
    assert list_denials(guest, domain) == []
