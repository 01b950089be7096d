# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The prerequisites on three containers, one for each network manager. In this order: the last test undoes them."""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from pathlib import Path

import pytest
from testinfra.host import Host

from plugins.plugin_utils.lab import Lab

Play = Callable[..., str]
NAMES = ("networkd", "ifupdown", "manager")
NAMING = ("manage_hostname", "manage_hosts", "manage_ssh_trust")
#: all that a network change may touch
NETWORK = (
    "ip -4 -brief address; grep -rs '' /etc/network/interfaces /etc/systemd/network /etc/NetworkManager/system-* | sort"
)


@pytest.fixture
def run_on_all(hosts: dict[str, Host]) -> Callable[[str], list[str]]:
    return lambda command: [hosts[name].check_output(command) for name in NAMES]


def test_heartbeat_uses_the_second_network_by_itself(node: Host) -> None:
    assert node.check_output("grep -c '^ucast eth1 ' /etc/ha.d/ha.cf") == "2"


def test_members_know_and_admit_each_other(node: Host) -> None:
    assert node.check_output("ssh -o BatchMode=yes manager uname -n") == "manager.example.com"
    rules = node.check_output("nft list table inet steadfast")
    assert {"heartbeat", "keepalived", "own"} == set(re.findall(r'"steadfast: (\w+)"', rules))


def test_verify_shows_source_and_offset_and_an_hour_for_each(play: Play) -> None:
    output = play("heartbeat_verify")
    assert len(re.findall(r"time from [0-9.]+, offset [-+][0-9.]+ ms", output)) == 3
    assert sorted(re.findall(r"updates at (\d\d)", output)) == ["01", "03", "05"]


def test_a_wrong_variable_of_the_system_stops_the_prerequisites(play: Play) -> None:
    output = play("heartbeat", fails=True, heartbeat_deadtime="soon", node_aliases=["new"])
    assert "'soon'" in output
    assert output.count("changed=0") == 4  # with localhost


@pytest.mark.parametrize(
    "wrong", [{"vars": {"heartbeat_deadtime": "{{ 'so' ~ 'on' }}"}}, {"heartbeat_deadtime": "soon"}]
)
def test_variables_beside_a_role_are_checked_first(wrong: dict[str, object], play: Play, tmp_path: Path) -> None:
    skipped = {"role": "steadfast.ha.pacemaker", "vars": {"pacemaker_members": "{{ missing }}"}, "when": "1 > 2"}
    roles = [skipped, {"role": "steadfast.ha.heartbeat", "when": "2 > 1", **wrong}]
    (tmp_path / "site.yml").write_text(json.dumps([{"hosts": "node", "roles": roles}]))
    output = play(tmp_path / "site.yml", fails=True, node_aliases=["new"])
    assert "'soon'" in output
    assert output.count("changed=0") == 3


def test_verify_finds_a_cable_and_a_setting(play: Play, lab: Lab, hosts: dict[str, Host]) -> None:
    lab.unplug("ifupdown", "cluster")
    hosts["manager"].check_output("sysctl net.core.somaxconn=99")
    hosts["networkd"].check_output("sed -i /manager/d /etc/hosts /root/.ssh/authorized_keys")
    hosts["manager"].check_output("echo '192.0.2.9 nas' >> /etc/hosts")
    output = play("node_verify", fails=True, node_packages=["nginx"])
    lab.heal()
    assert "node_packages is set, but was never applied" in output
    assert "ifupdown: eth1 has no carrier" in output
    assert "manager: net.core.somaxconn is 99, not 2000" in output
    assert set(re.findall(r"(\w+): \S+/(\w+) differs", output)) == {
        ("networkd", "hosts"),
        ("networkd", "authorized_keys"),
    }


def test_an_opening_that_would_lock_ansible_out_is_refused(play: Play, run_on_all: Play, client: Host) -> None:
    run_on_all(f"echo '{client.check_output('cat /root/.ssh/id_ed25519.pub')}' >> /root/.ssh/authorized_keys")
    opening = {"name": "ssh", "protocol": "tcp", "port": 22, "from": NAMES}
    run_on_all("apt-get install --yes sudo")
    output = play("node", fails=True, by_ssh=True, node_firewall_openings=[opening], ansible_become=True)
    assert "ssh would close port 22" in output
    assert output.count("changed=0") == 4  # with localhost


def test_a_wrong_address_that_cuts_ssh_is_rolled_back_by_the_timer(play: Play, run_on_all: Play) -> None:
    run_on_all("systemctl stop heartbeat keepalived")
    before = run_on_all(NETWORK)
    wrong = [{"name": "eth0", "addresses": ["203.0.113.{{ lab_addresses.service.split('.')[3] }}/24"]}]
    output = play("node", fails=True, by_ssh=True, node_networks=wrong, node_replace_network_config=True)
    assert output.count("The network change was rolled back: the timer fired") >= 3
    assert run_on_all(NETWORK) == before
    assert run_on_all("ls /etc/systemd/system /var/lib | grep steadfast-network; true") == [""] * 3


def test_an_address_of_another_machine_is_rolled_back_on_all_nodes(play: Play, run_on_all: Play) -> None:
    before = run_on_all(NETWORK)
    used_address = (
        "{{ hostvars['client' if inventory_hostname == 'manager' else inventory_hostname].lab_addresses.cluster }}/25"
    )
    output = play("node", fails=True, node_cluster_address=used_address, node_rollback_seconds=120)
    assert "rolled back: another machine" in output
    assert "rolled back: it failed on another node" in output
    assert run_on_all(NETWORK) == before


def test_no_cluster_starts_without_the_time(play: Play, run_on_all: Play) -> None:
    output = play(
        "heartbeat", fails=True, node_time_servers=["{{ lab_networks.service.router }}"], node_settle_timeout=1
    )
    assert "the clock is not synchronised" in output
    assert run_on_all("systemctl is-active heartbeat; true") == ["inactive"] * 3


def test_all_is_undone(play: Play, run_on_all: Play) -> None:
    off = {
        "cluster_address": "",
        "cluster_interfaces": [],
        "time_servers": [],
        "sysctl": {},
    }
    off.update(dict.fromkeys(["stagger_updates", "promote_secondaries", "manage_firewall", *NAMING], False))
    play("node", **{f"node_{name}": value for name, value in off.items()}, ha_accept=["removes-network"])
    assert (
        run_on_all(
            "ip -4 address show eth1; grep -rls steadfast.ha.node /etc /root/.ssh; ls /etc/steadfast; nft list tables"
        )
        == [""] * 3
    )
    assert run_on_all("sysctl -n net.core.somaxconn; systemctl is-active chrony; true") == ["4096\ninactive"] * 3
