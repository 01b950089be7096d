# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each verb on three Elasticsearch nodes with the secrets that they have generated, while a client writes."""

from __future__ import annotations

import json
import time
from collections.abc import Iterator
from contextlib import AbstractContextManager

import pytest
from steadfast_elasticsearch import CERTS, call, give_client, prepare_client, read_ca
from steadfast_examples import ELASTICSEARCH_SECRETS, read_elasticsearch_password
from steadfast_user import UserExample
from steadfast_verbs import has_changed, run_verb, watch_clients

pytestmark = [pytest.mark.logged, pytest.mark.verbs, pytest.mark.only_for("elasticsearch")]

SNAPSHOTS = "/srv/shared/snapshots"
#: leaves a machine as a new one is
REPLACE = (
    "systemctl disable --now elasticsearch; userdel elasticsearch; rm -r /etc/systemd/system/elasticsearch.service "
    "/etc/*elasticsearch /var/lib/*elasticsearch /var/log/elasticsearch /var/cache/elasticsearch; "
    "systemctl daemon-reload"
)
PROBE = {
    "name": "documents",
    "kind": "elasticsearch",
    "target": "{{ hostvars.es1.lab_addresses.service }}",
    "port": 9200,
    "seeds": ["{{ hostvars.es2.lab_addresses.service }}:9200", "{{ hostvars.es3.lab_addresses.service }}:9200"],
    "shards": 3,
    "interval_ms": 1000,
    # As in the scenario: a client that repeats a write notices nothing of a planned change.
    "timeout_ms": 30000,
    "tls": True,
    "ca_file": "/root/ca.crt",
    "password_file": "/root/password",
}


@pytest.fixture(autouse=True)
def _prepare_operator_and_client(example: UserExample) -> None:
    example.add_variables(elasticsearch_settle_timeout=300)
    prepare_client(example)


def get_master(example: UserExample) -> str:
    return str(call(example, "GET", "_cat/master?format=json")[0]["node"])


def read_all(example: UserExample, *command: str) -> set[str]:
    return {example.lab.execute(node, *command)[1] for node in example.nodes}


def watch(example: UserExample, title: str) -> AbstractContextManager[None]:
    return watch_clients(example, title, [PROBE], {"documents": {"outage_ms": 0, "blind_ms": 10000, "lost_writes": 0}})


def test_the_default_has_a_login_and_tls_whose_secrets_only_root_of_the_nodes_has(example: UserExample) -> None:
    password = read_elasticsearch_password(example)
    command = f"grep password {ELASTICSEARCH_SECRETS}"
    output = run_verb(example, "", "-vvv", "--diff")
    assert not has_changed(output)
    assert f"sudo {command}" in " ".join(output.split())
    assert password in example.shell("es2", command)
    assert read_all(example, "stat", "--format=%U %a", ELASTICSEARCH_SECRETS) == {"root 600"}
    assert len(read_all(example, "sha256sum", ELASTICSEARCH_SECRETS)) == 1
    for path in (path for path in example.directory.rglob("*") if path.is_file()):
        assert password.encode() not in path.read_bytes(), path
    assert not list(example.directory.glob("*/*.key"))
    give_client(example, "password", "wrong")
    with pytest.raises(AssertionError):
        get_master(example)
    give_client(example, "password", password)
    assert get_master(example)


def test_verify_fails_for_what_a_healed_fault_has_left_and_a_run_repairs_it(example: UserExample) -> None:
    call(example, "PUT", "_cluster/settings", {"persistent": {"cluster.routing.allocation.enable": "PRIMARIES"}})
    call(example, "PUT", "single", {"settings": {"number_of_replicas": 0, "routing.allocation.require._name": "es1"}})
    output = run_verb(example, "verify", fails=True)
    assert "allocation-off" in output
    assert "no-replica" in output
    # The other nodes cannot create its directory, until the cluster has used up its tries.
    uuid = call(example, "GET", "_cat/indices/single?format=json")[0]["uuid"]
    obstacle = f"/var/lib/elasticsearch/indices/{uuid}"
    for node in ("es2", "es3"):
        example.shell(
            node,
            f"mkdir -p {obstacle} && chown --reference=/var/lib/elasticsearch {obstacle}/.. && chmod 555 {obstacle}",
        )
    call(example, "PUT", "_cluster/settings", {"persistent": {"cluster.routing.allocation.enable": None}})
    call(example, "PUT", "single/_settings", {"number_of_replicas": 1, "routing.allocation.require._name": None})
    deadline = time.monotonic() + 60
    while "max_retry" not in explain(example):
        assert time.monotonic() < deadline
    for node in ("es2", "es3"):
        example.shell(node, f"rmdir {obstacle}")
    assert "given up" in " ".join(run_verb(example, "verify", fails=True).split())
    assert "assign shards again" in run_verb(example, "")
    assert call(example, "GET", "_cluster/health")["status"] == "green"
    call(example, "DELETE", "single")


def explain(example: UserExample) -> str:
    shard = {"index": "single", "shard": 0, "primary": False}
    return json.dumps(call(example, "POST", "_cluster/allocation/explain", shard))


def test_drain_undrain_and_move(example: UserExample) -> None:
    call(example, "PUT", "everywhere", {"settings": {"number_of_replicas": 2}})
    master = get_master(example)
    with watch(example, "Drain, undrain and move"):
        assert has_changed(run_verb(example, "drain", "--check", ha_node=master))
        assert get_master(example) == master
        run_verb(example, "drain", ha_node=master)
        assert get_master(example) != master
        shards = call(example, "GET", "_cat/shards?format=json")
        assert {row["index"] for row in shards if row["node"] == master} == {"everywhere"}
        assert not has_changed(run_verb(example, "drain", ha_node=master))
        assert "no-spare-vote" in run_verb(example, "verify", fails=True)
        run_verb(example, "undrain", ha_node=master)
        run_verb(example, "move", ha_node=master)
        run_verb(example, "verify")
    assert get_master(example) == master


