# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whatever a network looks like: what the daemon did not add is there after standby, stop and crash."""

from __future__ import annotations

import random
import time

import pytest
from netns import VIP, Cluster, Node, wait_for

NETWORK_VIPS = ("192.168.50.1", "192.168.50.2", "192.168.50.3")


def addresses(node: Node) -> set[tuple[str, str]]:
    """(interface, address/prefix) of everything that is configured on a node."""
    lines = (line.split() for line in node.ip("-o", "address", "show").splitlines())
    return {(words[1], words[3]) for words in lines if "link" not in words}


def restart_of_the_network(node: Node, *addresses: str) -> None:
    """Addresses go, and the own ones come back after the VIP is up again: it is the primary one now."""
    # ip fails if the daemon has put its VIP back before each of its ten rounds.
    flush = node.run("ip", "address", "flush", "dev", "eth0", "scope", "global")
    assert flush.returncode == 0 or "incomplete" in flush.stderr, flush.stderr
    wait_for(lambda: node.has(VIP), "the VIP is back first", logs=node.log)
    for address in addresses:
        node.ip("address", "add", address, "dev", "eth0")


@pytest.mark.fault(
    "After a restart of the network the VIP is there before the node's own address",
    "The own addresses stay when the VIP moves",
)
def test_a_vip_that_was_there_first_does_not_take_the_own_address_with_it(cluster: Cluster) -> None:
    cluster.configure()
    cluster.start()
    cluster.n1.ip("route", "add", "default", "via", "10.77.0.9")
    restart_of_the_network(cluster.n1, "10.77.0.1/24", "10.77.0.51/24")
    cluster.n1.ip("route", "replace", "default", "via", "10.77.0.9")
    with cluster.probe() as probe:
        wait_for(lambda: probe.answered, "clients reach the VIP", logs=cluster.logs)
    wait_for(lambda: cluster.n1.sees("n2", "active"), "n1 sees n2", logs=cluster.logs)
    wait_for(lambda: cluster.n1.hbctl("standby").returncode == 0, "moved", logs=cluster.logs)
    wait_for(lambda: cluster.holders() == ["n2"], "n2 holds", logs=cluster.logs)
    assert {("eth0", "10.77.0.1/24"), ("eth0", "10.77.0.51/24")} <= addresses(cluster.n1)
    assert "via 10.77.0.9" in cluster.n1.ip("route", "show", "default")
    setting = cluster.n1.run("cat", "/proc/sys/net/ipv4/conf/eth0/promote_secondaries")
    assert setting.stdout == "0\n"  # as it was


@pytest.mark.fault(
    "The mask of a node's own address is changed while the VIP is up",
    "Both addresses stay, and the own one survives a stop",
)
def test_the_mask_of_the_own_address_is_changed_and_back(cluster: Cluster) -> None:
    """With the own address the kernel deletes the VIP, which is the first of its network when it is put back."""
    cluster.configure()
    cluster.start()
    for before, after in ((24, 25), (25, 24)):
        cluster.n1.ip("address", "del", f"10.77.0.1/{before}", "dev", "eth0")
        wait_for(lambda: cluster.n1.has(VIP), "the VIP is back", logs=cluster.logs)
        cluster.n1.ip("address", "add", f"10.77.0.1/{after}", "dev", "eth0")
    with cluster.probe() as probe:
        wait_for(lambda: probe.answered, "clients reach it", logs=cluster.logs)
    assert cluster.n1.stop() == 0
    assert ("eth0", "10.77.0.1/24") in addresses(cluster.n1)
    assert not cluster.n1.has(VIP)


@pytest.mark.fault(
    "The VIP is there before the own address, and the daemon crashes and cannot start again",
    "The VIP is removed, the own address stays",
)
def test_what_a_crash_left_goes_without_the_own_address_when_the_daemon_cannot_start(cluster: Cluster) -> None:
    cluster.configure()
    cluster.start()
    restart_of_the_network(cluster.n1, "10.77.0.1/24")
    cluster.n1.kill()
    (cluster.n1.config / "ha.cf").write_text("nonsense\n")
    cluster.n1.start()
    assert cluster.n1.wait() == 6
    assert not cluster.n1.has(VIP)
    assert ("eth0", "10.77.0.1/24") in addresses(cluster.n1)


