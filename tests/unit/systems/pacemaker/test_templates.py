# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role's templates and a user's, rendered through Ansible, and what the rules refuse in their text."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
import yaml
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.types import Host
from module_utils.systems.pacemaker.config.corosync.parser import index_nodes, parse_config
from module_utils.systems.pacemaker.system import PACEMAKER
from pacemaker_simulator import Simulator
from pacemaker_variables import PacemakerRun, make_bare_state, make_run, render_text
from pipeline_run import ROOT, collect_configs

#: the file that the role wrote before it had a template
EXPECTED = """\
# Ansible managed: role steadfast.ha.pacemaker
totem {
    version: 2
    cluster_name: lab
    transport: knet
    link_mode: passive
    crypto_cipher: aes256
    crypto_hash: sha256
    token: 1500
    interface {
        linknumber: 1
        knet_link_priority: 5
    }
}
nodelist {
    node {
        ring0_addr: 10.0.1.11
        ring1_addr: 10.0.0.11
        name: node1
        nodeid: 1
    }
    node {
        ring0_addr: 10.0.1.12
        ring1_addr: 10.0.0.12
        name: node2
        nodeid: 2
    }
}
quorum {
    provider: corosync_votequorum
    two_node: 1
}
logging {
    timestamp: on
    to_logfile: no
    to_syslog: yes
}
"""
PLAIN_FILE = EXPECTED.split("\n", 1)[1]
ONE_LINK = {"node1": {"addresses": ["10.0.1.1"]}, "node2": {"addresses": ["10.0.1.2"]}}
UDPU = {"transport": "udpu", "crypto_cipher": "none", "crypto_hash": "none"}


def render_keys(count: int = 2, **variables: Any) -> dict[str, str]:
    return parse_config(render_text(count, **variables)).keys


def test_the_default_template_writes_the_same_file_as_before() -> None:
    configs = collect_configs(make_run(totem={"token": "1500"}, links=[{"number": 1, "priority": 5}]).check())
    assert [config["corosync_conf"]["content"] for config in configs.values()] == [EXPECTED, EXPECTED]


def test_only_two_nodes_without_another_tie_breaker_get_two_node() -> None:
    assert "quorum.two_node" not in render_keys(3)
    assert "quorum.two_node" not in render_keys(quorum={"auto_tie_breaker": "yes"})
    run = make_run(quorum={"two_node": False})
    assert "two_node: 0" in run.check().nodes["node1"].config["corosync_conf"]["text"]
    assert "the other has no quorum" in run.warnings[0]


def test_a_quorum_device_takes_the_place_of_two_node() -> None:
    keys = render_keys(qdevice={"host": "10.0.0.9", "heuristics": {"ping": "/bin/ping -c1 10.0.0.1"}})
    assert {key: value for key, value in keys.items() if key.startswith("quorum.")} == {
        "quorum.provider": "corosync_votequorum",
        "quorum.device.model": "net",
        "quorum.device.votes": "1",
        "quorum.device.net.host": "10.0.0.9",
        "quorum.device.net.algorithm": "ffsplit",
        "quorum.device.net.tls": "required",
        "quorum.device.heuristics.mode": "sync",
        "quorum.device.heuristics.exec_ping": "/bin/ping -c1 10.0.0.1",
    }
    assert "quorum.device.votes" not in render_keys(qdevice={"host": "10.0.0.9", "algorithm": "lms"})


