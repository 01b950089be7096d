# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lab makes nodes of a container image that has no init, no Python, and forbids services to start."""

from __future__ import annotations

import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest

from plugins.plugin_utils.lab import images, lifecycle
from plugins.plugin_utils.lab.engine import find_engine
from plugins.plugin_utils.lab.identity import Identity, find_checkout_root

pytestmark = [pytest.mark.slow, pytest.mark.needs_root]
BASE = f"{images.REPOSITORY}:plain-trixie"


@pytest.fixture
def base_image(tmp_path: Path) -> Iterator[str]:
    """Return an image like the one that Debian publishes for containers. `lab clean` removes it."""
    if not find_engine().has_image(BASE):
        forbid = 'printf "#!/bin/sh\\nexit 101\\n" > "$1/usr/sbin/policy-rc.d"; chmod +x "$1/usr/sbin/policy-rc.d"'
        options = ["--variant=minbase", "--keyring=/usr/share/keyrings/debian-archive-keyring.gpg"]
        archive = str(tmp_path / "root.tar")
        sources = images.list_apt_sources("trixie")
        subprocess.run(["mmdebstrap", *options, f"--customize-hook={forbid}", "trixie", archive, *sources], check=True)
        find_engine().import_image(archive, BASE)
    yield BASE
    lifecycle.down(Identity(find_checkout_root(), "itest-image"))


def test_a_node_of_another_image_installs_a_service_and_survives_a_power_cycle(base_image: str, tmp_path: Path) -> None:
    (tmp_path / "lab.yml").write_text("lab: itest-image\nrelease: bookworm\nnodes: {node1: {}}\n")
    lab = lifecycle.up(find_checkout_root(), tmp_path / "lab.yml", base_image=base_image)
    assert (lab.state.plan.release, lab.state.plan.os_family) == ("trixie", "Debian")

    def run(command: str) -> tuple[int, str]:
        return lab.engine.execute(lab.container("node1"), "sh", "-ec", command, timeout=300)

    assert run("systemctl is-system-running; python3 -c 'import apt'") == (0, "running")
    assert run("cat /etc/hosts") == (0, images.FILES["/etc/hosts"].strip())
    assert run("apt-get update; apt-get install --yes --no-install-recommends nginx-light")[0] == 0
    assert run("systemctl is-active nginx") == (0, "active")
    lab.power_off("node1")
    lab.power_on("node1")
    assert run("systemctl is-active nginx") == (0, "active")
