# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""``examples/site`` as its page describes it: an account without sudo runs plain Ansible over SSH.

With ``STEADFAST_KEEP=1`` the machines stay at the end, and the next run goes on with them.
"""

from __future__ import annotations

import os
import re
import shlex
import shutil
import subprocess
import sys
from collections.abc import Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
import yaml
from steadfast_examples import HERE, ROOT
from steadfast_user import UserExample

pytestmark = pytest.mark.logged

SOURCE = ROOT / "examples" / "site"
PAGE = (ROOT / "docs" / "systems" / "site.md").read_text(encoding="utf-8")
SHOP = ("shop1", "shop2")
API = ("api1", "api2")


class Site(UserExample):
    """Only the addresses, the key for SSH and the limits of containers differ from the example."""

    @property
    def system(self) -> str:
        return "site"

    @property
    def groups(self) -> Mapping[str, tuple[str, ...]]:
        return {"lb": (*SHOP, *API), "cache": ("cache1", "cache2", "cache3")}

    @property
    def inventories(self) -> list[str]:
        return []

    def write_inventory(self) -> None:
        shutil.copytree(SOURCE, self.directory, dirs_exist_ok=True)
        inventory = self.directory / "inventory"
        lab = yaml.safe_load(self._lab_inventory.read_text())["all"]
        network = lab["vars"]["lab_networks"]["service"]
        addresses = dict(
            zip(["192.0.2.0", "192.0.2.10", "192.0.2.20"], [network["ipv4"].split("/")[0], *network["vips"]])
        )
        for host, address in re.findall(r"(\w+): {ansible_host: (.*)}", (inventory / "hosts.yml").read_text()):
            addresses[address] = lab["hosts"][host]["lab_addresses"]["service"]
        for path in inventory.rglob("*.yml"):
            path.write_text(re.sub(r"192\.0\.2\.\d+", lambda match: addresses[match[0]], path.read_text()))
        shutil.copy(HERE / "examples" / "redis_cluster.yml", inventory / "group_vars" / "cache" / "lab.yml")
        connection = {
            "ansible_ssh_private_key_file": str(self.directory / "key"),
            "ansible_ssh_common_args": "-q -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null",
        }
        (inventory / "lab.yml").write_text(yaml.safe_dump({"all": {"vars": connection}}))
        (self.directory / "variables.yml").write_text("{}")

    def _list_wrappers(self, by_lab: bool) -> list[str]:
        """The lab's own plays must not use the vault and the fact cache of the operator."""
        return [*super()._list_wrappers(by_lab), *([f"ANSIBLE_CONFIG={ROOT}/ansible.cfg"] if by_lab else [])]

    def create_vault(self) -> None:
        script = re.findall(r"(?s)```sh\n(.*?)```", PAGE)[0]
        command = [*self._list_wrappers(False), f"PATH={Path(sys.executable).parent}:/usr/bin", "sh", "-ec", script]
        subprocess.run(command, check=True, stdin=subprocess.DEVNULL, capture_output=True)

    def fetch(self, group: str) -> str:
        """Return the status and the page that a client gets at the VIP of a pair."""
        variables = yaml.safe_load((self.directory / "inventory" / "group_vars" / f"{group}.yml").read_text())
        script = f"exec 3<>/dev/tcp/{variables['lb_vip'].split('/')[0]}/80; printf 'GET / HTTP/1.0\\n\\n' >&3; cat <&3"
        words = self.shell("client", f"timeout 20 bash -c {shlex.quote(script)}").split()
        return f"{words[1]} {words[-1]}"


@pytest.fixture(scope="module", name="site")
def _site() -> Iterator[Site]:
    site = Site("site")
    is_kept = bool(os.environ.get("STEADFAST_KEEP"))
    mark = site.directory / "built"
    try:
        if is_kept and mark.exists():
            site.install_collection()
        else:
            site.boot()
            site.create_vault()
            site.check_playbook("site.yml")
            mark.touch()
        yield site
    finally:
        if not is_kept:
            mark.unlink(missing_ok=True)
            site.remove()


def count_changes(output: str) -> dict[str, int]:
    counts = re.findall(r"(?m)^(\S+) +: ok=\d+ +changed=(\d+)", output)
    return {host: int(count) for host, count in counts if host != "localhost"}


