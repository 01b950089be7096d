# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The README of each role lists what the role touches on a machine. ``tests/examples`` checks the footprints."""

from __future__ import annotations

import re
from collections.abc import Iterable
from fnmatch import fnmatchcase

import node_platforms
import pytest
from first_examples import SYSTEMS, make_facts, make_run
from module_utils.node.scope import VARIABLES
from pipeline_run import ROOT

PARTS = ("units", "last_units", "paths", "secrets", "directories", "data", "users", "groups", "packages")


def read_section(role: str) -> str:
    text = (ROOT / "roles" / role / "README.md").read_text(encoding="utf-8")
    return text.partition("## What it touches on a machine")[2].partition("\n## ")[0]


def find_unlisted(names: Iterable[str], *roles: str) -> list[str]:
    """A directory stands for its content, and a unit for its files."""
    patterns = [word for role in roles for word in re.findall(r"`(.+?)`", read_section(role))]
    patterns += [word[:-1] + end for word in patterns if word.endswith("/") for end in ("", "/*")]
    names = [re.sub(r"^/etc/systemd/system/([^/]+?)(\.d/.*)?$", r"\1", name) for name in names]
    return [name for name in names if not any(fnmatchcase(name, pattern) for pattern in patterns)]


def test_each_role_has_the_section() -> None:
    assert [path for path in ROOT.glob("roles/*/README.md") if not read_section(path.parent.name)] == []


@pytest.mark.parametrize("name", SYSTEMS)
def test_the_footprint_of_a_system_is_listed(name: str) -> None:
    system = SYSTEMS[name]
    run = make_run(name, make_facts("Debian 13"))
    cluster = run.render()
    for host, node in cluster.nodes.items():
        variables = {key.removeprefix(f"{name}_"): value for key, value in run._variables[host].items()}
        footprint = system.describe_footprint(variables, node.params, node.config)
        names = [entry for part in PARTS for entry in getattr(footprint, part)]
        for path in footprint.kernel_settings:
            names.append(path.removeprefix("/proc/sys/").replace("/", ".") if path.startswith("/proc") else path)
        names += run.resolve_role_variable(host, f"__{name}_needs").get("sysctl", {})
        assert find_unlisted(names, name, *system.other_roles) == []


@pytest.mark.parametrize("platform", node_platforms.SPEC["platforms"])
def test_the_files_and_switches_of_the_role_node_are_listed(platform: str) -> None:
    paths = re.findall(r"(?m)^--- (/.*)", node_platforms.render_plan(platform))
    assert paths
    assert find_unlisted([*paths, *(name for names in VARIABLES.values() for name in names)], "node") == []
