# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The readable keys in the damaged files of a master count, if its replica lacks them. Real servers."""

from __future__ import annotations

from typing import Any

import pytest
from module_utils.pipeline.errors import ValidationError

from .filled import Cluster
from .test_losses import list_keys, stop_all

slow = pytest.mark.slow


@pytest.mark.parametrize(
    ("pattern", "word"),
    [
        ("*.incr.aof", "merge_keys"),
        pytest.param("*.incr.aof", "lose_data", marks=slow),
        pytest.param("*.base.rdb", "merge_keys", marks=slow),
        pytest.param("*.manifest", "merge_keys", marks=slow),
    ],
)
def test_the_takeover_of_a_stale_replica_loses_no_key_without_consent(servers: Any, pattern: str, word: str) -> None:
    cluster = Cluster(servers)
    master, replica = cluster.masters[0], cluster.replicas[0]
    servers.kill(replica.address)
    new_keys = [f"{{{list_keys(cluster, 0)[0]}}}:{number}" for number in range(20)]
    for key in new_keys:
        servers.ask(master.address, "SET", key, "new")
    cluster.addresses.remove(replica.address)
    stop_all(cluster)
    (path,) = servers.folder(master.address).glob(f"*/{pattern}")
    with path.open("r+b") as file:
        file.write(b"x" * 40)

    for allowed in ([], ["takeover"]):
        with pytest.raises(ValidationError, match=f"20 keys that {replica.name} lacks"):
            servers.run_role(cluster.desired, *allowed)
    servers.run_role(cluster.desired, "takeover", word)
    assert {cluster.send("GET", key) for key in new_keys} == {"new" if word == "merge_keys" else None}
    assert ("discard 20 keys" in str(servers.history)) == (word == "lose_data")
    assert [cluster.send("GET", key) for key in list_keys(cluster, 0)] == list_keys(cluster, 0)
    assert list(servers.keep_dir.glob(f"{master.name}-*/*/*.aof"))
