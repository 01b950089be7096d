# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks up, adopts and gives back a Pacemaker cluster that was made with crmsh. The tests build on each other."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from steadfast_estates import Estate, run_checkup
from steadfast_verbs import has_changed, open_example, run_verb, watch_clients

TRUE_FINDINGS = {"address-without-link-monitor"}
#: rule -> a part of its evidence
PLANTED = {
    "move-left-over": "cli-ban-g_web-on-web2",
    "fence-wrong-plug": "st-web3",
    "fence-device-down": "st-web1",
    "node-without-fence-device": "web1",
    "quorum-ignored": "ignore",
    "service-config-invalid": "web3",
    "members-differ": "authkey",
    "restart-pending": "web2",
    "no-start-at-boot": "web3",
}
SNAPSHOT = """
find /etc/corosync /etc/default/pacemaker /etc/hosts /etc/systemd/system -type f | sort | xargs md5sum
cibadmin --query --scope configuration; pidof corosync pacemakerd nginx; dpkg-query --show | md5sum
"""


@pytest.fixture(scope="module")
def estate() -> Iterator[Estate]:
    with open_example(Estate("pacemaker")) as opened:
        yield opened


def read_nodes(estate: Estate) -> list[str]:
    return [estate.lab.execute(node, "sh", "-c", SNAPSHOT)[1] for node in estate.nodes]


def test_the_healthy_cluster_has_only_true_findings(estate: Estate) -> None:
    assert set(run_checkup(estate)) == TRUE_FINDINGS


def test_verify_needs_no_variables(estate: Estate) -> None:
    assert "ClusterIP" in run_verb(estate, "verify", target=",".join(estate.nodes))


def test_a_drill_needs_no_variables(estate: Estate) -> None:
    variables = f"ha_system=pacemaker target={','.join(estate.nodes)} drill_fault=service_stop drill_confirm=yes"
    estate.check_playbook("steadfast.ha.drill", "-e", variables)


def test_the_role_names_adopt(estate: Estate) -> None:
    output = run_verb(estate, "", fails=True, target=",".join(estate.nodes), pacemaker_members=estate.nodes)
    assert "steadfast.ha.adopt" in output


def test_clients_notice_neither_the_adoption_nor_its_end(estate: Estate) -> None:
    before = read_nodes(estate)
    target = estate.adopt()
    output = run_verb(estate, "", "--check", "--diff", target=target)
    assert "only its text differs" in output
    assert "change the CIB" not in output
    probe = {
        "name": "page",
        "kind": "http",
        "target": "{{ lab_networks.service.vips[0] }}",
        "port": 80,
        "interval_ms": 100,
    }
    with watch_clients(estate, "Adopt", [probe], {"*": {"longest_outage_ms": 500, "blind_ms": 5000}}):
        assert has_changed(run_verb(estate, "", target=target))
        assert not has_changed(run_verb(estate, "", target=target))
        run_verb(estate, "uninstall", target=target, ha_confirm=True)
    estate.forget_adoption()
    assert read_nodes(estate) == before


def test_each_planted_fault_is_found(estate: Estate) -> None:
    # The drill has moved the service away from where the script expects it.
    move = "crm_resource -r g_web --move --node web1; crm_resource --wait; crm_resource -r g_web --clear"
    estate.lab.execute("web1", "sh", "-c", move)
    estate.run_script("plant.sh")
    findings = run_checkup(estate)
    assert set(findings) == TRUE_FINDINGS | set(PLANTED)
    assert {rule: findings[rule] for rule, text in PLANTED.items() if text not in findings[rule]} == {}
