# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A daemon of the last release and one of this version are a pair, in network namespaces. Each plays both parts."""

from __future__ import annotations

import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "integration"))

from netns import VIP, Cluster, Node, wait_for

pytestmark = [pytest.mark.logged, pytest.mark.needs_root]

_CHECK_AND_CLOUD = f"health_check {VIP} user=root command /bin/true\ncloud_address {VIP} assign /bin/true\n"
#: a case -> the services of the group, and the lines that only the new daemon has in its ha.cf
CASES = {
    "same-files": ("app", ""),
    "new-directives": ("app", f"{_CHECK_AND_CLOUD}network_answers_arp on\n"),
    "new-directives-without-service": ("", _CHECK_AND_CLOUD),
}


class MixedPair(Cluster):
    """n1 has the former version."""

    def __init__(self, directory: Path, release: Path, case: str) -> None:
        super().__init__(directory)
        self._former = {"PYTHONPATH": str(release / "plugins")}
        self._services, lines = CASES[case]
        self.configure(f"n1 IPaddr::{VIP}/24/eth0 {self._services}\n", deadtime="1500ms", initdead="3")
        with (self.n2.config / "ha.cf").open("a") as file:
            file.write(lines)
        for node in self.nodes:
            mark = node.config / "runs"
            status = f"[ -e {mark} ] && echo running || {{ echo stopped; exit 3; }}"
            node.script("resource.d/app", f"case $1 in start) touch {mark};; stop) rm -f {mark};; *) {status};; esac")

    def join(self, *nodes: Node) -> None:
        for node in nodes:
            node.start(self._former if node is self.n1 else None)
        self.wait_until_healthy()

    def wait_until_healthy(self) -> None:
        def is_healthy() -> bool:
            return all(node.status().get("problems") == [] for node in self.nodes) and len(self.holders()) == 1

        wait_for(is_healthy, "one holder, and no problem", logs=self.logs)

    def wait_until_served_by(self, node: Node) -> None:
        def is_served() -> bool:
            running = [each for each in self.nodes if (each.config / "runs").exists()]
            return self.holders() == [node.node_name] and running == ([node] if self._services else [])

        wait_for(is_served, f"only {node.node_name} serves", logs=self.logs)

    def list_moves(self) -> list[tuple[Node, Node]]:
        """Return from where to where the group moves: away from its holder, and back."""
        [name] = self.holders()
        return [(self.node(name), self.other(name)), (self.other(name), self.node(name))]


@pytest.fixture(params=list(CASES))
def pair(request: pytest.FixtureRequest, tmp_path: Path, former_release: Path) -> Iterator[MixedPair]:
    cluster = MixedPair(tmp_path, former_release, request.param)
    try:
        cluster.join(*cluster.nodes)
        assert cluster.n1.status()["version"].startswith("3.0.0")
        yield cluster
    finally:
        cluster.close()


def test_a_holder_hands_over_on_request_and_at_its_stop(pair: MixedPair) -> None:
    for holder, successor in pair.list_moves():
        assert holder.hbctl("standby").returncode == 0
        pair.wait_until_served_by(successor)
        pair.wait_until_healthy()
    for holder, successor in pair.list_moves():
        assert holder.stop() == 0
        pair.wait_until_served_by(successor)
        pair.join(holder)


def test_a_power_loss_moves_the_group(pair: MixedPair) -> None:
    for holder, successor in pair.list_moves():
        pair.cable(holder, "nomaster")
        holder.kill()
        holder.ip("address", "flush", "to", VIP)
        (holder.config / "runs").unlink(missing_ok=True)
        pair.wait_until_served_by(successor)
        pair.cable(holder, "master", "br0")
        pair.join(holder)


def test_a_healed_split_leaves_one_holder(pair: MixedPair) -> None:
    for holder, successor in pair.list_moves():
        assert holder.hbctl("takeover").returncode == 0
        pair.wait_until_served_by(holder)
        pair.cable(successor, "nomaster")
        wait_for(lambda: len(pair.holders()) == 2, "two holders", logs=pair.logs)
        pair.cable(successor, "master", "br0")
        pair.wait_until_healthy()
        pair.wait_until_served_by(pair.node(pair.holders()[0]))
