# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the machines before the first run and after the uninstall."""

from __future__ import annotations

import json
import os
import re
from collections.abc import Iterator
from contextlib import contextmanager

import pytest
from steadfast_examples import Example, format_elasticsearch_request
from steadfast_verbs import has_changed, run_verb

READ_MACHINE = r"""
find /etc /opt /root /srv /usr /var -xdev -name __pycache__ -prune -o -printf '%p %y %m %u %g %l\n'
find /etc /usr/local -type f -exec md5sum {} + | awk '{print $2, $1}'
dpkg-query --show --showformat='package ${Package} ${db:Status-Status}\n' | grep -v not-installed
sed 's/^/user /' /etc/passwd; sed 's/^/group /' /etc/group
systemctl --plain --no-legend --type=service,path --state=running,waiting,failed | awk '{print "unit", $1, $4}'
ip -oneline address | awk '{print "address", $2, $4}'
sysctl -a 2>/dev/null | grep -E 'nonlocal_bind|promote_secondaries'
nft list ruleset 2>/dev/null | sed 's/^/nft /'
"""
#: What the package manager, systemd and Ansible keep for themselves. Accounts are compared line by line.
BOOKKEEPING = re.compile(
    r"/var/(cache/(apt|debconf|ldconfig)|lib/(apt|dpkg|systemd|ucf)|log/(apt|dpkg|journal|alternatives)|tmp)\b"
    r"|/root/.ansible|/etc/(ld.so.cache|(passwd|group|g?shadow|sub[ug]id)-?) |unit (systemd-|dbus)"
    # The lab's copy of Ansible. In a new checkout, its bytecode is written at the first use.
    r"|/usr/local/lib/steadfast-ansible/"
)
#: What stays on purpose; see docs/systems/uninstall.md.
STAYS = {
    "heartbeat": r".*nginx",
    "pacemaker": r".*nginx",
}
VIP = "{{ lab_networks.service.vips[1] }}"
Machines = dict[str, set[str]]


def shell(example: Example, node: str, script: str) -> str:
    code, output = example.lab.execute(node, "sh", "-c", f"({script}) 2>&1", timeout=180)
    assert code == 0, output
    return output


def read_machines(example: Example) -> Machines:
    lines = {node: shell(example, node, READ_MACHINE).splitlines() for node in example.nodes}
    return {node: {line for line in own if not BOOKKEEPING.match(line)} for node, own in lines.items()}


def check_machines(example: Example, before: Machines) -> None:
    differences = [
        f"{node}: {'+' if line in after else '-'} {line}"
        for node, after in read_machines(example).items()
        for line in sorted(after ^ before[node])
        if not re.match(STAYS.get(example.system, "$"), line)
    ]
    (example.directory / "differences").write_text("\n".join(differences), encoding="utf-8")
    assert not differences, "\n".join(differences[:80])


@contextmanager
def boot(name: str, **variables: object) -> Iterator[Example]:
    example = Example(name, purpose="uninstall", variables=variables)
    try:
        example.boot()
        yield example
    finally:
        if not os.environ.get("STEADFAST_KEEP"):
            example.remove()


def uninstall(example: Example, **variables: object) -> str:
    """Uninstall, and check that a second run has nothing to do."""
    output = run_verb(example, "uninstall", ha_confirm=True, **variables)
    again = run_verb(example, "uninstall", **variables)
    assert has_changed(output)
    assert not has_changed(again)
    assert "Nothing is set up" in again
    return output


def test_keepalived_that_has_crashed() -> None:
    with boot("keepalived") as example:
        before = read_machines(example)
        run_verb(example, "")
        installed = read_machines(example)
        assert "ha_confirm=yes" in run_verb(example, "uninstall", fails=True)
        assert "/etc/keepalived/keepalived.conf" in run_verb(example, "uninstall", "--check", ha_confirm=True)
        check_machines(example, installed)
        inventory = example.directory / "inventory.yml"
        inventory.write_text(re.sub(r" +web2: null\n", "", inventory.read_text()))
        run_verb(example, "", keepalived_allow_unsafe_change=True)
        example.write_inventory()
        shell(example, "web2", "test ! -e /etc/keepalived/keepalived.conf")
        # The VIPs stay on the interface.
        shell(example, "web1", "rm /usr/sbin/keepalived; for s in STOP KILL; do systemctl kill -s $s keepalived; done")
        assert "remove VIPs" in uninstall(example)
        check_machines(example, before)
        run_verb(example, "")


