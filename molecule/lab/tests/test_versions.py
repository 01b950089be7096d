# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The version of the system under test can be read. It is saved for the page of tested versions."""

from __future__ import annotations

import importlib.metadata
import json
import os
import re
from pathlib import Path
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from testinfra.host import Host

    from plugins.plugin_utils.lab import Lab

#: System -> a command that prints the version, and the pattern of its parts.
VERSIONS = {
    "heartbeat": ("hbctl status --json", r'"version": *"(\d+\.\d+\.\d+)'),
    "keepalived": ("keepalived --version 2>&1", r"Keepalived v([\d.]+)"),
    "pacemaker": ("pacemakerd --version", r"Pacemaker ([\d.]+)"),
    "redis_cluster": (
        "/proc/$(pgrep --oldest '^(redis|valkey)-server')/exe --version",
        r"(?:Redis|(Valkey)) server v=([\d.]+)",
    ),
    "elasticsearch": ("ls -l /proc/$(pgrep --newest java)/fd", r"/lib/elasticsearch-([\d.]+)\.jar"),
    "tomcat": (
        "journalctl --unit='steadfast-tomcat@*' --output=cat --grep='Server version name' --lines=1",
        r"Apache Tomcat/([\d.]+)",
    ),
}
#: Scenario -> the system that it builds, breaks and builds again. The other scenarios are about something else.
SCENARIOS = {
    **{system: system for system in VERSIONS},
    "redis_single_host": "redis_cluster",
    "tomcat_mod_jk": "tomcat",
    "tomcat_single_host": "tomcat",
}


def test_the_version_under_test_is_known(lab: Lab, hosts: dict[str, Host], proof: Path) -> None:
    plan = lab.state.plan
    run = {"release": plan.release, "ansible_core": importlib.metadata.version("ansible-core")}
    if system := SCENARIOS.get(plan.lab):
        command, pattern = VERSIONS[system]
        output = hosts[next(node.name for node in plan.nodes if system in node.groups)].check_output(command)
        match = re.search(pattern, output)
        assert match, output
        run.update(system=system, version=" ".join(filter(None, match.groups())))
    Path(os.environ.get("STEADFAST_VERSIONS") or proof / "versions.json").write_text(json.dumps(run))
