# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""An Elasticsearch cluster that was built by hand is checked, drilled, adopted and given back, in this order."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from steadfast_estates import SECRET_MARK, Estate, run_checkup
from steadfast_verbs import has_changed, open_example, run_verb, watch_clients

#: build.sh edits elasticsearch.yml after the start, and starts es3 by hand.
TRUE_FINDINGS = {"restart-pending", "no-start-at-boot", "no-login", "transport-open"}
PROBE = {
    "name": "documents",
    "kind": "elasticsearch",
    "target": "{{ hostvars.es1.lab_addresses.service }}",
    "port": 9200,
    "seeds": ["{{ hostvars.es2.lab_addresses.service }}:9200", "{{ hostvars.es3.lab_addresses.service }}:9200"],
    "shards": 3,
    "interval_ms": 1000,
    "timeout_ms": 30000,
}
#: those of the verb move
BUDGETS = {"documents": {"outage_ms": 0, "blind_ms": 10000, "lost_writes": 0}}


@pytest.fixture(scope="module")
def estate() -> Iterator[Estate]:
    with open_example(Estate("elasticsearch")) as opened:
        yield opened


def shell(estate: Estate, node: str, command: str) -> str:
    return estate.lab.execute(node, "bash", "-c", command, timeout=400)[1].strip()


def list_findings(estate: Estate) -> dict[str, str]:
    """Containers have the swap of their host."""
    findings = run_checkup(estate)
    has_swap = (
        shell(estate, "es1", "sed 1d /proc/swaps") and int(shell(estate, "es1", "cat /proc/sys/vm/swappiness")) > 1
    )
    assert bool(findings.pop("heap-can-swap", "")) == bool(has_swap)
    return findings


def describe_nodes(estate: Estate) -> list[str]:
    """The unit that starts es3 again has to stay."""
    command = (
        "find /opt/elasticsearch/{config,plugins} /etc/systemd/system -path '*elasticsearch*' "
        "! -name 'steadfast-by-hand-*' "
        "-printf '%p %u:%g %m\\n' -type f -exec md5sum {} + | sort; getent passwd esuser; dpkg-query -W 'openjdk*'"
    )
    return [shell(estate, node, command) for node in estate.nodes]


def test_the_healthy_twin_has_only_true_findings(estate: Estate) -> None:
    assert set(list_findings(estate)) == TRUE_FINDINGS


def test_verify_and_backup_need_no_variables(estate: Estate) -> None:
    assert "shop-es-cluster is green" in run_verb(estate, "verify", target="all")
    assert "my_backup" in run_verb(estate, "backup", target="all")
    assert "steadfast.ha.adopt" in run_verb(
        estate, "", fails=True, target="all", elasticsearch_group="all", elasticsearch_version="9.5.3"
    )


def test_a_drill_needs_no_variables(estate: Estate) -> None:
    variables = "ha_system=elasticsearch target=all drill_confirm=yes drill_fault=service_stop drill_target=es3"
    assert "PASS" in estate.check_playbook("steadfast.ha.drill", "-e", variables)


def test_it_is_adopted_and_given_back(estate: Estate) -> None:
    before = describe_nodes(estate)
    target = estate.adopt()
    first_run = {"target": target, **estate.read_first_run()}
    output = run_verb(estate, "", "--check", "--diff", **first_run)
    assert "these settings change" in output
    assert SECRET_MARK not in output
    assert describe_nodes(estate) == before

    with watch_clients(estate, "Adoption", [PROBE], BUDGETS):
        run_verb(estate, "", **first_run, elasticsearch_settle_timeout=300)
    assert not has_changed(run_verb(estate, "", target=target))
    # The role closes no port of a cluster that runs already.
    assert set(list_findings(estate)) == {"no-login", "transport-open"}

    # The record on the nodes decides, also without the adopted variables.
    estate.forget_adoption()
    run_verb(
        estate, "uninstall", target="all", elasticsearch_group="all", ha_confirm=True, ha_delete_data="elasticsearch"
    )
    curl = "curl -sf --noproxy '*' --retry 150 --retry-delay 2 --retry-all-errors 127.0.0.1:9200"
    assert "green" in shell(estate, "es1", f"{curl}/_cluster/health'?wait_for_status=green&wait_for_nodes=3'")
    assert '"count":40' in shell(estate, "es1", f"{curl}/products,orders/_count")
    assert describe_nodes(estate) == before


def test_each_planted_fault_is_found(estate: Estate) -> None:
    estate.run_script("plant.sh")
    planted = {
        "no-replica": "orders",
        "allocation-off": "primaries",
        "voting-exclusions": "es-node3",
        "member-drained": "es3",
        "no-spare-vote": "No master is elected without",
        "seed-hosts-incomplete": "es2 /opt/elasticsearch/config/elasticsearch.yml:11",
        "member-unknown": ".184",
        "members-differ": "cluster.name",
        "initial-masters-set": "es1 /opt/elasticsearch/config/elasticsearch.yml:21",
        "no-start-at-boot": "es1",
    }
    findings = list_findings(estate)
    assert set(findings) == {*TRUE_FINDINGS, *planted}
    assert {rule: findings[rule] for rule, text in planted.items() if text not in findings[rule]} == {}
