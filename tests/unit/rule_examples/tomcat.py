# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Examples for the rules of Tomcat: two Tomcats behind two balancers that share a VIP."""

from __future__ import annotations

import dataclasses
from collections.abc import Callable
from pathlib import Path
from typing import Any

from module_utils.catalogue.facts import Clients
from tomcat_nodes import PID, Nodes, write_archive

from rule_examples import Example, Scene

MULTICAST = {"membership": "multicast", "membership_options": {"port": 45000}}
SITE = {"name": "shop", "mounts": ["/*"]}
JMX = "-Dcom.sun.management.jmxremote.port=9010 -Dcom.sun.management.jmxremote.authenticate=false"
DAMAGED = [
    {"unit": "steadfast-tomcat@main.service", "damaged": ["/opt/bin/catalina.sh"], "unsafe": [], "not_checked": ""}
]


def build_sound(directory: Path) -> Scene:
    return Scene(Nodes(directory).build_cluster())


def declared(**variables: Any) -> Example:
    """The inventory has these variables. See ``Nodes`` for ``by_host`` and ``edits``."""
    return lambda directory: Scene(Nodes(directory, **variables).build_cluster())


def run_two_versions(nodes: Nodes) -> None:
    nodes.write_members("app1", "pid {}\nformat 1\nencryption with-times\nmember 192.0.2.12 4000\n")
    nodes.write_members("app2", "pid {}\nformat 1\nencryption without-times\nmember 192.0.2.11 4000\n")


def take_directory(nodes: Nodes) -> None:
    """The directory is there when app1 is read, and not when app2 is."""
    directory = nodes.root / "shared files"
    directory.mkdir()
    nodes.writable_dirs = {host: [f"-{directory}"] for host in ("app1", "app2")}
    read_state = nodes.read_state

    def read_and_remove(host: str) -> dict[str, Any]:
        if host == "app2":
            directory.rmdir()
        return read_state(host)

    nodes.read_state = read_and_remove


def edited(old: str, new: str) -> Example:
    """A template has another text."""
    return declared(edits={old: new})


def with_site(**options: Any) -> Example:
    return declared(mod_jk_sites=[{**SITE, **options}])


def spoilt(change: Callable[[Nodes], object], **variables: Any) -> Example:
    """A function spoils the nodes before they are read."""

    def build(directory: Path) -> Scene:
        nodes = Nodes(directory, **variables)
        change(nodes)
        return Scene(nodes.build_cluster())

    return build


def running(**attributes: Any) -> Example:
    return spoilt(lambda nodes: vars(nodes).update(attributes))


def on_machine(host: str, variables: Any = None, **fields: Any) -> Example:
    return spoilt(lambda nodes: nodes.machines[host].update(fields), **(variables or {}))


def in_daemon(**fields: Any) -> Example:
    def build(directory: Path) -> Scene:
        scene = build_sound(directory)
        scene.cluster.states["app2"]["daemons"][0].update(fields)
        return scene

    return build


def with_cart(web_xml: str = "<distributable/>", **variables: Any) -> Example:
    """Only app1 has a second application."""

    def build(directory: Path) -> Scene:
        shop = {"name": "shop", "file": write_archive(directory / "shop.war")}
        cart = {"name": "cart", "file": write_archive(directory / "cart.war", web_xml)}
        return declared(by_host={"app1": {"applications": [shop, cart]}}, **variables)(directory)

    return build


def with_shop(web_xml: str) -> Example:
    def build(directory: Path) -> Scene:
        archive = write_archive(directory / "shop.war", f"<distributable/>{web_xml}")
        return declared(applications=[{"name": "shop", "file": archive}])(directory)

    return build


def build_application_missing(directory: Path) -> Scene:
    (directory / "site.j2").write_text("<VirtualHost *:80>\nJkMount /* loadbalancer\n</VirtualHost>\n")
    return with_cart(mod_jk_site_template=str(directory / "site.j2"))(directory)


def build_second_cluster(directory: Path) -> Scene:
    other = Nodes(directory, **MULTICAST).read_state("app1")
    other["daemons"][0]["keys"] = []
    other["machine"] = {**other["machine"], "hostname": "app9", "interfaces": {}}
    reason = "it reads only its own cluster"
    cluster = Nodes(directory, **MULTICAST).build_cluster()
    return Scene(cluster, others={"app9": [other]}, blind={"plan": reason, "verify": reason})


def build_bare_host(directory: Path) -> Scene:
    scene = spoilt(lambda nodes: nodes.expected.update(app2=None))(directory)
    return dataclasses.replace(scene, blind={"plan": "the run sets the host up"})


