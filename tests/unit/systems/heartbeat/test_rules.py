# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A user's template gets the same checks as ours. Each error names host, file and line."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest
from heartbeat_pair import GROUP, Pair
from module_utils.pipeline.planning.policy import list_notes
from pipeline_run import list_messages

HA_CF = "node n1 n2\nbcast eth0\n"
ON_N2 = "{{% if inventory_hostname == 'n2' %}}\n{}\n{{% else %}}\n{}\n{{% endif %}}\n"
VARIABLES = {"ha.cf": "config_template", "authkeys": "authkeys_template", "haresources": "haresources_template"}

WITH_SERVICE = [{**GROUP, "services": ["nginx"]}]
ETH0 = {"type": "bcast", "device": "eth0"}
ETH1 = {"type": "bcast", "device": "eth1"}
ON_ETH0 = [{"node": "n1", "addresses": [{"ip": "192.0.2.100", "prefix": 24, "device": "eth0"}]}]


def make_pair(directory: Path, file: str, text: str, **variables: Any) -> Pair:
    (directory / "templates").mkdir()
    (directory / "templates" / "mine").write_text(text)
    return Pair(directory=directory, **{VARIABLES[file]: "mine", **variables})


@pytest.mark.parametrize(
    ("file", "text", "error"),
    [
        ("ha.cf", HA_CF + "deadtme 3\n", r"n1, n2: ha.cf:3 \(rendered from mine\): .*did you mean 'deadtime'"),
        ("ha.cf", HA_CF + "deadtime {{ my_time }}\n", "n1, n2: template mine, line 3: .*'my_time' is undefined"),
        ("ha.cf", "node n1 other\nbcast eth0\n", r"n2: ha.cf:1 "),
        (
            "ha.cf",
            HA_CF + ON_N2.format("deadtime 9", "deadtime 8"),
            r"^deadtime differs: n1 has 8000 ms .*n2 has 9000 ms \(ha.cf:3 [^;]*$",
        ),
        ("ha.cf", HA_CF + ON_N2.format("", "deadtime 8"), "n1 has 8000 ms .ha.cf:3 .*n2 has 30000 ms"),
        ("ha.cf", ON_N2.format("udpport 700", "udpport 694") + HA_CF, "udpport differs: .*n2 has 700 .ha.cf:1 "),
        ("ha.cf", "node n1 n2\nucast eth0 192.0.2.12\n", "^n2: ha.cf:2 .*no link leads to n1"),
        ("ha.cf", "node n1 n2\nmcast eth0 225.0.0.{{ inventory_hostname[1] }} 694 1 0\n", "n1: ha.cf:2 .*no link"),
        ("haresources", "\n{{ inventory_hostname }} 192.0.2.100\n", "n2 has variant 2 .haresources:2 "),
        ("haresources", "n3 192.0.2.100\n", r"n1, n2: haresources:1 \(rendered from mine\)"),
        (
            "authkeys",
            "auth 1\n1 sha1 s3cr-{{ inventory_hostname }}\n",
            "authkeys differs: n1 has variant 1 .authkeys:2 ",
        ),
        ("authkeys", "auth 2\n1 sha1 s3cr-s3cr\n", "n1, n2: authkeys:1 "),
    ],
)
def test_a_wrong_template_is_refused(tmp_path: Path, file: str, text: str, error: str) -> None:
    refusal = make_pair(tmp_path, file, text).get_refusal()
    assert re.search(error, refusal), refusal
    assert "s3cr" not in refusal


def test_a_plain_file_needs_no_links_from_the_variables(tmp_path: Path) -> None:
    text = "node n1 n2\nucast eth0 192.0.2.11\nucast eth0 192.0.2.12\nlogfile /var/log/ha/log\n"
    pair = make_pair(tmp_path, "ha.cf", text, links=[{"device": "eth9"}])
    config = pair.build_cluster().nodes["n2"].config
    assert config["rendered"]["ha.cf"]["content"] == f"# Ansible managed: role steadfast.ha.heartbeat\n{text}"
    assert "\nReadWritePaths=-/var/log/ha\n" in config["daemon_files"][0]["content"]
    assert pair.decide().verdict.errors == []


@pytest.mark.parametrize("target", ["198.51.100.7", "peer.example.com"])
def test_a_link_to_an_unknown_address_is_not_checked(tmp_path: Path, target: str) -> None:
    decision = make_pair(tmp_path, "ha.cf", f"node n1 n2\nucast eth0 {target}\n").decide()
    assert "ha.cf:2 (rendered from mine): whether a link leads to n2" in "".join(list_notes(decision.verdict))
    assert "not checked" not in "".join(list_messages(decision)), "the run changes nothing"


def test_a_port_that_the_firewall_does_not_open_is_refused(tmp_path: Path) -> None:
    pair = make_pair(tmp_path, "ha.cf", f"udpport 700\n{HA_CF}", node_manage_firewall=True)
    assert "ha.cf:3 (rendered from mine): a link uses UDP port 700" in pair.get_refusal()
    pair.set_variables(config_template="mine", node_manage_firewall=True, udpport=700)
    pair.plan()


@pytest.mark.parametrize(
    ("variables", "rules"),
    [
        ({}, ["single-link"]),
        ({"vip_groups": WITH_SERVICE, "links": [ETH0, ETH1]}, []),
        (
            {"vip_groups": WITH_SERVICE, "links": [ETH0, ETH1], "service_recovery_enabled": False},
            ["service-not-checked"],
        ),
        ({"vip_groups": ON_ETH0, "links": [ETH1]}, ["client-network-not-checked", "single-link"]),
        ({"vip_groups": ON_ETH0, "links": [ETH1], "pings": ["192.0.2.1"]}, ["single-link"]),
    ],
)
def test_a_risk_is_named(variables: dict[str, Any], rules: list[str]) -> None:
    pair = Pair(**variables)
    for state in pair.states.values():
        state["interfaces"]["eth1"] = []
    assert sorted({finding.rule for finding in pair.decide().verdict.findings if finding.level == "medium"}) == rules


def test_the_refusal_of_an_ending_names_the_template(tmp_path: Path) -> None:
    pair = make_pair(tmp_path, "haresources", "# nothing\n")
    pair.validations["n1"]["removed_addresses"] = ["192.0.2.100"]
    assert re.search(r"192.0.2.100 ends.*haresources \(rendered from mine\)", pair.get_refusal())
