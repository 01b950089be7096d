# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Bad input is refused before anything is built, with what to do. These cases need Ansible to read the inventory."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path
from typing import TYPE_CHECKING

import pytest

if TYPE_CHECKING:
    from tests.rehearsal.conftest import Site

#: It asks a server, as one for a cloud does.
DYNAMIC = "#!/usr/bin/env python3\nimport socket\nsocket.create_connection(('192.0.2.99', 443), 3)\n"
SWITCH = [{"name": "switch", "agent": "fence_apc_snmp", "ports": {"web1": 1, "web2": 2}}]


def check_refusal(site: Site, *words: str, **variables: str) -> None:
    assert site.rehearse(**variables) == 2
    assert [text for text in words if text not in " ".join(site.output.split())] == []
    assert "building a twin" not in site.output


def encrypt(site: Site, *arguments: str) -> str:
    (site.directory.parent / "password").write_text("of the vault")
    command = [Path(sys.executable).with_name("ansible-vault"), *arguments, "--vault-password-file=../password"]
    result = subprocess.run(
        command, cwd=site.directory, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=True
    )
    return result.stdout


@pytest.mark.parametrize(
    ("variables", "words"),
    [
        ({"ansible_host": "web2.invalid"}, ["no address is known for web2.invalid", "addresses: {web2.invalid:"]),
        ({"ansible_connection": "winrm"}, ["web2 has the connection winrm", "leave_out"]),
        ({"heartbeat_watchdog": "/dev/watchdog"}, ["needs a watchdog on web2", "heartbeat_watchdog: ''"]),
        ({"pacemaker_fence_devices": SWITCH}, ["cannot simulate the device of fence_apc_snmp", "fence_ipmilan"]),
    ],
    ids=["name", "connection", "watchdog", "agent"],
)
def test_a_host_that_no_twin_can_have(site: Site, variables: object, words: list[str]) -> None:
    site.write_example("readme")
    site.write("host_vars/web2.yml", variables)
    check_refusal(site, *words)


def test_more_hosts_than_the_memory_holds(site: Site) -> None:
    hosts = {f"es{number}": {"ansible_host": f"192.0.2.{number}"} for number in range(10, 20)}
    site.write("inventory.yml", {"elasticsearch": {"hosts": hosts}})
    check_refusal(site, "the 10 hosts need about", "elasticsearch_heap")


def test_a_dynamic_inventory_that_needs_the_network(site: Site) -> None:
    site.write("inventory.yml", DYNAMIC)
    (site.directory / "inventory.yml").chmod(0o755)
    check_refusal(site, "has no network", "ansible-inventory")


def test_a_mistake_in_the_yaml_of_the_inventory(site: Site) -> None:
    site.write("inventory.yml", "heartbeat:\n  hosts: {web1: {}\n  vars: {}\n")
    check_refusal(site, "inventory.yml:3: YAML parsing failed")
    assert "dynamic" not in site.output


def test_a_mistake_in_the_yaml_of_variables(site: Site) -> None:
    site.write_example("readme")
    site.write("group_vars/all.yml", "a: !unsafe text\nb: {{ a }}\n")
    check_refusal(site, f"Correct {site.directory}/group_vars/all.yml:2,")


def test_a_role_that_is_not_installed(site: Site) -> None:
    site.write_example("readme")
    site.write("site.yml", [{"hosts": "all", "roles": ["vendor.web"]}])
    check_refusal(site, "vendor.web", "install them first")


def test_an_encrypted_file_needs_the_password(site: Site) -> None:
    site.write_example("readme")
    site.write("group_vars/all.yml", {"heartbeat_watchdog": "/dev/watchdog"})
    encrypt(site, "encrypt", "group_vars/all.yml")
    check_refusal(site, "ANSIBLE_VAULT_PASSWORD_FILE")
    # With the password, the next refusal shows that the file was read.
    site.write("ansible.cfg", "[defaults]\nvault_password_file = ../password\n")
    check_refusal(site, "needs a watchdog")


def test_an_encrypted_value_of_a_play_needs_the_password_or_a_stand_in(site: Site) -> None:
    site.write_example("readme")
    value = encrypt(site, "encrypt_string", "/dev/watchdog")
    site.write("site.yml", f"- hosts: all\n  vars:\n    heartbeat_watchdog: {value}\n")
    check_refusal(site, "Vault cannot decrypt heartbeat_watchdog", "stand-in")
    site.write("rehearsal.yml", {"variables": {"heartbeat_watchdog": "/dev/watchdog1"}})
    check_refusal(site, "needs a watchdog")
