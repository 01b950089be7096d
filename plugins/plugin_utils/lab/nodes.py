# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Create a machine, boot it, wait until it is ready. A machine is a systemd container with cables."""

from __future__ import annotations

import signal
import time
import uuid

from . import images, process, realtime, stand_ins, weight
from .engine import Engine
from .entering import BYTECODE, LIBRARIES, SCRIPTS
from .errors import LabError, log_progress
from .fabric import Fabric
from .host import find_ansible_parent
from .identity import CHECKOUT_LABEL, COLLECTION, LAB_LABEL, Identity
from .run import run
from .state import LabState
from .topology import CLIENT_GROUP, NodePlan

PACKAGE_PORT = 3142
BOOT_SECONDS = 90.0
# Runs in the machine's mount and pid namespaces before init starts. It unmounts the engine's files, because a mounted
# file cannot be replaced atomically. It sets a new boot id, as after a real power cycle (systemd-nspawn does the same).
PREBOOT = """
set -e
for file in /etc/hostname /etc/hosts /etc/resolv.conf /var/log/journal; do
  if grep -q " $file " /proc/self/mounts; then umount "$file"; fi
done
if [ ! -s /etc/hostname ]; then echo "$1" > /etc/hostname; fi
echo "$2" > /run/boot_id
mount --bind /run/boot_id /proc/sys/kernel/random/boot_id
if [ -d /etc/apt/apt.conf.d ]; then
  echo "Acquire::http::Proxy \\"$3\\";" > /etc/apt/apt.conf.d/01steadfast-lab
else
  sed -i -e '/^proxy=/d' -e "/^\\[main\\]/a proxy=$3" /etc/dnf/dnf.conf
fi
"""
# A container shares the kernel, the disks and the watchdog with its host. A twin gets none of these devices, and can
# change only the settings of its own network. For each setting among the further arguments, a plain file stands in.
TWIN_PREBOOT = """
find /dev -xdev \\( -type b -o -type c \\( -name 'watchdog*' -o -name 'ipmi*' -o -name 'sg[0-9]*' -o -name 'nvme*' \\
  -o -name control -o -name loop-control -o -name mem -o -name port \\) \\) -delete
mount -o remount,bind,ro /sys
for path in /proc/sys/* /proc/sysrq-trigger; do
  if [ -e "$path" ] && [ "$path" != /proc/sys/net ]; then mount --rbind -o ro "$path" "$path"; fi
done
shift 3
mkdir -p /var/lib/steadfast-twin
for name; do
  path=/proc/sys/$(echo "$name" | tr . /)
  copy=/var/lib/steadfast-twin/$name
  if [ ! -f "$path" ]; then continue; fi
  if [ ! -e "$copy" ]; then cat "$path" >"$copy"; fi
  mount --bind "$copy" "$path"
done
"""


def _parse_unit_names(output: str) -> list[str]:
    """Return the units of a `systemctl list-units --plain --no-legend`; a description may span several lines."""
    return [words[0] for words in (line.split() for line in output.splitlines()) if "." in (words or [""])[0]]


