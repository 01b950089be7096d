# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each tutorial of inventories/ on bare machines, by SSH: one play with the role node and a system."""

from __future__ import annotations

import functools
import json
import re
from collections.abc import Mapping
from pathlib import Path
from string import Template
from typing import Any

import pytest
import yaml
from steadfast_playbooks import BY_SSH, ansible_playbook
from testinfra.host import Host

from plugins.plugin_utils.lab import Lab
from plugins.plugin_utils.lab.entering import LIBRARIES, SCRIPTS
from plugins.plugin_utils.lab.inventory import build_network_facts

SCENARIO = Path(__file__).resolve().parents[1]
INVENTORIES = SCENARIO.parents[1] / "inventories"
TUTORIALS = yaml.safe_load((SCENARIO / "files" / "tutorials.yml").read_text(encoding="utf-8"))
FIREWALL = """table inet filter {
  chain input {
    type filter hook input priority filter; policy drop
    iifname lo accept; ct state established,related accept; tcp dport 22 accept; meta l4proto { 1, 58 } accept
  }
}"""
#: Changes with every file, package, address and rule. The two directories are the controller's, which the lab mounts:
#: its Python writes bytecode there when it first imports a module.
FINGERPRINT = f"""set -e; find /etc /opt /usr/local /var/lib/dpkg/status /root/.ssh \\
  -path {LIBRARIES} -prune -o -path {SCRIPTS} -prune -o -printf '%p %T@\\n' 2>&1 || true
uname -n; ip -4 -brief address; ! command -v nft || nft list ruleset"""
#: what the roles configure, and the installation of a package leaves alone. /etc/steadfast records that installation.
CONFIGURATION = "cat /etc/hosts; uname -n; nft list ruleset; getent passwd tomcat; find /etc -name '*steadfast?*'"
FETCH = "import sys, urllib.request; print(urllib.request.urlopen(sys.argv[1], timeout=60).read().decode())"


def adapt_tutorial(lab: Lab, name: str, machines: list[str]) -> dict[str, Any]:
    """Return a tutorial with the addresses of this lab."""
    plan = lab.state.plan
    service = build_network_facts(lab.state.plan)["service"]
    values = {"vip": service["vips"][list(TUTORIALS).index(name)], "router": service["router"]}
    values.update(client=plan.node("client").cable("service").ipv4, directory=lab.identity.directory)
    for number, machine in enumerate(machines, 1):
        values.update({f"{letter}{number}": cable.ipv4 for letter, cable in zip("ab", plan.node(machine).cables)})
    return dict(json.loads(Template(json.dumps(TUTORIALS[name])).substitute(values)))


def copy_inventory(inventory: str, replaced: Mapping[str, str], directory: Path) -> Path:
    pattern = "|".join(rf"{re.escape(text)}\b" for text in replaced)
    for source in (INVENTORIES / inventory.partition("/")[0]).rglob("*.yml"):
        copy = directory / source.relative_to(INVENTORIES)
        copy.parent.mkdir(parents=True, exist_ok=True)
        copy.write_text(re.sub(pattern, lambda match: replaced[match[0]], source.read_text()))
    return directory / inventory


def parse_change_counts(output: str) -> list[int]:
    return [int(number) for number in re.findall(r"(?m)^(?!localhost ).* changed=(\d+) ", output)]


def test_every_shipped_tutorial_is_tested() -> None:
    shipped = {str(path.relative_to(INVENTORIES)) for path in INVENTORIES.glob("*_tutorial*/*.yml")}
    assert {name.removesuffix("/hosts.yml") for name in shipped} == {entry["inventory"] for entry in TUTORIALS.values()}


@pytest.mark.parametrize("name", TUTORIALS)
def test_one_play_sets_it_up(name: str, lab: Lab, hosts: dict[str, Host], client: Host, tmp_path: Path) -> None:
    machines = [node.name for node in lab.state.plan.nodes if name in node.groups]
    tutorial = adapt_tutorial(lab, name, machines)

    def run_on_all(*command: str) -> list[str]:
        return [hosts[machine].check_output(*command) for machine in machines]

    run_on_all("echo %s >> /root/.ssh/authorized_keys", client.check_output("cat /root/.ssh/id_ed25519.pub"))
    if tutorial.get("has_firewall"):
        run_on_all("apt-get install --yes --no-install-recommends nftables && echo %s | nft --file -", FIREWALL)
    system = f"steadfast.ha.{tutorial['system']}"
    play = tmp_path / "site.yml"
    play.write_text(json.dumps([{"hosts": "all", "gather_facts": True, "roles": ["steadfast.ha.node", system]}]))
    inventory = copy_inventory(tutorial["inventory"], tutorial["replaced"], tmp_path)
    run = functools.partial(ansible_playbook, lab, "-i", inventory, **BY_SSH, **tutorial.get("variables", {}))

    def read_fingerprints() -> set[str]:
        outputs = zip(machines, run_on_all(FINGERPRINT))
        return {f"{machine}: {line}" for machine, output in outputs for line in output.splitlines()}

    bare = read_fingerprints()
    # Without the role node, which would do its chores first.
    alone = tmp_path / "alone.yml"
    alone.write_text(json.dumps([{"hosts": "all", "gather_facts": True, "roles": [system]}]))
    assert "nonsense" in run(alone, fails=True, **tutorial["wrong"])
    assert min(parse_change_counts(run(play, "--check", "--diff"))) > 0
    differing = sorted(read_fingerprints() ^ bare)
    assert not differing, "\n".join(differing)

    if "wrong_for_program" in tutorial:
        configuration = run_on_all(CONFIGURATION)
        # The playbook leaves the firewall to the system. In the play, the role node would set it first.
        output = " ".join(run(system, fails=True, **tutorial["wrong_for_program"]).split())
        assert re.search(rf"has done only this: [^.]*install {tutorial['installed']}\..*nonsense", output), output
        assert run_on_all(CONFIGURATION) == configuration

    run(play)
    assert hosts[machines[0]].check_output(tutorial["node"]).split() == tutorial["prints"].split()
    if "url" in tutorial:
        assert tutorial["answer"] in client.check_output("python3 -c %s %s", FETCH, tutorial["url"])
    assert set(parse_change_counts(run(play, system, f"{system}_verify"))) == {0}
    for machine in machines:
        lab.power_off(machine)
