# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The first examples on the stand-ins for EL and Ubuntu, by SSH with sudo.

The tests of one example depend on their order. With ``STEADFAST_KEEP=1`` the machines stay at the end.
"""

from __future__ import annotations

import json
import os
import re
from collections.abc import Iterator

import pytest
from steadfast_examples import ROOT, Example
from steadfast_lab import tomcat
from steadfast_verbs import has_changed

from plugins.plugin_utils.lab.stand_ins import STAND_INS

EL, UBUNTU = STAND_INS
SYSTEMS = ("heartbeat", "keepalived", "pacemaker", "redis_cluster", "tomcat")
#: all units of the first examples
UNITS = "heartbeat keepalived corosync pacemaker nginx 'steadfast-redis*@*' 'steadfast-tomcat@*' apache2"
UPDATE_LIBRARY = "DEBIAN_FRONTEND=noninteractive apt-get install --yes --reinstall libc6"
PRETEND_OLD_RPM = """
cd $(mktemp -d)
printf '%s\\n' 'Name: keepalived' 'Version: 1' 'Release: 1' 'Summary: old' 'License: none' %description \\
    %files %postun 'systemctl try-restart keepalived' >spec
rpmbuild -bb --quiet --define "_topdir $PWD" spec && rpm --erase --justdb --noscripts keepalived && rpm -i RPMS/*/*.rpm
"""
DEFAULTS = {
    EL: (
        "! command -v apt-get && python3 --version | grep -F 3.9.",
        "firewall-cmd --state && nmcli device | grep 'eth0.* connected'",
        "! sudo printenv PATH | grep /usr/local",
        "dnf repolist --disabled | grep highavailability",
    ),
    UBUNTU: (
        "systemctl is-active apt-daily-upgrade.timer && networkctl list eth0 | grep configured",
        "! apt-get install --simulate resource-agents",
    ),
}
#: Commands that the docs and the remedies print, and that change nothing here.
COMMANDS = {
    "": "ip address; ss -ltnp; getent ahosts localhost; nft list ruleset; systemctl daemon-reload; "
    "sysctl -w net.ipv4.conf.all.promote_secondaries=1; openssl rand -base64 256; timedatectl",
    "heartbeat": "hbctl status; hbctl status --json; hbctl explain; hbctl events; hbctl check --live; hbctl metrics; "
    "hbctl reload; hbctl cleanup; hbctl undrain; hbctl tool cl_status hbstatus; journalctl -e -u heartbeat; nginx -t",
    "keepalived": "journalctl -e -t steadfast-run; systemctl cat keepalived",
    "pacemaker": "crm_mon -1 --inactive; crm_mon --one-shot --include=bans,failcounts; cibadmin --query; "
    "crm_verify --live-check --verbose; crm_resource --cleanup --resource web-server; crm_resource --refresh; "
    "crm_resource --clear --resource web; crm_resource --resource web --meta --delete-parameter target-role; "
    "crm_attribute --type crm_config --name stop-all-resources --delete; corosync-cfgtool -s; corosync-cfgtool -R; "
    "corosync-quorumtool -s; corosync-cmapctl nodelist; fence_ipmilan --help; journalctl -u corosync -u pacemaker",
    "redis_cluster": "journalctl -u steadfast-redis@7000",
    "tomcat": "journalctl -u steadfast-tomcat@main",
}
only_for = pytest.mark.only_for


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    """The mark ``only_for`` names releases, systems, or both."""
    mark = metafunc.definition.get_closest_marker("only_for")
    names = mark.args if mark else ()
    releases = [name for name in STAND_INS if name in names] or STAND_INS
    systems = [name for name in SYSTEMS if name in names] or SYSTEMS
    cases = [pytest.param((r, s), id=f"{STAND_INS[r].directory}-{s}") for r in releases for s in systems]
    metafunc.parametrize("example", cases, indirect=True, scope="module")


@pytest.fixture(scope="module")
def example(request: pytest.FixtureRequest) -> Iterator[Example]:
    release, system = request.param
    variables = {}
    if (release, system) == (EL, "tomcat"):
        archive = tomcat.ensure_archive("10.1.59")
        variables["tomcat_archive"] = {"file": archive["path"], "checksum": archive["checksum"]}
    machines = Example(system, STAND_INS[release].directory, variables, release)
    try:
        machines.boot()
        if release == UBUNTU:
            for node in machines.nodes:
                run(machines, node, "ufw allow 22/tcp && ufw --force enable")
        yield machines
    finally:
        if not os.environ.get("STEADFAST_KEEP"):
            machines.remove()


def run(example: Example, node: str, script: str) -> str:
    code, output = example.lab.execute(node, "sh", "-c", f"({script}) 2>&1", timeout=300)
    assert code == 0, f"{node}: {script}: {output}"
    return output


def read_starts(example: Example, units: str = UNITS) -> dict[str, str]:
    """Return node -> what changes if one of the units is started again, or an address moves."""
    script = f"systemctl show --property=Id,InvocationID {units} | paste - - - | sort; ip -brief address"
    return {node: run(example, node, script) for node in example.nodes}


def verify(example: Example) -> str:
    return example.check_playbook(f"steadfast.ha.{example.system}_verify")


def test_the_machines_have_the_defaults_of_their_distribution(example: Example) -> None:
    for script in DEFAULTS[example.release]:
        run(example, example.nodes[0], script)
    message = "It is {{ ansible_facts.distribution }} {{ ansible_facts.distribution_major_version }}."
    play = [{"hosts": example.nodes[0], "tasks": [{"debug": {"msg": message}}]}]
    (example.directory / "facts.yml").write_text(json.dumps(play), encoding="utf-8")
    assert ("It is Rocky 9." if example.release == EL else "It is Ubuntu 24.") in example.check_playbook("facts.yml")


def test_it_is_built_and_verified_and_a_second_run_changes_nothing(example: Example) -> None:
    example.provision()
    verify(example)
    assert not has_changed(example.provision())


def run_with_sudo(example: Example, node: str, command: str) -> str:
    return run(example, node, f"runuser -u admin -- sudo {command} </dev/null")


def test_the_printed_commands_work_with_sudo(example: Example) -> None:
    for command in f"{COMMANDS['']}; {COMMANDS[example.system]}".split("; "):
        run_with_sudo(example, example.nodes[0], command)
    run_with_sudo(example, example.nodes[0], "firewall-cmd --reload" if example.release == EL else "ufw reload")


@only_for("redis_cluster")
def test_the_remedy_of_the_checkup_works_with_sudo(example: Example) -> None:
    def list_commands() -> list[str]:
        example.check_playbook("steadfast.ha.checkup")
        report = json.loads((example.directory / "checkup/report.json").read_text(encoding="utf-8"))
        places = [place for finding in report["findings"] for place in finding["places"]]
        return [place["command"] for place in places if "set maxmemory" in place["command"]]

    page = (ROOT / "docs/systems/redis_cluster.md").read_text(encoding="utf-8")
    [printed] = re.findall(r"`sudo (sh -c .*?)`", page)
    printed = printed.replace("redis-cli", "valkey-cli") if example.release == EL else printed
    [port] = re.findall(rf"{example.find_address('db1')}:(\d+)@\S+ \S*slave", run_with_sudo(example, "db1", printed))
    setting = "config set maxmemory 32mb"
    run_with_sudo(example, "db1", printed.replace("7000", port).replace("cluster nodes", setting))
    [command] = list_commands()
    # Before that, sudo may warn of the host name.
    assert run_with_sudo(example, "db1", command).splitlines()[-1] == "OK"
    assert list_commands() == []


@only_for(UBUNTU)
def test_an_update_of_a_library_moves_nothing(example: Example) -> None:
    # keepalived only asks its nginx, and does not run it.
    units = UNITS.replace(" nginx", "") if example.system == "keepalived" else UNITS
    before = read_starts(example, units)
    others = read_starts(example, "ssh")
    for node in example.nodes:
        run(example, node, UPDATE_LIBRARY)
    assert read_starts(example, units) == before
    assert read_starts(example, "ssh") != others, "needrestart has not run"


@only_for(UBUNTU)
def test_maintain_restarts_what_that_update_needs(example: Example) -> None:
    assert "restart-pending" in verify(example)
    others = read_starts(example, "ssh")
    (example.directory / "patch.yml").write_text("- ansible.builtin.ping:\n", encoding="utf-8")
    example.check_playbook("steadfast.ha.maintain", "-e", "maintain_tasks=patch.yml")
    assert not re.search("restart-pending|restarted-by-needrestart", verify(example))
    assert [text.split()[:2] for text in read_starts(example, "ssh").values()] == [
        text.split()[:2] for text in others.values()
    ]


@only_for(UBUNTU, "keepalived")
def test_verify_names_what_an_update_would_restart_until_its_remedy_is_followed(example: Example) -> None:
    ours = "/etc/needrestart/conf.d/steadfast.conf"
    run(example, "web1", f"mv {ours} {ours}.away")
    output = " ".join(example.run_playbook("steadfast.ha.keepalived_verify")[1].split())
    assert "after an update of a library it restarts keepalived.service" in output
    assert "an automatic update of keepalived restarts keepalived.service" in output
    run(example, "web1", f"mv {ours}.away {ours}")
    for node in example.nodes:
        run(
            example,
            node,
            """echo 'Unattended-Upgrade::Package-Blacklist { "keepalived"; };' >/etc/apt/apt.conf.d/60a""",
        )
    assert "restarted-by-" not in verify(example)


@only_for(EL, "keepalived")
def test_our_installation_does_not_let_an_rpm_restart_its_unit(example: Example) -> None:
    # An older release in the database makes the next installation an upgrade.
    for node in example.nodes:
        run(example, node, PRETEND_OLD_RPM)
    before = read_starts(example)
    include = {"include_role": {"name": "steadfast.ha.cluster", "tasks_from": "install_packages"}}
    variables = {"cluster_packages": ["keepalived"], "cluster_package_state": "latest"}
    play = {"hosts": "keepalived", "become": True, "vars": variables, "tasks": [include]}
    (example.directory / "install.yml").write_text(json.dumps([play]), encoding="utf-8")
    assert has_changed(example.check_playbook("install.yml"))
    assert read_starts(example) == before


@only_for(EL, "pacemaker")
def test_the_stickiness_of_the_role_is_in_force(example: Example) -> None:
    assert run(example, "web1", "crm_resource -r web-server --meta --get-parameter resource-stickiness") == "100"


@only_for("heartbeat", "keepalived", "pacemaker", "redis_cluster")
def test_a_drill_passes(example: Example) -> None:
    example.check_playbook("steadfast.ha.drill", "-e", "drill_confirm=yes drill_fault=isolate")
    report = json.loads((example.directory / "build/drill/report.json").read_text(encoding="utf-8"))
    assert {entry["verdict"] for entry in report["runs"]} == {"pass"}


def test_it_is_uninstalled(example: Example) -> None:
    for system in reversed(example.systems):
        uninstall = (f"steadfast.ha.{system}_uninstall", "-e", "ha_confirm=yes")
        example.check_playbook(*uninstall)
        assert not has_changed(example.check_playbook(*uninstall))
    for node in example.nodes:
        run(example, node, "test ! -e /etc/needrestart/conf.d/steadfast.conf && ! command -v hbctl")