def test_each_cluster_serves_and_knows_only_its_own_members(site: Site) -> None:
    assert site.fetch("lb_shop").startswith("200 shop")
    assert site.fetch("lb_api").startswith("200 api")
    assert "api" not in site.shell("shop1", "cat /etc/steadfast/openings.json")
    assert "17000" in site.shell("cache1", "nft list table inet steadfast")
    assert not [node for node in site.nodes if "steadfast" in site.shell(node, "cat /etc/hosts")]


def test_the_password_is_from_the_vault_and_in_no_log_or_cache(site: Site) -> None:
    password = site.shell("cache1", "cat /etc/steadfast-redis/password").strip()
    assert password.startswith("pw-")
    cached = list(site.directory.glob("home/.cache/site-facts/*"))
    assert len(cached) >= len(site.nodes)
    assert not [path for path in (site.directory / "log", *cached) if password in path.read_text()]


def test_a_second_run_changes_nothing(site: Site) -> None:
    assert count_changes(site.check_playbook("site.yml")) == dict.fromkeys(site.nodes, 0)


@pytest.mark.parametrize(("system", "group"), [("keepalived", "lb"), ("redis_cluster", "cache")])
def test_our_own_playbook_changes_nothing(site: Site, system: str, group: str) -> None:
    assert count_changes(site.check_playbook(f"steadfast.ha.{system}")) == dict.fromkeys(site.groups[group], 0)


def test_a_run_with_limit_passes(site: Site) -> None:
    assert count_changes(site.check_playbook("site.yml", "--limit", "shop2,cache2")) == {"shop2": 0, "cache2": 0}


@pytest.mark.parametrize("serial", ["1", "100%"])
def test_the_handler_of_the_own_role_repairs_a_502(site: Site, serial: str) -> None:
    site.write_file("repair.yml", (SOURCE / "deploy.yml").read_text().replace("serial: 1", f"serial: {serial}"))
    for node in SHOP:
        site.shell(
            node, "sed -i 's/return 200/return 502/' /etc/nginx/sites-available/default; nginx -s reload; sleep 1"
        )
    assert site.fetch("lb_shop").startswith("502")
    assert count_changes(site.check_playbook("repair.yml", "--limit", "lb_shop")) == dict.fromkeys(SHOP, 2)
    assert site.fetch("lb_shop").startswith("200")


def test_the_site_fails_after_it_has_ended_the_service(site: Site) -> None:
    template = site.directory / "roles" / "web" / "templates" / "site.conf.j2"
    sound = template.read_text()
    template.write_text(sound.replace("return 200", "return 502"))
    code, output = site.run_playbook("site.yml", "--limit", "lb_shop,api1")
    template.write_text(sound)
    site.check_playbook("site.yml", "--limit", "lb_shop,api1")
    assert code
    assert "tasks_from: verify" in " ".join(output.split())
    assert re.findall(r"(?m)^(\S+) +: .* failed=1", output) == list(SHOP)


def test_verify_fails_for_a_stopped_standby_and_a_run_does_not(site: Site) -> None:
    standby = next(node for node in API if site.fetch("lb_api") != f"200 {node}")
    site.shell(standby, "systemctl stop keepalived")
    verify = ("steadfast.ha.keepalived_verify", "--limit", "lb_api")
    code, output = site.run_playbook(*verify)
    site.check_playbook(*verify, "-e", "ha_accept=no-standby")
    site.check_playbook("steadfast.ha.keepalived", "--limit", "lb_api")
    site.shell(standby, "systemctl start keepalived")
    assert code
    assert "no-standby" in output
    site.check_playbook(*verify)


@pytest.mark.parametrize("has_cache", [True, False])
def test_the_commands_of_the_page_work_with_a_fact_in_a_variable(site: Site, has_cache: bool) -> None:
    commands = re.findall(r"(?m)^\$ ansible-playbook (steadfast.*)", PAGE)
    assert len(commands) == 4
    for command in commands:
        site.check_playbook(*command.split(), *([] if has_cache else ["--flush-cache"]))
        if "_drain" in command:
            assert site.fetch("lb_shop") == "200 shop2"


def test_of_two_drains_at_once_one_is_refused(site: Site) -> None:
    with ThreadPoolExecutor() as pool:
        runs = pool.map(lambda node: site.run_playbook("steadfast.ha.keepalived_drain", "-e", f"ha_node={node}"), API)
    drained = [node for node, (code, _output) in zip(API, runs) if not code]
    assert len(drained) == 1
    assert site.fetch("lb_api") in [f"200 {node}" for node in API if node not in drained]
    site.check_playbook("steadfast.ha.keepalived_undrain", "-e", f"ha_node={drained[0]}")
