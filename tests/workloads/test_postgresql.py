# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""docs/examples/postgresql.md, while psql writes rows. The tests build on each other."""

from __future__ import annotations

import re
import shutil
from collections.abc import Iterator
from contextlib import contextmanager

import pytest
import yaml
from module_utils.host.process import poll
from steadfast_examples import ROOT, Example
from steadfast_verbs import open_example

pytestmark = pytest.mark.logged
[RECOVER] = re.findall(r"(?s)```sh\n(pg_ctl.*?)```", (ROOT / "docs/examples/postgresql.md").read_text("utf-8"))
FILES = ROOT / "examples" / "postgresql"
OF_PLAYBOOKS = {
    "database_vip": "{{ lab_networks.service.vips[0] }}",
    "database_address": "{{ lab_addresses.service }}",
    "vault_replication_password": "l:a'b\\",
    "vault_drill_password": "lab",
}
#: Each node sees the load of the whole lab, and would run one action at a time.
LAB = {"pacemaker_properties": {"load-threshold": "5000%"}, "pacemaker_operation_defaults": {"timeout": "60s"}}


class Machines(Example):
    def build(self) -> None:
        """The first tests prepare the database, and build the cluster."""
        self.boot()
        shutil.copytree(
            FILES, self.directory, ignore=shutil.ignore_patterns("group_vars", "inventory.yml"), dirs_exist_ok=True
        )


EXAMPLE = Machines("postgresql", "workload", {**LAB, **OF_PLAYBOOKS})
PSQL = "timeout 10 /usr/lib/postgresql/15/bin/psql -XAtq -h $VIP -U postgres"
WRITER = f"""while sleep 0.5; do
    id=$(date +%s%3N)
    PGCONNECT_TIMEOUT=2 {PSQL} -c "INSERT INTO rows VALUES ($id)" && echo $id >> /root/acknowledged
done"""
PATIENCE_S = 120


def shell(node: str, script: str) -> str:
    lab = yaml.safe_load((ROOT / "build/lab" / EXAMPLE.lab_name / "inventory.yml").read_text())["all"]
    vip = lab["vars"]["lab_networks"]["service"]["vips"][0]
    code, output = EXAMPLE.lab.execute(node, "env", f"VIP={vip}", "sh", "-ec", f"exec 2>&1\n{script}", timeout=600)
    assert code == 0, output
    return output.strip()


def play(name: str, variables: str = "", *, fails: bool = False) -> str:
    code, output = EXAMPLE.run_playbook(f"steadfast.ha.{name}", *(["-e", variables] if variables else []))
    assert bool(code) == fails, output[-6000:]
    return " ".join(output.split())


def find_roles() -> list[str]:
    """Return the primary, and the other node."""
    setting = shell("client", f"{PSQL} -c 'SHOW primary_conninfo'")
    return sorted(EXAMPLE.nodes, key=lambda node: not setting.endswith(node))


@contextmanager
def write_rows(*, may_lose_last: bool = False) -> Iterator[None]:
    """Fail if an acknowledged row is missing afterwards. A crash may lose the last one before it."""
    wait = "timeout 30 tail -n 0 -f /root/acknowledged | grep -q ."
    shell("client", f"cd /root; : > acknowledged; cat > writer <<'END'\n{WRITER}\nEND")
    shell("client", f"systemd-run --collect --unit writer --setenv VIP=$VIP sh /root/writer; {wait}")
    try:
        yield
        shell("client", wait)
    finally:
        shell("client", "systemctl stop writer")
    acknowledged = list(map(int, shell("client", "cat /root/acknowledged").split()))
    lost = set(acknowledged) - set(map(int, shell("client", f"{PSQL} -c 'SELECT id FROM rows'").split()))
    pause_ms = max(later - earlier for earlier, later in zip(acknowledged, acknowledged[1:]))
    print(f"{len(acknowledged)} rows, {len(lost)} lost, longest pause {pause_ms} ms")
    assert len(lost) <= int(may_lose_last)


@pytest.fixture(scope="module", autouse=True)
def machines() -> Iterator[None]:
    with open_example(EXAMPLE):
        yield


def test_the_database_is_prepared() -> None:
    shell("client", "apt-get install --yes --no-install-recommends postgresql-client-15")
    EXAMPLE.check_playbook("prepare.yml")
    for node in EXAMPLE.nodes:
        shell(node, "echo 'host postgres postgres samenet trust' >> /etc/postgresql/15/main/pg_hba.conf")


def test_build_and_verify() -> None:
    play("pacemaker")
    shell("client", f"{PSQL} -c 'CREATE TABLE rows (id bigint)'")
    assert not re.search(r"changed=[1-9]", play("pacemaker") + EXAMPLE.check_playbook("prepare.yml"))
    output = play("pacemaker_verify")
    assert re.search(r"db1 holds [^;]*pgsqld \(promoted", output)
    assert "at-boot" not in output


