# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""All that Ansible has printed in a scenario shows no secret, hides nothing else, and has no deprecation warning."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING

from steadfast_output import find_output_faults, read_secrets

if TYPE_CHECKING:
    from testinfra.host import Host

    from plugins.plugin_utils.lab import Lab

#: Scenarios that end without a secret in one of these files.
WITHOUT_SECRETS = ("elasticsearch", "node", "tutorials")


def test_the_output_shows_no_secret_and_hides_nothing_else(lab: Lab, hosts: dict[str, Host], proof: Path) -> None:
    output = (proof.parents[1] / "log" / f"output-{lab.identity.lab}.log").read_text()
    assert "PLAY RECAP" in output
    secrets = read_secrets(lab, hosts)
    assert secrets or lab.identity.lab in WITHOUT_SECRETS
    assert find_output_faults(output, {*secrets, lab.state.power_token}) == []
