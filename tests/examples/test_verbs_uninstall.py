# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The uninstall in harder cases, and nodes that leave. Each test sets the system up again where it was uninstalled."""

from __future__ import annotations

import json
import re

import pytest
from steadfast_examples import format_elasticsearch_request
from steadfast_user import UserExample
from steadfast_verbs import has_changed, run_verb

from .uninstalling import check_machines, uninstall

pytestmark = [pytest.mark.logged, pytest.mark.verbs]

VIP = "{{ lab_networks.service.vips[1] }}"


@pytest.mark.only_for("keepalived")
@pytest.mark.spoils_cluster
def test_keepalived_that_has_crashed(machines: UserExample) -> None:
    before = machines.read_machines()
    run_verb(machines, "")
    installed = machines.read_machines()
    assert "ha_confirm=yes" in run_verb(machines, "uninstall", fails=True)
    assert "/etc/keepalived/keepalived.conf" in run_verb(machines, "uninstall", "--check", ha_confirm=True)
    check_machines(machines, installed)
    inventory = machines.directory / "inventory.yml"
    inventory.write_text(re.sub(r" +web2: null\n", "", inventory.read_text()))
    run_verb(machines, "", ha_accept=["restart-without-standby"])
    machines.write_inventory()
    machines.shell("web2", "test ! -e /etc/keepalived/keepalived.conf")
    # The VIPs stay on the interface.
    machines.shell("web1", "rm /usr/sbin/keepalived; for s in STOP KILL; do systemctl kill -s $s keepalived; done")
    assert "remove VIPs" in uninstall(machines)
    check_machines(machines, before)
    run_verb(machines, "")


@pytest.mark.only_for("heartbeat")
@pytest.mark.spoils_cluster
def test_heartbeat_beside_a_second_system_with_a_replaced_file(machines: UserExample) -> None:
    instances = [{"name": "other", "virtual_router_id": 52, "addresses": [{"ip": VIP, "prefix": 24}]}]
    machines.add_variables(keepalived_group="heartbeat", keepalived_instances=instances, node_manage_firewall=True)
    machines.add_variables(node_manage_hosts=True)
    for node in machines.nodes:
        machines.shell(node, "apt-get install -y --no-install-recommends keepalived nftables")
        machines.shell(node, "useradd --system keepalived_script; echo '192.0.2.99 web1 mine' >>/etc/hosts")
        machines.shell(node, r"printf 'global_defs {\n router_id mine\n}\n' >/etc/keepalived/keepalived.conf")
    before = machines.read_machines()
    second = ("-e", json.dumps({"target": "heartbeat", "keepalived_replace_config": True}))
    run_verb(machines, "")
    machines.check_playbook("steadfast.ha.keepalived", *second)
    uninstall(machines)
    rules = machines.shell("web1", "nft list ruleset")
    assert ("keepalived" in rules, "heartbeat" in rules) == (True, False)
    assert not has_changed(machines.check_playbook("steadfast.ha.keepalived", *second))
    output = machines.check_playbook("steadfast.ha.keepalived_uninstall", *second, "-e", "ha_confirm=yes")
    assert re.search(r"restore files .* /etc/keepalived/keepalived.conf", " ".join(output.split()))
    check_machines(machines, before)
    run_verb(machines, "")


@pytest.mark.only_for("pacemaker")
def test_pacemaker_fences_no_node(machines: UserExample) -> None:
    parameters = {"ip": "{{ lab_networks.service.router }}", "token_file": "/etc/steadfast-lab.token"}
    device = {"name": "power", "agent": "fence_steadfast_lab", "nodes": "{{ pacemaker_members }}"}
    machines.add_variables(pacemaker_fence_devices=[{**device, "parameters": parameters}])
    boots = [node.boots for node in machines.lab.state.nodes.values()]
    before = machines.read_machines()
    run_verb(machines, "")
    pair = {"target": "web1,web2", "pacemaker_members": ["web1", "web2"]}
    run_verb(machines, "", **pair, pacemaker_removed_members=["web3"])
    assert not machines.shell("web3", "find /etc/corosync /var/lib -name 'authkey*' -o -name 'cib.xml'")
    # as after a reboot
    assert machines.lab.execute("web1", "systemctl", "start", "logd")[0] == 0
    uninstall(machines)
    check_machines(machines, before)
    pair.update(qnetd="web3", pacemaker_qdevice={"host": "{{ hostvars.web3.lab_addresses.service }}", "qnetd": "web3"})
    run_verb(machines, "", **pair)
    uninstall(machines, **pair)
    assert [node.boots for node in machines.lab.state.nodes.values()] == boots
    check_machines(machines, before)


REDIS = "REDISCLI_AUTH=$(cat /etc/steadfast-redis/password) redis-cli -c -p 7000"
LOG = "/var/lib/steadfast-tomcat/instances/main/logs/kept"
#: system -> its data directory, the owner, and the commands that write and read "4711"
DATA = {
    "redis_cluster": ("/var/lib/steadfast-redis/7000", "redis", f"{REDIS} set kept 4711", f"{REDIS} get kept"),
    "elasticsearch": (
        "/var/lib/elasticsearch",
        "elasticsearch",
        format_elasticsearch_request("kept/_doc/1", '{"number": 4711}'),
        format_elasticsearch_request("kept/_doc/1"),
    ),
    "tomcat": ("/var/lib/steadfast-tomcat/instances/main", "tomcat", f"echo 4711 >{LOG}", f"cat {LOG}"),
}
#: system -> the variables with which its third node leaves, and a secret of that node
LEAVING = {
    "redis_cluster": (
        {
            "redis_cluster_leaving": ["db3:7000", "db3:7001"],
            "redis_cluster_replicas": 0,
            "ha_accept": ["data-move", "masters-on-one-machine"],
            "redis_cluster_anti_affinity": "preferred",
        },
        "/etc/steadfast-redis/password",
    ),
    "elasticsearch": (
        {"elasticsearch_leaving": ["es3"], "ha_accept": ["removes-node:es3"]},
        "/etc/elasticsearch/elasticsearch.keystore",
    ),
    "tomcat": (
        {"target": "app1:app2", "tomcat_members": ["app1", "app2"], "tomcat_drain_seconds": 1},
        "/etc/steadfast-tomcat/ajp-secret",
    ),
}


@pytest.mark.only_for(*DATA)
def test_data_stays_until_it_is_named(machines: UserExample) -> None:
    system = machines.system
    directory, owner, write, read = DATA[system]
    node = machines.nodes[0]
    before = machines.read_machines()
    run_verb(machines, "")
    machines.shell(node, write)
    assert directory in uninstall(machines).rpartition("This data stays")[2]
    assert machines.shell(node, f"id -un {owner}; find {directory} -nouser -o -nogroup").split() == [owner]
    run_verb(machines, "")
    assert "4711" in machines.shell(node, read)
    leaving, secret = LEAVING[system]
    machines.shell(machines.nodes[2], f"test -e {secret}")
    run_verb(machines, "", **leaving)
    assert not has_changed(run_verb(machines, "", **leaving))
    machines.shell(machines.nodes[2], f"test ! -e {secret}")
    run_verb(machines, "uninstall", ha_confirm=True)
    uninstall(machines, ha_delete_data=system)
    check_machines(machines, before)
