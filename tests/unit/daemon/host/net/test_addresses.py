# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Only what the daemon has added is ever removed, and no address is left untracked."""

from __future__ import annotations

import sys
from pathlib import Path
from typing import Any

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st
from module_utils.daemon.host.net import addresses, rtnl
from module_utils.daemon.host.net.addresses import Addresses, run_all_batches
from module_utils.daemon.host.net.audit import is_managed, kernel_keeps_marks
from module_utils.daemon.host.net.deletion import delete_addresses
from module_utils.daemon.host.net.placement import Placement

sys.path.insert(0, str(Path(__file__).parent))

from kernel import Kernel

LO = rtnl.Device(1, "lo", b"", 772, True)
ETH0 = rtnl.Device(2, "eth0", bytes(6), 1, True)
PLACES = (Placement("10.0.0.8", 24, "eth0", None), Placement("10.0.0.9", 24, "eth0", None))


class Bench:
    """Addresses on a fake kernel, and what they report."""

    def __init__(self, kernel: Kernel, *places: Placement) -> None:
        netlink: Any = kernel
        self.kernel = kernel
        self.lost: list[tuple[str, str, str]] = []
        self.leftover: list[str] = []
        self.addresses = Addresses(netlink, lambda *lost: self.lost.append(lost), self.leftover.append)
        self.addresses.prepare({"vip": places or PLACES}, {"eth0": ETH0, "lo": LO})
        self.leftover_groups = self.addresses.find_leftover_groups()

    def add(self, key: str) -> str | None:
        return run_all_batches(self.addresses.add(key))

    def remove(self, key: str) -> str | None:
        return run_all_batches(self.addresses.remove(key))

    def notify(self, address: rtnl.KernelAddress, *, gone: bool = False) -> None:
        self.addresses.on_address_change(address, gone)
        self.addresses.audit_if_needed()


def test_one_refused_address_rolls_back_the_group() -> None:
    bench = Bench(Kernel(full="10.0.0.9"))
    assert "No buffer space" in (bench.add("vip") or "")
    assert bench.kernel.there == []


def test_an_existing_address_is_not_removed() -> None:
    bench = Bench(Kernel(full="10.0.0.9"))
    bench.kernel.put(2, "10.0.0.8", 24)
    assert bench.add("vip") is not None
    assert bench.kernel.ips() == ["10.0.0.8"]


def test_a_lost_answer_leaves_no_address_behind() -> None:
    bench = Bench(Kernel())
    bench.kernel.loses_next_reply = True
    assert bench.add("vip") is not None
    assert bench.kernel.there == []


SPOTS = st.tuples(
    st.sampled_from([2, 2, 1]),
    st.sampled_from(["10.0.0.1", "10.0.0.2", "10.0.0.3", "fd00::1"]),
    st.sampled_from([24, 32]),
)
STEPS = st.lists(
    st.one_of(SPOTS, st.sampled_from(["add", "remove", "add", "remove", "crash", "sweep", "avoid", "reload"])),
    min_size=3,
    max_size=12,
)


