# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""docs/examples/mariadb.md. The tests build on each other."""

from __future__ import annotations

import json
import re
import shutil
from collections.abc import Iterator

import pytest
from steadfast_examples import ROOT, Example
from steadfast_matrix.load import find_vip
from steadfast_matrix.watch import read_holdings
from steadfast_verbs import open_example

pytestmark = pytest.mark.logged
OF_PLAYBOOK = {"database_vip": "{{ lab_networks.service.vips[0] }}", "vault_drill_password": "l'a\\b"}
#: Each node sees the load of the whole lab, and would run one action at a time.
LAB = {"pacemaker_properties": {"load-threshold": "5000%"}}
#: The server counts errors only for hosts whose name it has looked up. A single one blocks such a host.
STRICT = """
printf 'max_connect_errors = 1\\n' >> /etc/mysql/mariadb.conf.d/90-cluster.cnf
echo "$CLIENT client.lab" >> /etc/hosts
"""


class Machines(Example):
    def build(self) -> None:
        """Prepare the database, too."""
        self.boot()
        shell("client", "apt-get install --yes --no-install-recommends mariadb-client")
        self.check_playbook(shutil.copy(ROOT / "examples/mariadb/prepare.yml", self.directory))
        for node in self.nodes:
            shell(node, STRICT)
        self.provision()
        account = (
            "CREATE DATABASE shop; CREATE TABLE shop.items (id bigint); GRANT ALL ON shop.* TO shop IDENTIFIED BY 'lab'"
        )
        shell(find_holder(), f'mariadb -e "{account}"')


EXAMPLE = Machines("mariadb", "workload", {**LAB, **OF_PLAYBOOK})
SQL = "mariadb --connect-timeout=5 -h $VIP -u shop -plab -N shop -e"


def shell(node: str, script: str) -> str:
    variables = [f"VIP={find_vip(EXAMPLE)}", f"CLIENT={EXAMPLE.find_address('client')}"]
    code, output = EXAMPLE.lab.execute(node, "env", *variables, "sh", "-ec", f"exec 2>&1\n{script}", timeout=600)
    assert code == 0, output
    return output.strip()


def find_holder() -> str:
    return next(
        node for node in EXAMPLE.nodes if find_vip(EXAMPLE) in read_holdings(EXAMPLE.lab.state.nodes[node].pid, "")
    )


def drill(**variables: object) -> tuple[int, str, list[dict[str, int]]]:
    """Return the exit code, the output, and for each step the outage of each probe."""
    directory = EXAMPLE.directory / "report"
    (directory / "report.json").unlink(missing_ok=True)
    settings = json.dumps({"drill_confirm": True, "drill_report_dir": str(directory), **variables})
    code, output = EXAMPLE.run_playbook("steadfast.ha.drill", "-e", settings)
    runs = json.loads((directory / "report.json").read_text())["runs"]
    outages = [{probe["name"]: probe["measures"]["outage_us"] for probe in run["probes"]} for run in runs]
    return code, " ".join(output.split()), outages


@pytest.fixture(scope="module", autouse=True)
def machines() -> Iterator[None]:
    with open_example(EXAMPLE):
        yield


def test_verify_is_green_and_a_second_run_changes_nothing() -> None:
    EXAMPLE.check_playbook("steadfast.ha.pacemaker_verify")
    assert not re.search(r"changed=[1-9]", EXAMPLE.provision())


def test_the_drill_passes_and_its_client_is_not_blocked() -> None:
    shell("client", f"{SQL} 'INSERT INTO items VALUES (1)'")
    code, output, outages = drill()
    assert code == 0, output[-3000:]
    assert outages[1]["mysql-3306"] > outages[1]["ping"]
    assert shell("client", f"{SQL} 'SELECT COUNT(*) FROM items'") == "1"


def test_a_frozen_server_fails_verify_and_blocks_nobody_when_it_goes_on() -> None:
    holder = find_holder()
    freeze = {"fault": "freeze", "options": {"unit": "mariadb.service"}, "max_seconds": 10}
    drill(drill_series=[freeze, {"fault": "heal", "target": "last"}])
    shell(holder, "systemctl kill -s STOP mariadb")
    try:
        code, output = EXAMPLE.run_playbook("steadfast.ha.pacemaker_verify", "-e", "pacemaker_settle_timeout=3")
    finally:
        shell(holder, "systemctl kill -s CONT mariadb")
    assert code
    assert "does not react" in " ".join(output.split())
    shell("client", f"{SQL} 'SELECT 1'")


def test_a_bare_connection_would_have_blocked_the_client() -> None:
    """Otherwise the tests above prove nothing."""
    shell("client", "for try in 1 2 3; do bash -c ':</dev/tcp/$VIP/3306'; sleep 0.2; done")
    assert "blocked" in shell("client", f"{SQL} 'SELECT 1' || true")
    shell(find_holder(), "mariadb-admin flush-hosts")


def test_the_outage_is_that_of_the_database() -> None:
    slow = "/etc/systemd/system/mariadb.service.d"
    for node in EXAMPLE.nodes:
        shell(node, f"mkdir -p {slow}; printf '[Service]\\nExecStartPre=/bin/sleep 15\\n' > {slow}/slow.conf")
        shell(node, "systemctl daemon-reload")
    code, output, outages = drill(drill_fault="service_stop", ha_client_ports=[f"{find_vip(EXAMPLE)}:3306"])
    assert code
    assert outages[0]["mysql-3306"] > outages[0]["ping"] + 14 * 10**6, output[-3000:]


def test_ping_alone_is_no_verdict() -> None:
    _code, output, _outages = drill(drill_fault="service_stop", ha_client_ports=[])
    assert re.search(r"address only.*outage: not tested.*drill_probes", output)
    assert "not tested: acknowledged writes lost, the outage of mariadb" in output
