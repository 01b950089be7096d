# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Examples for the rules of Pacemaker: a pair with a web server and a power switch, as the role builds it."""

from __future__ import annotations

import copy
import hashlib
from collections.abc import Callable
from pathlib import Path
from typing import Any, Optional
from xml.etree.ElementTree import Element, SubElement, fromstring

from checkup_world import build_machine
from module_utils.catalogue.facts import NODE_PARTS
from module_utils.host.inspection import Inspector
from module_utils.systems.pacemaker.config.cib.elements import ensure_section, list_primitives, make_empty_cib, to_text
from module_utils.systems.pacemaker.config.cib.existing import find_existing_objects, find_unfenced_members
from module_utils.systems.pacemaker.config.cib.merge import Scope, merge_cib
from module_utils.systems.pacemaker.config.cib.setup import Setup
from module_utils.systems.pacemaker.config.corosync.file import summarize_file
from module_utils.systems.pacemaker.config.corosync.options import count_device_votes
from module_utils.systems.pacemaker.config.corosync.parser import parse_config
from module_utils.systems.pacemaker.read.files import describe_files
from module_utils.systems.pacemaker.read.local import describe_resource
from module_utils.systems.pacemaker.read.status import make_stopped_status, parse_status
from module_utils.systems.pacemaker.read.summary import summarize_cib
from module_utils.systems.pacemaker.rules.gate import check_node
from pacemaker_variables import NOTHING_PENDING, compose_variables, make_bare_state, make_run
from pipeline_run import collect_configs

from rule_examples import Example, Scene

SECRET = "Zq7x-secret"
VIP = "10.0.1.100"
WEB = {"name": "web", "address": f"{VIP}/24", "unit": "nginx"}
POWER = {
    "name": "power",
    "agent": "fence_apc",
    "ports": {"node1": "1", "node2": "2"},
    "parameters": {"ip": "192.0.2.1"},
}
VARIABLES = {
    "web_servers": [WEB],
    "fence_devices": [POWER],
    "secrets": {"power": {"password": SECRET}},
    "totem": {"token": 3000},
}
DISK = {"name": "data", "filesystem": {"device": "/dev/vdb", "directory": "/srv", "type": "ext4"}}
WITHOUT_FENCING = "I accept that data may be lost"
ONE_LINK = {f"node{number}": {"addresses": [f"10.0.1.1{number}"]} for number in (1, 2)}
NGINX: Any = {"protocol": "tcp", "address": "0.0.0.0", "port": 80, "owners": ["nginx"]}
Change = Callable[[Any], object]


def build_cib(config: Any) -> Element:
    """Return the CIB that the role makes of the variables."""
    cib = make_empty_cib()
    for node_id, name in config["node_names"].items():
        SubElement(ensure_section(cib, "nodes"), "node", id=node_id, uname=name)
    existing = find_existing_objects(cib).with_members(list(config["node_names"].values()))
    desired = compose_variables(config["configuration"], config["params"]["secrets"], {}, existing)
    return merge_cib(cib, desired, Scope.ADDITIVE).cib


def build_status(cib: Element) -> Any:
    """Return the status of a cluster whose first node runs all but the clones."""
    names = [node.get("uname") for node in cib.iter("node")]
    resources = ""
    for primitive in list_primitives(cib.findall("configuration/resources/*")):
        nodes = "".join(f'<node name="{name}"/>' for name in (names if primitive.is_cloned else names[:1]))
        resource = (
            f'<resource id="{primitive.name}" resource_agent="{primitive.agent}" active="true" managed="true">'
            f"{nodes}</resource>"
        )
        resources += f'<clone id="{primitive.containers[-1]}">{resource}</clone>' if primitive.is_cloned else resource
    nodes = "".join(f'<node name="{name}" online="true"/>' for name in names)
    status = parse_status(
        f'<r><summary><current_dc name="{names[0]}" with_quorum="true"/></summary><nodes>{nodes}</nodes>'
        f"<resources>{resources}</resources></r>"
    )
    status["fencing"]["enabled"] = not Setup(cib, {}).is_disabled("stonith-enabled")
    status["unfenced"] = find_unfenced_members(cib)
    return status


