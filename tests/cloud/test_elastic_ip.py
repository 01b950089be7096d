# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The script of docs/systems/cloud-addresses.md keeps an Elastic IP at the holder. moto stands in for AWS."""

from __future__ import annotations

import re
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from urllib.parse import urlencode

import pytest
import yaml
from module_utils.host.process import poll
from steadfast_examples import ROOT, Example
from steadfast_matrix.watch import read_holdings

pytestmark = pytest.mark.logged
PAGE = (ROOT / "docs/systems/cloud-addresses.md").read_text(encoding="utf-8")
LISTS = {
    "heartbeat": "heartbeat_vip_groups",
    "keepalived": "keepalived_instances",
    "pacemaker": "pacemaker_web_servers",
}
#: moto takes service and region from the signature, and does not check it.
REQUEST = """import sys, urllib.request as web
headers = {"Authorization": "AWS4-HMAC-SHA256 Credential=test/20270101/us-east-1/ec2/aws4_request, Signature=0"}
print(web.urlopen(web.Request(sys.argv[1], sys.argv[2].encode(), headers)).read())"""
CREDENTIALS = "[default]\naws_access_key_id=test\naws_secret_access_key=test"
INSTALL = """set -e
apt-get install --yes --no-install-recommends awscli
mkdir -p /root/.aws
echo "$1" > /usr/local/sbin/elastic-ip
echo "$2" > /etc/elastic-ip.conf
echo "$3" > /root/.aws/credentials
chmod 755 /usr/local/sbin/elastic-ip"""
PATIENCE_S = 180


class Cloud:
    """The first example of a system, and the provider on the lab's client."""

    def __init__(self, example: Example) -> None:
        self.example = example
        lab = yaml.safe_load((ROOT / "build/lab" / example.lab_name / "inventory.yml").read_text())["all"]
        address = lab["hosts"]["client"]["lab_addresses"]["service"]
        self.vip = lab["vars"]["lab_networks"]["service"]["vips"][0]
        self.url = f"http://{address}:5000"
        self.interfaces: dict[str, str] = {}
        network = ["nsenter", "--net", f"--target={example.lab.state.nodes['client'].pid}"]
        program = ["env", f"PYTHONPATH={ROOT}/.cache/moto", sys.executable, "-m", "moto.server", "--host", address]
        self.server = subprocess.Popen([*network, *program], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)

    def ask(self, action: str, field: str, **parameters: str) -> str:
        query = urlencode({"Action": action, "Version": "2016-11-15", **parameters})
        answer = self.example.lab.execute("client", "python3", "-c", REQUEST, self.url, query, timeout=PATIENCE_S)[1]
        return next(iter(re.findall(f"<{field}>(.*?)<", answer)), "")

    def build(self) -> None:
        example = self.example
        subnet = poll(lambda: self.ask("DescribeSubnets", "subnetId"), bool, PATIENCE_S, 1)
        allocation = self.ask("AllocateAddress", "allocationId", Domain="vpc")
        assert allocation
        blocks = dict(re.findall(r"(?s)```(\w+)\n(.*?)```", PAGE))
        for node in example.nodes:
            self.interfaces[node] = self.ask("CreateNetworkInterface", "networkInterfaceId", SubnetId=subnet)
            options = f"--region us-east-1 --endpoint-url {self.url}"
            settings = f"ALLOCATION_ID={allocation} INTERFACE_ID={self.interfaces[node]} AWS_OPTIONS='{options}'"
            command = ["sh", "-c", INSTALL, "-", blocks["sh"], settings, CREDENTIALS]
            assert example.lab.execute(node, *command, timeout=600)[0] == 0
        path = example.directory / "inventory.yml"
        inventory = yaml.safe_load(path.read_text())
        entry = inventory["all"]["children"][example.system]["vars"][LISTS[example.system]][0]
        entry.update(yaml.safe_load(blocks["yaml"]))
        path.write_text(yaml.safe_dump(inventory))
        example.check_playbook(f"steadfast.ha.{example.system}")

    def list_holders(self) -> list[str]:
        nodes = self.example.lab.state.nodes.items()
        try:
            return [name for name, node in nodes if node.power == "on" and self.vip in read_holdings(node.pid, "")]
        except OSError:
            return []  # A node is being fenced.

    def find_route(self) -> str:
        interface = self.ask("DescribeAddresses", "networkInterfaceId")
        return next((node for node in self.interfaces if self.interfaces[node] == interface), "")

    def wait_for_route(self) -> str:
        """Return the only holder, as soon as the provider routes to it."""
        assert poll(lambda: self.list_holders() == [self.find_route()], bool, PATIENCE_S, 1)
        return self.find_route()

    def verify(self) -> tuple[int, str]:
        return self.example.run_playbook(f"steadfast.ha.{self.example.system}_verify")

    @contextmanager
    def stop_holder(self) -> Iterator[None]:
        """Let another node take the VIP. The daemon is started again at the end."""
        (holder,) = self.list_holders()
        assert self.example.lab.execute(holder, "systemctl", "stop", self.example.system)[0] == 0
        try:
            assert poll(lambda: set(self.list_holders()) - {holder}, bool, PATIENCE_S, 0.2)
            yield
        finally:
            self.example.lab.execute(holder, "systemctl", "start", self.example.system)


