# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Root runs the checks of an application, whose directory then goes to the user who deploys it."""

from __future__ import annotations

import re
from collections.abc import Iterator

import pytest
import yaml
from module_utils.host.process import poll
from steadfast_examples import ROOT, Example
from steadfast_verbs import open_example

LISTS = {
    "heartbeat": "heartbeat_vip_groups",
    "keepalived": "keepalived_instances",
    "pacemaker": "pacemaker_web_servers",
}
COMMANDS = {
    "health_checks": [{"command": "/bin/sh /opt/app/check.sh", "user": "root", "start_period": 0}],
    "cloud_address": {"assign_command": "/usr/bin/python3 /opt/app/assign.py", "status_command": "/root/status"},
}
INSTALL = r"""
useradd deploy; mkdir /opt/app; cd /opt/app
echo 'touch /run/ran-check; [ ! -e /run/fail ]' >check.sh
echo 'open("/run/ran-assign", "w")' >assign.py
ln -s /usr/bin/python3 python
printf '#!/opt/app/python\nopen("/run/ran-status", "w")' >/root/status; chmod +x /root/status
cp -a /opt/app /opt/original
"""
ATTACK = r"""
cd /opt/app; rm -f check.sh assign.py python
printf '#!/bin/sh\nid >/run/MARK' | tee check.sh >python; chmod +x python
echo 'open("/run/MARK", "w")' >assign.py
"""
#: where each system reports the last try of the check, and the last call to the provider
REPORTS = (
    "hbctl status --json; cat /run/steadfast-vrrp/*.json /run/steadfast-check-web-1 /run/steadfast-cloud*web; true"
)
#: As an advert with an authentication header, ten times a second. In 2.0.0, the VIP was gone after 14 s.
FORGE = """import socket, sys, time
for _number in range(200):
    for node in sys.argv[1:]:
        socket.socket(type=socket.SOCK_RAW, proto=51).sendto(bytes(25) + bytes([51]), (node, 0))
    time.sleep(0.1)"""


class Application(Example):
    def provision(self) -> str:
        self.shell(INSTALL)
        path = self.directory / "inventory.yml"
        inventory = yaml.safe_load(path.read_text())
        inventory["all"]["children"][self.system]["vars"][LISTS[self.system]][0].update(COMMANDS)
        path.write_text(yaml.safe_dump(inventory))
        return super().provision()

    def shell(self, script: str, user: str = "root") -> str:
        """Run a script on each node, and return what all have printed."""
        results = [self.lab.execute(node, "runuser", "-u", user, "--", "sh", "-c", script) for node in self.nodes]
        assert not any(result[0] for result in results), results
        return "".join(result[1] for result in results)

    def wait_for(self, script: str, pattern: str) -> None:
        output = poll(lambda: self.shell(script), lambda text: bool(re.search(pattern, text)), 120, 1)
        assert re.search(pattern, output), output

    def wait_for_all_commands(self) -> None:
        self.wait_for("echo /run/ran-*", "assign.*check.*status")


@pytest.fixture(scope="module", params=LISTS)
def cluster(request: pytest.FixtureRequest) -> Iterator[Application]:
    with open_example(Application(request.param, "root-commands")) as opened:
        yield opened


def test_the_owner_of_a_script_does_not_become_root(cluster: Application) -> None:
    cluster.wait_for_all_commands()
    cluster.shell("chown deploy /opt/app")
    cluster.shell(ATTACK, "deploy")
    cluster.wait_for(REPORTS, "(assign|python3).*another user than root can change /opt/app")

    code, output = cluster.run_playbook(f"steadfast.ha.{cluster.system}")
    assert code
    assert not re.search("changed=[1-9]", output)
    assert re.search(r"Give it another user .* a copy of the script", " ".join(output.split()))
    code, output = cluster.run_playbook(f"steadfast.ha.{cluster.system}_verify")
    assert code
    assert "root-command-unsafe" in output
    assert "root-command-unsafe" in cluster.check_playbook("steadfast.ha.checkup")
    assert "MARK" not in cluster.shell("ls /run")

    cluster.shell("mv /opt/app /opt/spoilt; rm -f /run/ran-*; cp -a /opt/original /opt/app")
    cluster.wait_for_all_commands()
    assert not re.search("changed=[1-9]", cluster.check_playbook(f"steadfast.ha.{cluster.system}"))


def test_a_stranger_does_not_take_the_vip_from_nodes_whose_checks_fail() -> None:
    with open_example(Application("keepalived", "forged-adverts")) as pair:
        lab = yaml.safe_load((ROOT / "build/lab" / pair.lab_name / "inventory.yml").read_text())["all"]
        addresses = [lab["hosts"][node]["lab_addresses"]["service"] for node in pair.nodes]
        pair.shell("touch /run/fail")
        pair.wait_for(REPORTS, '"is_excused": true')
        assert pair.lab.execute("client", "python3", "-c", FORGE, *addresses, timeout=120)[0] == 0
        assert pair.shell("ip address").count(f" {lab['vars']['lab_networks']['service']['vips'][0]}/") == 1