@pytest.mark.parametrize("prefix", [24, 32])
def test_the_own_address_is_not_a_vip(cluster: Cluster, prefix: int) -> None:
    cluster.configure(f"n1 IPaddr::10.77.0.1/{prefix}/eth0\n", media="bcast eth0")
    cluster.boot()
    time.sleep(0.5)
    cluster.n1.hbctl("standby")
    time.sleep(0.5)
    assert ("eth0", "10.77.0.1/24") in addresses(cluster.n1), cluster.logs()
    cluster.n1.stop()
    assert ("eth0", "10.77.0.1/24") in addresses(cluster.n1), cluster.logs()


@pytest.mark.fault("One of several VIPs in a network of their own moves", "The others stay; no probe is lost")
def test_vips_of_a_network_of_their_own_do_not_lose_each_other(cluster: Cluster) -> None:
    cluster.configure("".join(f"n1 IPaddr::{ip}/24/eth0\n" for ip in NETWORK_VIPS))
    cluster.client.ip("address", "add", "192.168.50.9/24", "dev", "eth0")
    for node in cluster.nodes:
        node.start()
    for ip in NETWORK_VIPS:
        wait_for(lambda ip=ip: len(cluster.holders(ip)) == 1, ip, logs=cluster.logs)
    cluster.n1.hbctl("takeover")
    wait_for(lambda: all(cluster.holders(ip) == ["n1"] for ip in NETWORK_VIPS), "all on n1", logs=cluster.logs)
    shown = cluster.n1.ip("-4", "-o", "address", "show", "dev", "eth0").splitlines()
    first = next(ip for ip in NETWORK_VIPS if any(ip in line and "secondary" not in line for line in shown))
    kept = next(ip for ip in NETWORK_VIPS if ip != first)
    with cluster.probe(kept) as probe:
        time.sleep(0.1)
        assert cluster.n1.hbctl("standby", f"IPaddr::{first}/24/eth0").returncode == 0
        wait_for(lambda: cluster.holders(first) == ["n2"], "moved", logs=cluster.logs)
        time.sleep(0.1)
    assert probe.lost() == [], cluster.logs()
    assert cluster.n1.events("group-address-lost") == []


@pytest.mark.fault(
    "Addresses that equal a VIP, or lie beside one, were added by another program",
    "They stay after stop, crash and return",
)
@pytest.mark.parametrize("seed", range(4))
def test_what_the_daemon_did_not_add_stays_whatever_it_is(cluster: Cluster, seed: int) -> None:
    """Own addresses beside, equal to, before and after the VIPs, on any interface, with any mask."""
    rng = random.Random(seed)
    networks = [("10.77.0.", "24"), ("10.99.0.", "24"), ("10.99.0.", "32"), ("fd99::", "64"), ("fd99::", "128")]

    hosts = (1, 10, 100, 101)  # one's text is the beginning of another's

    def some(count: int) -> list[str]:
        return [f"{net}{rng.choice(hosts)}/{mask}" for net, mask in rng.choices(networks, k=count)]

    vips = {vip.partition("/")[0]: vip for vip in some(4)}
    cluster.configure("".join(f"n1 {vip}/eth0\n" for vip in vips.values()))
    node = cluster.n1

    def others_add(*addresses_: str) -> None:
        for address in addresses_:
            device = rng.choice(["lo", "eth0"])
            node.run("ip", "address", "add", address, "dev", device, *(["nodad"] if ":" in address else []))

    before = addresses(node)
    others_add(*some(4))
    theirs = addresses(node)
    assert theirs > before
    (cluster.n1.config / "ha.cf").write_text((cluster.n1.config / "ha.cf").read_text().replace("node n1 n2", "node n1"))
    node.start()

    def held() -> bool:
        groups = node.status().get("groups", [])
        return bool(groups) and all(group["state"] == "held" for group in groups)

    wait_for(held, "all held", logs=cluster.logs)
    known = addresses(node)
    others_add(*some(4))
    theirs |= addresses(node) - known
    time.sleep(0.1)
    if seed % 2:
        node.kill()
        assert theirs <= addresses(node)
        node.start()
        wait_for(held, "all held again", logs=cluster.logs)
        assert theirs <= addresses(node), cluster.logs()
    assert node.stop() == 0
    assert addresses(node) == theirs, (vips, cluster.logs())
