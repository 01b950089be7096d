# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Pairs with one VIP and one check each, built by our role keepalived or by the role evrardjp.keepalived."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

import yaml
from steadfast_examples import ROOT
from steadfast_user import OPERATOR_UID, UserExample

_CHECK = "/usr/bin/systemctl is-active --quiet nginx"
_ROUTER_ID = "{{ inventory_hostname }}-changed"
#: It has the two collections that the public role uses.
_COMMUNITY_PACKAGE = "ansible==15.1.0"
#: Without them, keepalived refuses a file with a check.
_PUBLIC_GLOBALS = ("enable_script_security", "script_user nobody nogroup")
_PUBLIC_PLAY = {"hosts": "keepalived", "become": True, "roles": ["public"]}


@dataclass(frozen=True)
class Pairs(UserExample):
    """The machines of the first example of keepalived, for any number of pairs."""

    count: int = 1
    #: a checkout of the public role. None for ours.
    public_role: Path | None = None

    @property
    def groups(self) -> Mapping[str, tuple[str, ...]]:
        """Pair -> its machines."""
        return {f"pair{number}": (f"web{number}a", f"web{number}b") for number in range(self.count)}

    @property
    def playbook(self) -> str:
        """What builds the pairs."""
        return "public.yml" if self.public_role else "steadfast.ha.keepalived"

    @property
    def setting(self) -> Mapping[str, object]:
        """The variables of a change that needs a reload."""
        if self.public_role:
            return {"keepalived_global_defs": [*_PUBLIC_GLOBALS, f"router_id {_ROUTER_ID}"]}
        return {"keepalived_router_id": _ROUTER_ID}

    def write_inventory(self) -> None:
        """Give both roles the same VIPs and the same check."""
        lab = self._read_lab_inventory()
        network = lab["vars"]["lab_networks"]["service"]
        pairs = {
            name: {
                "hosts": dict.fromkeys(hosts),
                "vars": self._describe_pair(name, 51 + number, f"{network['vips'][number]}/{network['prefix']}"),
            }
            for number, (name, hosts) in enumerate(self.groups.items())
        }
        # On Debian 12, keepalived's test of this file ends by a signal, and the public role takes that for a refusal.
        variables = {"keepalived_config_testable": False} if self.public_role else {}
        (self.directory / "variables.yml").write_text(yaml.safe_dump(variables), encoding="utf-8")
        (self.directory / "inventory.yml").write_text(yaml.safe_dump({"keepalived": {"children": pairs}}), "utf-8")
        self._write_connections(lab)

    def _describe_pair(self, name: str, router_id: int, vip: str) -> Mapping[str, object]:
        if not self.public_role:
            instance = {"name": "web", "virtual_router_id": router_id, "addresses": [vip]}
            return {
                "keepalived_group": name,
                # The public role sets no firewall either.
                "ha_accept": ["vrrp-open"],
                "keepalived_instances": [{**instance, "health_checks": [{"command": _CHECK}]}],
            }
        return {
            "keepalived_global_defs": list(_PUBLIC_GLOBALS),
            "keepalived_scripts": {"web": {"check_script": _CHECK}},
            "keepalived_instances": {
                "web": {
                    "interface": "eth0",
                    "state": "BACKUP",
                    "virtual_router_id": router_id,
                    "priority": "{{ 100 if inventory_hostname is search('a$') else 90 }}",
                    "vips": [vip],
                    "track_scripts": ["web"],
                }
            },
        }

    def boot(self) -> None:
        """Boot new machines, and give the operator the public role. Raises RuntimeError."""
        super().boot()
        if not self.public_role:
            return
        shutil.copytree(self.public_role, self.directory / "roles" / "public", ignore=shutil.ignore_patterns(".git"))
        for name in ("ansible/posix", "community/general"):
            shutil.copytree(_fetch_collections() / name, self.directory / "collections" / "ansible_collections" / name)
        self.write_file("public.yml", yaml.safe_dump([_PUBLIC_PLAY]))
        os.chown(self.directory / "roles", OPERATOR_UID, OPERATOR_UID)


def _fetch_collections() -> Path:
    target = ROOT / ".cache" / _COMMUNITY_PACKAGE.replace("==", "-")
    if not target.exists():
        options = ["--quiet", "--no-deps", "--no-compile", "--target", str(target)]
        subprocess.run([sys.executable, "-m", "pip", "install", *options, _COMMUNITY_PACKAGE], check=True)
    return target / "ansible_collections"