@pytest.mark.parametrize(
    ("playbook", "variables"),
    [
        ("pacemaker_move", "ha_node={} ha_resource=pg-ha"),
        ("pacemaker_move", "ha_node={}"),
        ("pacemaker_restart", ""),
        ("maintain", "maintain_reboot=yes"),
    ],
    ids=["move-clone", "move-all", "restart", "maintain"],
)
def test_a_planned_step_switches_over_and_loses_no_row(playbook: str, variables: str) -> None:
    standby = find_roles()[1]
    with write_rows():
        play(playbook, variables.format(standby))
    assert find_roles()[0] == standby
    assert "steadfast-move" not in shell(standby, "cibadmin --query --scope constraints")


def test_the_primary_stays_while_the_standby_gets_nothing() -> None:
    """The score of the standby stays 1000 until its connection ends. See also ClusterLabs/PAF#220."""
    primary, standby = find_roles()
    receiver = shell(standby, "cd /; runuser -u postgres -- psql -Atc 'SELECT pid FROM pg_stat_wal_receiver'")
    shell(standby, f"kill -STOP {receiver}")
    try:
        with write_rows():
            output = play("pacemaker_move", f"ha_node={standby} pacemaker_settle_timeout=3", fails=True)
            assert "does not get the latest changes" in output
            shell("client", f"{PSQL} -c 'SELECT pg_terminate_backend(pid) FROM pg_stat_replication'")
            score = f"crm_attribute --quiet --node {standby} --name master-pgsqld"
            assert poll(lambda: shell(primary, score) == "-1000", bool, PATIENCE_S, 2)
            output = play("pacemaker_drain", f"ha_node={primary} pacemaker_settle_timeout=3", fails=True)
            assert "-e ha_accept=no-replica-ready" in output
            output = play("pacemaker_verify", fails=True)
            assert f"pgsqld cannot be promoted on {standby}: its promotion score is -1000" in output
    finally:
        shell(standby, f"kill -CONT {receiver}")
    assert find_roles()[0] == primary


def test_verify_and_drill_see_a_standby_that_is_behind_and_keeps_its_score() -> None:
    standby = find_roles()[1]
    configure = f"{PSQL} -c 'ALTER SYSTEM {{}}' -c 'SELECT pg_reload_conf()'"
    receiver = shell(standby, "cd /; runuser -u postgres -- psql -Atc 'SELECT pid FROM pg_stat_wal_receiver'")
    shell("client", configure.format("SET wal_sender_timeout = 0"))
    shell(standby, f"kill -STOP {receiver}")
    try:
        with write_rows():
            assert "replica-behind" in play("pacemaker_verify", fails=True)
            assert re.search("nothing was broken.*replica-behind", play("drill", "drill_confirm=yes", fails=True))
    finally:
        shell(standby, f"kill -CONT {receiver}")
        shell("client", configure.format("RESET wal_sender_timeout"))
    with write_rows():
        play("pacemaker_verify")


def test_the_drill_ends_with_the_loss_of_the_primary() -> None:
    """From here on, Pacemaker starts at boot, as it does by default."""
    assert "Set pacemaker_enabled: false" in play("pacemaker", "pacemaker_enabled=true")
    with write_rows(may_lose_last=True):
        output = play("drill", "drill_confirm=yes")
    assert output.index("WARNING: The drill ends after") < output.index("The drill ends here")
    assert "port-5432" in output
    assert "not tested" in output


def test_the_crashed_primary_stays_out_until_it_is_rebuilt() -> None:
    """ClusterLabs/PAF#180: the cluster is started on the former primary, which is promoted again."""
    primary, crashed = find_roles()
    boot = EXAMPLE.lab.state.nodes[crashed].pid
    with write_rows():
        shell(crashed, "systemctl start pacemaker; ! systemctl is-active pacemaker")
        assert "database-needs-rebuild" in play("pacemaker", "pacemaker_enabled=true", fails=True)
        EXAMPLE.check_playbook("rebuild.yml", "-e", f"lost_node={crashed}")
        play("pacemaker")
        play("pacemaker_verify")
    assert (find_roles()[0], EXAMPLE.lab.state.nodes[crashed].pid) == (primary, boot)


def test_the_start_after_all_nodes_went_down() -> None:
    roles = find_roles()
    with write_rows():
        for node in roles:
            EXAMPLE.lab.power_off(node)
        for node in roles:
            EXAMPLE.lab.power_on(node)
        shell(roles[0], "systemctl start pacemaker; ! systemctl is-active corosync pacemaker")
        for node in roles:
            shell(node, RECOVER)
        play("pacemaker")
    assert find_roles() == roles
