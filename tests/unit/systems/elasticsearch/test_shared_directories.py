# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""All nodes share the snapshot directory, so their accounts need one uid, and none takes it from the others."""

from __future__ import annotations

from typing import Optional

import pytest
from module_utils.systems.elasticsearch.change.check import check_policies
from module_utils.systems.elasticsearch.change.shared_directories import SharedDirectory, describe_refusal, is_kept
from module_utils.systems.elasticsearch.config.uids import Accounts, choose_uids
from module_utils.systems.elasticsearch.types import ApiObject


def having(uid: int) -> Accounts:
    return Accounts(uid=uid, used_uids=[], repository_uids=[])


def lacking(*used: int, owner: int = 0) -> Accounts:
    return Accounts(uid=None, used_uids=[0, *used], repository_uids=[owner])


@pytest.mark.parametrize(
    ("accounts", "uids"),
    [
        ([lacking(700), lacking(699), lacking()], [698, 698, 698]),
        ([lacking(), having(996), having(996)], [996, 996, 996]),
        ([lacking(996), having(996), having(996)], [None, 996, 996]),
        ([lacking(owner=995), having(996), having(995)], [995, 996, 995]),
        ([lacking(owner=104), lacking(owner=104)], [104, 104]),
        ([lacking(1000, owner=1000), lacking(1000, owner=1000)], [700, 700]),
    ],
)
def test_a_new_account_gets_the_uid_of_the_others(accounts: list[Accounts], uids: list[Optional[int]]) -> None:
    assert list(choose_uids({f"es{number}": entry for number, entry in enumerate(accounts)}).values()) == uids


@pytest.mark.parametrize(
    ("owner", "has_files", "uids", "kept"),
    [
        (996, True, [995, 996], True),
        (996, False, [None, 996], True),
        (None, False, [995, 996], True),
        (104, True, [996, 996], True),
        (None, False, [996, 996], False),
        (0, False, [996, 996], False),
        (1000, False, [996, 996], False),
        (0, False, [None], False),
    ],
)
def test_no_node_takes_the_directory(
    owner: Optional[int], has_files: bool, uids: list[Optional[int]], kept: bool
) -> None:
    directory = SharedDirectory("/srv/snapshots", owner, has_files, is_writable=False)
    assert is_kept(directory, uids[0], {f"es{number}": uid for number, uid in enumerate(uids)}) == kept


def test_the_refusal_has_both_uids() -> None:
    directory = SharedDirectory("/srv/snapshots", 996, has_files=True, is_writable=False)
    assert "es1: 996, es3: 995" in describe_refusal(directory, "elasticsearch", {"es1": 996, "es3": 995})


@pytest.mark.parametrize(("indices", "count"), [(["*", "-.*"], 1), ("*,-.*", 1), (["*"], 0), (None, 0)])
def test_the_plan_names_a_policy_that_leaves_out_the_data_streams(indices: object, count: int) -> None:
    policy = ApiObject(kind="snapshot_policy", name="nightly", body={"config": {"indices": indices}})
    assert len(check_policies([policy])) == count
