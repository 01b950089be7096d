# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A keepalived pair and a pair of Linux-HA that were built by hand. The tests run in order."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator

import pytest
from steadfast_estates import Estate, check_no_secret, run_checkup
from steadfast_verbs import has_changed, open_example, run_verb, watch_clients

VIP = "{{ lab_networks.service.vips[0] }}"
PROBES = [{"name": "page", "kind": "http", "target": VIP, "port": 80, "interval_ms": 50, "timeout_ms": 1000}]
#: a planned move: as in tests/examples, and the bound of a drill on this pair of Linux-HA
MOVE_MS = {"keepalived": 2000, "heartbeat": 10_000}
TRUE_FINDINGS = {"keepalived": {"arp-not-repeated", "vrrp-open"}, "heartbeat": {"service-not-checked"}}
#: each fault of plant.sh -> the rule that finds it, and its evidence
FAULTS = {
    "keepalived": {
        "weight-too-small": ("check-cannot-move-vip", r"web1 /etc/keepalived/conf.d/shop.conf:16 .*too small"),
        "vip-missing-on-backup": ("instances-disagree", r"virtual_ipaddress.*web2 has .*:11\)"),
        "password-differs": ("instances-disagree", r"authentication.*shop.conf:7"),
        "backup-not-listening-on-vip": ("member-not-ready", "web2 .*could not serve"),
        "notify-not-executable": ("script-cannot-run", "web2 .*notify.sh is not executable"),
        "saved-firewall-drops-vrrp": ("firewall-closed", "web2 /etc/nftables.conf vrrp"),
        "not-enabled": ("no-start-at-boot", "^web1 .*$"),
    },
    "heartbeat": {
        "haresources-differs": ("members-differ", "haresources"),
        "resource-script-missing": ("service-cannot-start", r"web2 /etc/ha.d/haresources:2 'shopjobs'"),
        "standby-nginx-broken": ("service-config-invalid", "web2 .*nginx would not start"),
        "authkeys-differ": ("members-differ", "authkeys"),
        "crossover-link-blocked": ("link-down", "web2 .*eth1 to web1"),
        "timers-differ": ("members-differ", r"deadtime.*web2 has .*ha.cf:\d"),
        "not-enabled": ("no-start-at-boot", "^web2 .*$"),
    },
}


@pytest.fixture(scope="module", params=list(FAULTS))
def estate(request: pytest.FixtureRequest) -> Iterator[Estate]:
    with open_example(Estate(request.param)) as built:
        yield built


def read_files(estate: Estate) -> list[str]:
    script = (
        "md5sum /etc/keepalived/*.conf /etc/ha.d/ha.cf /etc/ha.d/haresources; systemctl cat $0; systemctl is-active $0"
    )
    return [estate.lab.execute(node, "sh", "-c", script, estate.system)[1] for node in estate.nodes]


def test_the_healthy_twin_has_only_true_findings(estate: Estate) -> None:
    assert set(run_checkup(estate)) == TRUE_FINDINGS[estate.system]


def test_verify_and_a_drill_need_no_variables(estate: Estate) -> None:
    run_verb(estate, "verify", target="web1,web2")
    variables = f"ha_system={estate.system} target=web1,web2 drill_fault=service_stop drill_confirm=yes"
    estate.check_playbook("steadfast.ha.drill", "-e", variables)


def test_it_is_adopted_while_a_client_watches_and_given_back(estate: Estate) -> None:
    before = read_files(estate)
    target = estate.adopt()
    verb = "migrate" if estate.system == "heartbeat" else ""
    first_run = {"target": target, **estate.read_first_run()}
    check_no_secret(run_verb(estate, verb, "--check", "--diff", **first_run), estate.directory / "adopted")
    assert read_files(estate) == before
    with watch_clients(estate, "Adopt", PROBES, {"page": {"outage_ms": MOVE_MS[estate.system], "blind_ms": 5000}}):
        assert has_changed(run_verb(estate, verb, **first_run))
    assert not has_changed(run_verb(estate, verb, target=target))
    if estate.system == "heartbeat":
        run_verb(estate, "", "--check", target=target, heartbeat_keep_config=False, heartbeat_replace_config=True)
        run_verb(estate, verb, target=target, direction="back")
    else:
        run_verb(estate, "uninstall", target=target, ha_confirm=True)
    estate.forget_adoption()
    assert read_files(estate) == before
    run_verb(estate, "verify", target="web1,web2")


def test_each_planted_fault_is_found(estate: Estate) -> None:
    estate.run_script("plant.sh")
    findings = run_checkup(estate)
    faults = FAULTS[estate.system]
    assert [name for name, (rule, text) in faults.items() if not re.search(text, findings.get(rule, ""))] == []
    # Some faults are only in the files so far.
    assert set(findings) == {
        *TRUE_FINDINGS[estate.system],
        *(rule for rule, _text in faults.values()),
        "restart-pending",
    }


def test_a_vip_that_drops_packets_is_an_outage_and_sentinel_is_named(estate: Estate) -> None:
    if estate.system != "keepalived":
        pytest.skip("only keepalived has vrrp_strict")
    estate.run_script("strict.sh")
    assert re.search("web1 .*drops the packets for .*nginx", run_checkup(estate, ["high"])["strict-mode"])
    report = json.loads((estate.directory / "checkup" / "report.json").read_text(encoding="utf-8"))
    (cluster,) = report["clusters"]
    assert (cluster["verdict"]["state"], cluster["members"][0]["state"]) == ("down", "failing")
    assert "cannot judge Redis Sentinel on web1, web2" in str(report["not_checked"])