def build_state(number: int, text: str, cib: Element) -> Any:
    """Return a node that runs this corosync.conf and this CIB."""
    keys = parse_config(text).keys
    state = {**make_bare_state(), **build_status(cib), "cib": summarize_cib(cib), "host_name": f"node{number}"}
    state["corosync"].update(
        file=summarize_file(text, hashlib.sha256(text.encode()).hexdigest()),
        loaded=keys,
        id=number,
        quorate=True,
        expected_votes=len(state["nodes"]) + count_device_votes(keys),
        device="Connected" if count_device_votes(keys) else "",
    )
    machine = build_machine(f"node{number}", number)
    machine["interfaces"] = {
        name: [{"address": f"{network}.1{number}", "prefix": 24, "scope": "global", "label": name}]
        for name, network in (("eth0", "10.0.1"), ("eth1", "10.0.0"))
    }
    state.update(pid=7, version="2.1.5", machine=machine, parts=list(NODE_PARTS), interfaces=machine["interfaces"])
    state["units"] = {
        **state["units"],
        **{name: {"pid": 7, "is_enabled": True} for name in ("corosync", "pacemaker", "pcsd")},
    }
    for primitive in Setup(cib, keys).primitives:
        state["local"][primitive.name] = {
            **describe_resource(primitive, {}, [], []),
            "missing": "",
            "is_active": number == 1 if primitive.address or primitive.unit else None,
        }
    state["files"] = describe_files(Inspector(lambda _command: (1, "", ""), "salt"), state, text, cib)
    state["files"].update(key_path="/etc/corosync/authkey", key_digest="key")
    failover = {"stranded": [], "limited": [], "is_intended": False, "move_bans": {}, "error": ""}
    state["slow"] = {
        "failover": failover,
        "missing_files": {},
        "checks": [],
        "alerts": [],
        "cloud_addresses": [],
        "unasked_devices": {},
    }
    return state


def build_cluster(
    directory: Path,
    *,
    conf: tuple[str, str] = ("", ""),
    cib: tuple[str, str] = ("", ""),
    on_all: Optional[Change] = None,
    on_second: Optional[Change] = None,
    **variables: Any,
) -> Any:
    """Return a running cluster. ``conf`` and ``cib`` replace a text, and the functions change states."""
    variables = {**VARIABLES, **variables}
    cluster = make_run(**variables).render()
    if conf[0]:
        text = cluster.nodes["node1"].config["corosync_conf"]["text"]
        assert conf[0] in text
        (directory / "user.j2").write_text(text.replace(*conf))
        cluster = make_run(playbook_dir=directory, config_template="user.j2", **variables).render()
    config = cluster.nodes["node1"].config
    cib_text = to_text(build_cib(config))
    assert cib[0] in cib_text
    live = fromstring(cib_text.replace(*cib))
    states = {}
    for number, host in enumerate(collect_configs(cluster), 1):
        state = build_state(number, config["corosync_conf"]["content"], live)
        if on_all:
            on_all(state)
        if on_second and number == 2:
            on_second(state)
        states[host] = check_node(state)
    validations = dict.fromkeys(states, NOTHING_PENDING)
    validations["node1"] = {**NOTHING_PENDING, "cib": copy.deepcopy(states["node1"]["files"]["cib"])}
    return cluster.add_results(state=states, validation=validations)


def build_sound(directory: Path) -> Scene:
    return Scene(build_cluster(directory))


def example(blind: Optional[dict[str, str]] = None, **arguments: Any) -> Example:
    """The arguments are those of ``build_cluster``."""
    return lambda directory: Scene(build_cluster(directory, **arguments), blind=blind or {})


def put(path: str, **fields: Any) -> Change:
    """Return a function that updates the dictionary at a path with '/' in a state."""

    def change(state: Any) -> None:
        for name in filter(None, path.split("/")):
            state = state[name]
        state.update(copy.deepcopy(fields))

    return change


def combine(*changes: Change) -> Change:
    return lambda state: [change(state) for change in changes]


def stop_node(**fields: Any) -> Change:
    stopped = {**make_stopped_status(), "pid": 0, "slow": None, **fields}
    return combine(put("", **stopped), put("corosync", loaded={}, id=0, quorate=False, expected_votes=0))


def break_file(state: Any) -> None:
    state["corosync"]["file"] = summarize_file("}", "")
    state["files"] = {**state["files"], **describe_files(Inspector(lambda _command: (1, "", "")), state, "}", None)}


def add_failure(state: Any) -> None:
    failure = {"resource": "web-vip", "action": "monitor", "node": "node1", "status": "error", "reason": "", "at": "9"}
    state["failures"] = [failure]
    # as verify asks
    state["expectation"]["tolerates"] = ["failures"]


def fail_after_change(state: Any) -> None:
    add_failure(state)
    state["change"] = {"failures": state["failures"], "fence_failures": {}}
    state["failures"] = []


