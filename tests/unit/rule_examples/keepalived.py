# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Examples for the rules of keepalived: a pair from a tutorial, which the role builds with the user's template."""

from __future__ import annotations

import dataclasses
from collections.abc import Callable
from pathlib import Path
from typing import Any

from checkup_world import build_clients
from keepalived_group import PATH, Group, parse
from module_utils.catalogue.facts import Clients
from module_utils.catalogue.finding import Finding
from module_utils.systems.keepalived.config.virtual_servers import read_virtual_servers
from module_utils.systems.keepalived.read.lvs import describe_service
from module_utils.systems.keepalived.rules.node import list_problems

from rule_examples import Example, Scene

VIP = "192.0.2.10"
TEXT = """global_defs {
    vrrp_garp_master_refresh 60
}
vrrp_script chk {
    script "killall -0 nginx"
    weight -20
}
vrrp_instance VI_1 {
    @n1 state MASTER
    interface eth0
    virtual_router_id 51
    @n1 priority 100
    @n2 priority 90
    authentication {
        auth_type PASS
        auth_pass s3cr3t-and-long
    }
    virtual_ipaddress {
        192.0.2.10/24 dev eth0 label eth0:1
    }
    track_script {
        chk
    }
    notify_fault "/usr/local/bin/mail.sh now"
}
"""
NAT = "virtual_server 192.0.2.10 80 {\nreal_server 198.51.100.21 80 {\n}\n}\n"
UNICAST = "unicast_peer {\n@n1 192.0.2.12\n@n2 192.0.2.11\n}\ninterface"
NGINX: Any = {"protocol": "tcp", "address": "0.0.0.0", "port": 80, "owners": ["nginx"]}
OFFER: Any = {
    "name": "VI_1", "addresses": [VIP], "has_services": True, "listeners": {"nginx": [NGINX]}, "other_listeners": [],
    "ports_elsewhere": [],
}  # fmt: skip


def build_group(directory: Path, text: str = TEXT, findings: tuple[Finding, ...] = ()) -> Group:
    """Return a pair that runs this template."""
    (directory / "user.j2").write_text(text)
    group = Group(2, directory, instances=[], config_template="user.j2")
    group.node_findings = {"n2": list(findings)}
    return group.start()


def build_sound(directory: Path) -> Scene:
    return Scene(build_group(directory).build_cluster())


def in_file(old: str, new: str) -> Example:
    """The template has another text."""
    assert old in TEXT
    return lambda directory: Scene(build_group(directory, TEXT.replace(old, new, 1)).build_cluster())


def on_node(change: Callable[[Any], object], text: str = TEXT, host: str = "n2") -> Example:
    """A function spoils the state of one node."""

    def build(directory: Path) -> Scene:
        cluster = build_group(directory, text).build_cluster()
        state = cluster.states[host]
        change(state)
        state["problems"] = list_problems(state) if state["pid"] else ["it does not run"]
        return Scene(cluster)

    return build


def on_machine(text: str = TEXT, **fields: Any) -> Example:
    return on_node(lambda state: state["machine"].update(fields), text)


def in_instance(**fields: Any) -> Example:
    return on_node(lambda state: state["instances"]["VI_1"].update(fields))


def add_address(interface: str, address: str) -> Callable[[Any], object]:
    entry = {"address": address, "prefix": 24, "scope": "global"}
    return lambda state: state["interfaces"][interface].append(entry)


def build_script_unsafe(directory: Path) -> Scene:
    finding = Finding("", "another user than root can change /opt", f"{PATH}:5", "/opt", rule="root-command-unsafe")
    return Scene(build_group(directory, findings=(finding,)).build_cluster())


def build_script_missing(directory: Path) -> Scene:
    finding = Finding("", "killall is not executable", f"{PATH}:5", "killall", rule="script-cannot-run")
    return Scene(build_group(directory, findings=(finding,)).build_cluster())


