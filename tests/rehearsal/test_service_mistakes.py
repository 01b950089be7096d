# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The standard series finds a check that proves nothing, and a service that cannot take over.

These are the drills of a rehearsal. All cases of a system share one lab, because a twin for each takes minutes.
"""

from __future__ import annotations

import json
import shutil
from collections.abc import Iterator
from typing import Any

import pytest
import yaml
from steadfast_examples import Example
from steadfast_verbs import open_example

pytestmark = pytest.mark.logged
STOPPED = "nginx.service is stopped on the serving node"
FROZEN = "nginx.service is frozen on the serving node"


def drill(example: Example, timeout_s: int = 120) -> tuple[int, str, dict[str, Any]]:
    """Return the exit code, the output in one line, and the runs by their titles."""
    directory = example.directory / "build/drill"
    shutil.rmtree(directory, ignore_errors=True)
    variables = f"drill_confirm=yes drill_baseline_ms=500 drill_steady_ms=1500 drill_timeout_seconds={timeout_s}"
    code, output = example.run_playbook("steadfast.ha.drill", "-e", variables)
    runs = json.loads((directory / "report.json").read_text(encoding="utf-8"))["runs"]
    return code, " ".join(output.split()), {run["title"]: run for run in runs}


def check_sound_cluster(example: Example) -> None:
    code, output, runs = drill(example)
    assert code == 0, output[-3000:]
    assert output.index("is nginx.service, which has port 80") < output.index("stops nginx.service")
    assert all(runs[title]["probes"][1]["measures"]["outage_us"] for title in (STOPPED, FROZEN))
    assert "health check was not tried" not in output
    assert "Printing" not in json.dumps(runs)


class TestKeepalived:
    @pytest.fixture(scope="class")
    @staticmethod
    def example() -> Iterator[Example]:
        with open_example(Example("keepalived", "mistakes")) as built:
            yield built

    def test_a_sound_check_passes(self, example: Example) -> None:
        check_sound_cluster(example)

    @pytest.mark.parametrize(
        ("command", "cause"),
        [
            ("/usr/local/bin/check-web", "Repair the check: it has to ask nginx.service"),
            (
                "/usr/bin/systemctl is-active systemd-journald",
                "The cluster watches systemd-journald.service, but clients use nginx.service at port 80",
            ),
        ],
        ids=["cannot_fail", "wrong_service"],
    )
    def test_a_useless_check_fails(self, example: Example, command: str, cause: str) -> None:
        script = "printf '#!/bin/sh\\nsystemctl is-active nginx || true\\n' >$0; chmod 755 $0"
        for node in example.nodes:
            assert example.lab.execute(node, "sh", "-ec", script, "/usr/local/bin/check-web")[0] == 0
        path = example.directory / "inventory.yml"
        inventory = yaml.safe_load(path.read_text(encoding="utf-8"))
        [instance] = inventory["all"]["children"]["keepalived"]["vars"]["keepalived_instances"]
        instance["health_checks"] = [{"command": command}]
        path.write_text(yaml.safe_dump(inventory), encoding="utf-8")
        example.provision()
        code, output, runs = drill(example)
        assert code
        assert [title for title, run in runs.items() if run["verdict"] == "fail"] == [STOPPED]
        assert cause in runs[STOPPED]["failure"]
        assert cause in output.rpartition("drills failed")[2]
        assert "accept" not in output
        assert "not tried with nginx.service frozen" in output


class TestHeartbeat:
    @pytest.fixture(scope="class")
    @staticmethod
    def example() -> Iterator[Example]:
        with open_example(Example("heartbeat", "mistakes")) as built:
            yield built

    def test_a_sound_check_passes(self, example: Example) -> None:
        check_sound_cluster(example)

    def test_a_service_that_does_not_start_on_the_standby_fails(self, example: Example) -> None:
        """Its configuration is valid, so verify cannot know."""
        script = "mkdir -p $0; printf '[Service]\\nExecStartPre=/bin/false\\n' >$0/broken.conf; systemctl daemon-reload"
        assert example.lab.execute("web2", "sh", "-ec", script, "/etc/systemd/system/nginx.service.d")[0] == 0
        code, output, runs = drill(example, timeout_s=20)
        assert code
        assert "nginx.service does not start on web2" in runs["Clean stop on the serving node"]["failure"]
        assert "nginx.service does not start on web2" in output.rpartition("Result: drill")[2]
