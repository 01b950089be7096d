# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""This version uninstalls the nodes of each former release, and restores its backup into a new cluster."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from steadfast_examples import ARTEFACT
from steadfast_verbs import run_verb

from tests.upgrade.former import RELEASES, FormerExample, give_client_its_login, unpack_release, use_data

pytestmark = pytest.mark.logged

SNAPSHOTS = "/srv/shared/snapshots"
#: system -> what a backup needs beside the first example. Its name is "backup".
VARIABLES = {
    "redis_cluster": {},
    "elasticsearch": {
        "elasticsearch_repository_paths": [SNAPSHOTS],
        "elasticsearch_snapshot_repositories": {"backup": {"type": "fs", "settings": {"location": SNAPSHOTS}}},
    },
}
#: system -> a pattern for the files with its data
DATA = {"redis_cluster": "/var/lib/steadfast-redis/700*", "elasticsearch": "/var/lib/elasticsearch/indices"}


@pytest.fixture(params=[(system, version) for system in VARIABLES for version in RELEASES], ids="-".join)
def example(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[FormerExample]:
    system, version = request.param
    clone = unpack_release(version, tmp_path_factory.mktemp("former-release"))
    former = FormerExample(system, "upgrade", VARIABLES[system], clone=clone)
    try:
        former.boot()
        former.install(clone)
        run_verb(former, "")
        yield former
    finally:
        former.remove()


def has_data(example: FormerExample, node: str) -> bool:
    return not example.lab.execute(node, "sh", "-c", f"ls -d {DATA[example.system]}")[0]


def test_a_former_backup_is_restored_after_an_uninstall(example: FormerExample) -> None:
    give_client_its_login(example)
    data = use_data(example, "write")
    assert data
    run_verb(example, "backup", ha_backup="backup")
    assert all(has_data(example, node) for node in example.nodes)

    example.install(ARTEFACT)
    run_verb(example, "uninstall", ha_confirm=True, ha_delete_data=example.system)
    assert not any(has_data(example, node) for node in example.nodes)

    run_verb(example, "")
    give_client_its_login(example)
    run_verb(example, "restore", ha_backup="backup")
    assert use_data(example, "read") == data