@settings(max_examples=400)
@example(vips={(2, "10.0.0.1", 24)}, steps=["add", (2, "10.0.0.2", 24), "remove"], promotes=False)
@example(vips={(2, "10.0.0.1", 24)}, steps=["add", (2, "10.0.0.2", 24), "crash", "sweep"], promotes=False)
@given(vips=st.sets(SPOTS, min_size=1, max_size=3), steps=STEPS, promotes=st.booleans())
def test_whatever_happens_every_address_of_others_stays(
    vips: set[rtnl.AddressId], steps: list[Any], promotes: bool
) -> None:
    """Own addresses that are VIPs, VIPs on lo, any mask, any order, crashes: only what we added goes."""
    kernel = Kernel(promotes={2} if promotes else set())
    places = tuple(Placement(ip, prefix, "eth0", None) for _index, ip, prefix in sorted(vips))
    bench = Bench(kernel, *places)
    theirs = set()
    for step in steps:
        if isinstance(step, tuple):
            if kernel.put(*step):
                theirs.add(step)
                bench.notify(next(address for address in kernel.there if address.address_id == step))
        elif step == "add":
            assert bench.add("vip") is None
        elif step == "remove":
            assert bench.remove("vip") is None
            assert {address.address_id for address in kernel.there} == theirs
        elif step == "crash":
            bench = Bench(kernel, *places)
        elif step == "avoid":
            bench.addresses.exclude_addresses({places[0].ip})
        elif step == "reload":
            bench.addresses.prepare({"vip": places[1:]}, {"eth0": ETH0, "lo": LO})
        else:
            delete_addresses(kernel, [address.address_id for address in kernel.there if is_managed(address)])
        assert theirs <= {address.address_id for address in kernel.there}, step
        assert kernel.promotes == ({2} if promotes else set())


def test_a_vip_that_another_program_adds_is_known_and_stays() -> None:
    bench = Bench(Kernel())
    bench.kernel.put(2, "10.0.0.8", 24)
    bench.notify(bench.kernel.there[0])
    assert [address.ip for address in bench.addresses.unmanaged] == ["10.0.0.8"]
    gone = bench.kernel.there.pop()
    bench.notify(gone, gone=True)
    assert bench.addresses.unmanaged == ()
    assert bench.lost == []


def test_leftovers_wait_for_the_cluster_unless_no_group_has_them() -> None:
    kernel = Kernel()
    for ip in ("10.0.0.8", "10.0.0.77"):
        kernel.put(2, ip, 24, ours=True)
    bench = Bench(kernel)
    assert bench.leftover_groups == {"vip"}
    assert kernel.ips() == ["10.0.0.8"]
    assert bench.leftover == ["10.0.0.77/24"]


def test_a_lost_address_is_reported_with_its_true_reason() -> None:
    bench = Bench(Kernel())
    bench.add("vip")
    first, second = bench.kernel.there
    bench.kernel.there = [second]
    bench.notify(first, gone=True)
    assert bench.lost == [("vip", "10.0.0.8/24 dev eth0: another program removed it", "")]
    bench.kernel.there = []
    bench.addresses.on_device_change(ETH0, removed=True)
    bench.addresses.audit_if_needed()
    assert bench.lost[1:] == [("vip", f"10.0.0.{n}/24 dev eth0: the interface is gone", "eth0") for n in (8, 9)]
    assert "interface eth0 is gone" in (bench.add("vip") or "")
    assert bench.addresses.missing_interfaces == {"vip": "eth0"}


def test_our_own_changes_need_no_audit() -> None:
    bench = Bench(Kernel())
    bench.add("vip")
    added = bench.kernel.list_addresses()
    bench.kernel.there = []  # a look would report them as lost
    for address in added:
        bench.notify(address)
    assert bench.lost == []
    bench.remove("vip")
    for address in added:
        bench.notify(address, gone=True)
    assert bench.lost == []


@pytest.mark.parametrize(("release", "keeps"), [("5.17.9", False), ("5.18.0-rc1", True), ("6.1", True), ("x", False)])
def test_marks_of_the_kernel(release: str, keeps: bool) -> None:
    assert kernel_keeps_marks(release) is keeps


def test_an_address_is_ours_by_its_mark_or_on_old_kernels_by_its_flag() -> None:
    parsed = rtnl.parse_address(rtnl.build_address_body(2, "10.0.0.8", 24))
    theirs = rtnl.KernelAddress(2, "10.0.0.8", 24, "eth0:0", rtnl.IFA_F_PERMANENT)
    leased = rtnl.KernelAddress(2, "10.0.0.8", 24, "", rtnl.IFA_F_NODAD, rtnl.OUR_PROTOCOL)
    assert parsed is not None
    for marks in (True, False):
        assert is_managed(parsed, marks)
        assert not is_managed(theirs, marks)
        assert not is_managed(leased, marks)