@pytest.mark.parametrize(
    ("variables", "message"),
    [
        ({"cluster_name": "a b"}, r"corosync.conf:3 .*invalid cluster_name.*See pacemaker_cluster_name"),
        ({"by_host": {"node2": {"node_name": "a b"}}}, "pacemaker_node_name: contains a blank"),
        ({"by_host": {"node2": {"addresses": ["10.0.1.12"]}}}, "node2 has the links 0, but node1 has 0, 1"),
        ({"by_host": {"node2": {"node_name": "node1"}}}, "the name node1 is already used.*pacemaker_node_name"),
        ({"by_host": {"node2": {"addresses": ["10.0.1.11", "10.0.0.12"]}}}, "the address 10.0.1.11 is already used"),
        ({"by_host": {"node2": {"votes": -1}}}, "quorum_votes of node2 .*pacemaker_votes"),
        ({"by_host": {"node2": {"totem": {"token": 4000}}}}, "pacemaker_totem: differs between node1 and node2"),
        ({"node_id": 7}, "the nodeid 7 is already used.*pacemaker_node_id"),
        ({"addresses": []}, "node1 has no address.*pacemaker_addresses"),
        ({"count": 1, "addresses": [f"10.0.{n}.1" for n in range(9)]}, "at most 8 links"),
        ({"links": [{"number": 2, "priority": 5}]}, "there is no link 2"),
        ({"links": [{"number": -1}]}, "there is no link -1"),
        ({"links": [{"number": 1}, {"number": 1}]}, "link 1 has two interface sections"),
        ({"crypto_hash": "none"}, "needs a crypto_hash. See pacemaker_crypto_hash"),
        (UDPU, "udpu has at most 1 link"),
        ({**UDPU, "by_host": ONE_LINK, "links": [{"number": 0, "priority": 1}]}, "priority has no effect with udpu"),
        ({"transport": "udpu", "by_host": ONE_LINK}, "neither signs nor encrypts"),
        ({"quorum": {"two_node": True}, "count": 3}, "is for two nodes, and there are 3"),
        ({"quorum": {"two_node": True, "auto_tie_breaker": True}}, "cannot be used together with two_node"),
        ({"quorum": {"auto_tie_breaker_node": "lowest"}}, "has no effect without auto_tie_breaker"),
        ({"quorum": {"last_man_standing": True}, "qdevice": {"host": "10.0.0.9"}}, "together with a quorum device"),
        ({"qdevice": {"algorithm": "ffsplit"}}, "pacemaker_qdevice.host"),
        ({"qdevice": {"host": "q"}, "by_host": {"node1": {"votes": 2}}}, "one vote for each node"),
        ({"totem": {"token": 1500, "consensus": 1500}}, "at least 1800"),
        ({"qdevice": {"host": "q\ntls: off"}}, "pacemaker_qdevice.host: contains a line break"),
        ({"corosync_logging": {"logfile": " /x"}}, "pacemaker_corosync_logging.logfile: must not be empty, or start"),
        ({"environment": {"A": "1\nB=2"}}, "pacemaker_environment.A: contains a line break"),
        ({"authkey": "1234567890123456"}, "pacemaker_authkey: must be 128 to 4096 bytes"),
        ({"hacluster_password": 5678}, "pacemaker_hacluster_password: must be text"),
        ({"hacluster_password": "a\nb"}, "pacemaker_hacluster_password: contains a line break"),
        ({"reset_members": "node7"}, "pacemaker_reset_members: unknown member 'node7'"),
        ({"removed_members": ["node2"]}, "node2 is still a member"),
        ({"properties": {"maintenance-mode": "maybe"}}, "maintenance-mode: must be true or false"),
    ],
)
def test_variables_that_cannot_work_are_refused(variables: dict[str, Any], message: str) -> None:
    with pytest.raises(ValidationError, match=message):
        render_text(**variables)


def test_a_consensus_that_corosync_computes_is_not_checked_against_its_rounding() -> None:
    assert "token: 2272" in render_text(totem={"token": 2272})


def test_a_number_is_accepted_where_text_is_meant() -> None:
    config = make_run(cluster_name=1234).check().nodes["node1"].config
    assert "cluster_name: 1234\n" in config["corosync_conf"]["text"]


@pytest.mark.parametrize("name", ["pacemaker_three", "pacemaker_pair_qnetd", "pacemaker_iscsi"])
def test_the_example_inventories_pass_the_rules(name: str) -> None:
    directory = ROOT / "inventories" / name
    hosts = yaml.safe_load((directory / "hosts.yml").read_text())["all"]["children"]["pacemaker"]["hosts"]
    group_variables = yaml.safe_load((directory / "group_vars" / "pacemaker.yml").read_text())
    variables = {host: {**group_variables, **host_variables} for host, host_variables in hosts.items()}
    run = PacemakerRun(PACEMAKER, variables, {host: make_bare_state() for host in hosts})
    for config in collect_configs(run.check()).values():
        assert len(index_nodes(parse_config(config["corosync_conf"]["text"]).keys)) == len(hosts)
    assert run.warnings == []


def make_run_with_template(directory: Path, text: str, **variables: Any) -> PacemakerRun:
    (directory / "templates").mkdir()
    (directory / "templates" / "mine.j2").write_text(text)
    return make_run(playbook_dir=directory, **{"config_template": "mine.j2", **variables})


def test_a_plain_file_decides_the_node_ids(tmp_path: Path) -> None:
    run = make_run_with_template(tmp_path, PLAIN_FILE.replace("nodeid: 2", "nodeid: 9"))
    assert [config["change"]["node_id"] for config in collect_configs(run.check()).values()] == [1, 9]
    assert run.warnings == []