def test_heartbeat_beside_a_second_system_with_a_replaced_file() -> None:
    instances = [{"name": "other", "virtual_router_id": 52, "addresses": [{"ip": VIP, "prefix": 24}]}]
    with boot(
        "heartbeat", keepalived_group="heartbeat", keepalived_instances=instances, node_manage_firewall=True
    ) as example:
        for node in example.nodes:
            shell(example, node, "apt-get install -y --no-install-recommends keepalived nftables")
            shell(example, node, "useradd --system keepalived_script; echo '192.0.2.99 web1 mine' >>/etc/hosts")
            shell(example, node, r"printf 'global_defs {\n router_id mine\n}\n' >/etc/keepalived/keepalived.conf")
        before = read_machines(example)
        second = ("-e", json.dumps({"target": "heartbeat", "keepalived_replace_config": True}))
        run_verb(example, "")
        example.check_playbook("steadfast.ha.keepalived", *second)
        uninstall(example)
        rules = shell(example, "web1", "nft list ruleset")
        assert ("keepalived" in rules, "heartbeat" in rules) == (True, False)
        assert not has_changed(example.check_playbook("steadfast.ha.keepalived", *second))
        output = example.check_playbook("steadfast.ha.keepalived_uninstall", *second, "-e", "ha_confirm=yes")
        assert re.search(r"restore files .* /etc/keepalived/keepalived.conf", output)
        check_machines(example, before)
        run_verb(example, "")


def test_pacemaker_fences_no_node() -> None:
    parameters = {"ip": "{{ lab_networks.service.router }}", "token_file": "/etc/steadfast-lab.token"}
    device = {"name": "power", "agent": "fence_steadfast_lab", "nodes": "{{ pacemaker_members }}"}
    with boot("pacemaker", pacemaker_fence_devices=[{**device, "parameters": parameters}]) as example:
        before = read_machines(example)
        run_verb(example, "")
        pair = {"target": "web1,web2", "pacemaker_members": ["web1", "web2"]}
        run_verb(example, "", **pair, pacemaker_removed_members=["web3"])
        assert not shell(example, "web3", "find /etc/corosync /var/lib -name 'authkey*' -o -name 'cib.xml'")
        # as after a reboot
        assert example.lab.execute("web1", "systemctl", "start", "logd")[0] == 0
        uninstall(example)
        check_machines(example, before)
        pair.update(
            qnetd="web3", pacemaker_qdevice={"host": "{{ hostvars.web3.lab_addresses.service }}", "qnetd": "web3"}
        )
        run_verb(example, "", **pair)
        uninstall(example, **pair)
        assert {node.boots for node in example.lab.state.nodes.values()} == {1}
        check_machines(example, before)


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
            "redis_cluster_allow_data_move": True,
            "redis_cluster_allow_unsafe_change": True,
            "redis_cluster_anti_affinity": "preferred",
        },
        "/etc/steadfast-redis/password",
    ),
    "elasticsearch": (
        {"elasticsearch_leaving": ["es3"], "elasticsearch_allow_data_move": True},
        "/etc/elasticsearch/elasticsearch.keystore",
    ),
    "tomcat": (
        {"target": "app1:app2", "tomcat_members": ["app1", "app2"], "tomcat_drain_seconds": 1},
        "/etc/steadfast-tomcat/ajp-secret",
    ),
}


@pytest.mark.parametrize("system", DATA)
def test_data_stays_until_it_is_named(system: str) -> None:
    directory, owner, write, read = DATA[system]
    with boot(system) as example:
        node, before = example.nodes[0], read_machines(example)
        run_verb(example, "")
        shell(example, node, write)
        assert directory in uninstall(example).rpartition("This data stays")[2]
        assert shell(example, node, f"id -un {owner}; find {directory} -nouser -o -nogroup").split() == [owner]
        run_verb(example, "")
        assert "4711" in shell(example, node, read)
        leaving, secret = LEAVING[system]
        shell(example, example.nodes[2], f"test -e {secret}")
        run_verb(example, "", **leaving)
        assert not has_changed(run_verb(example, "", **leaving))
        shell(example, example.nodes[2], f"test ! -e {secret}")
        run_verb(example, "uninstall", ha_confirm=True)
        uninstall(example, ha_delete_data=system)
        check_machines(example, before)
