# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The parsers read what a real Apache with mod_jk reads, whatever the layout of the files."""

from __future__ import annotations

import random
from typing import Any

import pytest
from module_utils.systems.tomcat.config.lines import split_text
from module_utils.systems.tomcat.config.mod_jk.parser import find_worker
from module_utils.systems.tomcat.config.mod_jk.workers_parser import parse_workers
from module_utils.systems.tomcat.read import status
from tomcat_cluster import make_application, parse_balancer

#: Directives that the status worker shows under the same name.
SHOWN = ("port", "route", "lbfactor", "max_packet_size", "reply_timeout")


def write_variant(chance: random.Random, name: str, values: dict[str, str]) -> list[str]:
    """Return lines that give a worker these values, each in one of the ways that mod_jk accepts."""
    parent = chance.choice([f"worker.{name}-t", f"{name}t"])
    grandparent = f"shared.{name}.base"
    lines = [f"worker.{name}.reference={parent}", f"{parent}.reference={grandparent}", f"{grandparent}.type=ajp13"]
    for directive, value in values.items():
        key = f"worker.{name}.{directive}"
        wrong = {"activation": "active", "route": "wrong"}.get(directive, "9216")
        ways = [
            [f"{key}={value}"],
            [f"\t {key} = {value}  # {key}={wrong}\r"],
            [f"{name}_{directive}={value}", f"{key}=$({name}_{directive})"],
            [
                f"{name}{directive}1={value[:1]}",
                f"{name}{directive}2=$({name}{directive}1)",
                f"{key}=$({name}{directive}2){value[1:]}",
            ],
            [f"{parent}.{directive}={value}", f"{grandparent}.{directive}={wrong}"],
            [f"{key}={value}", f"{parent}.{directive}={wrong}"],
            [f"{grandparent}.{directive}={value}", f"{key}=", f"{key} {wrong}"],
            [f"{key}={wrong}", f"{key}={value}"],
        ]
        if directive == "route":
            ways += [
                [f"worker.{name}.jvm_route={value}"],
                [f"{parent}.route={value}", f"worker.{name}.jvm_route=wrong"],
            ]
        if directive == "activation":
            ways += [
                [f"worker.{name}.{value}=True"],
                [f"{key}={value[0].upper()}xyz"],
                [f"{key}={value}", f"worker.{name}.stopped=1"],
            ]
        if directive == "max_packet_size":
            ways.append([f"{key}={int(value) // 1024}k"])
        lines += chance.choice(ways)
    return [*lines, f"worker.{name}.maintain=60", f"worker.farm.balance_workers={name}"]


def test_mod_jk_and_the_parser_agree_on_generated_workers(local_apache: Any) -> None:
    chance = random.Random(1)
    workers = {}
    lines = ["worker.list=farm", "worker.farm.type=lb"]
    for number in range(60):
        workers[f"w{number}"] = {
            "port": str(20000 + number),
            "route": f"r{number}",
            "lbfactor": str(chance.randint(1, 99)),
            "max_packet_size": str(1024 * chance.randint(10, 64)),
            "reply_timeout": str(chance.randint(1000, 9000)),
            "activation": chance.choice(["disabled", "stopped"]),
        }
        lines += write_variant(chance, f"w{number}", workers[f"w{number}"])
    text = "\n".join(lines) + "\n"
    template = local_apache.root.parent / "my-workers.j2"
    template.write_text("{% include 'workers.properties.j2' %}\n\n" + text)
    assert local_apache.balancer(mod_jk_workers_template=str(template)).apply() == (True, "")

    url = parse_balancer(local_apache.cluster).status_url
    parsed = parse_workers(split_text(text, ""))
    assert parsed.errors == []
    shown = dict(line.split("=", 1) for line in status.send_command(url, "list").splitlines() if "=" in line)
    members = [member for member in status.read_members(url) if member.balancer == "farm"]
    assert [member.name for member in members] == parsed.workers["farm"].members == list(workers)
    for member in members:
        of_mod_jk = {name: shown[f"worker.{member.name}.{name}"] for name in SHOWN}
        of_parser = {name: parsed.workers[member.name].directives[name] for name in workers[member.name]}
        assert {**of_mod_jk, "activation": member.activation} == of_parser == workers[member.name]


@pytest.mark.parametrize(
    ("main", "body"),
    [
        ("", "jkmount \"/a/*\" \\\n   app1\n# JkMount /b/* app2\n\tJKMOUNT\t/b|/*\t'app2'"),
        ("Define TARGET app2", "<IfModule mod_jk.c>\nJkMount /* ${TARGET}\nJkUnMount /a/*.gif *\n</IfModule>"),
        ("JkMount /a/* app1", "JkMount /b/* app2"),
        ("JkMount /a/* app1", "JkMountCopy On\nJkMount /b/* app2"),
        ("JkMountCopy All\nJkMount /* app1", "JkUnMount /b/* app1"),
        ("", "<Location /b>\nJkMount app2\n</Location>\n# a comment goes on \\\nJkMount /a/* app1"),
    ],
)
def test_apache_and_the_parser_agree_on_the_worker_of_each_path(local_apache: Any, main: str, body: str) -> None:
    template = local_apache.root.parent / "my-site.conf"
    template.write_text(
        f"{main}\n<virtualhost {local_apache.address}:{local_apache.port} >\nServerName a\n{body}\n</VirtualHost>\n"
    )
    variables = {"mod_jk_site_template": str(template), "applications": [make_application("ROOT")]}
    local_apache.serve({"mounts": ["/1 app1", "/2 app2"]}, **variables)
    [site] = parse_balancer(local_apache.cluster).sites
    for path in ("/a/x", "/a/x.gif", "/b", "/b/x", "/c"):
        assert local_apache.get(path).split()[0] == (find_worker(site.rules, path) or "404"), path