def revoke_ticket(state: Any) -> None:
    state["resources"]["web-server"]["active"] = False
    state["cib"]["missing_tickets"] = {"web-server": "paris"}


def take_port(state: Any) -> None:
    if state["corosync"]["id"] == 1:
        offer = {"name": "web-vip", "addresses": [VIP], "has_services": True, "other_listeners": []}
        state["offers"] = [{**offer, "listeners": {"nginx": [NGINX]}}]
    else:
        state["machine"]["sockets"] = [{**NGINX, "owners": ["apache2"]}]


DEVICE = {"host": "192.0.2.9", "algorithm": "ffsplit", "tls": "off"}
DEVICE_ON_MEMBER = {**DEVICE, "host": "10.0.0.12"}
LOST = put("nodes/node2", online=False)
BOTH_LINKS = put("corosync", links_down=[[0, 2], [1, 2]])
FAIL_COUNT = (
    '<status><node_state uname="node2"><nvpair name="fail-count-web-vip#start_0" value="3"/></node_state></status>'
)
BAN = '<constraints><rsc_location id="cli-ban-web" rsc="web" node="node2" score="-INFINITY"/>'
UNMONITORED = {"name": "app", "service": {"unit": "app"}, "recommended_operations": False}
OPEN_LINKS = {f"corosync-unsigned udp/{port}": "open" for port in (5405, 5406)}
REPORT = {"name": "web", "text": "exit code 1", "remedy": "Repair it", "is_holder": True, "is_unknown": False}
DATABASE: Any = {
    "resources": [{"name": "db", "agent": "ocf:heartbeat:pgsqlms"}],
    "clones": [{"name": "db-clone", "resource": "db", "promotable": True}],
}
PROMOTED = put("resources/db", roles={"node1": "Promoted", "node2": "Unpromoted"})
EXAMPLES: dict[str, Example] = {
    "replica-not-promotable": example(
        **DATABASE, on_all=combine(PROMOTED, put("cib/promotion_scores", db={"node1": "1001", "node2": "-1000"}))
    ),
    "replica-behind": example(on_second=lambda state: state.update(lagging_replicas=["n1 lacks changes"])),
    "database-needs-rebuild": example(on_second=stop_node(needs_rebuild=True, manual_stop="it stays stopped")),
    "promotion-ignores-data": example(**{**DATABASE, "resources": [{"name": "db", "agent": "ocf:heartbeat:mysql"}]}),
    "database-rejoins-at-boot": example(**DATABASE, on_all=PROMOTED),
    "health-check-fails": example(on_second=put("slow", checks=[REPORT])),
    "cloud-address-not-routed": example(on_second=put("slow", cloud_addresses=[REPORT])),
    "notify-script-failed": example(on_second=put("slow", alerts=[REPORT])),
    "no-quorum": example(on_all=put("", quorate=False)),
    "cluster-split": example(on_second=put("", dc="node2")),
    "node-offline": example(on_all=LOST),
    "node-unreachable": example(on_all=combine(LOST, BOTH_LINKS)),
    "absent-node-not-fenced": example(
        on_all=combine(LOST, put("nodes/node2", unclean=True), put("expectation", absent=["node2"]))
    ),
    "daemon-missing": example(on_second=put("", missing_daemons=["pacemaker-attrd"])),
    "too-many-votes-expected": example(on_all=put("corosync", expected_votes=3)),
    "link-down": example(on_second=put("corosync", links_down=[[1, 1]])),
    "config-not-loaded": example(on_second=put("corosync/loaded", **{"totem.token": "4000"})),
    "quorum-device-unusable": example(qdevice=DEVICE, on_all=put("corosync", device="")),
    "pcsd-stopped": example(on_second=put("stopped_helpers", pcsd="pcsd.service was stopped by hand")),
    "template-resource-missing": example(
        on_all=lambda state: state.update(template_record={"serial": 1, "resources": ["report"], "unmanaged": []})
    ),
    "sbd-disk-lost": example(on_second=put("sbd", disks=["/dev/a"], lost_disks=["/dev/a"])),
    "sbd-not-running": example(on_second=put("sbd", is_managed=True)),
    "resource-unhealthy": example(on_all=put("resources/web-server", failed=True)),
    "clone-incomplete": example(
        resources=[{"name": "db", "agent": "ocf:pacemaker:Stateful"}],
        clones=[{"name": "db-clone", "resource": "db"}],
        on_all=put("clones/db-clone", instances=2, nodes=["node1"]),
    ),
    "all-resources-stopped": example(properties={"stop-all-resources": True}),
    "fencing-not-as-declared": example(
        on_all=combine(put("fencing", enabled=False), put("expectation", wants_fencing=True))
    ),
    "fence-device-down": example(on_all=put("resources/power", active=False, nodes=[])),
    "maintenance-left-on": example(on_all=put("", maintenance_mode=True)),
    "startup-probes-off": example(properties={"enable-startup-probes": False}),
    "failed-action": example(on_all=add_failure),
    "failed-since-change": example(on_all=fail_after_change),
    "fail-counts": example(cib=("<status />", FAIL_COUNT)),
    "move-left-over": example(cib=("<constraints>", BAN)),
    "ticket-missing": example(on_all=revoke_ticket),
    "resource-stopped": example(on_all=put("resources/web-server", active=False, target_role="Stopped")),
    "monitor-paused": example(on_all=put("cib", paused_monitors=["web-vip"])),
    "resource-misplaced": example(on_second=put("local/web-server", is_active=True)),
    "address-left-behind": example(on_second=combine(stop_node(), put("local/web-vip", is_active=True))),
    "resource-not-as-declared": example(on_all=put("expectation", expected_resources={"shop-vip": ""})),
    "service-starts-at-boot": example(on_second=put("local/web-server", is_enabled=True)),
    "resource-cannot-start": example(on_second=put("local/web-server", missing="the unit is masked")),
    "agent-cannot-run": example(on_second=put("slow", missing_files={"power": ["the agent fence_apc"]})),
    "fence-device-unreachable": example(on_second=put("fence_failures", node1="this node cannot fence node1")),
    "no-takeover": example(on_all=put("slow/failover", stranded=["web-vip"])),
    "fencing-off": example(without_fencing=WITHOUT_FENCING, resources=[DISK]),
    "node-without-fence-device": example(cib=(";node2:2", "")),
    "fence-wrong-plug": example(fence_devices=[{**POWER, "ports": {"node1": "1", "node2": "1"}}]),
    "fence-race": example(fence_delay=0),
    "unsafe-fencing": example(properties={"startup-fencing": False}),
    "quorum-ignored": example(qdevice=DEVICE, properties={"no-quorum-policy": "ignore"}),
    "resource-conflict": example(resources=[{"name": "second", "vip": {"address": VIP}}]),
    "resource-without-monitor": example(resources=[UNMONITORED]),
    "address-without-link-monitor": example(link_monitor_enabled=False),
    "vip-hides-members": example(resources=[{"name": "second", "vip": {"address": "10.0.1.20/24", "device": "lo"}}]),
    "vip-on-wrong-interface": example(
        resources=[{"name": "second", "vip": {"address": "10.0.1.20/32", "device": "eth1"}}]
    ),
    "invalid-totem": example(totem={"token": 3000, "consensus": 3000}),
    "invalid-node": example(conf=("ring1_addr: 10.0.0.12", "")),
    "node-listed-twice": example(conf=("10.0.0.12", "10.0.0.11")),
    "invalid-link": example(links=[{"number": 2, "priority": 5}]),
    "contradictory-quorum": example(quorum={"two_node": True, "auto_tie_breaker": True}),
    "invalid-quorum-device": example(qdevice=DEVICE, conf=("host: 192.0.2.9", "")),
    "two-node-quorum": example(quorum={"two_node": False}),
    "quorum-device-on-member": example(qdevice=DEVICE_ON_MEMBER),
    "single-link": example(by_host=ONE_LINK),
    "short-token": example(totem={"token": 300}),
    "unknown-option": example(conf=("token:", "tokken:")),
    "corosync-unsigned": example(crypto_cipher="none", crypto_hash="none", on_all=put("machine", exposures=OPEN_LINKS)),
    "qnetd-open": example(
        qdevice=DEVICE_ON_MEMBER, on_second=put("machine", exposures={"qnetd-open tcp/5403": "open"})
    ),
    # the shared rules
    "service-config-invalid": example(on_second=put("machine", config_tests={"nginx": 'unknown directive "x"'})),
    "service-port-taken": example(on_all=take_port),
    "member-stopped": example(on_second=stop_node()),
    "member-drained": example(on_all=put("nodes/node2", standby=True)),
    "config-invalid": example(
        {"plan": "the run replaces the file, and the node tests the new one"}, on_second=break_file
    ),
    "members-differ": example(
        {"plan": "the run writes the same files on all nodes"}, on_second=put("files", key_digest="other")
    ),
    "name-resolves-wrong": example(
        conf=("10.0.1.12", "node2"), on_second=put("machine", addresses={"node2": ["127.0.1.1"]})
    ),
}