class Machines:
    """The machines of one lab."""

    def __init__(self, identity: Identity, engine: Engine, fabric: Fabric, state: LabState) -> None:
        self.identity = identity
        self.engine = engine
        self.fabric = fabric
        self.state = state

    def is_running(self, node: NodePlan) -> bool:
        """Return whether the init that the driver started is still there."""
        node_state = self.state.nodes[node.name]
        return process.is_alive(node_state.pid, node_state.started)

    def create(self, node: NodePlan) -> None:
        """Make the machine's disk: a container that has not been started yet."""
        labels = {CHECKOUT_LABEL: self.identity.checkout, LAB_LABEL: self.identity.lab, "org.steadfast.node": node.name}
        volumes = {} if self.state.plan.is_twin else self._make_cache_volumes()
        if self.state.plan.shared:
            directory = self.identity.directory / "shared"
            directory.mkdir(parents=True, exist_ok=True)
            volumes[str(directory)] = self.state.plan.shared
        self.engine.create(self.identity.container(node.name), self.choose_image(node), node.hostname, labels, volumes)

    def choose_image(self, node: NodePlan) -> str:
        """Return the image of a machine. The client of stand-ins is plain Debian: it needs tools that they lack."""
        if self.state.plan.release in stand_ins.STAND_INS and CLIENT_GROUP in node.groups:
            return images.make_image_name(stand_ins.BASE_RELEASE)
        return self.state.image

    def _make_cache_volumes(self) -> dict[str, str]:
        # The fork server and the bytecode cache, for Ansible's connection.
        volumes = {str(COLLECTION / "molecule" / "lab" / "inside"): f"{SCRIPTS}:ro"}
        bytecode_directory = self.identity.directory.parents[1] / "bytecode" / "machines"
        bytecode_directory.mkdir(parents=True, exist_ok=True)
        volumes[str(bytecode_directory)] = BYTECODE
        if ansible_parent := find_ansible_parent():
            volumes[str(ansible_parent / "ansible")] = f"{LIBRARIES}/ansible:ro"
        return volumes

    def boot(self, node: NodePlan) -> None:
        """Start a machine: same disk, same addresses, a new boot id. Returns as soon as init runs."""
        container = self.identity.container(node.name)
        self._wait_until_stopped(container)
        pid = self.engine.prepare(container)
        started = process.read_start_time(pid)
        try:
            self.fabric.plug(self.state.plan, node, pid, self.state.faults.list_unplugged(node.name))
            self._run_preboot_script(node, pid)
            weight.raise_weight(pid)
            if CLIENT_GROUP in node.groups and not realtime.allow_realtime(pid):
                log_progress(f"{node.name}'s probes are not real-time: the kernel refuses")
            self.engine.start(container)
        except BaseException:
            process.kill(pid, started, signal.SIGKILL, wait=5)
            raise
        node_state = self.state.nodes[node.name]
        node_state.pid = pid
        node_state.started = started
        node_state.power = "on"
        node_state.boots += 1

    def _wait_until_stopped(self, container: str) -> None:
        """Wait until the engine has noticed that an earlier run of the container is over."""
        deadline = time.monotonic() + 30
        while True:
            state = self.engine.read_state(container)
            if state["status"] == "absent":
                raise LabError(f"container {container} is gone; run: lab up")
            if state["status"] == "initialized":
                # An earlier boot was interrupted between wiring and start.
                self.engine.call("kill", container, check=False)
            elif state["status"] in ("created", "exited", "configured", "dead"):
                return
            if time.monotonic() > deadline:
                raise LabError(f"container {container} is {state['status']}, not off; run: lab down, then lab up")
            time.sleep(0.05)

    def _run_preboot_script(self, node: NodePlan, pid: int) -> None:
        router = self.state.plan.network(node.cables[0].network).router
        proxy = f"http://{router}:{PACKAGE_PORT}"
        script = PREBOOT + TWIN_PREBOOT if self.state.plan.is_twin else PREBOOT
        enter = ["nsenter", "-t", str(pid), "-m", "-p", "--", "/bin/sh", "-c", script, "sh"]
        run([*enter, node.hostname, str(uuid.uuid4()), proxy, *self.state.plan.sysctl_stand_ins])

    def wait_ready(self, node: NodePlan) -> str:
        """Wait until systemd has finished booting; return `running` or `degraded`.

        Raises LabError after BOOT_SECONDS.
        """
        container = self.identity.container(node.name)
        deadline = time.monotonic() + BOOT_SECONDS
        systemd_state = ""
        while time.monotonic() < deadline:
            if not self.is_running(node):
                raise LabError(f"{node.name} ended while booting; see: {self.engine.name} logs {container}")
            _code, systemd_state = self.engine.execute(
                container, "systemctl", "is-system-running", "--wait", timeout=BOOT_SECONDS
            )
            if systemd_state == "degraded":
                _code, failed = self.engine.execute(
                    container, "systemctl", "list-units", "--failed", "--plain", "--no-legend"
                )
                log_progress(f"{node.name} is up, but degraded: {' '.join(_parse_unit_names(failed))}")
            if systemd_state in ("running", "degraded"):
                return systemd_state
            time.sleep(0.05)
        raise LabError(
            f"{node.name} is not ready after {BOOT_SECONDS:.0f} s (systemd state: {systemd_state or 'unknown'}); "
            f"look inside with: {self.engine.name} exec {container} systemctl list-jobs"
        )