@pytest.fixture(scope="module", params=LISTS)
def cloud(request: pytest.FixtureRequest) -> Iterator[Cloud]:
    example = Example(request.param, "cloud")
    example.boot()
    provider = Cloud(example)
    try:
        provider.build()
        yield provider
    finally:
        provider.server.kill()
        provider.server.wait()
        example.remove()


def test_a_planned_move(cloud: Cloud) -> None:
    target = "web2" if cloud.wait_for_route() == "web1" else "web1"
    cloud.example.check_playbook(f"steadfast.ha.{cloud.example.system}_move", "-e", f"ha_node={target}")
    assert cloud.wait_for_route() == target


def test_a_slow_api_delays_no_failover(cloud: Cloud) -> None:
    cloud.server.send_signal(signal.SIGSTOP)
    try:
        with cloud.stop_holder():
            code, output = cloud.verify()
            assert code
            assert "cloud-address-not-routed" in output
            cloud.server.send_signal(signal.SIGCONT)
            cloud.wait_for_route()
    finally:
        cloud.server.send_signal(signal.SIGCONT)


def test_a_call_that_fails_is_repeated(cloud: Cloud) -> None:
    def edit_settings(expression: str) -> None:
        for node in cloud.example.nodes:
            assert cloud.example.lab.execute(node, "sed", "-i", expression, "/etc/elastic-ip.conf")[0] == 0

    assert poll(lambda: cloud.verify()[0] == 0, bool, PATIENCE_S, 1)
    former = cloud.wait_for_route()
    edit_settings("s/eipalloc-/unknown-/")
    with cloud.stop_holder():
        code, output = cloud.verify()
        route = cloud.find_route()
        edit_settings("s/unknown-/eipalloc-/")
        assert (code != 0, "cloud-address-not-routed" in output, route) == (True, True, former), output
        assert cloud.wait_for_route() != former


def test_a_healed_split(cloud: Cloud) -> None:
    assert poll(lambda: cloud.verify()[0] == 0, bool, PATIENCE_S, 1)
    holder = cloud.wait_for_route()
    others = [node for node in cloud.example.nodes if node != holder]
    cloud.example.lab.partition([holder], others)
    try:
        assert poll(lambda: cloud.find_route() in others, bool, PATIENCE_S, 1)
    finally:
        cloud.example.lab.heal()
    cloud.wait_for_route()
    assert poll(lambda: cloud.verify()[0] == 0, bool, PATIENCE_S, 1)


def test_a_power_loss(cloud: Cloud) -> None:
    holder = cloud.wait_for_route()
    cloud.example.lab.power_off(holder)
    assert cloud.wait_for_route() != holder