@pytest.mark.parametrize(
    ("old", "new", "line", "message"),
    [
        ("nodeid: 2", "nodeid: 1", 25, "the nodeid 1 is already used in line 19"),
        ("        nodeid: 2\n", "", 22, "node2 needs a nodeid"),
        ("name: node2", "name: other", 24, "the node other is not a member"),
        ("name: node2", "name: other", 16, "the member node2 is missing"),
        ("    }\n    node {", "    }\n}\nnodelist {\n    node {", 22, "this nodelist overwrites the first one"),
        ("linknumber", "ringnumber", 10, "corosync 3 ignores ringnumber"),
        ("cluster_name: lab", "cluster_name: x", 3, "cluster_name is x, but pacemaker_cluster_name is lab"),
        ("    crypto_cipher: aes256\n    crypto_hash: sha256\n", "", 2, "packets are not signed"),
        ("transport: knet", "transport: udpu", 6, "udpu neither signs nor encrypts"),
        ("token: 1500", "keyfile: /root/key", 8, "the role writes the key to /etc/corosync/authkey"),
        ("token: 1500", "key: horse", 8, "all users can read this file"),
        ("token: 1500", "token 1500", 8, "expected 'name: value'"),
        ("two_node: 1", "expected_votes: 1", 30, "expected_votes differs from the 2 votes"),
        ("    provider: corosync_votequorum\n", "", 29, "Pacemaker needs 'provider"),
    ],
)
def test_a_wrong_file_is_refused_with_host_file_and_line(
    old: str, new: str, line: int, message: str, tmp_path: Path
) -> None:
    with pytest.raises(ValidationError) as error:
        make_run_with_template(tmp_path, PLAIN_FILE.replace(old, new)).check()
    assert f"node1, node2: corosync.conf:{line} (rendered from mine.j2): {message}" in str(error.value)
    assert "horse" not in str(error.value)


def test_texts_that_differ_between_hosts_are_refused(tmp_path: Path) -> None:
    run = make_run_with_template(tmp_path, PLAIN_FILE.replace("1500", "150{{ inventory_hostname[-1] }}"))
    with pytest.raises(ValidationError, match=r"^node2: corosync.conf:8 .*differs from the file of node1"):
        run.check()


def test_a_port_that_the_managed_firewall_would_block_is_refused(tmp_path: Path) -> None:
    run = make_run_with_template(tmp_path, PLAIN_FILE.replace("knet_link_priority: 5", "mcastport: 6000"))
    run.check()
    for variables in run.hosts.values():
        variables["node_manage_firewall"] = True
    with pytest.raises(ValidationError, match=r"corosync.conf:11 .*link 1 uses udp port 6000"):
        run.check()
    for variables in run.hosts.values():
        variables["pacemaker_links"] = [{"number": 1, "mcastport": 6000}]
    run.check()


def test_an_unknown_section_and_other_addresses_get_warnings(tmp_path: Path) -> None:
    run = make_run_with_template(tmp_path, PLAIN_FILE.replace("10.0.0.12", "10.0.0.99") + "nozzle {\n name: tap0\n}\n")
    run.check()
    assert "corosync.conf:38 (rendered from mine.j2): not checked" in run.warnings[0]
    assert run.warnings[1].startswith("node2: corosync.conf:22 (rendered from mine.j2): the addresses of node2 differ")


def test_the_environment_has_a_template_too(tmp_path: Path) -> None:
    assert make_run().check().nodes["node1"].config["environment"]["text"] == ""
    assert make_run(environment={"B": 1, "A": "x"}).check().nodes["node1"].config["environment"]["text"] == "A=x\nB=1\n"
    run = make_run_with_template(
        tmp_path, "A=1\nexport B=2\n", config_template="corosync.conf.j2", environment_template="mine.j2"
    )
    with pytest.raises(ValidationError, match=r"pacemaker:2 \(rendered from mine.j2\): expected NAME=value"):
        run.check()


def test_all_secrets_are_masked() -> None:
    cluster = make_run(hacluster_password="horse", secrets={"power": {"password": "staple", "x": None}}).render()
    values = cluster.nodes["node1"].values
    secrets = PACEMAKER.list_secrets(Host(cluster.nodes["node1"].params, cluster.states["node1"], values))
    assert secrets == [values["authkey"], "horse", "staple", *(key["content"] for key in values["keys"])]


def test_the_delay_at_boot_covers_token_and_consensus() -> None:
    # 20 s, and 1.2 times that
    drop_in = Simulator(2, totem={"token": 20000}).check().nodes["db1"].config["drop_ins"][0]["content"]
    assert "|| sleep 44'" in drop_in
    assert "TimeoutStartSec=104" in drop_in