@pytest.fixture
def _repository(example: UserExample) -> Iterator[None]:
    repositories = {"disk": {"type": "fs", "settings": {"location": SNAPSHOTS}}}
    example.add_variables(elasticsearch_repository_paths=[SNAPSHOTS], elasticsearch_snapshot_repositories=repositories)
    run_verb(example, "")
    yield
    # With a backup, the uninstall would keep its owner.
    example.add_variables(elasticsearch_snapshot_repositories={})
    call(example, "DELETE", "_snapshot/disk")
    example.shell("client", f"find {SNAPSHOTS} -mindepth 1 -delete")


@pytest.mark.usefixtures("_repository")
def test_backup_and_restore(example: UserExample) -> None:
    call(example, "PUT", "_index_template/events", {"index_patterns": ["events"], "data_stream": {}})
    call(example, "POST", "events/_doc", {"@timestamp": 1})
    for index in ("lost", "kept"):
        call(example, "PUT", f"{index}/_doc/1?refresh=true", {"text": "saved"})
    assert "left out" in run_verb(example, "backup").lower()
    assert "'events': {'restored': 1" in " ".join(run_verb(example, "restore_drill").split())
    call(example, "DELETE", "lost")
    call(example, "PUT", "kept/_doc/2?refresh=true", {"text": "newer"})
    run_verb(example, "restore", ha_backup="disk")
    assert [call(example, "GET", f"{index}/_count")["count"] for index in ("lost", "kept")] == [1, 2]
    call(example, "POST", "kept/_close")
    assert "ha_confirm" in run_verb(example, "restore", fails=True)
    run_verb(example, "restore", ha_confirm=True)
    assert call(example, "GET", "kept/_count")["count"] == 1


@pytest.mark.usefixtures("_repository")
def test_a_replaced_node_gets_the_secrets_and_the_uid_of_the_others(example: UserExample) -> None:
    uid = example.shell("es1", "id -u elasticsearch")
    call(example, "PUT", "saved/_doc/1", {"text": "saved"})
    run_verb(example, "backup")
    example.shell("es3", f"{REPLACE}; useradd --system --uid {uid} --no-user-group neighbour")
    assert f"belongs to uid {uid}" in " ".join(run_verb(example, "", fails=True).split())
    example.shell("es3", "userdel neighbour")
    output = run_verb(example, "", "-vvv", "--diff")
    assert read_elasticsearch_password(example) not in output
    assert "PRIVATE KEY" not in output
    assert read_all(example, "id", "-u", "elasticsearch") == {uid}
    assert len(read_all(example, "sha256sum", ELASTICSEARCH_SECRETS)) == 1
    with watch(example, "Verify with a repository"):
        run_verb(example, "verify")
    example.shell("client", f"chown 4711 {SNAPSHOTS}")
    assert "repository-unwritable" in run_verb(example, "verify", fails=True)
    assert "belongs to uid 4711" in " ".join(run_verb(example, "backup", fails=True).split())
    example.shell("client", f"chown {uid} {SNAPSHOTS}")
    run_verb(example, "backup")


def test_rotate_certificates_and_ca(example: UserExample) -> None:
    keys = read_all(example, "sha256sum", f"{CERTS}/generated-node.key")
    former_ca = read_ca(example)
    with watch(example, "New keys, and a second CA"):
        assert "PRIVATE KEY" not in run_verb(example, "rotate", "-vvv", "--diff")
        assert keys.isdisjoint(read_all(example, "sha256sum", f"{CERTS}/generated-node.key"))
        run_verb(example, "rotate", ha_secrets="ca")
    give_client(example, "ca.crt", read_ca(example))
    with watch(example, "The former CA is revoked"):
        run_verb(example, "rotate", ha_secrets="ca", ha_revoke=True)
    assert former_ca not in read_ca(example)
    assert read_all(example, "cat", f"{CERTS}/generated-ca.crt") == {read_ca(example).strip()}


def test_restart(example: UserExample) -> None:
    command = ("systemctl", "show", "--property=InvocationID", "elasticsearch")
    starts = read_all(example, *command)
    with watch(example, "Restart of the master"):
        run_verb(example, "restart", ha_node=get_master(example))
    assert len(starts & read_all(example, *command)) == 2


def test_patch_night(example: UserExample) -> None:
    boots = read_all(example, "cat", "/proc/sys/kernel/random/boot_id")
    with watch(example, "Patch night"):
        run_verb(example, "maintain", maintain_reboot=True)
    assert boots.isdisjoint(read_all(example, "cat", "/proc/sys/kernel/random/boot_id"))
    assert call(example, "GET", "_cluster/settings")["persistent"] == {}


def test_rotate_password_and_then_nothing_is_left_to_do(example: UserExample) -> None:
    former_password = read_elasticsearch_password(example)
    assert "only one password" in " ".join(run_verb(example, "rotate", fails=True, ha_secrets="password").split())
    output = run_verb(example, "rotate", "-vvv", ha_secrets="password", ha_confirm=True)
    assert former_password != read_elasticsearch_password(example) not in output
    assert former_password not in output
    give_client(example, "password", read_elasticsearch_password(example))
    assert get_master(example)
    assert not has_changed(run_verb(example, ""))
