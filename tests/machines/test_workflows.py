# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the steps of the GitHub workflows on the stand-in for Ubuntu, as an account with sudo.

The steps with ``uses`` are GitHub's own, and do not run. Neither does ``docker pull``: the lab's Debian stands in.
"""

from __future__ import annotations

import json
import os
import shlex
import subprocess
import uuid
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import pytest
import yaml
from steadfast_examples import ROOT, read_example

from plugins.plugin_utils.lab import images, stand_ins
from plugins.plugin_utils.lab.engine import find_engine

#: What a runner of GitHub has. Its sources and its keys are Ubuntu's, so none of them must look like Debian's.
PREPARE = """
sed -i 's,/debian ,/debian/. ,' /etc/apt/sources.list
apt-get update && apt-get install --yes --no-install-recommends git make podman runc
rm /usr/share/keyrings/debian-archive-trixie-*
useradd --create-home runner
echo 'runner ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/runner
"""
CHECK_OUT = (
    "rm -rf origin.git && git clone --quiet --bare /checkout origin.git && git clone --quiet origin.git steadfast.ha"
)
#: The first process has to wait for all orphans.
REAP = "sleep 4h & wait"
#: How this machine reaches packages
PASSED_ON = ("PIP_INDEX_URL", "PIP_CERT", "SSL_CERT_FILE", "http_proxy", "https_proxy", "no_proxy")


@dataclass(frozen=True)
class Runner:
    container: str

    def run(self, script: str, directory: str = "", user: str = "runner", **variables: str) -> str:
        environment = {name: os.environ[name] for name in PASSED_ON if name in os.environ}
        environment.update(CI="true", GITHUB_OUTPUT="/tmp/output", GITHUB_STEP_SUMMARY="/tmp/summary", **variables)
        environment["PATH"] = "/opt/python/bin:/usr/sbin:/usr/bin"
        options = [f"--env={name}={value}" for name, value in environment.items()]
        options += [f"--user={user}", f"--workdir=/home/runner/{directory}" if user == "runner" else "--workdir=/"]
        return find_engine().call("exec", *options, self.container, "bash", "-ec", f"exec 2>&1; {script}", timeout=5400)

    def run_job(self, workflow: str, job: str, directory: str = "steadfast.ha", **variables: str) -> None:
        for step in yaml.safe_load((ROOT / workflow).read_text(encoding="utf-8"))["jobs"][job]["steps"]:
            if "run" in step and not step["run"].startswith("docker pull"):
                try:
                    self.run(step["run"], directory, **variables)
                finally:
                    print(self.run("tail --lines=150 steadfast.ha/build/log/stage-* || true"))


@pytest.fixture(scope="module")
def runner() -> Iterator[Runner]:
    engine = find_engine()
    newest = subprocess.check_output([ROOT / "collection/tools/other-ansible", "newest"], text=True).strip()
    machine = Runner(f"steadfast-runner-{uuid.uuid4().hex[:12]}")
    # In place of the step setup-python.
    python = Path(newest, "bin/python").resolve().parents[1]
    # Without its init: that would take over the interfaces of this machine.
    options = ["--name", machine.container, "--privileged", "--network=host", "--entrypoint=bash"]
    volumes = (
        f"{ROOT}/.git:/checkout:ro",
        "/etc/ssl/certs/ca-certificates.crt:/certificates:ro",
        f"{python}:/opt/python:ro",
        "/var/lib/containers",
    )
    options += [*engine.list_limits(), *(f"--volume={volume}" for volume in volumes)]
    engine.call("run", "--detach", *options, stand_ins.ensure_image(engine, "ubuntu-stand-in"), "-c", REAP)
    try:
        machine.run(PREPARE, user="root")
        machine.run("cp /certificates /usr/local/share/ca-certificates/host.crt; update-ca-certificates", user="root")
        machine.run(f"git config --global safe.directory '*'; {CHECK_OUT}")
        with subprocess.Popen(["podman", "save", images.make_image_name("bookworm")], stdout=subprocess.PIPE) as save:
            load = (
                "podman load && podman tag $(podman images --quiet) debian:12 && podman untag debian:12 "
                + images.make_image_name("bookworm")
            )
            command = engine.build_exec_command(machine.container, ["sh", "-c", load])
            subprocess.run(command, stdin=save.stdout, check=True)
        yield machine
    finally:
        engine.call("rm", "--force", "--volumes", machine.container, timeout=300)


def test_the_rotation_runs_a_stage_with_nodes_and_logs_it(runner: Runner) -> None:
    workflow = ".github/workflows/rotation.yml"
    runner.run_job(workflow, "choose")
    assert json.loads(runner.run("cat /tmp/output").partition("=")[2])
    # Its nodes are of Debian 13, whose keys the runner lacks.
    runner.run_job(workflow, "stage", STAGE="core-heartbeat", STEADFAST_RELEASE="trixie")
    assert "core-heartbeat" in runner.run("cat build/log/results.jsonl", "steadfast.ha")


def test_a_scenario_runs_on_an_image(runner: Runner) -> None:
    runner.run_job(".github/workflows/systems.yml", "scenario", SCENARIO="keepalived", IMAGE="debian:12")
    assert "core-keepalived" in runner.run("cat /tmp/summary")


def test_a_pull_request_is_rehearsed(runner: Runner) -> None:
    inventory = yaml.safe_load(read_example("readme"))
    files = {"inventory/hosts.yml": inventory, "site.yml": [{"import_playbook": "steadfast.ha.heartbeat"}]}
    runner.run("mkdir -p site/inventory && git init --quiet site")
    for name, content in files.items():
        runner.run(f"echo {shlex.quote(yaml.safe_dump(content))} >{name}", "site")
    runner.run("git add . && git -c user.name=a -c user.email=a@invalid commit --quiet --message=base", "site")
    source = {"STEADFAST_URL": "file:///home/runner/origin.git", "STEADFAST_VERSION": "HEAD"}
    runner.run_job("examples/site/.github/workflows/rehearse.yml", "rehearse", "site", BASE="HEAD", **source)
    assert "The rehearsal has passed" in runner.run("cat /tmp/summary")


def test_a_check_runs(runner: Runner) -> None:
    steps = yaml.safe_load((ROOT / ".github/workflows/checks.yml").read_text(encoding="utf-8"))["jobs"]["checks"][
        "steps"
    ]
    for script in (step["run"] for step in steps if "run" in step):
        runner.run("cd /home/runner/steadfast.ha\n" + script.replace("${{ matrix.target }}", "lint"), user="root")
