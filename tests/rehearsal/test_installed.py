# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""``examples/site`` on a copy that ansible-galaxy has installed. Nothing of this checkout is used, but its Ansible."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from pathlib import Path
from typing import TYPE_CHECKING

import pytest
from steadfast_examples import ROOT

if TYPE_CHECKING:
    from tests.rehearsal.conftest import Site

pytestmark = pytest.mark.logged

PROGRAMS = Path(sys.executable).parent


def install(site: Site, source: str) -> None:
    shutil.copytree(ROOT / "examples" / "site", site.directory, dirs_exist_ok=True)
    command = [PROGRAMS / "ansible-galaxy", "collection", "install", "--collections-path=collections", source]
    subprocess.run(command, cwd=site.directory, stdin=subprocess.DEVNULL, capture_output=True, check=True)
    site.program = site.directory / "collections/ansible_collections/steadfast/ha/rehearsal/rehearse"
    site.inventory = "inventory"


def check_pass(site: Site, *options: str) -> None:
    assert site.rehearse(*options, PATH=f"{PROGRAMS}:{os.environ['PATH']}") == 0
    assert site.read_report()["about"]["steadfast.ha"].endswith(str(site.program.parents[1]))


def test_the_archive_rehearses_the_example(site: Site) -> None:
    [archive] = ROOT.glob("build/steadfast-ha-*.tar.gz")
    install(site, str(archive))
    check_pass(site)
    assert {run["verdict"] for run in site.read_report()["runs"]} == {"pass"}


def test_an_installation_from_git_rehearses_the_example(site: Site) -> None:
    install(site, f"git+file://{ROOT}")
    check_pass(site, "--only-runs")