def build_second_group(directory: Path) -> Scene:
    other = build_group(directory, TEXT.replace(".10/", ".20/")).read_states()["n1"]
    group = build_group(directory)
    group.inventory = {
        "n9": {
            "group_names": ["keepalived"],
            "instances": [{"name": "db", "virtual_router_id": 51, "addresses": [{"ip": "192.0.2.20", "prefix": 24}]}],
        }
    }
    return Scene(group.build_cluster(), others={"n9": [other]}, blind={"verify": "it reads only its own group"})


def build_other_segment(directory: Path) -> Scene:
    group = build_group(directory)
    group.states["n2"]["interfaces"]["eth0"][1]["address"] = "198.51.100.2"
    return Scene(group.build_cluster())


def build_wrong_interface(directory: Path) -> Scene:
    group = build_group(directory, TEXT.replace("dev eth0 label eth0:1", "dev eth1"))
    for number, state in enumerate(group.states.values(), 1):
        state["interfaces"]["eth1"] = [{"address": f"198.51.100.{number}", "prefix": 24, "scope": "global"}]
    return Scene(group.build_cluster())


def build_real_server(directory: Path) -> Scene:
    scene = on_machine(sysctl={"net.ipv4.conf.all.arp_ignore": "0"})(directory)
    add_address("lo", VIP)(scene.cluster.states["n2"])
    scene.cluster.states["n2"]["vips"] = [VIP]
    return scene


def lose_real_servers(state: Any) -> None:
    (server,) = read_virtual_servers(parse(NAT))
    state["virtual_services"] = [describe_service(lambda _command: (1, "", ""), server, {server["name"]: []})]


def misroute_real_server(state: Any) -> None:
    lose_real_servers(state)
    (service,) = state["virtual_services"]
    service.update(serving=service["server"]["real_servers"], paths={"198.51.100.21": False})


def build_edited(directory: Path) -> Scene:
    group = build_group(directory)
    group.run_file("n2", group.running["n2"] + "# by hand\n")
    return Scene(group.build_cluster(), blind={"plan": "the run replaces the file, and the plan shows that step"})


def build_disabled_service(directory: Path) -> Scene:
    return on_node(lambda state: state["files"].update(disabled_services=["nginx.service"]))(directory)


def build_silent_service(directory: Path) -> Scene:
    answers: Any = [{"address": VIP, "port": 80, "url": "http:///", "error": "refused", "is_local": False}]
    clients = Clients(None, {"n1": answers, "n2": answers}, {"n1": [OFFER], "n2": []})
    return dataclasses.replace(build_sound(directory), clients=clients)


def build_lacking_vip(directory: Path) -> Scene:
    scene = build_sound(directory)
    scene.cluster.nodes["n1"].params["vips"] = ["192.0.2.99"]
    return scene


def fail_script(state: Any, kind: str = "check") -> None:
    failure = {"kind": kind, "name": "chk", "program": "killall", "user": "nobody", "error": "", "result_path": ""}
    state["script_failures"] = [failure]


def build_failing_everywhere(directory: Path) -> Scene:
    scene = build_sound(directory)
    for state in scene.cluster.states.values():
        fail_script(state)
    scene.clients = build_clients("")
    return scene


def fail_provider(state: Any) -> None:
    state["cloud_addresses"] = {"cloud_address_VI_1": {"error": "assign_command fails", "has_status_command": True}}


def break_nginx(state: Any) -> None:
    state["checked_names"] = ["nginx"]
    state["machine"]["config_tests"] = {"nginx": 'unknown directive "x"'}


TWO_VIPS = TEXT.replace("192.0.2.10/24 dev eth0 label eth0:1", "203.0.113.1/24\n203.0.113.2/24")
DAMAGED = [{"unit": "keepalived.service", "damaged": ["/usr/sbin/keepalived"], "unsafe": [], "not_checked": ""}]