def build_closed_port(directory: Path) -> Scene:
    ports: Any = {"lb1": [{"address": "192.0.2.13", "port": 80}], "lb2": []}
    answers: Any = {"lb2": [{"address": "192.0.2.13", "port": 80, "error": "timed out", "is_local": False}]}
    return dataclasses.replace(build_sound(directory), clients=Clients(answers=answers, ports=ports))


def leave_drained(nodes: Nodes) -> None:
    nodes.workers["app2"] = {"activation": "stopped"}
    (nodes.root / "drains.json").write_text('{"app2": "active"}')


def lose_worker(nodes: Nodes) -> None:
    nodes.expected["lb1"]["balancer"]["workers"]["app3"] = {"instance": "app3/main", "activation": "active"}


def expose(rule: str, port: str, host: str = "app1", **variables: Any) -> Example:
    return on_machine(host, variables, exposures={f"{rule} {port}": "open"})


EXAMPLES: dict[str, Example] = {
    "no-tomcat-serves": running(crashed={"app1", "app2"}),
    "no-balancer-serves": running(crashed={"lb1", "lb2"}),
    "clients-at-stopped-balancer": running(stopped_by_hand={"lb1"}),
    "no-spare-tomcat": running(crashed={"app2"}),
    "no-spare-balancer": running(crashed={"lb2"}),
    "one-tomcat": declared(tomcats=["app1"]),
    "one-balancer": declared(balancers=["lb1"]),
    "balancers-without-vip": running(holder=""),
    "worker-not-active": running(workers={"app2": {"activation": "disabled"}}),
    "host-not-set-up": build_bare_host,
    "tomcat-not-answering": running(hanging={"app2"}),
    "ajp-secret-not-in-use": running(status_without_secret=200),
    "balancer-not-answering": running(hanging={"lb2"}),
    "page-fails": running(page_status=500),
    "no-worker-serves": declared(mod_jk_worker_options={"activation": "stopped"}),
    "worker-without-tomcat": running(hanging={"app2"}),
    "worker-in-error": running(workers={"app2": {"state": "ERR"}}),
    "worker-activation-wrong": spoilt(leave_drained),
    "workers-not-as-declared": spoilt(lose_worker),
    "session-not-kept": running(is_sticky=False),
    "session-not-replicated": running(shares_sessions=False),
    "peer-not-member": spoilt(lambda nodes: nodes.write_members("app1", "pid {}\n")),
    "members-not-reported": spoilt(lambda nodes: nodes.write_members("app1", "")),
    "foreign-member": spoilt(
        lambda nodes: nodes.write_members("app1", "pid {}\nmember 192.0.2.12 4000\nmember 192.0.2.99 4000\n")
    ),
    "sessions-out-of-date": spoilt(
        lambda nodes: nodes.write_members("app1", "pid {}\nmember 192.0.2.12 4000\ndropped 192.0.2.12 4000\n")
    ),
    "encryption-versions-differ": spoilt(run_two_versions),
    "directory-not-writable": spoilt(take_directory),
    "sessions-not-copied": running(comparisons={"app1": "lacks shop 19 192.0.2.12 4000"}),
    "session-attributes-not-copied": running(comparisons={"app1": "broken shop 3 java.lang.Object"}),
    "replication-errors": running(
        log="SEVERE [org.apache.catalina.ha.session.DeltaManager] Unable to load\njava.io.StreamCorruptedException"
    ),
    "directory-read-only": running(log="java.io.FileNotFoundException: /srv/shop/a (Read-only file system)"),
    "session-cookie-differs": with_shop(
        "<session-config><cookie-config><name>S</name></cookie-config></session-config>"
    ),
    "session-cookie-ignored": running(cookie="SHOP"),
    "login-without-realm": with_shop("<login-config><auth-method>BASIC</auth-method></login-config>"),
    "ajp-port-reachable": spoilt(lambda nodes: vars(nodes).update(has_firewall=False), firewall_check_enabled=True),
    "route-mismatch": edited('jvmRoute="{{ instance.route }}"', 'jvmRoute="{{ instance.route }}-typo"'),
    "ajp-mismatch": edited("{{ worker.secret }}", "other"),
    "request-attribute-refused": declared(
        mod_jk_sites=[{**SITE, "extra": "JkEnvVar eppn"}], edits={"computed.attribute_pattern": "''"}
    ),
    "tomcat-without-worker": declared(mod_jk_balancer_options={"balance_workers": "app1"}),
    "mount-without-failover": with_site(mounts=["/shop/* app1"]),
    "application-missing": build_application_missing,
    "application-not-mounted": with_site(mounts=["/cart/*"]),
    "not-sticky": declared(send_options=8, mod_jk_balancer_options={"sticky_session": False}),
    "reply-timeout-too-short": declared(mod_jk_worker_options={"reply_timeout": 5000}),
    "parameters-dropped": declared(ajp_options={"maxPostSize": 0}),
    "ajp-without-secret": declared(ajp_options={"secretRequired": False}),
    "idle-timeouts-differ": declared(ajp_options={"connectionTimeout": 20000}),
    "mount-without-worker": with_site(mounts=["/*", "/a gone"]),
    "no-probing": declared(mod_jk_worker_options={"ping_mode": "C"}),
    "slow-page-fails-over": declared(mod_jk_worker_options={"reply_timeout": 60000, "recovery_options": 19}),
    "forced-stickiness": declared(mod_jk_balancer_options={"sticky_session_force": True}),
    "timeout-in-seconds": declared(mod_jk_worker_options={"ping_timeout": 5}),
    "line-without-effect": edited("worker.maintain", "ps=/\nworker.maintain"),
    "site-shadowed": declared(
        mod_jk_sites=[{**SITE, "name": name, "server_name": name, "server_aliases": ["c"]} for name in "ab"]
    ),
    "https-port-without-tls": with_site(port=443),
    "mount-of-one-page": with_site(mounts=["/shop/"]),
    "not-distributable": with_cart(""),
    "no-replication": declared(cluster_enabled=False),
    "replication-differs": declared(by_host={"app2": {"interceptors": [{"class": "GzipInterceptor"}]}}),
    "static-member-missing": edited("in computed.members %}", "in computed.members if member.is_local %}"),
    "receiver-on-loopback": declared(by_host={"app2": {"cluster_address": "127.0.0.1"}}),
    "receiver-without-address": edited('address="{{ instance.cluster_address }}" port', "port"),
    "replication-loses-sessions": declared(manager_options={"expireSessionsOnShutdown": True}),
    "asynchronous-replication": declared(send_options=8),
    "session-attributes-filtered": declared(manager_options={"sessionAttributeNameFilter": "user"}),
    "applications-differ": with_cart(),
    "shared-multicast-group": build_second_cluster,
    "default-multicast-group": declared(membership="multicast"),
    "no-route-binder": edited("JvmRouteBinderValve", "OtherValve"),
    "no-ping-interceptor": edited('}}.TcpPingInterceptor"', '}}.ThroughputInterceptor"'),
    "several-farm-watchers": declared(farm={"watchEnabled": True}),
    "replication-open": expose("replication-open", "tcp/4000", encryption_enabled=False),
    "control-port-open": expose("control-port-open", "tcp/9010", java_options=JMX),
    "status-page-open": expose(
        "status-page-open", "tcp/80", "lb1", mod_jk_sites=[{**SITE, "mounts": ["/*", "/status jk-status"]}]
    ),
    # the shared rules
    "clients-not-served": build_closed_port,
    "member-stopped": running(stopped_by_hand={"app2"}),
    "member-drained": running(drained=["app2"]),
    "config-invalid": declared(mod_jk_balancer_options={"balance_workers": "app1,app2,app9"}),
    "member-unknown": declared(
        mod_jk_workers=[{"name": "old", "host": "192.0.2.77"}],
        mod_jk_balancer_options={"balance_workers": "app1,app2,old"},
    ),
    "members-differ": declared(by_host={"lb2": {"mod_jk_sites": [{**SITE, "mounts": ["/shop/*"]}]}}),
    "versions-differ": in_daemon(version="11.0"),
    "no-start-at-boot": on_machine("lb2", starts_at_boot={"apache2.service": False}),
    "start-program-damaged": in_daemon(start_programs=DAMAGED),
    "restart-pending": on_machine("app1", changed_files={str(PID): ["/etc/server.xml"]}),
    "firewall-closed": on_machine("app1", closed_ports={"tcp/8009": {"source": "nft", "is_at_boot": False}}),
    "name-resolves-wrong": on_machine(
        "lb1", {"mod_jk_worker_overrides": {"app1": {"host": "app1"}}}, addresses={"app1": ["127.0.1.1"]}
    ),
    "certificate-expires": on_machine(
        "lb1",
        {"mod_jk_sites": [{**SITE, "tls": {"certificate_file": "/etc/a.pem", "key_file": "/etc/a.key"}}]},
        certificates={"/etc/a.pem": "expired"},
    ),
}
