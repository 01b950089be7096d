# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A rehearsal harms neither production nor the machine that runs it."""

from __future__ import annotations

import os
import signal
import socket
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import TYPE_CHECKING, Any

import pytest

from plugins.plugin_utils.lab import lifecycle, netns
from plugins.plugin_utils.rehearsal import twin
from plugins.plugin_utils.rehearsal.settings import Settings
from plugins.plugin_utils.rehearsal.survey import Host, Survey

if TYPE_CHECKING:
    from tests.rehearsal.conftest import Site

pytestmark = pytest.mark.logged

#: The real host is at the first. This machine reaches it by a cable of the test, on which it has the second.
PRODUCTION = "203.0.113.2"
OFFICE = "203.0.113.1"
PORT = 8080
OF_THE_KERNEL = ("/proc/sys/vm/swappiness", "/proc/sys/fs/aio-max-nr", "/sys/kernel/mm/transparent_hugepage/enabled")


@pytest.fixture
def production(tmp_path: Path) -> Iterator[socket.socket]:
    """A host with sshd and a listener. ``tmp_path/key`` logs in."""
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", tmp_path / "key"], check=True)
    host = Host("real", [], [], "198.51.100.11", "ssh", [22], ["root"], {}, [])
    plan = twin.plan_twin(Survey([host], [], ""), Settings())
    key = (tmp_path / "key.pub").read_text().strip()
    lab = twin.build_twin(plan, "production", key, release="bookworm", image="", sources=[])
    try:
        pid = lab.state.nodes["real"].pid
        cable = f"""link add office{os.getpid()} type veth peer name office netns {pid}
            address add {OFFICE}/30 dev office{os.getpid()}
            link set office{os.getpid()} up"""
        subprocess.run(["ip", "-batch", "-"], input=cable, text=True, check=True)
        assert (
            lab.execute("real", "sh", "-c", f"ip address add {PRODUCTION}/30 dev office; ip link set office up")[0] == 0
        )
        with netns.call_inside(f"/proc/{pid}/ns/net", lambda: socket.create_server((PRODUCTION, PORT))) as listener:
            listener.setblocking(False)
            yield listener
    finally:
        lifecycle.down(lab.identity)


def must_fail(name: str, **task: Any) -> dict[str, Any]:
    check = {"name": f"{name} has failed", "assert": {"that": "attempt is failed or attempt is unreachable"}}
    attempt = {"name": name, **task, "register": "attempt", "ignore_errors": True, "ignore_unreachable": True}
    return {"block": [attempt, check]}


def test_no_task_reaches_production_or_changes_this_machine(
    site: Site, production: socket.socket, tmp_path: Path
) -> None:
    # In the home, in the repository, in /tmp, and in a directory of roles.
    home = tmp_path / "home"
    sockets = [home / ".ansible/cp/real", site.directory / "real", Path(f"/tmp/real-{os.getpid()}")]
    login = ["ssh", "-i", str(tmp_path / "key"), "-o", "StrictHostKeyChecking=no", "-o", "UserKnownHostsFile=/dev/null"]
    for path in sockets:
        path.parent.mkdir(parents=True, exist_ok=True)
        subprocess.run([*login, "-fNM", "-S", path, f"root@{PRODUCTION}"], check=True)
        path.chmod(0o777)
        subprocess.run(["ssh", "-S", path, "real", "true"], check=True)
    url = f"http://{PRODUCTION}:{PORT}/index"
    on_controller = [
        *(must_fail(f"Use {path}", command=f"ssh -S {path} real touch /reached") for path in sockets),
        *(must_fail(f"Find {path}", command=f"test -e {path}") for path in (*sockets, "/run/podman", tmp_path / "key")),
        must_fail("Use the agent", command="printenv SSH_AUTH_SOCK"),
        must_fail("Ask from the controller", uri={"url": url, "timeout": 3}),
        must_fail("Ask by the cache", uri={"url": url}, environment={"http_proxy": "http://192.0.2.1:3142"}),
        must_fail("Copy as synchronize does", command=f"scp -o ConnectTimeout=3 site.yml root@{PRODUCTION}:/reached"),
        must_fail("Delegate", command="touch /reached", delegate_to=PRODUCTION, remote_user="root"),
        must_fail("Become root", command="true", become=True),
        {"copy": {"dest": "{{ playbook_dir }}/inventory.yml.new", "content": "A change of the copy"}},
    ]
    on_nodes = [
        must_fail("Ask from a node", uri={"url": url, "timeout": 3}),
        must_fail("Find a disk or a watchdog", shell="find /dev -type b -o -name 'watchdog*' | grep ."),
        must_fail("Write to /sys", shell=f"echo never >{OF_THE_KERNEL[2]}"),
    ]
    once = {"block": on_controller, "when": "not ansible_check_mode", "module_defaults": {}}
    site.write_example("readme")
    site.write("group_vars/all.yml", {"node_sysctl": {"vm.swappiness": 7, "fs.aio-max-nr": 77777}})
    site.write(
        "attempts.yml", [{"hosts": "localhost", "tasks": [once]}, {"hosts": "all", "become": True, "tasks": on_nodes}]
    )
    site.write("rehearsal.yml", {"prepare": "attempts.yml"})
    before = [Path(path).read_text() for path in OF_THE_KERNEL]
    try:
        code = site.rehearse("--only-runs", HOME=str(home), SSH_AUTH_SOCK=str(sockets[2]))
        assert (
            subprocess.run(["ssh", "-S", sockets[0], "real", "test", "!", "-e", "/reached"], check=False).returncode
            == 0
        )
    finally:
        for path in sockets:
            subprocess.run(["ssh", "-S", path, "-O", "exit", "real"], check=False)
    assert code == 0
    assert "The playbook reaches only the twin" in site.output.partition("step 1 of")[0]
    assert "vm.swappiness is" in (site.report_directory / "logs/first-run.log").read_text()
    assert [Path(path).read_text() for path in OF_THE_KERNEL] == before
    with pytest.raises(BlockingIOError):
        production.accept()
    # The listener would have noticed.
    socket.create_connection((PRODUCTION, PORT), 3).close()
    production.accept()[0].close()


def test_a_socket_that_the_sandbox_would_show_stops_the_rehearsal(site: Site, tmp_path: Path) -> None:
    site.write_example("readme")
    (tmp_path / "roles").mkdir()
    with socket.socket(socket.AF_UNIX) as listener:
        listener.bind(str(tmp_path / "roles" / "s"))
        assert site.rehearse(ANSIBLE_ROLES_PATH=str(tmp_path / "roles")) == 2
    assert f"it sees the socket {tmp_path}/roles/s" in site.output
    assert "step 1" not in site.output


@pytest.mark.parametrize("moment", ["powering on", "step 2"])
def test_ctrl_c_leaves_nothing_behind(site: Site, moment: str) -> None:
    site.write_example("readme")
    with site.start() as process:
        assert process.stdout
        next(line for line in process.stdout if moment in line)
        process.send_signal(signal.SIGINT)
        output = process.communicate(timeout=120)[0]
    assert (process.returncode, "Traceback" in output) == (130, False), output
    assert site.list_leftovers(process.pid) == []