EXAMPLES: dict[str, Example] = {
    "instances-disagree": in_file("interface", "@n2 advert_int 2\ninterface"),
    "unicast-peer-missing": in_file("interface", UNICAST.replace(".11", ".99")),
    "no-common-network": build_other_segment,
    "equal-priorities": in_file("y 90", "y 100"),
    "instance-names-differ": in_file("vrrp_instance VI_1", "@n1 vrrp_instance VI_1\n@n2 vrrp_instance B\n"),
    "router-id-shared": build_second_group,
    "nopreempt-ignored": in_file("interface", "@n1 nopreempt\ninterface"),
    "strict-mode": in_file("60", "60\nvrrp_strict"),
    "arp-not-repeated": in_file("vrrp_garp_master_refresh 60", ""),
    "settings-differ": in_file("60", "60\n@n2 vrrp_garp_master_repeat 3"),
    "edited-by-hand": build_edited,
    "check-cannot-move-vip": in_file("-20", "-5"),
    "script-cannot-run": build_script_missing,
    "service-not-checked": in_file("  chk\n", ""),
    "service-no-start-at-boot": build_disabled_service,
    "not-one-master": in_instance(state="master"),
    "vip-not-answering": on_node(lambda state: state.update(neighbours={VIP: ""})),
    "instance-misplaced": on_node(add_address("eth0", VIP)),
    "running-instances-disagree": in_instance(virtual_router_id=52),
    "check-fails-on-master": on_node(lambda state: state["instances"]["VI_1"].update(effective_priority=95), host="n1"),
    "health-check-fails": on_node(fail_script, host="n1"),
    "check-fails-on-member": on_node(fail_script, host="n1"),
    "check-fails-everywhere": build_failing_everywhere,
    "check-dropped": on_node(lambda state: fail_script(state, "dropped"), host="n1"),
    "notify-script-failed": on_node(lambda state: fail_script(state, "takeover"), host="n1"),
    "cloud-address-not-routed": on_node(fail_provider, host="n1"),
    "lvs-no-forwarding": in_file("vrrp_script", NAT + "vrrp_script"),
    "real-server-misrouted": on_node(misroute_real_server, host="n1"),
    "real-server-down": on_node(lose_real_servers, host="n1"),
    "member-not-ready": in_instance(state="fault"),
    "vrrp-open": on_machine(exposures={"vrrp-open vrrp": "open"}),
    # the shared rules
    "clients-not-served": build_silent_service,
    "vip-not-on-one-host": on_node(add_address("eth0", VIP)),
    "no-standby": in_instance(state="fault"),
    "vip-hides-members": in_file("/24 dev eth0 label eth0:1", "/24 dev lo"),
    "vip-on-wrong-interface": build_wrong_interface,
    "real-server-answers-arp": build_real_server,
    "vips-leave-together": on_machine(TWO_VIPS, sysctl={"net.ipv4.conf.all.promote_secondaries": "0"}),
    "service-config-invalid": on_node(break_nginx),
    "member-stopped": on_node(lambda state: state.update(pid=0, running=False, instances={})),
    "member-drained": on_node(lambda state: state.update(is_in_maintenance=True)),
    "config-invalid": in_file("        chk\n", "        chk_typo\n"),
    "member-unknown": in_file("interface", UNICAST.replace("}", "192.0.2.77\n}")),
    "members-differ": in_file("track_script", "virtual_routes {\n@n2 10.1.0.0/16 dev eth0\n}\ntrack_script"),
    "versions-differ": on_node(lambda state: state.update(version="2.3.3")),
    "no-start-at-boot": on_machine(starts_at_boot={"keepalived.service": False}),
    "start-program-unsafe": on_node(
        lambda state: state.update(start_programs=[{**DAMAGED[0], "damaged": [], "unsafe": ["x"]}])
    ),
    "root-command-unsafe": build_script_unsafe,
    "start-program-damaged": on_node(lambda state: state.update(start_programs=DAMAGED)),
    "restart-pending": on_machine(changed_files={"7": [PATH]}),
    "declared-not-in-use": build_lacking_vip,
    "firewall-closed": on_machine(closed_ports={"vrrp": {"source": "nft list ruleset", "is_at_boot": False}}),
}