def test_a_group_keeps_its_addresses_under_another_name() -> None:
    """A reload changed the first word of its line, and an address."""
    bench = Bench(Kernel())
    assert bench.add("vip") is None
    after = (Placement("10.0.0.9", 24, "eth0", None), Placement("10.0.0.7", 24, "eth0", None))
    bench.addresses.prepare({"new": after}, {"eth0": ETH0, "lo": LO})
    bench.addresses.rename_group("vip", "new")
    assert bench.add("new") is None
    assert sorted(bench.kernel.ips()) == ["10.0.0.7", "10.0.0.9"]
    assert bench.remove("new") is None
    assert bench.kernel.ips() == []


@pytest.mark.parametrize("first", ["vip", "other"])
def test_an_address_that_went_to_another_group_stays(first: str) -> None:
    """Both are here; whichever is brought in line or taken down first."""
    bench = Bench(Kernel())
    assert bench.add("vip") is None
    bench.addresses.prepare({"vip": PLACES[1:], "other": PLACES[:1]}, {"eth0": ETH0, "lo": LO})
    for key in (first, "other", "vip"):
        assert bench.add(key) is None
    assert sorted(bench.kernel.ips()) == ["10.0.0.8", "10.0.0.9"]
    bench.addresses.prepare({"other": PLACES[:1]}, {"eth0": ETH0, "lo": LO})
    assert bench.remove("vip") is None
    assert bench.kernel.ips() == ["10.0.0.8"]


def test_an_address_that_went_to_another_group_is_not_removed_with_its_former_one() -> None:
    bench = Bench(Kernel())
    assert bench.add("vip") is None
    bench.addresses.prepare({"other": PLACES[:1]}, {"eth0": ETH0, "lo": LO})
    assert bench.add("other") is None
    assert bench.remove("vip") is None
    assert bench.kernel.ips() == ["10.0.0.8"]


@pytest.fixture
def one_by_one(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(addresses, "BATCH_SIZE", 1)


@pytest.mark.usefixtures("one_by_one")
def test_addresses_are_consistent_between_two_batches() -> None:
    bench = Bench(Kernel())
    for batches, counts in ((bench.addresses.add("vip"), [1, 2]), (bench.addresses.remove("vip"), [1, 0])):
        for count in counts:
            next(batches, None)
            bench.addresses.audit()
            assert len(bench.kernel.there) == count
    assert bench.lost == bench.leftover == []


@pytest.mark.usefixtures("one_by_one")
@pytest.mark.parametrize("change", ["reload", "avoid"])
def test_a_change_between_two_batches_counts(change: str) -> None:
    bench = Bench(Kernel())
    batches = bench.addresses.add("vip")
    next(batches)
    if change == "avoid":
        bench.addresses.exclude_addresses({"10.0.0.8"})
    else:
        bench.addresses.prepare({"vip": PLACES[1:]}, {"eth0": ETH0, "lo": LO})
    assert run_all_batches(batches) is None
    assert bench.kernel.ips() == ["10.0.0.9"]


@pytest.mark.usefixtures("one_by_one")
def test_a_group_is_taken_again_while_it_is_removed() -> None:
    bench = Bench(Kernel())
    bench.add("vip")
    next(bench.addresses.remove("vip"))
    assert bench.add("vip") is None
    bench.addresses.audit()
    assert sorted(bench.kernel.ips()) == ["10.0.0.8", "10.0.0.9"]


@pytest.mark.usefixtures("one_by_one")
def test_a_refusal_in_a_later_batch_takes_the_earlier_ones_back() -> None:
    bench = Bench(Kernel(full="10.0.0.9"))
    assert "No buffer space" in (bench.add("vip") or "")
    assert bench.kernel.there == []
