# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""docs/examples/haproxy.md, with curl as the client."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from contextlib import contextmanager
from itertools import pairwise

import pytest
import yaml
from module_utils.host.process import poll
from steadfast_examples import ROOT, Example
from steadfast_verbs import has_changed, open_example, run_verb

pytestmark = pytest.mark.logged
INSTALL = "apt-get install --yes --no-install-recommends"


class Balancers(Example):
    def run(self, node: str, script: str, *arguments: str) -> str:
        code, output = self.lab.execute(node, "sh", "-ec", script, "sh", *arguments, timeout=900)
        assert code == 0, output
        return output

    def boot(self) -> None:
        super().boot()
        config = re.findall(r"(?s)```text\n(.*?)```", (ROOT / "docs/examples/haproxy.md").read_text())[0]
        hosts = json.loads((self.directory / "lab-inventory.yml").read_text())["all"]["hosts"]
        self.run("client", f"{INSTALL} curl")
        for node in self.groups["web"]:
            self.run(node, f"{INSTALL} nginx-light; echo {node} >/var/www/html/index.html; systemctl start nginx")
            config = config.replace(f"{node}:80", f"{hosts[node]['lab_addresses']['service']}:80")
        for node in self.groups["keepalived"]:
            script = f'{INSTALL} haproxy psmisc; echo "$1" >>/etc/haproxy/haproxy.cfg; systemctl restart haproxy'
            self.run(node, script, config)

    @property
    def vip(self) -> str:
        group = yaml.safe_load((self.directory / "inventory.yml").read_text())["all"]["children"]["keepalived"]
        return str(group["vars"]["keepalived_instances"][0]["addresses"][0]).partition("/")[0]

    def list_holders(self) -> list[str]:
        return [node for node in self.groups["keepalived"] if self.run(node, f"ip address show to {self.vip}")]

    @contextmanager
    def watch(self, most_lost_in_a_row: int) -> Iterator[None]:
        """Let curl ask five times a second, and wait one second for each answer."""
        request = "curl --silent --max-time 1 --rate 5/s --no-buffer -H 'Connection: close' -w '=%{http_code}\\n'"
        unit = "systemd-run --unit=watch --collect --property=StandardOutput=truncate:/run/answers"
        self.run("client", f"{unit} {request} 'http://{self.vip}/?[1-9000]'")
        try:
            yield
        finally:
            lines = self.run("client", "systemctl stop watch; cat /run/answers").split()
        statuses = [line for line in lines if line.startswith("=")]
        served = [-1, *(number for number, status in enumerate(statuses) if status == "=200"), len(statuses)]
        assert {"web1", "web2"} <= set(lines)
        assert max(after - before - 1 for before, after in pairwise(served)) <= most_lost_in_a_row


@pytest.fixture(scope="module")
def example() -> Iterator[Balancers]:
    with open_example(Balancers("haproxy", "workload")) as balancers:
        yield balancers


def test_a_second_run_and_verify_disturb_no_client(example: Balancers) -> None:
    with example.watch(0):
        assert not has_changed(example.provision())
        run_verb(example, "verify")


def test_the_drill_asks_the_web_servers(example: Balancers) -> None:
    # The health check needs up to 7.5 s, in which curl is refused five times a second.
    with example.watch(45):
        output = example.check_playbook("steadfast.ha.drill", "-e", "drill_confirm=yes")
    assert "is haproxy.service, which has port 80" in output
    assert f"page ({example.vip}:80)" in output
    assert "7 drills, all within budget" in output


def test_maintain_restarts_each_haproxy(example: Balancers) -> None:
    task = {"ansible.builtin.systemd_service": {"name": "haproxy", "state": "restarted"}}
    (example.directory / "patch.yml").write_text(json.dumps([task]))
    before = {node: example.run(node, "pidof haproxy") for node in example.groups["keepalived"]}
    with example.watch(1):
        run_verb(example, "maintain", maintain_tasks="patch.yml")
    assert all(example.run(node, "pidof haproxy") != pids for node, pids in before.items())


def test_a_weight_without_preempt_is_refused(example: Balancers) -> None:
    """github.com/acassen/keepalived/issues/2599"""
    instance = {"name": "web", "virtual_router_id": 51, "addresses": [f"{example.vip}/24"], "track_scripts": ["chk"]}
    script = {"name": "chk", "command": "/usr/bin/killall -0 haproxy", "weight": 2}
    output = run_verb(
        example, "", fails=True, keepalived_instances=[{**instance, "preempt": False}], keepalived_scripts=[script]
    )
    assert "check-cannot-move-vip" in output


def test_without_web_servers_the_vip_stays_and_verify_fails(example: Balancers) -> None:
    """github.com/openshift/machine-config-operator/pull/3339"""
    holders = example.list_holders()
    try:
        for node in example.groups["web"]:
            example.run(node, "systemctl stop nginx")
        assert "503" in run_verb(example, "verify", fails=True)
        assert example.list_holders() == holders
    finally:
        for node in example.groups["web"]:
            example.run(node, "systemctl start nginx")


def test_clients_find_the_master_after_each_healed_split(example: Balancers) -> None:
    """If the backup hears first, the master knows of no split. That is a race, so it is played several times."""
    request = f"curl --silent --fail --max-time 1 --retry 4 --retry-delay 1 --retry-all-errors http://{example.vip}/"
    for _round in range(6):
        example.lab.partition(["lb1"], ["lb2"])
        try:
            assert poll(lambda: len(example.list_holders()) == 2, bool, 60, 1)
            example.run("client", request)
        finally:
            example.lab.heal()
        assert poll(lambda: len(example.list_holders()) == 1, bool, 60, 0.5)
        example.run("client", request)


def test_the_vip_leaves_a_frozen_haproxy(example: Balancers) -> None:
    (holder,) = example.list_holders()
    example.run(holder, "systemctl kill --signal=STOP haproxy")
    try:
        assert poll(lambda: example.list_holders() not in ([], [holder]), bool, 60, 1)
    finally:
        example.run(holder, "systemctl kill --signal=CONT haproxy")
